// Draws an order as messages/workflow/order_view has arranged it.

import type {Hazard, OrderView} from '../common/api_types';
import {tr} from '../common/labels';
import {Icon} from '../design/icons';
import {Line} from '../design/layout';
import {worded} from './wording';

type OrderProps = {order?: OrderView};

export const orderLines = (texts: string[] = []) => texts.map((text, index) => <p key={index}>{text}</p>);

/** "Pacemaker : Oui". */
export function hazardText({code, label, text}: Hazard) {
  const subject = label || tr(`context_${code}`);
  return tr('order_line', subject.charAt(0).toUpperCase() + subject.slice(1), text);
}

/** Consecutive hazards with one time show it once, after the last. */
function HazardTime({hazards, index}: {hazards: Hazard[]; index: number}) {
  const {dated} = hazards[index];
  if (!dated || hazards[index + 1]?.dated === dated) return null;
  let count = 1;
  while (hazards[index - count]?.dated === dated) count++;
  if (count === 1) return <small>{dated}</small>;
  return <small className="shared-time">{tr('order_same_time', count, dated)}</small>;
}

function Hazards({hazards, missing}: {hazards: Hazard[]; missing: string[]}) {
  if (hazards.length + missing.length === 0) return null;
  return (
    <ul className="hazards" data-region="safety">
      {hazards.map((hazard, index) => (
        <li key={index} data-status={hazard.status}>
          {hazard.status === 'present' && <Icon name="alert" />}
          <span>{hazardText(hazard)}</span> {orderLines(hazard.notes)}
          <HazardTime hazards={hazards} index={index} />
        </li>
      ))}
      {missing.map((code) => (
        <li key={code} data-status="unknown">
          {tr('order_line', tr(`context_${code}`), tr('safety_not_given'))}
        </li>
      ))}
    </ul>
  );
}

/**
 * The question, the hazards and the warnings.
 * @param props isContrast: also says what the hospital has not stated
 */
export function OrderSummary({order: sent, isContrast}: OrderProps & {isContrast?: boolean}) {
  const order = worded(sent);
  if (!order) return null;
  const missing = (isContrast ? ['allergy', 'creatinine'] : []).filter(
    (code) => !order.hazards.some((one) => one.code === code),
  );
  return (
    <>
      <div className="clinical-question" data-region="clinical-question">
        {orderLines(order.question)}
      </div>
      <Hazards hazards={order.hazards} missing={missing} />
      {order.warnings.length > 0 && (
        <div className="callout" data-region="order-warnings">
          {orderLines(order.warnings.map(({code, text}) => tr('order_line', tr(`context_${code}`), text)))}
        </div>
      )}
    </>
  );
}

const freeTexts = ['answer', 'history', 'note', 'diagnosis', 'instruction'];

/** Rows of a description list. */
export function OrderItems({order: sent, answers = []}: OrderProps & {answers?: string[]}) {
  const order = worded(sent);
  const items = [...(order?.items ?? []), ...answers.map((text) => ({code: 'answer', text}))];
  // If the hazards above have only one time, it is not repeated.
  const [time, second] = new Set(order?.hazards.map((one) => one.dated).filter(Boolean));
  const withTimeOnce = (text: string) =>
    time && !second && text.endsWith(', ' + time) ? tr('order_then', text.slice(0, -time.length - 2)) : text;
  return (
    <>
      {items.map(({code, text}, index) => (
        <Line key={index} label={tr(`context_${code}`)}>
          {freeTexts.includes(code) ? text : withTimeOnce(text)}
        </Line>
      ))}
    </>
  );
}

/** The changes that stop nobody, or no longer. */
export function Changes({order}: OrderProps) {
  if (!order?.changes.length) return null;
  return (
    <div className="order-changes" data-region="changes">
      <b>{tr('changes_title')}</b>
      {orderLines(worded(order)?.changes)}
    </div>
  );
}

export function OtherInformation({order}: OrderProps) {
  if (!order?.other.length) return null;
  return (
    <details className="order-other" data-region="other-information">
      <summary>{tr('order_other', order.other.length)}</summary>
      {orderLines(worded(order)?.other)}
    </details>
  );
}

/** What a task or a dialog is about: the pending change, or else the earlier ones. */
export function ChangedValues({exam: {order}}: {exam: OrderProps}) {
  if (!order?.stop.length) return <Changes order={order} />;
  return (
    <div className="order-stop" data-region="changes">
      {orderLines(worded(order)?.stop)}
    </div>
  );
}

/** Those that do not stop the exam; ChangedValues has the others. */
export function IdentityWarnings({exam: {order}}: {exam: OrderProps}) {
  const warnings = worded(order)?.warnings.filter(({code}) => code === 'identity');
  return <>{orderLines(warnings?.map(({text}) => text))}</>;
}
