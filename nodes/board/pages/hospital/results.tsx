// Results that a hospital must not miss: a critical one, a withdrawn report, a second reading.

import type {ReactNode} from 'react';

import {addTexts, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {Button, Trouble, useAction} from '../design/controls';
import {notesOf, reportsInForce, ReportTexts} from '../exam/brief';
import type {HospitalExam} from './exams';

addTexts({
  hospital_ack: ['J’ai lu ce résultat, je m’en occupe', 'I have read this result and will act on it'],
  hospital_ack_how: [
    'Le radiologue et la garde voient que vous le savez. Sans cela, ils vous appellent.',
    'The radiologist and the on-call service see your acknowledgement. Without it, they will call you.',
  ],
  hospital_withdrawn_how: [
    'N’utilisez plus le compte rendu reçu pour ce patient. Revoyez toute décision prise d’après lui.',
    'Do not use the report that you received for this patient. Review every decision based on it.',
  ],
  hospital_replacement: ['Nouvelle lecture', 'New reading'],
  hospital_replacement_none: [
    'Aucune nouvelle lecture n’est en cours : appelez la garde. {0}',
    'No new reading is in progress: call the on-call service. {0}',
  ],
  hospital_withdrawn_seen: ['J’ai pris connaissance du retrait', 'I have noted the withdrawal'],
  hospital_second_question: ['Votre question : {0}', 'Your question: {0}'],
});

/** More lines than fit in one column of a laptop's screen. */
const longLines = 14;

/** The whole current report, never in a box that scrolls. */
function WholeReport({exam}: {exam: HospitalExam}) {
  const reports = reportsInForce(exam);
  const lines = reports.reduce((sum, one) => sum + 1 + (one.text || '').split('\n').length, 0);
  // The newest first: an addendum is what raised the alarm.
  return (
    <div className={'hospital-report' + (lines > longLines ? ' long' : '')}>
      <ReportTexts reports={reports.reverse()} />
    </div>
  );
}

/** @param props children: other actions */
export function Critical({
  link,
  exam,
  onRead,
  children,
}: {
  link: Link;
  exam: HospitalExam;
  onRead: () => void;
  children?: ReactNode;
}) {
  const [state, run] = useAction();
  const acknowledge = () => run(() => command('ack_critical', link.role, {exam: exam.exam}).then(onRead));
  return (
    <>
      <SecondQuestion exam={exam} />
      <WholeReport exam={exam} />
      <div className="actions">
        <Button label={tr('hospital_ack')} kind="main" onClick={acknowledge} disabled={state.isBusy} />
        {children}
        <small>{tr('hospital_ack_how')}</small>
      </div>
      <Trouble text={state.text} />
    </>
  );
}

/** Stays until the new report arrives; noting it only ends the alarm. */
export function Withdrawn({
  exam,
  replacement,
  phone,
  onSeen,
  children,
}: {
  exam: HospitalExam;
  replacement?: HospitalExam;
  phone: string;
  onSeen?: () => void;
  children?: ReactNode;
}) {
  const stage = replacement && [tr('progress_' + replacement.state), replacement.reader];
  return (
    <>
      <p className="hospital-question">{tr('hospital_withdrawn_how')}</p>
      <WholeReport exam={exam} />
      <p className="warn">
        {stage
          ? `${tr('hospital_replacement')} : ${stage.filter(Boolean).join(' · ')}`
          : tr('hospital_replacement_none', phone)}
      </p>
      <div className="actions">
        {onSeen && <Button label={tr('hospital_withdrawn_seen')} kind="main" onClick={onSeen} />}
        {children}
      </div>
    </>
  );
}

/** The question of a second reading; nothing for another exam. */
export function SecondQuestion({exam}: {exam: HospitalExam}) {
  const [asked] = exam.purpose === 'second_opinion' ? notesOf(exam, 'ReadAsked') : [];
  if (!asked) return null;
  return <span className="hospital-stand hospital-asked">{tr('hospital_second_question', asked.text)}</span>;
}

/** A second reading's answer, or a report that replaces an earlier one. */
export function NewText({
  exam,
  onSeen,
  children,
}: {
  exam: HospitalExam;
  onSeen: () => void;
  children?: ReactNode;
}) {
  return (
    <>
      <SecondQuestion exam={exam} />
      <WholeReport exam={exam} />
      <div className="actions">
        <Button label={tr('hospital_put_away')} onClick={onSeen} />
        {children}
      </div>
    </>
  );
}
