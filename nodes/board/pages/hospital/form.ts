// The request form's data: validation, and conversion to and from the API's format.

import type {BirthDate} from '../common/api_types';
import {tr, labelTable} from '../common/labels';
import {procedureText} from '../common/patient';
import {isFinished} from '../exam/lists';
import {clinicalFields, clinicalFieldsOf} from '../exam/request_fields';
import {frenchDate} from '../worklist/text';
import {hasDetails, type HospitalExam} from './exam_state';

/** It has an `id` once it is begun, and an `exam` if it adds to a request. */
export type Form = Record<string, string>;

export const kinds = [
  'CT_head',
  'CT_stroke',
  'CT_neck',
  'CT_chest',
  'CT_abdomen_pelvis',
  'CT_spine',
  'CT_limb',
  'CT_whole_body',
  'MR_head',
  'MR_spine',
  'CR_chest',
  'CR_limb',
  'US_abdomen_pelvis',
];

/** An order is stored in French, like the report that repeats it. Screens translate these wordings. */
const wordings = (kind: string): string[] => labelTable['hospital_ask_' + kind] ?? [''];

/** These start empty, beside what the request has. A creatinine replaces it, and the others add to it. */
export const addedFields = ['question', 'history', 'allergy', 'implant', 'creatinine'];

/** The request of an exam, to add to it. */
export function formOf(exam: HospitalExam): Form {
  const {patient = {}, requester, callback_phone} = exam.sealed ?? {};
  const procedure = procedureText(exam.procedure);
  const named = kinds.find((one) => wordings(one).includes(procedure));
  return {
    ...(hasDetails(exam) ? clinicalFieldsOf(exam) : {}),
    exam: exam.exam,
    urgency: exam.asked_urgency || exam.urgency,
    name: patient.birth_name || patient.usual_name || '',
    given: patient.given ?? '',
    birth: frenchDate(patient.birth_date) || (patient.birth_date ?? ''),
    sex: patient.sex ?? '',
    number: patient.number ?? '',
    kind: named ?? `${exam.modality}_${exam.region}`,
    procedure: named ? '' : procedure,
    requester: requester?.name ?? '',
    phone: callback_phone || exam.callback_phone || '',
  };
}

export const isChild = ({years}: BirthDate) => years !== undefined && years < 18;

export function mayBePregnant(form: Form, {years}: BirthDate) {
  return form.sex !== 'M' && (years === undefined || (years >= 11 && years <= 56));
}

/** The names of the required fields that are missing. */
export function missing(form: Form, isBirthRefused = false): string[] {
  const has = (key: string) => !!(form[key] || '').trim();
  return [
    !has('name') && 'name',
    isBirthRefused && 'birth',
    !has('kind') && 'what',
    /limb$/.test(form.kind) && !has('side') && 'side',
    !has('question') && 'why',
    !has('phone') && 'phone',
  ]
    .filter(Boolean)
    .map((one) => tr(`hospital_missing_${one}`));
}

/** A typed procedure replaces the choice's wording, unless that says more than a modality and a region. */
function procedureOf({kind, procedure = ''}: Form) {
  const [wording] = wordings(kind);
  if (!procedure.trim()) return wording;
  const namesPathway = kind === 'CT_stroke' || kind === 'CT_whole_body';
  return namesPathway && !procedure.includes(wording) ? `${wording}, ${procedure}` : procedure;
}

/** The body of `POST requests`. */
export function requestOf(form: Form, birth: BirthDate) {
  const [modality, ...region] = form.kind.split('_');
  const isStroke = form.kind === 'CT_stroke';
  return {
    ...clinicalFields(form),
    id: form.id,
    patient: {
      name: form.name.trim(),
      given: form.given,
      birth_date: form.birth,
      sex: form.sex,
      number: form.number,
    },
    modality,
    region: isStroke ? 'head' : region.join('_'),
    procedure: procedureOf(form),
    urgency: form.urgency,
    instead_of_ultrasound: !!form.instead && wantsUltrasound(form, birth),
    pregnancy: mayBePregnant(form, birth) ? form.pregnancy || '' : '',
    requester: (form.requester || '').trim(),
    phone: form.phone.trim(),
  };
}

/** The body of `POST requests/EXAM`: only what was typed, so that it reverts no change by a colleague. */
export function additionOf(form: Form, birth: BirthDate, typed: Form) {
  const groups = [
    ['patient', 'name', 'given', 'birth', 'sex', 'number'],
    ['kind', 'procedure', 'modality', 'region'],
    ['creatinine', 'creatinine_unit'],
  ];
  const keys = Object.keys(typed).flatMap((key) => groups.find((one) => one.includes(key)) ?? key);
  if (keys.includes('kind')) keys.push('side');
  const entries = Object.entries(requestOf(form, birth));
  return Object.fromEntries(entries.filter(([key, value]) => key !== 'id' && keys.includes(key) && value));
}

/** An open exam of the same patient, which the new request may duplicate. */
export function duplicateOf(form: Form, {birth_date}: BirthDate, exams: HospitalExam[]) {
  const plain = (text: string | undefined) => (text || '').trim().toUpperCase();
  const name = plain(form.name);
  const isSame = (exam: HospitalExam) => {
    const who = exam.sealed?.patient ?? {};
    const isNamed = [who.birth_name, who.usual_name].some((one) => plain(one) === name);
    return isNamed && (who.birth_date ?? '').startsWith(birth_date);
  };
  return name && !form.exam ? exams.find((exam) => !isFinished(exam) && isSame(exam)) : undefined;
}

export function wantsUltrasound(form: Form, birth: BirthDate) {
  return form.kind === 'CT_abdomen_pelvis' && isChild(birth);
}
