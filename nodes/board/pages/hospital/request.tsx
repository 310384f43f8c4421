// The form that requests an exam. Sending it again updates the same request.

import {useEffect, useRef, useState} from 'react';

import {addTexts, tr} from '../common/labels';
import {call, randomId} from '../common/link';
import {patientAge} from '../common/patient';
import {useDirectory} from '../common/queries';
import {clock} from '../common/time';
import {Button, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft} from '../drafts/drafts';
import {Urgency} from '../exam/context';
import {sideOptions, unitOf, unitOptions} from '../exam/request_fields';
import {whatOf, WithPhones} from './action_items';
import {nameOf, type HospitalExam} from './exams';
import {
  birthDate,
  doubleOf,
  kinds,
  mayBePregnant,
  missing,
  remember,
  requestOf,
  wantsUltrasound,
  yearsOf,
  type Form,
} from './form';

/** what each part of the form is given */
export type PartProps = {form: Form; set: (key: string) => (value: string) => void};

addTexts({
  hospital_new: ['Demander un examen', 'Request an exam'],
  hospital_complete: ['Compléter la demande {0}', 'Add to request {0}'],
  hospital_name: ['Nom de naissance', 'Birth name'],
  hospital_given: ['Prénom', 'Given name'],
  hospital_birth: ['Né(e) le', 'Date of birth'],
  hospital_birth_how: ['jour/mois/année', 'day/month/year'],
  hospital_birth_wrong: ['date non comprise', 'invalid date'],
  hospital_number: ['N° de patient (IPP)', 'Patient number'],
  hospital_sex: ['Sexe', 'Sex'],
  hospital_what: ['Quel examen', 'Exam'],
  hospital_procedure: ['Précisez, si besoin', 'Details, if needed'],
  hospital_question: [
    'Pourquoi : que cherchez-vous, depuis quand ?',
    'Indication: what are you looking for, and since when?',
  ],
  hospital_how_soon: ['Quand', 'Urgency'],
  hospital_soon_p0: [
    'En danger de mort : le régulateur confirme. Téléphonez aussi.',
    'Life-threatening: the regulator confirms. Phone as well.',
  ],
  hospital_soon_p1: ['Compte rendu {0} min après les images', 'Report {0} min after the images'],
  hospital_soon_p2: ['Compte rendu {0} min après les images', 'Report {0} min after the images'],
  hospital_soon_p3: ['Compte rendu {0} h après les images', 'Report {0} h after the images'],
  hospital_safety: ['Avant d’injecter', 'Before contrast is given'],
  hospital_allergy: ['Allergies (« non » si aucune)', 'Allergies (“no” if none)'],
  hospital_creatinine: ['Créatinine', 'Creatinine'],
  hospital_weight: ['Poids (kg)', 'Weight (kg)'],
  hospital_pregnancy: ['Grossesse', 'Pregnancy'],
  hospital_pregnancy_no: ['non', 'no'],
  hospital_pregnancy_maybe: ['possible', 'possible'],
  hospital_pregnancy_yes: ['oui', 'yes'],
  hospital_not_said: ['non précisé', 'not specified'],
  hospital_history: ['Antécédents, traitements', 'History, treatments'],
  hospital_you: ['Pour vous joindre', 'How to reach you'],
  hospital_requester: ['Votre nom', 'Your name'],
  hospital_phone: ['Téléphone où vous répondez', 'Phone number where you can be reached'],
  hospital_send: ['Envoyer la demande', 'Send the request'],
  hospital_resumed: ['Brouillon repris. Est-ce le même patient ?', 'Draft resumed. Is it the same patient?'],
  hospital_other_patient: ['Non : repartir à vide', 'No: start a new form'],
  hospital_later: ['Plus tard', 'Later'],
  hospital_clear: ['Vider', 'Clear'],
  hospital_missing: ['Il manque : {0}', 'Missing: {0}'],
  hospital_sent_more: ['{0} : demande complétée, {1}', '{0}: request updated, {1}'],
  hospital_sent: ['{0} : demande envoyée, {1}', '{0}: request sent, {1}'],
  hospital_double: [
    '{0} a déjà un examen en cours, demandé à {1} : {2}',
    '{0} already has an exam in progress, requested at {1}: {2}',
  ],
  hospital_ultrasound: [
    'Une échographie ne se lit pas à distance. Adressez le patient à :',
    'An ultrasound cannot be read remotely. Refer the patient to:',
  ],
  hospital_ultrasound_first: [
    'Une échographie aurait été préférée, mais n’est pas possible ici',
    'An ultrasound would have been preferred, but is not possible here',
  ],
});

/** @param more of a Field */
function field({form, set}: PartProps, key: string, more?: any) {
  const label = tr('hospital_' + key);
  return <Field label={label} value={form[key] || ''} onChange={set(key)} {...more} />;
}

