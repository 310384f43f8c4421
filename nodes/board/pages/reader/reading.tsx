// The exam that the reader has open: its whole file beside the editor. It stays open when the
// assignment is lost, since its text can still be signed.

import {useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useExam, usePolling, useTicks} from '../common/queries';
import {age} from '../common/time';
import type {Card, Directory, Epoch, Exam} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {AskText} from '../drafts/ask_text';
import {OpenImages} from '../exam/dialog';
import {ExamFacts, ExamHead, highlightedNotes, NoteLines, patientLine} from '../exam/facts';
import {AckChange, ExamNotes, Opinions, owesAck, Question} from '../exam/history';
import {Texts} from '../exam/reports';
import {Priors} from '../search/priors';
import {Editor} from './report';

export type Opened = {exam: string; epoch: Epoch; card: Card | null};

const reasonBytes = 128;

export interface ReadingProps {
  link: Link;
  opened: Opened;
  directory: Directory | null;
  isAssigned: boolean;
  /** the user has asked for this exam */
  isAsked: boolean;
  tell: (text: string) => void;
  onBack: () => void;
  onSigned: () => void;
}

export function Reading({
  link,
  opened,
  directory,
  isAssigned,
  isAsked,
  tell,
  onBack,
  onSigned,
}: ReadingProps) {
  const [details, again] = useExam(link, opened.exam);
  usePolling(again);
  useAlarm(owesAck(details) ? tr('reader_change_alarm') : '', 'once', opened.exam);
  // Without a centre there are no details, and a draft can still be written.
  const unknown = {exam: opened.exam, state: '', urgency: '', modality: '', flags: [], images: 0};
  const known = details || opened.card;
  const exam = known || unknown;
  const {epoch} = opened;
  const patient = details?.sealed?.patient?.number || '';
  return (
    <div className="columns" data-exam={opened.exam} data-region={isAssigned ? 'reading' : 'late'}>
      <section className="panel" aria-label={opened.exam}>
        {known ? <ExamHead exam={exam}>{isAssigned && <Elapsed />}</ExamHead> : <p>{tr('loading')}</p>}
        <Reservation link={link} details={details} isAssigned={isAssigned} />
        <Question exam={details} />
        <AckChange exam={details} link={link} onDone={again} />
        {known && <ExamFacts exam={exam} />}
        <div className="actions">
          <OpenImages exam={details} hint="I" />
        </div>
        {details && <Colleagues link={link} exam={details} isAssigned={isAssigned} again={again} />}
        <Steps
          link={link}
          opened={opened}
          exam={exam}
          details={details}
          isAssigned={isAssigned}
          tell={tell}
          again={again}
        />
        {details && !details.archived && <Priors link={link} number={opened.exam} patient={patient} />}
        {!isAssigned && (
          <div className="actions">
            <Button label={tr('back')} onClick={onBack} />
          </div>
        )}
      </section>
      <Editor
        exam={exam}
        details={details}
        epoch={epoch}
        link={link}
        directory={directory}
        isLate={!isAssigned}
        isAsked={isAsked}
        tell={tell}
        onSigned={onSigned}
      />
    </div>
  );
}

function Elapsed() {
  useTicks();
  const begun = useRef(performance.now()).current;
  return <span className="number soft">{age(performance.now() - begun)}</span>;
}

function Reservation({link, details, isAssigned}: {link: Link; details: Exam | null; isAssigned: boolean}) {
  useTicks();
  if (!isAssigned) {
    const state = details ? tr('state_' + details.state) : '…';
    return (
      <p className="warn" role="alert">
        {tr('reader_not_assigned', state)}
      </p>
    );
  }
  const isHeld = link.state.heldUntil > performance.now();
  return <p className={isHeld ? 'soft' : 'warn'}>{tr(isHeld ? 'yours' : 'not_yours')}</p>;
}

