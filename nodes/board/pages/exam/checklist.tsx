// The regulator's checklist: prefilled by messages/workflow/risks, and recorded with the protocol.

import type {CheckAdvice} from '../common/api_types';
import {tr} from '../common/labels';
import type {Exam} from '../common/types';
import {Button} from '../design/controls';
import {Line} from '../design/layout';
import {worded} from './wording';

/** The regulator's own answers. Only a `yes` outlasts a change of what the hospital says about its item. */
export type Corrections = Record<string, {answer: string; basis: string} | undefined>;

export function checksFor(exam: Exam | null, protocol = '', corrections: Corrections = {}): CheckAdvice[] {
  return (exam?.checks ?? [])
    .filter((check) => check.protocols.includes(protocol) || corrections[check.item]?.answer === 'yes')
    .map((check) => {
      const own = corrections[check.item];
      return own && (own.answer === 'yes' || own.basis === check.texts.join())
        ? {...check, answer: own.answer}
        : check;
    });
}

/** The `checklist` of a command. A protocol without checks has none. */
export const checklistOf = (checks: CheckAdvice[]) =>
  checks.length > 0 ? Object.fromEntries(checks.map(({item, answer}) => [item, answer])) : undefined;

interface ChecklistProps {
  exam: Exam | null;
  checks: CheckAdvice[];
  onCorrect: (one: Corrections) => void;
}

export function Checklist({exam, checks, onCorrect}: ChecklistProps) {
  // The order has its hazards in the screen's language. A denial in an answer is only in `texts`.
  const stated = (item: string) =>
    worded(exam?.order)
      ?.hazards.filter((one) => one.kind === item)
      .map((one) => `${one.label} ${one.text}`.trim())
      .join(' ; ');
  return (
    <div className="checklist" data-region="checklist">
      {checks.map(({item, answer: chosen, texts}) => (
        <div key={item} role="group" aria-label={tr(`check_${item}`)} data-item={item}>
          <span>
            <b className={chosen === 'yes' ? 'warn' : ''}>{tr(`check_${item}`)}</b>{' '}
            <small>{stated(item) || texts.join(' ; ')}</small>
          </span>
          {['no', 'yes', 'unknown'].map((answer) => (
            <Button
              key={answer}
              label={tr(`check_${answer}`).toLowerCase()}
              isSmall
              isPressed={answer === chosen}
              onClick={() => onCorrect({[item]: {answer, basis: texts.join()}})}
            />
          ))}
        </div>
      ))}
    </div>
  );
}

/** A row of a description list. */
export function RecordedChecklist({exam}: {exam: Pick<Exam, 'checklist' | 'checklist_outdated' | 'order'>}) {
  if (!exam.checklist?.length) return null;
  const isStated = (item: string) =>
    exam.order?.hazards.some((one) => one.kind === item && one.status === 'present');
  const rows = exam.checklist.map((one) =>
    one.answer === 'no' && isStated(one.item) ? {...one, answer: 'disputed'} : one,
  );
  return (
    <Line label={tr('check_title')}>
      {rows.map(({item, answer}, index) => (
        <span key={item} className={['yes', 'disputed'].includes(answer) ? 'warn' : ''}>
          {(index > 0 ? ' · ' : '') + tr('order_line', tr(`check_${item}`), tr(`check_${answer}`))}
        </span>
      ))}
      {exam.checklist_outdated && <b>{` (${tr('check_outdated')})`}</b>}
    </Line>
  );
}
