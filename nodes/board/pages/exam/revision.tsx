// The author's addendum, correction and withdrawal of a signed report.

import {useRef, useState} from 'react';

import {actionOf, taskClosing} from '../actions/actions';
import {AskText, reasonBytes} from '../actions/form_dialog';
import {submitKey, useKeys} from '../common/keys';
import {tr} from '../common/labels';
import {command, isOwnText, randomId, type Link, type Refused} from '../common/link';
import {clock, dateText} from '../common/time';
import type {Exam, Report} from '../common/types';
import {Button, excessBytes, Field} from '../design/controls';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft} from '../drafts/drafts';
import {usePhonePrompt} from '../local/reports';
import {patientLine} from './facts';
import {ReadBack, reportBytes, snapshotOf, useForgetSigned, type Confirmed, type Snapshot} from './read_back';

export type ExamProps = {exam: Exam; link: Link; onDone: () => void};
type RevisionProps = ExamProps & {onClose: () => void};

export function versionsOf(exam: Exam) {
  return exam.reports.filter((one) => one.version > 0).sort((a, b) => a.version - b.version);
}

/** The report as it stands: the newest whole text and the addenda since. Empty once withdrawn. */
function currentText(exam: Exam) {
  if (exam.whole_text && versionsOf(exam).pop()?.kind !== 'withdrawal') return exam.whole_text;
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone; // the hospital may be in another
  return versionsOf(exam).reduce((before, {kind, at, text = ''}) => {
    if (kind === 'addendum')
      return `${before}\n\nADDENDUM DU ${dateText(at)} ${clock(at)} (${zone}) :\n${text}`.trim();
    return kind === 'withdrawal' ? '' : text;
  }, '');
}

export function revisionKinds(exam: Exam) {
  return actionOf(exam, 'revise_report')?.fields.find((one) => one.key === 'kind')?.options ?? [];
}

/** A text that the room holds for a review is then shown with `Resend`. */
function SignRevision({exam, link, asked, onDone, onClose}: RevisionProps & {asked: Snapshot}) {
  const promptToPhone = usePhonePrompt(exam, link);
  const isHeld = useRef(false);
  const send = async (confirmed: Confirmed, drops_critical: boolean) => {
    const {report, kind, text} = asked;
    const fields = {exam: exam.exam, report, kind, text, drops_critical, ...confirmed};
    const answer = await command('revise_report', link.role, fields).catch((error: Refused) => {
      isHeld.current = error.body?.why === 'awaits_review';
      if (isHeld.current) asked.forget();
      throw error;
    });
    promptToPhone(answer);
    asked.forget();
    onDone();
  };
  return (
    <ReadBack
      exam={exam}
      link={link}
      onSend={send}
      onClose={() => (isHeld.current ? onDone() : onClose())}
      {...asked}
    />
  );
}

/** The author sends a held text again after its review, or gives it up. */
export function Resend({exam, link, onDone, held}: ExamProps & {held: Report}) {
  const {report, text = '', held_as: kind = 'addendum'} = held;
  const [dialog, setDialog] = useState<'' | 'send' | 'drop'>('');
  const draft = useDraft(exam.exam, kind, '');
  const review = exam.opinions?.filter((one) => one.purpose === 'supervision').pop();
  const isPending = !!review && !review.text && review.state !== 'CANCELLED';
  const forget = () => (draft.value.trim() === text ? draft.clear() : undefined);
  const close = () => {
    setDialog('');
    onDone();
  };
  const asked = {kind, text, report, revision: draft.source.content?.seen, hasOtherVersion: false, forget};
  return (
    <div className="callout" role="alert" data-region="unsent">
      <p>{review?.text ? tr('unsent_reviewed', review.reader) : tr('unsent_waits')}</p>
      {review?.text && <pre className="report">{review.text}</pre>}
      <div className="actions">
        <Button
          label={tr('unsent_resend')}
          kind="main"
          disabled={isPending}
          onClick={() => setDialog('send')}
        />
        <Button label={tr('unsent_drop')} kind="quiet" onClick={() => setDialog('drop')} />
      </div>
      {dialog === 'send' && (
        <SignRevision exam={exam} link={link} asked={asked} onDone={close} onClose={close} />
      )}
      {dialog === 'drop' && (
        <AskText
          title={tr('unsent_drop')}
          label={tr('reason')}
          text={tr('unsent_drop_how')}
          exam={exam.exam}
          purpose="close_unsent_revision"
          maxBytes={reasonBytes}
          confirm={tr('unsent_drop')}
          onConfirm={(reason) =>
            command('close_task', link.role, taskClosing(exam, 'unsent_revision', reason)).then(forget)
          }
          onClose={close}
        />
      )}
    </div>
  );
}

