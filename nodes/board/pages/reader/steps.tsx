// What a reader can do with the open exam, other than signing it.

import {useState} from 'react';

import {tr} from '../common/labels';
import {command} from '../common/link';
import type {Card, Epoch, Exam} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {AskText} from '../drafts/ask_text';
import {patientLine} from '../exam/facts';

const reasonBytes = 128;

interface Step {
  command: string;
  label: string;
  how?: string;
  fields: (text: string, epoch?: Epoch) => object;
}

/** The steps that need a text, by the purpose of their draft. */
const steps: Record<string, Step> = {
  // "Dr Roux : hématome" starts with the person who was called.
  told: {
    command: 'tell_result',
    label: 'told_to',
    fields: (text) => ({to: text.split(/[,:]/)[0].trim() || text, text}),
  },
  opinion: {
    command: 'ask_read',
    label: 'context_question',
    how: 'opinion_how',
    fields: (question) => ({purpose: 'opinion', question}),
  },
  more_images: {
    command: 'want_images',
    label: 'reason',
    how: 'more_images_how',
    fields: (reason, epoch) => ({reason, epoch}),
  },
  give_back: {
    command: 'release',
    label: 'reason',
    how: 'give_back_how',
    fields: (reason, epoch) => ({reason, epoch}),
  },
};

const doneText = (number: string, step: string) => `${number} : ${tr(step)}, ${tr('done')}`;

interface StepDialogProps {
  purpose: string;
  number: string;
  patient: string;
  epoch?: Epoch;
  onDone: (text: string) => void;
  onClose: () => void;
}

export function StepDialog({purpose, number, patient, epoch, onDone, onClose}: StepDialogProps) {
  const step = steps[purpose];
  const onConfirm = async (text: string) => {
    await command(step.command, 'reader', {exam: number, ...step.fields(text, epoch)});
    onDone(doneText(number, purpose));
  };
  return (
    <AskText
      title={`${tr(purpose)} · ${number}`}
      confirm={tr(purpose)}
      label={tr(step.label)}
      text={step.how && tr(step.how)}
      exam={number}
      purpose={purpose}
      maxBytes={reasonBytes}
      onConfirm={onConfirm}
      patient={patient}
      onClose={onClose}
    />
  );
}

export function CancelRequest({exam, onDone}: {exam: Exam; onDone: (text: string) => void}) {
  const [state, run] = useAction();
  if (!exam.flags.includes('cancel_asked')) return null;
  const answer = (step: 'grant' | 'refuse') =>
    run(async () => {
      await command('answer_cancel', 'reader', {
        exam: exam.exam,
        granted: step === 'grant',
        reason: tr(step),
      });
      onDone(doneText(exam.exam, step));
    });
  return (
    <div className="callout" role="alert">
      <b>{tr('reader_cancel_asked')}</b>
      <div className="actions">
        <Button label={tr('grant')} kind="danger" onClick={() => answer('grant')} />
        <Button label={tr('refuse')} onClick={() => answer('refuse')} />
      </div>
      {state.text && <Trouble text={state.text} />}
    </div>
  );
}

interface StepsProps {
  exam: Card | Exam;
  details: Exam | null;
  epoch: Epoch;
  isAssigned: boolean;
  /** The reader gets no offer after this exam. */
  isPausing: boolean;
  onDone: (text: string) => void;
}

export function Steps({exam, details, epoch, isAssigned, isPausing, onDone}: StepsProps) {
  const [purpose, setPurpose] = useState('');
  const [state, run] = useAction();
  const number = exam.exam;
  const suspend = () =>
    run(() =>
      command('suspend', 'reader', {exam: number, epoch}).then(() => onDone(doneText(number, 'aside'))),
    );
  const togglePause = () => run(() => command('set_reader', 'reader', {mode: isPausing ? 'free' : 'away'}));
  const maySuspend =
    isAssigned && details?.allows.includes('suspend') && ['p2', 'p3'].includes(details.urgency);
  const offered = isAssigned
    ? Object.keys(steps).filter((one) => one !== 'opinion' || !exam.parent)
    : ['told'];
  return (
    <>
      {offered.map((one) => (
        <Button
          key={one}
          label={tr(one)}
          icon={one === 'told' ? 'phone' : undefined}
          kind="quiet"
          isSmall
          onClick={() => setPurpose(one)}
        />
      ))}
      {maySuspend && <Button label={tr('aside')} kind="quiet" isSmall onClick={suspend} />}
      {isAssigned && (
        <Button label={tr('pause_after')} kind="quiet" isSmall isPressed={isPausing} onClick={togglePause} />
      )}
      {state.text && <Trouble text={state.text} />}
      {purpose && (
        <StepDialog
          purpose={purpose}
          number={number}
          patient={patientLine(exam)}
          epoch={epoch}
          onDone={onDone}
          onClose={() => setPurpose('')}
        />
      )}
    </>
  );
}
