// The form for a phone request, made for the keyboard: a few letters select the hospital and the
// exam, the other fields have defaults, and Enter sends.

import {useDraft} from '../common/drafts.js';
import {modalityText, placeName, tr} from '../common/labels.js';
import {call} from '../common/link.js';
import {clinicalFields, clinicalFieldsOf, sideOptions, unitOf, unitOptions} from '../common/request_fields.js';
import {Button, Dialog, DraftStatus, Field, h, Trouble, useAction, useDirectory, useKeys} from '../common/ui.js';

import {regions} from './actions.js';
import {urgencyKeys} from './keys.js';
import {chosenOf, Pick} from './picker.js';



/** @typedef {import('../common/types').Exam} Exam */
/** @typedef {import('../common/types').Json} Json */
/** @typedef {import('../common/types').Directory} Directory */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {{[key: string]: string}} Form */

const modalities = ['CT', 'MR', 'CR', 'US'];
const details = [
  'allergy', 'creatinine', 'creatinine_unit', 'pregnancy', 'implant', 'weight', 'number', 'order'
];

/** What is said on the phone, beside the catalogue's own names. */
const spoken = /** @type {{[code: string]: string}} */ ({
  AVC: 'avc stroke thrombolyse hemiparesie',
  POLYTRAUMA: 'polytrauma trauma bodyscanner avp',
  CRANE: 'scanner cerebral tete head',
  CEPH: 'cephalee tete head',
  EP: 'embolie ep scanner',
  THORAX: 'scanner poumon chest',
  ABDO: 'scanner ventre appendicite abdomen',
  COLIQUE: 'scanner rein',
  RACHIS: 'scanner colonne spine dos',
  MEMBRE: 'scanner os limb',
  OS: 'radio fracture',
});

/** @param {Directory | null} directory */
function hospitalsOf(directory) {
  return (directory ? directory.establishments : [])
      .map((one) => ({value: one.name, text: placeName(one.name)}));
}

/** @param {Directory | null} directory */
function examinationsOf(directory) {
  // A vital one only when it is named: it would call everybody.
  const all = (directory ? directory.protocols : [])
                  .slice()
                  .sort((a, b) => Number(a.vital) - Number(b.vital));
  return all.map((one) => ({
                   value: one.code,
                   text: one.name,
                   more: `${one.code} ${one.modality} ${spoken[one.code.split(/[- ]/)[0]] || ''}`
                 }));
}

/**
 * The form for an examination instead of an ultrasound that was refused.
 * @param {Exam} exam
 * @returns {Form}
 */
export function insteadOf(exam) {
  const sealed = exam.sealed || {};
  const who = sealed.patient || {};
  const born = /^(\d{4})(\d\d)(\d\d)$/.exec(who.birth_date || '');
  return Object.assign(clinicalFieldsOf(exam), {
    hospital: exam.establishment,
    hospital_chosen: exam.establishment,
    name: who.usual_name || who.birth_name || '',
    given: who.given || '',
    birth: born ? `${born[3]}/${born[2]}/${born[1]}` : '',
    sex: who.sex || '',
    number: who.number || '',
    phone: exam.callback_phone,
    region: exam.region,
    urgency: exam.urgency,
    modality: 'CT',
    exam: exam.region ? tr('reg_ct_of', tr('region_' + exam.region)) : '',
    instead: exam.exam
  });
}

/**
 * As the board is told it.
 * @param {Form} form
 * @param {Form} found hospital, procedure, modality, region, urgency, phone
 */
function requestOf(form, found) {
  return Object.assign(
      {
        id: form.id,
        phoned: true,
        establishment: found.hospital,
        patient: {
          name: form.name || tr('reg_nobody'),
          given: form.given || '',
          birth_date: form.birth || '',
          sex: form.sex || '',
          number: form.number || ''
        },
        modality: found.modality,
        region: found.region,
        procedure: found.procedure,
        urgency: found.urgency,
        phone: found.phone,
        requester: form.caller || '',
        order: form.order || '',
        instead_of_ultrasound: !!form.instead
      },
      clinicalFields(form));
}

/**
 * What the few letters mean, and what follows from it.
 * @param {Form} form
 * @param {Directory | null} directory
 */
function readForm(form, directory) {
  const hospital = chosenOf(hospitalsOf(directory), form.hospital || '', form.hospital_chosen);
  const examination = chosenOf(examinationsOf(directory), form.exam || '', form.exam_chosen);
  const place =
      directory && hospital && directory.establishments.find((one) => one.name === hospital.value);
  const protocol =
      directory && examination && directory.protocols.find((one) => one.code === examination.value);
  return {
    hospital,
    examination,
    found: {
      hospital: hospital ? hospital.value : '',
      procedure: protocol ? protocol.name : form.exam || '',
      modality: form.modality || (protocol ? protocol.modality : 'CT'),
      region: form.region || (protocol ? protocol.region : ''),
      urgency: form.urgency || (protocol && protocol.vital ? 'p0' : 'p1'),
      phone: form.phone === undefined ? (place ? place.phone : '') : form.phone
    }
  };
}

/**
 * The calls that were begun and not sent, by their id. A new call never starts from another's text.
 */
export function useCalls() {
  return useDraft('', 'phone', /** @type {{[id: string]: Form}} */ ({}));
}

/** @param {Form} form */
export function callTitle(form) {
  return [form.name, form.hospital].filter(Boolean).join(', ') || tr('unknown');
}

/**
 * One call among the saved ones.
 * @param {Form} first
 */
