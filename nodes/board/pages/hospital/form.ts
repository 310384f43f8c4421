// The request form's data: validation, and conversion to and from the API's format.

import {addTexts, tr} from '../common/labels';
import {randomId} from '../common/link';
import {clinicalFields, clinicalFieldsOf} from '../exam/request_fields';
import {isOver, type HospitalExam} from './exams';

/** id: drawn once for it, so that sent twice it is one request; exam: of what is completed */
export type Form = {[key: string]: string};

addTexts({
  hospital_missing_name: ['le nom', 'the name'],
  hospital_missing_what: ['l’examen', 'the exam'],
  hospital_missing_side: ['le côté', 'the side'],
  hospital_missing_why: ['pourquoi', 'the indication'],
  hospital_missing_phone: ['le téléphone', 'the phone number'],
  hospital_missing_birth: ['une date de naissance lisible', 'a valid date of birth'],
  hospital_ask_CT_head: ['Scanner crâne', 'CT head'],
  hospital_ask_CT_stroke: ['Scanner AVC', 'CT stroke'],
  hospital_ask_CT_neck: ['Scanner cou', 'CT neck'],
  hospital_ask_CT_chest: ['Scanner thorax', 'CT chest'],
  hospital_ask_CT_abdomen_pelvis: ['Scanner abdomen-pelvis', 'CT abdomen-pelvis'],
  hospital_ask_CT_spine: ['Scanner rachis', 'CT spine'],
  hospital_ask_CT_limb: ['Scanner membre', 'CT limb'],
  hospital_ask_CT_whole_body: ['Scanner polytraumatisé', 'CT polytrauma'],
  hospital_ask_MR_head: ['IRM crâne', 'MR head'],
  hospital_ask_MR_spine: ['IRM rachis', 'MR spine'],
  hospital_ask_CR_chest: ['Radio thorax', 'X-ray chest'],
  hospital_ask_CR_limb: ['Radio membre', 'X-ray limb'],
  hospital_ask_US_abdomen_pelvis: ['Échographie', 'Ultrasound'],
});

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

const idsKey = 'vigie.hospital_requests';

/** Which form an exam came from: numbers, no patient. */
function sentIds(): {[exam: string]: string} {
  try {
    return JSON.parse(localStorage.getItem(idsKey) || '{}');
  } catch (error) {
    return {};
  }
}

/**
 * The id under which a form is sent. A new request never takes the id of one that was sent, from
 * another tab for example: it would replace that patient's request.
 */
export function idOf(form: Form) {
  return !form.exam && Object.values(sentIds()).includes(form.id) ? randomId() : form.id;
}

/** Remembers how to add to a request. */
export function remember(exam: string, id: string) {
  const all = Object.entries(Object.assign(sentIds(), {[exam]: id})).slice(-300);
  localStorage.setItem(idsKey, JSON.stringify(Object.fromEntries(all)));
}

/** Its request as it was sent from this computer, to be completed; null: it came another way. */
export function formOf(exam: HospitalExam): Form | null {
  const id = sentIds()[exam.exam];
  const sealed = exam.sealed;
  if (!id || !sealed) return null;
  const who = sealed.patient || {};
  const date = /^(\d{4})(\d\d)(\d\d)$/.exec(who.birth_date || '');
  const procedure = (exam.procedure || '').split('^')[1] || '';
  const named = kinds.find((one) => tr('hospital_ask_' + one) === procedure);
  return Object.assign(clinicalFieldsOf(exam), {
    id,
    exam: exam.exam,
    urgency: exam.asked_urgency || exam.urgency,
    name: who.birth_name || who.usual_name || '',
    given: who.given || '',
    birth: date ? `${date[3]}/${date[2]}/${date[1]}` : '',
    sex: who.sex || '',
    number: who.number || '',
    kind: named || `${exam.modality}_${exam.region}`,
    procedure: named ? '' : procedure,
    requester: (sealed.requester && sealed.requester.name) || '',
    phone: sealed.callback_phone || exam.callback_phone || '',
  });
}

/** "3/4/59", "03041959", "1959-04-03" as "1959-04-03"; empty: it is no date that could be. */
export function birthDate(typed: string) {
  const text = typed.trim();
  const parts = /^(\d{4})-(\d{1,2})-(\d{1,2})$/.exec(text);
  const french = /^(\d{1,2})[ /.-]?(\d{1,2})[ /.-]?(\d{4}|\d{2})$/.exec(text);
  if (!parts && !french) return '';
  const [typedYear, month, day] = parts
    ? parts.slice(1).map(Number)
    : (french as any).slice(1).map(Number).reverse();
  const now = new Date();
  const century = typedYear + 2000 > now.getFullYear() ? 1900 : 2000;
  const year = typedYear < 100 ? typedYear + century : typedYear;
  const date = new Date(year, month - 1, day);
  const isReal = date.getMonth() === month - 1 && date.getDate() === day && date <= now;
  const two = (n: number) => String(n).padStart(2, '0');
  return isReal && year > 1900 ? `${year}-${two(month)}-${two(day)}` : '';
}

/** In years; -1: not known. */
export function yearsOf(form: Form) {
  const date = birthDate(form.birth || '');
  return date ? Math.floor((Date.now() - Date.parse(date)) / 31557600000) : -1;
}

export function mayBePregnant(form: Form) {
  const years = yearsOf(form);
  return form.sex !== 'M' && (years < 0 || (years >= 11 && years <= 56));
}

/** @returns what has to be there and is not */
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

/** As the board wants it. */
export function requestOf(form: Form) {
  const [modality, ...region] = form.kind.split('_');
  const isStroke = form.kind === 'CT_stroke';
  return Object.assign(clinicalFields(form), {
    id: idOf(form),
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
  });
}

/** What is under way for the same patient: perhaps it was asked already. */
export function doubleOf(form: Form, exams: HospitalExam[]) {
  const plain = (text: string | undefined) => (text || '').trim().toUpperCase();
  const name = plain(form.name),
    date = birthDate(form.birth || '').replace(/-/g, '');
  const isSame = (exam: HospitalExam) => {
    const who = (exam.sealed && exam.sealed.patient) || {};
    const isNamed = [who.birth_name, who.usual_name].some((one) => plain(one) === name);
    return isNamed && (!date || who.birth_date === date);
  };
  return name && !form.exam ? exams.find((exam) => !isOver(exam) && isSame(exam)) : undefined;
}

export function wantsUltrasound(form: Form) {
  const years = yearsOf(form);
  return form.kind === 'CT_abdomen_pelvis' && years >= 0 && years < 18;
}
