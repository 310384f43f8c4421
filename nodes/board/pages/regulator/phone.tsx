// The form for a phone request, made for the keyboard: a few letters select the hospital and the
// exam, the other fields have defaults, and Enter sends.

import {useRef, useState} from 'react';

import {useKeys} from '../common/keys';
import {modalityText, placeName, tr} from '../common/labels';
import {call, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import type {Directory, Exam, Json} from '../common/types';
import {Button, Dialog, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft} from '../drafts/drafts';
import {clinicalFields, clinicalFieldsOf, sideOptions, unitOf, unitOptions} from '../exam/request_fields';
import {regions} from './actions';
import {urgencyKeys} from './keys';
import {chosenOf, Pick} from './picker';

export type Form = {[key: string]: string};

const modalities = ['CT', 'MR', 'CR', 'US'];
const details = [
  'allergy',
  'creatinine',
  'creatinine_unit',
  'pregnancy',
  'implant',
  'weight',
  'number',
  'order',
];

/** What is said on the phone, beside the catalogue's own names. */
const spoken: {[code: string]: string} = {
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
};

function hospitalsOf(directory: Directory | null) {
  return (directory ? directory.establishments : []).map((one) => ({
    value: one.name,
    text: placeName(one.name),
  }));
}

function examinationsOf(directory: Directory | null) {
  // A vital one only when it is named: it would call everybody.
  const all = (directory ? directory.protocols : [])
    .slice()
    .sort((a, b) => Number(a.vital) - Number(b.vital));
  return all.map((one) => ({
    value: one.code,
    text: one.name,
    more: `${one.code} ${one.modality} ${spoken[one.code.split(/[- ]/)[0]] || ''}`,
  }));
}

/** The form for an examination instead of an ultrasound that was refused. */
export function insteadOf(exam: Exam): Form {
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
    instead: exam.exam,
  });
}

/**
 * As the board is told it.
 * @param found hospital, procedure, modality, region, urgency, phone
 */
function requestOf(form: Form, found: Form) {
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
        number: form.number || '',
      },
      modality: found.modality,
      region: found.region,
      procedure: found.procedure,
      urgency: found.urgency,
      phone: found.phone,
      requester: form.caller || '',
      order: form.order || '',
      instead_of_ultrasound: !!form.instead,
    },
    clinicalFields(form),
  );
}

/** What the few letters mean, and what follows from it. */
function readForm(form: Form, directory: Directory | null) {
  const hospital = chosenOf(hospitalsOf(directory), form.hospital || '', form.hospital_chosen);
  const examination = chosenOf(examinationsOf(directory), form.exam || '', form.exam_chosen);
  const place = directory && hospital && directory.establishments.find((one) => one.name === hospital.value);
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
      phone: form.phone === undefined ? (place ? place.phone : '') : form.phone,
    },
  };
}

/**
 * The calls that were begun and not sent, by their id. A new call never starts from another's text.
 */
export function useCalls() {
  return useDraft('', 'phone', {} as {[id: string]: Form});
}

export function callTitle(form: Form) {
  return [form.name, form.hospital].filter(Boolean).join(', ') || tr('unknown');
}

/** One call among the saved ones. */
function useCall(first: Form) {
  const draft = useCalls();
  const set = (key: string) => (value: string) =>
    draft.set((all) =>
      Object.assign({}, all, {[first.id]: Object.assign({}, all[first.id] || first, {[key]: value})}),
    );
  const latest = useRef(draft);
  latest.current = draft;
  const discard = () => {
    const others = Object.entries(latest.current.value).filter(([id]) => id !== first.id);
    return others.length ? draft.set(Object.fromEntries(others)) : draft.clear();
  };
  return {draft, form: draft.value[first.id] || first, set, discard};
}

/**
 * @param props first: what is known before anybody types, and the `id` that makes a call sent twice
 *   one request
 */
