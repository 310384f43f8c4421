// The one line that shows a critical result to every role: patient, finding, number, and who was told.

import './waits.css';

import type {CriticalMark, CriticalResult} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import {patientName} from '../common/patient';
import {dayAndTime} from '../common/time';
import type {Exam} from '../common/types';
import {criticalText} from '../exam/facts';
import {PhoneLink} from '../worklist/columns';
import {joined} from '../worklist/text';

const texts = addTexts({
  critical_waits: [
    'EN ATTENTE : ni appel noté, ni accusé de réception',
    'PENDING: no call recorded, not acknowledged',
  ],
  critical_told: ['Dit à {0} par {1}', 'Told to {0} by {1}'],
  critical_acked: ['Accusé de réception : {0}', 'Acknowledged: {0}'],
  critical_outside: ['ABSENT DU COMPTE RENDU', 'NOT IN THE REPORT'],
  critical_outdated: ['écrit avant une modification de la demande', 'written before the request changed'],
  critical_known: ['déjà transmis', 'already passed on'],
  critical_hospital: ['l’hôpital', 'the hospital'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

type Known = Pick<Exam, 'exam' | 'flags'> &
  Partial<Pick<Exam, 'sealed' | 'critical' | 'critical_result' | 'callback_phone'>>;

/** An exam that is withheld from the user may have only the flag. */
function resultOf({
  critical_result,
  flags,
  critical = '',
  callback_phone = '',
}: Known): CriticalResult | undefined {
  if (critical_result || !flags.includes('critical')) return critical_result;
  return {finding: critical, phone: callback_phone, settled: false, by: '', told: '', at: '', marks: []};
}

function statusText({settled, told, by, at}: CriticalResult) {
  if (!settled) return tr('critical_waits');
  const who = told ? tr('critical_told', told, by) : tr('critical_acked', by || tr('critical_hospital'));
  return joined(who, dayAndTime(at));
}

/** The newest first, each once. A report's only mark needs no more than the line itself. */
function marksOf({marks}: CriticalResult) {
  const byContent = new Map(marks.map((one) => [joined(one.author, one.finding, one.text), one]));
  const distinct = marks.filter((one) => [...byContent.values()].includes(one)).reverse();
  return distinct.length > 1 || distinct[0]?.text ? distinct : [];
}

function Mark({mark, isKnown, isFolded}: {mark: CriticalMark; isKnown: boolean; isFolded?: boolean}) {
  const {finding, author, purpose, at, text, outdated} = mark;
  const title = (
    <>
      <b>{finding}</b>
      {' · ' +
        joined(
          author,
          purpose && tr(`purpose_${purpose}`),
          dayAndTime(at),
          isKnown && tr('critical_known'),
        )}{' '}
      <b className="warn">{joined(text && tr('critical_outside'), outdated && tr('critical_outdated'))}</b>
    </>
  );
  if (!text) return <div className="critical-mark">{title}</div>;
  return (
    <details className="critical-mark" open={!isFolded}>
      <summary>{title}</summary>
      <pre>{text}</pre>
    </details>
  );
}

interface CriticalLineProps {
  exam: Known;
  /** False directly beside the patient's name. */
  isNamed?: boolean;
  /** False at the hospital, whose own number it is. */
  hasPhone?: boolean;
  /** Another part of the screen shows the marks' texts. */
  isFolded?: boolean;
}

export function CriticalLine({exam, isNamed = true, hasPhone = true, isFolded}: CriticalLineProps) {
  const result = resultOf(exam);
  if (!result) return null;
  return (
    <div className="critical-line" data-region="critical-line" data-exam={exam.exam}>
      <b className="bad">{criticalText(result.finding)}</b>
      {isNamed && <b>{patientName(exam.sealed) || exam.exam}</b>}
      {hasPhone && <PhoneLink phone={result.phone} />}
      <span className={result.settled ? 'good' : 'warn'}>{statusText(result)}</span>
      {marksOf(result).map((mark, index) => (
        <Mark key={index} mark={mark} isKnown={mark.settled && !result.settled} isFolded={isFolded} />
      ))}
    </div>
  );
}