/** A supervised reader's withdrawal of a report that a senior has signed. */
export function HeldWithdrawal({exam}: {exam: Exam}) {
  const held = exam.reports.filter((one) => one.held_as === 'withdrawal').pop();
  const isPending = exam.tasks.some(({task}) => task === 'unsent_revision');
  if (!held || !isPending || versionsOf(exam).pop()?.kind === 'withdrawal') return null;
  return (
    <div className="callout alert" role="alert" data-region="held-withdrawal">
      {tr('unsent_withdrawal', held.author)}
      <pre>{held.text}</pre>
    </div>
  );
}

/** Writes an addendum, or a correction, which starts from the current report. A held text can be edited. */
export function Revision({exam, link, onDone, kind, onClose}: RevisionProps & {kind: string}) {
  const isCorrection = kind === 'correction';
  const start = isCorrection ? currentText(exam) : '';
  const newest = versionsOf(exam).length;
  const draft = useDraft(exam.exam, kind, '');
  useForgetSigned(draft, exam);
  const held = exam.reports.filter((one) => one.held_as === kind && !one.settled && isOwnText(one)).pop();
  const heldBasis = held && versionsOf(exam).filter((one) => one.index < held.index).length;
  const {text = held?.text ?? start, basis = heldBasis ?? newest} = draft.source.content || {};
  const edit = (typed: string) =>
    draft.source.edit(typed, {about: patientLine(exam), basis, seen: exam.revision});
  const [asked, setAsked] = useState<Snapshot | null>(null);
  const isReady = !!text.trim() && text.trim() !== start.trim() && !excessBytes(text, reportBytes);
  const finish = () => {
    onClose();
    onDone();
  };
  const review = () => {
    if (!isReady) return;
    if (!draft.source.content?.text) edit(text);
    setAsked({...snapshotOf(draft, kind, text.trim()), critical: held?.critical});
  };
  useKeys([{key: submitKey, label: tr('revise_review'), run: review}]);
  return (
    <div data-region="revision">
      {isCorrection && basis !== newest && (
        <div className="callout">
          <p className="warn">{tr('revise_outdated')}</p>
          <pre className="report">{start}</pre>
        </div>
      )}
      <Field
        label={tr(`revise_${kind}`)}
        value={text}
        onChange={edit}
        isLong
        isFirst
        rows={isCorrection ? 10 : 3}
        maxBytes={reportBytes}
        purpose={kind}
      />
      <div className="actions">
        <Button
          label={tr('revise_review')}
          hint={submitKey}
          kind="main"
          disabled={!isReady}
          onClick={review}
        />
        <Button label={tr('back')} onClick={onClose} />
        <DraftStatus draft={{...draft, value: text}} />
      </div>
      {asked && (
        <SignRevision exam={exam} link={link} asked={asked} onDone={finish} onClose={() => setAsked(null)} />
      )}
    </div>
  );
}

export function Withdrawal({exam, link, onDone, onClose}: RevisionProps) {
  const report = useRef(randomId()).current;
  const kind = 'withdrawal';
  // The room holds it for a senior, and the exam's view then says so.
  const unlessHeld = (error: Refused) => {
    if (error.body?.why !== 'withdrawal_needs_senior') throw error;
  };
  return (
    <AskText
      title={tr('add_withdrawal')}
      label={tr('reason')}
      text={tr('revise_withdrawal')}
      exam={exam.exam}
      purpose={kind}
      isLong
      confirm={tr('add_withdrawal')}
      kind="danger"
      onConfirm={(text: string) =>
        command('revise_report', link.role, {exam: exam.exam, report, kind, text})
          .catch(unlessHeld)
          .then(onDone)
      }
      patient={patientLine(exam)}
      onClose={onClose}
    />
  );
}