/** One of a few, each a button. */
function Choice({
  label,
  value,
  options,
  onChange,
  className,
}: {
  label: string;
  value: string;
  options: [string, any][];
  onChange: (value: string) => void;
  className?: string;
}) {
  return (
    <fieldset className={'hospital-choice ' + (className || '')}>
      <legend>{label}</legend>
      {options.map(([one, text]) => (
        <label key={one} className="button" data-on={one === value || undefined}>
          <input type="radio" name={label} checked={one === value} onChange={() => onChange(one)} /> {text}
        </label>
      ))}
    </fieldset>
  );
}

/** @param prefix of their words */
function choices(keys: string[], prefix: string): [string, string][] {
  return keys.map((one) => [one, tr(prefix + one)]);
}

/** What was understood of the date, before anything is sent. */
function birthHint(typed: string) {
  const date = birthDate(typed);
  if (!date) return tr(typed.length > 5 ? 'hospital_birth_wrong' : 'hospital_birth_how');
  return patientAge({patient: {birth_date: date.replace(/-/g, '')}});
}

function Patient(props: PartProps & {exams: HospitalExam[]}) {
  const {form, set, exams} = props;
  const double = doubleOf(form, exams);
  return (
    <>
      <div className="fields">
        {field(props, 'name', {isFirst: true, isWanted: true})}
        {field(props, 'given')}
      </div>
      <div className="fields">
        {field(props, 'birth', {hint: birthHint(form.birth || '')})}
        {field(props, 'number')}
        <Choice
          label={tr('hospital_sex')}
          value={form.sex || ''}
          options={choices(['F', 'M'], 'sex_')}
          onChange={set('sex')}
        />
      </div>
      <div role="status">
        {double && (
          <p className="warn">
            {tr('hospital_double', nameOf(double), clock(double.received_at), whatOf(double))}
          </p>
        )}
      </div>
    </>
  );
}

/** Where an ultrasound is made instead. */
function Recourse({hospital, isChild}: {hospital: string; isChild: boolean}) {
  const directory = useDirectory();
  const own = (directory && directory.establishments.find((one) => one.name === hospital)) as any;
  const all = ((own && own.recourses) || []) as any[];
  const fitting = all.filter((one) => !!one.paediatric === isChild);
  return (
    <div className="hospital-recourse" role="status">
      <p>{tr('hospital_ultrasound')}</p>
      {(fitting.length ? fitting : all).map((one) => (
        <p key={one.name}>
          <WithPhones text={`${one.name}, ${one.phone}, ${one.minutes} min`} />
        </p>
      ))}
    </div>
  );
}

function What(props: PartProps & {hospital: string}) {
  const {form, set, hospital} = props;
  const kind = form.kind || '';
  const years = yearsOf(form);
  const toggle = () => set('instead')(form.instead ? '' : 'yes');
  return (
    <>
      <Choice
        label={tr('hospital_what')}
        value={kind}
        options={choices(kinds, 'hospital_ask_')}
        onChange={set('kind')}
      />
      {kind.startsWith('US') && <Recourse hospital={hospital} isChild={years >= 0 && years < 18} />}
      {wantsUltrasound(form) && (
        <label className="hospital-check">
          <input type="checkbox" checked={!!form.instead} onChange={toggle} />{' '}
          {tr('hospital_ultrasound_first')}
        </label>
      )}
      <Choice
        label={tr('request_side')}
        value={form.side || ''}
        options={sideOptions()}
        onChange={set('side')}
      />
      {field(props, 'question', {isLong: true, rows: 3, isWanted: true})}
      {field(props, 'procedure')}
    </>
  );
}

/** When it will be read, as the guard's own rules have it. */
function soon(urgency: string, rules: any) {
  const minutes = rules ? Number(rules['target_' + urgency]) / 60000 : 0;
  const text = tr('hospital_soon_' + urgency, urgency === 'p3' ? minutes / 60 : minutes);
  return urgency === 'p0' || minutes > 0 ? text : '';
}

function HowSoon({form, set}: PartProps) {
  const directory = useDirectory() as any;
  const texts = ['p0', 'p1', 'p2', 'p3'].map(
    (one) =>
      [
        one,
        <span>
          <Urgency value={one} /> {soon(one, directory && directory.rules)}
        </span>,
      ] as [string, any],
  );
  return (
    <Choice
      label={tr('hospital_how_soon')}
      value={form.urgency}
      className="tall"
      options={texts}
      onChange={set('urgency')}
    />
  );
}

