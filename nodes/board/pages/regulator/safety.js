// What a regulator confirms before giving a protocol to a patient with an allergy, a pregnancy, an
// implant or a creatinine value.

import {cautionsOf} from '../common/exam.js';
import {tr} from '../common/labels.js';
import {h} from '../common/ui.js';


/** @typedef {import('../common/types').Sealed} Sealed */
/** @typedef {import('./protocols.js').Protocol} Protocol */
/** @typedef {{code: string, text: string}} Item */

const plainNo = /^\s*(non?|aucune?)\W*$/i;
const aboutSafety = /allerg|iode|cr[ée]at|grossesse|enceinte|pregnan|pacemaker|implant/i;

/**
 * The directory does not say which protocols use contrast, so every CT or MR protocol is taken to
 * use it unless its name rules that out.
 * @param {Protocol} protocol
 */
export function mayUseContrast({modality, name}) {
  const isNamed = /angio|perfusion|\b(avec|puis|with|then)\b/i.test(name);
  const isRuledOut =
      /sans (injection|contraste|iv\b)|non inject|without contrast|unenhanced/i.test(name);
  return isNamed ||
      (!isRuledOut && (['CT', 'MR'].includes(modality) || /inject|contrast/i.test(name)));
}

/**
 * The safety items that bear on a protocol, and the hospital's answers on the same subjects.
 * @param {Protocol} protocol
 * @param {(Sealed | undefined)[]} payloads of the card and of the details: either may be the newer
 * @param {{question: string, answer: string}[]} exchange
 * @returns {Item[]}
 */
export function risksOf(protocol, payloads, exchange) {
  const bears = (/** @type {Item} */ {code}) => mayUseContrast(protocol) || code === 'pregnancy' ||
      (protocol.modality === 'MR' && (code === 'implant' || code === 'precaution'));
  const items = new Map(payloads.flatMap((one) => cautionsOf(one))
                            .filter(bears)
                            .map((one) => [one.code + one.text, one]));
  const answers =
      exchange.filter((one) => one.answer && !plainNo.test(one.answer))
          .map((one) => ({code: 'answer', text: `${one.question} ${one.answer}`.trim()}))
          .filter((one) => aboutSafety.test(one.text));
  return [...items.values(), ...answers];
}

/**
 * What was asked of the hospital, and beside it what it answered.
 * @param {import('../common/types').Exam} exam
 * @returns {{at: string, question: string, answer: string}[]}
 */
export function exchangeOf(exam) {
  const asked = exam.notes.filter((one) => one.event === 'InfoRequested')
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

/** @param {Protocol} protocol */
export function riskTitle(protocol) {
  return tr(mayUseContrast(protocol) ? 'reg_risks_contrast' : 'reg_risks', protocol.name);
}

/** @param {{protocol: Protocol, risks: Item[]}} props */
export function Risks({protocol, risks}) {
  if (!risks.length) return null;
  return h(
      'div', {className: 'reg-risks', 'data-region': 'risks'}, h('b', null, riskTitle(protocol)),
      ...risks.map(
          (one, i) => h('p', {key: i}, `${tr('context_' + one.code)} : `, h('b', null, one.text))));
}