export function Phone({
  link,
  first,
  onClose,
  onSent,
}: {
  link: Link;
  first: Form;
  onClose: () => void;
  onSent: (exam: string, urgency: string) => void;
}) {
  const directory = useDirectory();
  const {draft, form, set, discard} = useCall(first);
  const [recourse, setRecourse] = useState('');
  const [state, run] = useAction();
  const [missing, setMissing] = useState('');
  const {hospital, examination, found} = readForm(form, directory);
  const send = () => {
    const lacks = !found.hospital
      ? 'hospital'
      : !found.procedure
        ? 'exam'
        : found.region === 'limb' && !form.side
          ? 'side'
          : '';
    setMissing(lacks && tr('reg_missing_' + lacks));
    if (lacks || state.isBusy) return;
    run(async () => {
      const reply = await call(`requests?role=${link.role}`, requestOf(form, found));
      discard();
      if (reply.text && found.modality === 'US') return setRecourse(reply.text);
      return onSent(reply.exam, found.urgency);
    });
  };
  useKeys(urgencyKeys(set('urgency'))); // with Alt, since somebody types here
  if (recourse) return <Recourse text={recourse} onClose={onClose} />;
  const field = (key: string, more?: Json) => (
    <Field key={key} label={tr('reg_' + key)} value={form[key] || ''} onChange={set(key)} {...more} />
  );
  const special: Json = {
    creatinine_unit: {label: tr('request_unit'), value: unitOf(form), options: unitOptions()},
    implant: {label: tr('request_implant')},
  };
  return (
    <Dialog
      title={tr('reg_phoned')}
      onClose={onClose}
      isWide
      actions={[
        <Button
          key="send"
          label={`${tr('reg_send')} (${found.urgency.toUpperCase()})`}
          kind="main"
          disabled={state.isBusy}
          onClick={send}
        />,
        <Button
          key="discard"
          label={tr('reg_discard_call')}
          onClick={() => {
            discard();
            onClose();
          }}
        />,
      ]}>
      <form
        onSubmit={(event: any) => {
          event.preventDefault();
          send();
        }}>
        <div className="fields">
          <Pick
            label={tr('reg_hospital')}
            options={hospitalsOf(directory)}
            typed={form.hospital || ''}
            onType={set('hospital')}
            chosen={hospital}
            onChoose={set('hospital_chosen')}
            isFirst
            otherwise={tr('reg_no_match')}
          />
          <Pick
            label={tr('reg_examination')}
            options={examinationsOf(directory)}
            typed={form.exam || ''}
            onType={set('exam')}
            chosen={examination}
            onChoose={set('exam_chosen')}
            otherwise={tr('reg_free_text', form.exam || '')}
          />
        </div>
        {field('why', {value: form.question || '', onChange: set('question')})}
        <div className="fields">
          {field('name')}
          {field('given')}
          {field('birth')}
          {field('sex', {
            options: [
              ['', '?'],
              ['F', tr('sex_F')],
              ['M', tr('sex_M')],
            ],
          })}
          {field('side', {label: tr('request_side'), options: sideOptions()})}
        </div>
        <fieldset className="reg-choices across">
          <legend>{tr('reg_urgency')}</legend>
          {['p0', 'p1', 'p2', 'p3'].map((one, i) => (
            <label key={one} className={'reg-choice' + (one === found.urgency ? ' chosen' : '')}>
              <input
                type="radio"
                name="phone-urgency"
                checked={one === found.urgency}
                onChange={() => set('urgency')(one)}
              />
              <span>
                <b>{one.toUpperCase()}</b> {tr('urgency_' + one)}
              </span>
              <kbd aria-hidden>{`Alt+${i}`}</kbd>
            </label>
          ))}
        </fieldset>
        <div className="fields">
          {field('phone_number', {value: found.phone, onChange: set('phone'), type: 'tel'})}
          {field('who_calls', {value: form.caller || '', onChange: set('caller')})}
          {field('modality', {
            value: found.modality,
            options: modalities.map((one) => [one, modalityText(one)]),
          })}
          {field('region', {
            value: found.region,
            options: [['', '–'], ...regions.map((one) => [one, tr('region_' + one)])],
          })}
        </div>
        <details open={details.some((key) => first[key])}>
          <summary>{tr('reg_details')}</summary>
          <div className="fields">{details.map((key) => field(key, special[key]))}</div>
        </details>
        <button type="submit" hidden />
      </form>
      <DraftStatus draft={draft} />
      <Trouble text={missing || state.text} />
    </Dialog>
  );
}

/** Whoever calls is told at once where to go. */
function Recourse({text, onClose}: {text: string; onClose: () => void}) {
  return (
    <Dialog title={tr('reg_phoned')} onClose={onClose}>
      <p role="alert">{tr('reg_not_read')}</p>
      <p className="big">
        <b>{text}</b>
      </p>
    </Dialog>
  );
}
