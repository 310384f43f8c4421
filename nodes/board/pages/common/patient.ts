// A patient's name and age, and an exam's procedure, as text.

import {hasText, tr} from './labels';
import type {Sealed} from './types';

/** "code^text^scheme" as people read it. Free text keeps its carets, as in hl7::procedure_text. */
export function procedureText(procedure: string | undefined) {
  const parts = (procedure || '').split('^');
  const freeText = /^\^([^]*)(?:\^L|(…))$/.exec(procedure || '');
  return freeText?.slice(1).join('') || parts[1] || parts[0] || '';
}

/** "DUPONT née MARTIN Éléonore". */
export function patientName(sealed: Sealed | undefined) {
  const who = (sealed && sealed.patient) || {};
  const family = who.usual_name || who.birth_name || '';
  const born =
    who.usual_name && who.birth_name && who.usual_name !== who.birth_name ? ` (${who.birth_name})` : '';
  return `${family}${born} ${who.given || ''}`.trim();
}

/** An HL7 date, whole or in part. Anything else is shown as the hospital wrote it. */
const birthDatePattern = /^((?:18|19|20)\d\d)(?:(0[1-9]|1[0-2])(?:([0-2]\d|3[01])[\d.+-]*)?)?$/;

/** "F 67 ans · 03/04/1959". */
export function patientAge(sealed: Sealed | undefined) {
  const who = (sealed && sealed.patient) || {};
  const date = birthDatePattern.exec(who.birth_date || '');
  const sex = who.sex && hasText('sex_' + who.sex) ? tr(`sex_${who.sex}`) : who.sex || '';
  if (!date) return [sex, who.birth_date].filter(Boolean).join(' · ');
  const now = new Date();
  const months =
    (now.getFullYear() - Number(date[1])) * 12 +
    now.getMonth() -
    (Number(date[2] || 1) - 1) -
    (now.getDate() < Number(date[3] || 1) ? 1 : 0);
  const old = months < 36 ? tr('months', months) : tr('years', Math.floor(months / 12));
  return [sex, old, date[3] ? `· ${date[3]}/${date[2]}/${date[1]}` : ''].join(' ').trim();
}