/** What others have written or said of this exam, and of its parent. */
function Colleagues({
  link,
  exam,
  isAssigned,
  again,
}: {
  link: Link;
  exam: Exam;
  isAssigned: boolean;
  again: () => void;
}) {
  const [parent, parentAgain] = useExam(link, exam.parent);
  usePolling(parentAgain);
  const hasTold = !!parent && parent.notes.some((note) => highlightedNotes.includes(note.event));
  return (
    <>
      {exam.reports.length > 0 && (
        <div className="part" data-region="earlier">
          <h2>{tr('reader_earlier')}</h2>
          <Texts exam={exam} link={link} onDone={again} isReadOnly={!isAssigned} />
        </div>
      )}
      {parent && (parent.reports.length > 0 || hasTold) && (
        <div className="part" data-exam={parent.exam}>
          <h2>{tr('reader_original', parent.exam)}</h2>
          <dl>
            <NoteLines notes={parent.notes} event="UrgencySet" label={tr('exam_urgency_reason')} />
            <NoteLines notes={parent.notes} event="ResultTold" label={tr('exam_phoned')} />
          </dl>
          <Texts exam={parent} link={link} onDone={parentAgain} isReadOnly />
        </div>
      )}
      <Opinions exam={exam} />
      <ExamNotes exam={exam} without={[...highlightedNotes, 'ReadAsked']} />
    </>
  );
}

/** The steps that need a text, by the purpose of their draft. */
const steps: {
  [purpose: string]: {
    command: string;
    label: string;
    how?: string;
    fields: (text: string, epoch?: object) => object;
  };
} = {
  give_back: {
    command: 'release',
    label: 'reason',
    how: 'give_back_how',
    fields: (reason, epoch) => ({reason, epoch}),
  },
  more_images: {
    command: 'want_images',
    label: 'reason',
    how: 'more_images_how',
    fields: (reason, epoch) => ({reason, epoch}),
  },
  told: {command: 'tell_result', label: 'told_to', fields: phonedResult},
  opinion: {
    command: 'ask_read',
    label: 'context_question',
    how: 'opinion_how',
    fields: (question) => ({purpose: 'opinion', question}),
  },
};

/** "Dr Roux : hématome" starts with the person who was told. */
function phonedResult(text: string) {
  return {to: text.split(/[,:]/)[0].trim() || text, text};
}

/** @param props about: the patient */
export function StepDialog({
  purpose,
  number,
  about,
  epoch,
  onDone,
  onClose,
}: {
  purpose: string;
  number: string;
  about: string;
  epoch?: object;
  onDone: (text: string) => void;
  onClose: () => void;
}) {
  const step = steps[purpose];
  const onConfirm = async (text: string) => {
    await command(step.command, 'reader', Object.assign({exam: number}, step.fields(text, epoch)));
    onDone(`${number} : ${tr(purpose)}, ${tr('done')}`);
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
      patient={about}
      onClose={onClose}
    />
  );
}

/** What else may be done with the open exam. */
function Steps({
  link,
  opened,
  exam,
  details,
  isAssigned,
  tell,
  again,
}: {
  link: Link;
  opened: Opened;
  exam: Card | Exam;
  details: Exam | null;
  isAssigned: boolean;
  tell: (text: string) => void;
  again: () => void;
}) {
  const [purpose, setPurpose] = useState('');
  const [state, run] = useAction();
  const base = {exam: opened.exam, epoch: opened.epoch};
  const onDone = (text: string) => {
    tell(text);
    again();
  };
  const button = (word: string, name: string, fields: object, kind?: 'main' | 'danger') => (
    <Button
      label={tr(word)}
      kind={kind}
      onClick={() =>
        run(() =>
          command(name, link.role, fields).then(() => onDone(`${base.exam} : ${tr(word)}, ${tr('done')}`)),
        )
      }
    />
  );
  const answer = (granted: boolean) => ({exam: base.exam, granted, reason: tr(granted ? 'grant' : 'refuse')});
  const isCancelAsked = isAssigned && !!details && details.flags.includes('cancel_asked');
  const maySuspend =
    isAssigned &&
    !!details &&
    details.allows.includes('suspend') &&
    (details.urgency === 'p2' || details.urgency === 'p3');
  const offered = isAssigned
    ? Object.keys(steps).filter((one) => one !== 'opinion' || !exam.parent)
    : ['told'];
  return (
    <>
      {isCancelAsked && (
        <div className="actions">
          {button('grant', 'answer_cancel', answer(true), 'danger')}
          {button('refuse', 'answer_cancel', answer(false))}
        </div>
      )}
      <div className="actions">
        {offered.map((one) => (
          <Button key={one} label={tr(one)} onClick={() => setPurpose(one)} />
        ))}
        {isAssigned && button('pause_after', 'set_reader', {mode: 'away'})}
        {maySuspend && button('aside', 'suspend', base)}
      </div>
      <Trouble text={state.text} />
      {purpose && (
        <StepDialog
          purpose={purpose}
          number={base.exam}
          about={patientLine(exam)}
          epoch={base.epoch}
          onDone={onDone}
          onClose={() => setPurpose('')}
        />
      )}
    </>
  );
}
