// What the hospital's request form and the regulator's phone form have in common.

import {addTexts, tr} from '../common/labels';
import type {Exam} from '../common/types';

export type Form = {[key: string]: string};

const texts = addTexts({
  request_side_: ['sans objet', 'not applicable'],
  request_side_left: ['gauche', 'left'],
  request_side_right: ['droit', 'right'],
  request_side_both: ['les deux', 'both'],
  request_unit: ['Unité de la créatinine', 'Creatinine unit'],
  request_unit_unknown: ['inconnue', 'unknown'],
  request_implant: ['Implant, pacemaker', 'Implant, pacemaker'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const units = ['µmol/L', 'mg/L', 'mg/dL'];
const textFields = ['question', 'history', 'allergy', 'pregnancy', 'implant', 'precaution', 'weight'];

export const sideOptions = (): [string, string][] =>
  ['', 'left', 'right', 'both'].map((one) => [one, tr(`request_side_${one}`)]);

export const unitOptions = (): [string, string][] =>
  units.concat('').map((one) => [one, one || tr('request_unit_unknown')]);

export const unitOf = (form: Form) => (form.creatinine_unit === undefined ? units[0] : form.creatinine_unit);

/** The clinical fields as `POST requests` takes them. */
export function clinicalFields(form: Form): Form {
  const fields = Object.fromEntries(
    textFields.concat('side', 'creatinine').map((key) => [key, (form[key] || '').trim()]),
  );
  const isBareNumber = /^[<>~]?\s*\d+([.,]\d+)?$/.test(fields.creatinine);
  return isBareNumber ? {...fields, creatinine_unit: unitOf(form)} : fields;
}

/** The clinical fields of an exam, to start a form from. */
export function clinicalFieldsOf(exam: Exam): Form {
  const context = exam.sealed?.context ?? [];
  const textOf = (code: string) =>
    context
      .filter((one) => one.code === code)
      .map((one) => one.text)
      .join(code === 'question' ? '\n' : ' ; ');
  const form = Object.fromEntries(textFields.concat('creatinine').map((code) => [code, textOf(code)]));
  // The text has its own unit, and the next value may be in the same one: none is assumed.
  if (form.creatinine) form.creatinine_unit = '';
  return {...form, side: exam.side ?? ''};
}

/**
 * The body of `POST requests` that cannot change an exam. A form may stay open after it was sent, and two
 * unnamed patients look alike. So only the very same content is the same request.
 */
export function asNewRequest(request: {id: string}) {
  return {...request, id: JSON.stringify(request), create_only: true};
}

export function hasSameFields(one: Record<string, string>, other: Record<string, string>) {
  return Object.keys({...one, ...other}).every((key) => one[key] === other[key]);
}
