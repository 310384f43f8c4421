// The request form's data: validation, and conversion to and from the API's format.

import {tr} from '../common/labels';
import {clinicalFields, clinicalFieldsOf} from '../exam/request_fields';
import {frenchDate} from '../worklist/text';
import {hasDetails, isOver, type HospitalExam} from './exam_state';

/** Its `id` makes a form that is sent twice one request. It has an `exam` if it adds to a request. */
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

/** The request of an exam, to add to it. @param id Under which it was sent. */
export function formOf(exam: HospitalExam, id: string): Form {
  const {patient = {}, requester, callback_phone} = exam.sealed ?? {};
  const procedure = exam.procedure?.split('^')[1] ?? '';
  const named = kinds.find((one) => tr('hospital_ask_' + one) === procedure);
  return {
    ...(hasDetails(exam) ? clinicalFieldsOf(exam) : {}),
    id,
    exam: exam.exam,
    urgency: exam.asked_urgency || exam.urgency,
    name: patient.birth_name || patient.usual_name || '',
    given: patient.given ?? '',
    birth: frenchDate(patient.birth_date),
    sex: patient.sex ?? '',
    number: patient.number ?? '',
    kind: named ?? `${exam.modality}_${exam.region}`,
    procedure: named ? '' : procedure,
    requester: requester?.name ?? '',
    phone: callback_phone || exam.callback_phone || '',
  };
}

/** "3/4/59", "03041959", "1959-04-03" as "1959-04-03"; empty if it cannot be a date of birth. */
export function birthDate(typed: string) {
  const text = typed.trim();
  const parts =
    /^(\d{4})-(\d{1,2})-(\d{1,2})$/.exec(text)?.slice(1) ??
    /^(\d{1,2})[ /.-]?(\d{1,2})[ /.-]?(\d{4}|\d{2})$/.exec(text)?.slice(1).reverse();
  if (!parts) return '';
  const [typedYear, month, day] = parts.map(Number);
  const now = new Date();
  const century = typedYear + 2000 > now.getFullYear() ? 1900 : 2000;
  const year = typedYear < 100 ? typedYear + century : typedYear;
  const date = new Date(year, month - 1, day);
  const isReal = date.getMonth() === month - 1 && date.getDate() === day && date <= now;
  const two = (n: number) => String(n).padStart(2, '0');
  return isReal && year > 1900 ? `${year}-${two(month)}-${two(day)}` : '';
}

/** The patient's age; -1 if it is not known. */
export function yearsOf(form: Form) {
  const date = birthDate(form.birth || '');
  return date ? Math.floor((Date.now() - Date.parse(date)) / 31557600000) : -1;
}

export function mayBePregnant(form: Form) {
  const years = yearsOf(form);
  return form.sex !== 'M' && (years < 0 || (years >= 11 && years <= 56));
}

/** The names of the required fields that are missing. */
export function missing(form: Form): string[] {
  const has = (key: string) => !!(form[key] || '').trim();
  return [
    !has('name') && 'name',
    has('birth') && !birthDate(form.birth) && 'birth',
    !has('kind') && 'what',
    /limb$/.test(form.kind) && !has('side') && 'side',
    !has('question') && 'why',
    !has('phone') && 'phone',
  ]
    .filter(Boolean)
    .map((one) => tr('hospital_missing_' + one));
}

/** The body of `POST requests`. */
export function requestOf(form: Form, id: string) {
  const [modality, ...region] = form.kind.split('_');
  const isStroke = form.kind === 'CT_stroke';
  return {
    ...clinicalFields(form),
    id,
    patient: {
      name: form.name.trim(),
      given: form.given,
      birth_date: birthDate(form.birth || ''),
      sex: form.sex,
      number: form.number,
    },
    modality,
    region: isStroke ? 'head' : region.join('_'),
    procedure: form.procedure || tr('hospital_ask_' + form.kind),
    urgency: form.urgency,
    instead_of_ultrasound: !!form.instead && wantsUltrasound(form),
    pregnancy: mayBePregnant(form) ? form.pregnancy || '' : '',
    requester: (form.requester || '').trim(),
    phone: form.phone.trim(),
  };
}

/** An open exam of the same patient, which the new request may duplicate. */
export function duplicateOf(form: Form, exams: HospitalExam[]) {
  const plain = (text: string | undefined) => (text || '').trim().toUpperCase();
  const name = plain(form.name);
  const date = birthDate(form.birth || '').replace(/-/g, '');
  const isSame = (exam: HospitalExam) => {
    const who = exam.sealed?.patient ?? {};
    const isNamed = [who.birth_name, who.usual_name].some((one) => plain(one) === name);
    return isNamed && (!date || who.birth_date === date);
  };
  return name && !form.exam ? exams.find((exam) => !isOver(exam) && isSame(exam)) : undefined;
}

export function wantsUltrasound(form: Form) {
  const years = yearsOf(form);
  return form.kind === 'CT_abdomen_pelvis' && years >= 0 && years < 18;
}
