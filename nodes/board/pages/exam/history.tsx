// What happened to an exam since its request: changes to acknowledge, questions and notes.

import {useState, type ReactNode} from 'react';

import {actionOf, commandFields, commandOf, offers, taskClosing} from '../actions/actions';
import {AskText, reasonBytes} from '../actions/form_dialog';
import {eventLabel, hasText, language, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {isOneOf} from '../common/states';
import {dayAndTime} from '../common/time';
import type {Card, Exam, Note, Row} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {examText, Findings} from './facts';
import {orderLines} from './order';
import {worded} from './wording';

/** Whether the logged-in person has a changed order to acknowledge. */
export function needsAck(exam: Exam | null) {
  return offers(exam, 'ack_change');
}

/** Why an exam has stopped. A hold's reason is a note: `reason` is then still that of the regulation. */
export function reasonText({state, flags, reason = '', notes = []}: Row & Partial<Exam>) {
  if (state !== 'HELD') return reason === 'joined' ? tr('code_joined') : reason;
  return flags.includes('moved') ? '' : (notes.filter((one) => one.event === 'ExamHeld').pop()?.text ?? '');
}

/** The question of a child exam. The room asks for some readings itself, with a code. */
export function questionText(question: string) {
  return hasText('question_' + question) ? tr(`question_${question}`) : question;
}

const noteText = ({event, text}: Note) => (event === 'ReadAsked' ? questionText(text) : text);

/** A technologist must know whether the protocol was given with the change in mind. */
function Review({exam}: {exam: Exam}) {
  if (!isOneOf(exam.state, ['PROTOCOLLED', 'ACQUIRING'])) return null;
  if (exam.unreviewed?.join() === 'urgency') return null; // a more urgent exam must not wait
  const isPending = exam.tasks.some((one) => one.task === 'review_change');
  return <p data-region="review">{tr(isPending ? 'change_unreviewed' : 'change_reviewed')}</p>;
}

/** What an acknowledgement covers beyond the order's `stop`. */
export function NewTexts({exam}: {exam: Partial<Exam>}) {
  const all = (language() === 'en' ? exam.new_texts_english : exam.new_texts) ?? [];
  const stop = worded(exam.order)?.stop.join().toLowerCase();
  const texts = all.filter((text) => exam.only_new_text || !stop?.includes(text.toLowerCase()));
  if (texts.length === 0 && !exam.only_new_text) return null;
  return (
    <div className={exam.only_new_text ? 'callout calm' : ''} data-region="new-text">
      <b>{tr('check_new_text')}</b>
      <pre>{texts.join('\n') || tr('check_no_text')}</pre>
    </div>
  );
}

/** By exam: the newest revision of its request that the user has acknowledged on this page. */
export const ackedRevisions = new Map<string, number>();

interface AckChangeProps {
  exam: Card | Exam | null;
  link: Link;
  onDone?: () => void;
}

/**
 * Red until the change is acknowledged, and shown until a regulator has reviewed it too. The command carries
 * the revision on the screen, and is refused if the hospital has changed the order again.
 */
export function AckChange({exam, link, onDone}: AckChangeProps) {
  const [state, run] = useAction();
  if (!exam) return null;
  const details = 'tasks' in exam ? exam : null;
  const isUnacked = exam.flags.includes('unacked_change') && !details?.only_new_text;
  if (details?.only_new_text && !exam.order?.stop.length) return <NewTexts exam={details} />;
  if (!isUnacked && !exam.order?.stop.length) {
    const wasStopped = details?.timeline.some((one) =>
      ['ProcedureChanged', 'WarningReceived'].includes(one.event),
    );
    return details && wasStopped ? <Review exam={details} /> : null;
  }
  const action = actionOf(details, 'ack_change');
  const acknowledge = () => {
    ackedRevisions.set(exam.exam, exam.revision ?? 0);
    if (action)
      run(() => command(commandOf(action), link.role, commandFields(action, exam.exam))).then(onDone);
  };
  return (
    <div
      className={isUnacked ? 'callout alert' : details?.ready_at ? 'order-changes' : 'callout'}
      role={isUnacked ? 'alert' : undefined}
      data-region={isUnacked ? 'ack-change' : 'changes'}>
      {tr(isUnacked ? 'change_new' : 'changes_title')}
      <div className="order-stop">{orderLines(worded(exam.order)?.stop)}</div>
      {details && <NewTexts exam={details} />}
      {isUnacked && <p>{tr('change_now', examText(exam))}</p>}
      {details && <Review exam={details} />}
      {action && (
        <Button label={tr('change_ack')} kind="main" disabled={state.isBusy} onClick={acknowledge} />
      )}
      {state.text && <Trouble text={state.text} />}
    </div>
  );
}

type DoubtProps = AckChangeProps & {exam: Exam | null};

interface ReportCheckProps extends DoubtProps {
  task: string;
  region: string;
  /** Of the button that closes the task. */
  label: string;
  children: ReactNode;
}

/** A task that asks the author to check their signed report. */
function ReportCheck({exam, link, onDone, task, region, label, children}: ReportCheckProps) {
  const [isAsking, setAsking] = useState(false);
  if (!exam?.tasks.some((one) => one.task === task && one.owner === 'reader')) return null;
  return (
    <div className="callout alert" role="alert" data-region={region}>
      {tr(`task_${task}`)}
      {children}
      {offers(exam, 'close_task') && <Button label={label} onClick={() => setAsking(true)} />}
      {isAsking && (
        <AskText
          title={tr(`task_${task}`)}
          label={tr('reason')}
          exam={exam.exam}
          purpose={'close_' + task}
          maxBytes={reasonBytes}
          confirm={label}
          onConfirm={(reason) => command('close_task', link.role, taskClosing(exam, task, reason))}
          onClose={() => {
            setAsking(false);
            onDone?.();
          }}
        />
      )}
    </div>
  );
}

/** An AI result that the author of the report has not seen. */
export function LateResult(props: DoubtProps) {
  return (
    <ReportCheck {...props} task="ai_result" region="late-result" label={tr('ai_check')}>
      {props.exam && <Findings exam={props.exam} />}
      <p>{tr('ai_check_how')}</p>
    </ReportCheck>
  );
}

/** A text that names only the other side was sent without its read-back. */
export function UnconfirmedSide(props: DoubtProps) {
  return (
    <ReportCheck {...props} task="unconfirmed_side" region="unconfirmed-side" label={tr('side_check')}>
      <p>{tr('side_check_how')}</p>
    </ReportCheck>
  );
}

/** Until this task is closed, the hospital is told that the report does not cover the later images. */
export function LateImages(props: DoubtProps) {
  return (
    <ReportCheck {...props} task="images_after_report" region="late-images" label={tr('late_images_check')}>
      <p>{tr('late_images_how')}</p>
    </ReportCheck>
  );
}

/** What a child exam (an opinion, a second reading) is asked, and by whom. */
export function Question({exam}: {exam: Exam | null}) {
  if (!exam?.parent) return null;
  const note = (exam.notes ?? []).find((one) => one.event === 'ReadAsked');
  const heading = [
    tr(`purpose_${exam.purpose ?? ''}`),
    exam.parent,
    note?.by && tr('opinion_asked_by', note.by),
  ];
  return (
    <div className="callout calm" data-region="question">
      <b>{heading.filter(Boolean).join(' · ')}</b>
      {note && <pre>{noteText(note)}</pre>}
    </div>
  );
}

/**
 * Why people did what needs a reason.
 * @param props without: events whose notes are shown elsewhere
 */
export function ExamNotes({exam, without}: {exam: Exam; without?: string[]}) {
  const notes = (exam.notes ?? []).filter((note) => !without?.includes(note.event));
  if (notes.length === 0) return null;
  return (
    <div className="part" data-region="notes">
      <h2>{tr('notes')}</h2>
      {notes.map((note, index) => (
        <pre key={index}>
          <span className="soft">
            {[dayAndTime(note.at), note.by, eventLabel(note)].filter(Boolean).join(' · ') + ' : '}
          </span>
          {noteText(note)}
        </pre>
      ))}
    </div>
  );
}