function useCall(first) {
  const draft = useCalls();
  const set = (/** @type {string} */ key) => (/** @type {string} */ value) => draft.set(
      (all) => Object.assign(
          {}, all, {[first.id]: Object.assign({}, all[first.id] || first, {[key]: value})}));
  const latest = React.useRef(draft);
  latest.current = draft;
  const discard = () => {
    const others = Object.entries(latest.current.value).filter(([id]) => id !== first.id);
    return others.length ? draft.set(Object.fromEntries(others)) : draft.clear();
  };
  return {draft, form: draft.value[first.id] || first, set, discard};
}

/**
 * @param {{link: Link, first: Form, onClose: () => void, onSent: (exam: string, urgency: string) =>
 *     void}} props first: what is known before anybody types, and the `id` that makes a call sent
 * twice one request
 */
export function Phone({link, first, onClose, onSent}) {
  const directory = useDirectory();
  const {draft, form, set, discard} = useCall(first);
  const [recourse, setRecourse] = React.useState('');
  const [state, run] = useAction();
  const [missing, setMissing] = React.useState('');
  const {hospital, examination, found} = readForm(form, directory);
  const send = () => {
    const lacks = !found.hospital             ? 'hospital' :
        !found.procedure                      ? 'exam' :
        found.region === 'limb' && !form.side ? 'side' :
                                                '';
    setMissing(lacks && tr('reg_missing_' + lacks));
    if (lacks || state.isBusy) return;
    run(async () => {
      const reply = await call(`requests?role=${link.role}`, requestOf(form, found));
      discard();
      if (reply.text && found.modality === 'US') return setRecourse(reply.text);
      return onSent(reply.exam, found.urgency);
    });
  };
  useKeys(urgencyKeys(set('urgency')));  // with Alt, since somebody types here
  if (recourse) return h(Recourse, {text: recourse, onClose});
  /**
   * @param {string} key
   * @param {Json} [more]
   */
  const field = (key, more) =>
      h(Field,
        Object.assign(
            {key, label: tr('reg_' + key), value: form[key] || '', onChange: set(key)}, more));
  /** @type {Json} */
  const special = {
    creatinine_unit: {label: tr('request_unit'), value: unitOf(form), options: unitOptions()},
    implant: {label: tr('request_implant')}
  };
  return h(
      Dialog, {
        title: tr('reg_phoned'),
        onClose,
        isWide: true,
        actions: [
          h(Button, {
            key: 'send',
            label: `${tr('reg_send')} (${found.urgency.toUpperCase()})`,
            kind: 'main',
            disabled: state.isBusy,
            onClick: send
          }),
          h(Button, {
            key: 'discard',
            label: tr('reg_discard_call'),
            onClick: () => {
              discard();
              onClose();
            }
          })
        ]
      },
      h('form', {
        onSubmit: (/** @type {any} */ event) => {
          event.preventDefault();
          send();
        }
      },
        h('div', {className: 'fields'}, h(Pick, {
            label: tr('reg_hospital'),
            options: hospitalsOf(directory),
            typed: form.hospital || '',
            onType: set('hospital'),
            chosen: hospital,
            onChoose: set('hospital_chosen'),
            isFirst: true,
            otherwise: tr('reg_no_match')
          }),
          h(Pick, {
            label: tr('reg_examination'),
            options: examinationsOf(directory),
            typed: form.exam || '',
            onType: set('exam'),
            chosen: examination,
            onChoose: set('exam_chosen'),
            otherwise: tr('reg_free_text', form.exam || '')
          })),
        field('why', {value: form.question || '', onChange: set('question')}),
        h('div', {className: 'fields'}, field('name'), field('given'), field('birth'),
          field('sex', {options: [['', '?'], ['F', tr('sex_F')], ['M', tr('sex_M')]]}),
          field('side', {label: tr('request_side'), options: sideOptions()})),
        h('fieldset', {className: 'reg-choices across'}, h('legend', null, tr('reg_urgency')),
          ...['p0', 'p1', 'p2', 'p3'].map(
              (one, i) =>
                  h('label',
                    {key: one, className: 'reg-choice' + (one === found.urgency ? ' chosen' : '')},
                    h('input', {
                      type: 'radio',
                      name: 'phone-urgency',
                      checked: one === found.urgency,
                      onChange: () => set('urgency')(one)
                    }),
                    h('span', null, h('b', null, one.toUpperCase()), ' ', tr('urgency_' + one)),
                    h('kbd', {'aria-hidden': true}, `Alt+${i}`)))),
        h('div', {className: 'fields'},
          field('phone_number', {value: found.phone, onChange: set('phone'), type: 'tel'}),
          field('who_calls', {value: form.caller || '', onChange: set('caller')}),
          field(
              'modality',
              {value: found.modality, options: modalities.map((one) => [one, modalityText(one)])}),
          field('region', {
            value: found.region,
            options: [['', '–'], ...regions.map((one) => [one, tr('region_' + one)])]
          })),
        h('details', {open: details.some((key) => first[key])},
          h('summary', null, tr('reg_details')),
          h('div', {className: 'fields'}, ...details.map((key) => field(key, special[key])))),
        h('button', {type: 'submit', hidden: true})),
      h(DraftStatus, {draft}), h(Trouble, {text: missing || state.text}));
}

/**
 * Whoever calls is told at once where to go.
 * @param {{text: string, onClose: () => void}} props
 */
function Recourse({text, onClose}) {
  return h(
      Dialog, {title: tr('reg_phoned'), onClose}, h('p', {role: 'alert'}, tr('reg_not_read')),
      h('p', {className: 'big'}, h('b', null, text)));
}
