// What a regulator confirms before giving a protocol to a patient with an allergy, a pregnancy, an
// implant or a creatinine value.

import type {Protocol} from '../common/api_types';
import type {Exam, Sealed} from '../common/types';
import {cautionsOf} from '../exam/facts';

export interface Risk {
  code: string;
  text: string;
}

/** A question to the hospital, and its answer. */
export interface Exchange {
  at: string;
  question: string;
  answer: string;
}

const plainNo = /^\s*(non?|aucune?)\W*$/i;
const aboutSafety = /allerg|iode|cr[ée]at|grossesse|enceinte|pregnan|pacemaker|implant/i;
const answersMax = 8;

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
 * @param payloads Of the card and of the details: either may be the newer.
 */
export function risksOf(protocol: Protocol, payloads: (Sealed | undefined)[], exchanges: Exchange[]): Risk[] {
  const matters = ({code}: Risk) =>
    mayUseContrast(protocol) ||
    code === 'pregnancy' ||
    (protocol.modality === 'MR' && (code === 'implant' || code === 'precaution'));
  const cautions = payloads.flatMap((one) => cautionsOf(one)).filter(matters);
  const answers = exchanges
    .filter((one) => one.answer && !plainNo.test(one.answer))
    .map((one) => ({code: 'answer', text: `${one.question} ${one.answer}`.trim()}))
    .filter((one) => aboutSafety.test(one.text));
  return [...new Map(cautions.map((one) => [one.code + one.text, one])).values(), ...answers];
}

/** Pairs each answer with the last question that was asked before it. */
export function exchangesOf({notes = [], answers = [], timeline}: Exam): Exchange[] {
  const exchanges = notes
    .filter((one) => one.event === 'InfoRequested')
    .map((one) => ({at: one.at, question: one.text, answer: ''}));
  const answered = timeline.filter((one) => one.event === 'InfoProvided').slice(-answersMax);
  answers.forEach((answer, i) => {
    const at = answered[i]?.at ?? '';
    const asked = exchanges.filter((one) => !at || one.at <= at).pop();
    if (asked) asked.answer += (asked.answer ? '\n' : '') + answer;
    else exchanges.unshift({at, question: '', answer});
  });
  return exchanges;
}
