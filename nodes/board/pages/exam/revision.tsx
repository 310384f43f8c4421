// The author's addendum, correction and withdrawal of a signed report.

import {useRef, useState} from 'react';

import {AskText} from '../actions/form_dialog';
import {submitKey, useKeys} from '../common/keys';
import {tr} from '../common/labels';
import {command, randomId, type Link} from '../common/link';
import {clock, dateText} from '../common/time';
import type {Exam} from '../common/types';
import {Button, excessBytes, Field} from '../design/controls';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft} from '../drafts/drafts';
import {usePhonePrompt} from '../local/reports';
import {patientLine} from './facts';
import {ReadBack, reportBytes, snapshotOf, useForgetSigned, type Snapshot} from './read_back';

export type ExamProps = {exam: Exam; link: Link; onDone: () => void};
type RevisionProps = ExamProps & {onClose: () => void};

export function versionsOf(exam: Exam) {
  return exam.reports.filter((one) => one.version > 0).sort((a, b) => a.version - b.version);
}

/** The report as it stands: the newest whole text and the addenda since. Empty once withdrawn. */
function currentText(exam: Exam) {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone; // the hospital may be in another
  return versionsOf(exam).reduce((before, {kind, at, text = ''}) => {
    if (kind === 'addendum')
      return `${before}\n\nADDENDUM DU ${dateText(at)} ${clock(at)} (${zone}) :\n${text}`.trim();
    return kind === 'withdrawal' ? '' : text;
  }, '');
}

/** Writes an addendum, or a correction, which starts from the current report. */
export function Revision({exam, link, onDone, kind, onClose}: RevisionProps & {kind: string}) {
  const isCorrection = kind === 'correction';
  const start = isCorrection ? currentText(exam) : '';
  const newest = versionsOf(exam).length;
  const promptToPhone = usePhonePrompt(exam, link);
  const draft = useDraft(exam.exam, kind, '');
  useForgetSigned(draft, exam);
  const {text = start, basis = newest} = draft.source.content || {};
  const [asked, setAsked] = useState<Snapshot | null>(null);
  const isReady = !!text.trim() && text.trim() !== start.trim() && !excessBytes(text, reportBytes);
  const send = async (critical: string, dropsCritical: boolean) => {
    if (!asked) return;
    const answer = await command('revise_report', link.role, {
      exam: exam.exam,
      report: asked.report,
      kind,
      text: asked.text,
      critical,
      drops_critical: dropsCritical,
    });
    promptToPhone(answer);
    asked.forget();
    onClose();
    onDone();
  };
  const review = () => isReady && setAsked(snapshotOf(draft, kind, text.trim()));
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
        label={tr('revise_' + kind)}
        value={text}
        onChange={(typed: string) => draft.source.edit(typed, {about: patientLine(exam), basis})}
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
      {asked && <ReadBack exam={exam} link={link} onSend={send} onClose={() => setAsked(null)} {...asked} />}
    </div>
  );
}

export function Withdrawal({exam, link, onDone, onClose}: RevisionProps) {
  const report = useRef(randomId()).current;
  const kind = 'withdrawal';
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
        command('revise_report', link.role, {exam: exam.exam, report, kind, text}).then(onDone)
      }
      patient={patientLine(exam)}
      onClose={onClose}
    />
  );
}
