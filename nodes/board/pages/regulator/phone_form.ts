// The data of a phone request: what the typed letters select, and the request that results.

import type {UnmatchedStudy} from '../common/api_types';
import {placeName, tr, labelTable} from '../common/labels';
import type {Directory, Exam, Patient} from '../common/types';
import {clinicalFields, clinicalFieldsOf} from '../exam/request_fields';
import {frenchDate} from '../worklist/text';
import {chosenOption, type Option} from './matching';

/** Its `id` makes a call that is sent twice one request. */
export type CallForm = Record<string, string>;

export const regions = ['head', 'neck', 'chest', 'abdomen_pelvis', 'spine', 'limb', 'whole_body'];

/** What callers say, by the first word of a protocol's code. */
const spokenWords: Record<string, string> = {
  AVC: 'avc stroke thrombolyse hemiparesie',
  POLYTRAUMA: 'polytrauma trauma bodyscanner avp',
  CRANE: 'scanner cerebral tete head',
  CEPH: 'cephalee tete head',
  EP: 'embolie ep scanner pulmonary embolism',
  THORAX: 'scanner poumon chest',
  ABDO: 'scanner ventre appendicite abdomen',
  COLIQUE: 'scanner rein',
  RACHIS: 'scanner colonne spine dos',
  MEMBRE: 'scanner os limb',
  OS: 'radio fracture',
};

export function hospitalOptions(directory: Directory | null): Option[] {
  const hospitals = directory?.establishments ?? [];
  return hospitals.map(({name}) => ({value: name, text: placeName(name), keywords: name}));
}

/** Vital protocols come last, so that one is selected only when it is named. */
export function examOptions(directory: Directory | null): Option[] {
  return [...(directory?.protocols ?? [])]
    .sort((a, b) => Number(a.vital) - Number(b.vital))
    .map(({code, name, modality}) => ({
      value: code,
      text: name,
      keywords: `${code} ${modality} ${spokenWords[code.split(/[- ]/)[0]] ?? ''}`,
      abbreviation: /^EP\b/.test(code) ? 'pe' : undefined,
    }));
}

/** The selected hospital and exam, and the defaults that follow from them. */
export function readCall(form: CallForm, directory: Directory | null) {
  const hospital = chosenOption(hospitalOptions(directory), form.hospital, form.hospital_chosen);
  const exam = chosenOption(examOptions(directory), form.exam, form.exam_chosen);
  const protocol = directory?.protocols.find((one) => one.code === exam?.value);
  return {
    hospital,
    exam,
    procedure: protocol?.name ?? form.exam ?? '',
    modality: form.modality || (protocol?.modality ?? 'CT'),
    region: form.region || (protocol?.region ?? ''),
    urgency: form.urgency || (protocol?.vital ? 'p0' : 'p1'),
    phone: form.phone ?? directory?.establishments.find((one) => one.name === hospital?.value)?.phone ?? '',
  };
}

type Call = ReturnType<typeof readCall>;

/** What keeps the call from being sent; empty if nothing does. */
export function missingText(form: CallForm, call: Call) {
  if (!call.hospital) return tr('reg_missing_hospital');
  if (!call.procedure) return tr('reg_missing_exam');
  return call.region === 'limb' && !form.side ? tr('reg_missing_side') : '';
}

/** The body of `POST requests`. */
export function requestOfCall(form: CallForm, {hospital, modality, region, procedure, urgency, phone}: Call) {
  const {id, name, given = '', birth = '', sex = '', number = '', caller = '', order = ''} = form;
  return {
    id,
    phoned: true,
    establishment: hospital?.value,
    patient: {name: name || 'INCONNU', given, birth_date: birth, sex, number},
    modality,
    region,
    procedure,
    urgency,
    phone,
    requester: caller,
    order,
    instead_of_ultrasound: !!form.instead,
    ...clinicalFields(form),
  };
}

function patientFields(hospital: string, patient: Patient = {}): CallForm {
  return {
    hospital: placeName(hospital),
    hospital_chosen: hospital,
    name: patient.usual_name || patient.birth_name || '',
    given: patient.given ?? '',
    birth: frenchDate(patient.birth_date),
    sex: patient.sex ?? '',
    number: patient.number ?? '',
  };
}

/** The form for images that have no request. With two patients in the PACS, the user types the right one. */
export function callForStudy({establishment, patients}: UnmatchedStudy): CallForm {
  return patientFields(establishment, patients.length === 1 ? patients[0].sealed.patient : undefined);
}

/** The form for a CT in place of an ultrasound that was refused. */
export function insteadOfUltrasound(exam: Exam): CallForm {
  return {
    ...clinicalFieldsOf(exam),
    ...patientFields(exam.establishment, exam.sealed?.patient),
    phone: exam.callback_phone ?? '',
    region: exam.region ?? '',
    urgency: exam.urgency,
    modality: 'CT',
    exam: exam.region ? 'TDM ' + (labelTable['region_' + exam.region]?.[0] ?? '') : '',
    instead: exam.exam,
  };
}

export function callTitle(form: CallForm) {
  return [form.name, form.hospital].filter(Boolean).join(', ') || tr('unknown');
}
