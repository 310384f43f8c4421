// What a regulator confirms before giving a protocol to a patient with an allergy, a pregnancy, an
// implant or a creatinine value.

import {tr} from '../common/labels';
import type {Exam, Sealed} from '../common/types';
import {cautionsOf} from '../exam/facts';
import type {Protocol} from './protocols';

export type Item = {code: string; text: string};

const plainNo = /^\s*(non?|aucune?)\W*$/i;
const aboutSafety = /allerg|iode|cr[ée]at|grossesse|enceinte|pregnan|pacemaker|implant/i;

/**
 * The directory does not say which protocols use contrast, so every CT or MR protocol is taken to
 * use it unless its name rules that out.
 */
export function mayUseContrast({modality, name}: Protocol) {
  const isNamed = /angio|perfusion|\b(avec|puis|with|then)\b/i.test(name);
  const isRuledOut = /sans (injection|contraste|iv\b)|non inject|without contrast|unenhanced/i.test(name);
  return isNamed || (!isRuledOut && (['CT', 'MR'].includes(modality) || /inject|contrast/i.test(name)));
}

/**
 * The safety items that bear on a protocol, and the hospital's answers on the same subjects.
 * @param payloads of the card and of the details: either may be the newer
 */
export function risksOf(
  protocol: Protocol,
  payloads: (Sealed | undefined)[],
  exchange: {question: string; answer: string}[],
): Item[] {
  const bears = ({code}: Item) =>
    mayUseContrast(protocol) ||
    code === 'pregnancy' ||
    (protocol.modality === 'MR' && (code === 'implant' || code === 'precaution'));
  const items = new Map(
    payloads
      .flatMap((one) => cautionsOf(one))
      .filter(bears)
      .map((one) => [one.code + one.text, one]),
  );
  const answers = exchange
    .filter((one) => one.answer && !plainNo.test(one.answer))
    .map((one) => ({code: 'answer', text: `${one.question} ${one.answer}`.trim()}))
    .filter((one) => aboutSafety.test(one.text));
  return [...items.values(), ...answers];
}

/** What was asked of the hospital, and beside it what it answered. */
export function exchangeOf(exam: Exam): {at: string; question: string; answer: string}[] {
  const asked = exam.notes
    .filter((one) => one.event === 'InfoRequested')
    .map((one) => ({at: one.at, question: one.text, answer: ''}));
  const answered = exam.timeline.filter((one) => one.event === 'InfoProvided').slice(-8);
  exam.answers.forEach((answer, i) => {
    const at = answered[i] ? answered[i].at : '';
    const of = asked.filter((one) => !at || one.at <= at).pop();
    if (of) {
      of.answer += (of.answer ? '\n' : '') + answer;
    } else {
      asked.unshift({at, question: '', answer});
    }
  });
  return asked;
}

export function riskTitle(protocol: Protocol) {
  return tr(mayUseContrast(protocol) ? 'reg_risks_contrast' : 'reg_risks', protocol.name);
}

export function Risks({protocol, risks}: {protocol: Protocol; risks: Item[]}) {
  if (!risks.length) return null;
  return (
    <div className="reg-risks" data-region="risks">
      <b>{riskTitle(protocol)}</b>
      {risks.map((one, i) => (
        <p key={i}>
          {`${tr('context_' + one.code)} : `}
          <b>{one.text}</b>
        </p>
      ))}
    </div>
  );
}