function Safety(props: PartProps) {
  const answers = choices(['no', 'maybe', 'yes'], 'hospital_pregnancy_').map(([, text]) => [text, text]);
  const {form} = props;
  const isListed = !form.pregnancy || answers.some(([one]) => one === form.pregnancy);
  const pregnancy = {
    options: [['', tr('hospital_not_said')]].concat(
      answers,
      isListed ? [] : [[form.pregnancy, form.pregnancy]],
    ),
  };
  return (
    <>
      <h3>{tr('hospital_safety')}</h3>
      <div className="fields">
        {field(props, 'allergy')}
        {field(props, 'implant', {label: tr('request_implant')})}
        {field(props, 'creatinine')}
        {field(props, 'creatinine_unit', {
          label: tr('request_unit'),
          value: unitOf(form),
          options: unitOptions(),
        })}
        {field(props, 'weight')}
        {mayBePregnant(props.form) && field(props, 'pregnancy', pregnancy)}
      </div>
      {field(props, 'history')}
    </>
  );
}

function You(props: PartProps) {
  return (
    <>
      <h3>{tr('hospital_you')}</h3>
      <div className="fields">
        {field(props, 'phone', {type: 'tel', isWanted: true, autoComplete: 'tel'})}
        {field(props, 'requester', {autoComplete: 'name'})}
      </div>
    </>
  );
}

/** Escape puts the form aside; what was written stays. */
function useEscape(onClose: () => void) {
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (event.key === 'Escape' && !document.querySelector('dialog[open]')) onClose();
    };
    addEventListener('keydown', press);
    return () => removeEventListener('keydown', press);
  });
}

function goToMissing(box: HTMLElement | null) {
  const first = box && box.querySelector('input:invalid, textarea:invalid');
  if (first) (first as HTMLElement).focus();
}

/** The new request that this person has begun. */
export function useRequestDraft() {
  return useDraft('', 'request', {} as Form);
}

/** The form's values: what was typed, over those of the request that is completed or the defaults. */
function useForm(known: Form | undefined) {
  const draft = useDraft(known ? known.exam : '', 'request', {} as Form);
  const lastPhone = useDraft('', 'callback_phone', '');
  const form = Object.assign({urgency: 'p2', phone: lastPhone.value}, known, draft.value);
  const set = (key: string) => (value: string) =>
    draft.set((before) => Object.assign({id: known ? known.id : randomId()}, before, {[key]: value}));
  const finish = () => {
    if (form.phone !== lastPhone.value) lastPhone.set(form.phone);
    draft.clear();
  };
  return {draft, form, set, finish};
}

/** @param props known: the request to complete, as it was sent */
export function RequestForm({
  hospital,
  exams,
  known,
  onSent,
  onClose,
}: {
  hospital: string;
  exams: HospitalExam[];
  known?: Form;
  onSent: (text: string) => void;
  onClose: () => void;
}) {
  const {draft, form, set, finish} = useForm(known);
  const [state, run] = useAction();
  const [isTried, setIsTried] = useState(false);
  const [isResumed, setIsResumed] = useState(!known && !!draft.value.id);
  const box = useRef<HTMLFormElement>(null);
  useEscape(onClose);
  const send = async () => {
    const request = requestOf(form);
    const answer = await call('requests', request);
    remember(answer.exam, request.id);
    finish();
    const more = /^[a-z_]*$/.test(answer.text || '') ? '' : answer.text; // a code is for programs
    onSent(
      tr(
        form.exam ? 'hospital_sent_more' : 'hospital_sent',
        form.name,
        [answer.exam, more].filter(Boolean).join(', '),
      ),
    );
  };
  const clear = () => {
    setIsResumed(false);
    draft.clear();
  };
  const lacks = missing(form);
  const submit = (event: any) => {
    event.preventDefault();
    setIsTried(true);
    if (lacks.length) return goToMissing(box.current);
    run(send);
    return undefined;
  };
  const title = form.exam ? tr('hospital_complete', form.exam) : tr('hospital_new');
  const part = {form, set};
  return (
    <form
      className="panel hospital-form"
      onSubmit={submit}
      noValidate
      ref={box}
      data-exam={form.exam}
      aria-label={title}>
      <h2>{title}</h2>
      {isResumed && (
        <p className="warn">
          {tr('hospital_resumed')} <Button label={tr('hospital_other_patient')} onClick={clear} />
        </p>
      )}
      <div className="sides">
        <div>
          <Patient exams={exams} {...part} />
          <What hospital={hospital} {...part} />
        </div>
        <div>
          {!known && <HowSoon {...part} />}
          <Safety {...part} />
          <You {...part} />
        </div>
      </div>
      <DraftStatus draft={draft} />
      <Trouble text={isTried && lacks.length ? tr('hospital_missing', lacks.join(', ')) : state.text} />
      <div className="actions">
        <button type="submit" className="button main big" disabled={state.isBusy}>
          {tr('hospital_send')}
        </button>
        <button type="button" className="button" onClick={onClose}>
          {tr('hospital_later')}
          <kbd aria-hidden>ESC</kbd>
        </button>
        <Button label={tr('hospital_clear')} onClick={clear} />
      </div>
    </form>
  );
}
