// The form that requests an exam. Sending it again updates the same request.

import {useEffect, useRef, useState, type ComponentProps, type ReactNode} from 'react';

import type {BirthDate, CommandReply, Rules} from '../common/api_types';
import {tr} from '../common/labels';
import {call, randomId} from '../common/link';
import {useDirectory} from '../common/queries';
import {onWindow} from '../common/signal';
import {urgencies} from '../common/states';
import {clock, durationText} from '../common/time';
import {Button, Check, Field, submitting, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft} from '../drafts/drafts';
import {readBirthDate, useBirthDate} from '../exam/birth_date';
import {Urgency} from '../exam/context';
import {sideOptions, unitOf, unitOptions} from '../exam/request_fields';
import {WithPhones} from '../worklist/columns';
import {nameOf, procedureName, type HospitalExam} from './exam_state';
import {
  duplicateOf,
  isChild,
  kinds,
  mayBePregnant,
  missing,
  requestOf,
  wantsUltrasound,
  type Form,
} from './form';
import {idToSend, rememberSent} from './sent_requests';

interface PartProps {
  form: Form;
  birth: BirthDate;
  set: (key: string) => (value: string) => void;
}

function field({form, set}: PartProps, key: string, more?: Partial<ComponentProps<typeof Field>>) {
  const label = tr('hospital_' + key);
  return <Field label={label} value={form[key] || ''} onChange={set(key)} {...more} />;
}

interface ChoiceProps extends PartProps {
  /** The key of its value in the form. */
  name: string;
  label: string;
  options: [string, ReactNode][];
  className?: string;
}

/** Radio buttons that look like buttons. */
function Choice({form, set, name, label, options, className = ''}: ChoiceProps) {
  const value = form[name] || '';
  return (
    <fieldset className={'hospital-choice choices ' + className}>
      <legend>{label}</legend>
      {options.map(([one, text]) => (
        <label key={one} className="button" data-on={one === value || undefined}>
          <input type="radio" name={label} checked={one === value} onChange={() => set(name)(one)} /> {text}
        </label>
      ))}
    </fieldset>
  );
}

function choices(keys: string[], prefix: string): [string, string][] {
  return keys.map((one) => [one, tr(prefix + one)]);
}

function Patient(props: PartProps & {exams: HospitalExam[]; birthHint: string}) {
  const {form, birth, exams, birthHint} = props;
  const duplicate = duplicateOf(form, birth, exams);
  return (
    <>
      <h3>{tr('patient')}</h3>
      <div className="fields">
        {field(props, 'name', {isFirst: true, isWanted: true})}
        {field(props, 'given')}
      </div>
      <div className="fields">
        {field(props, 'birth', {hint: birthHint})}
        {field(props, 'number')}
        <Choice {...props} name="sex" label={tr('hospital_sex')} options={choices(['F', 'M'], 'sex_')} />
      </div>
      <div role="status">
        {duplicate && (
          <p className="warn">
            {tr('hospital_double', nameOf(duplicate), clock(duplicate.received_at), procedureName(duplicate))}
          </p>
        )}
      </div>
    </>
  );
}

/** Where an ultrasound is performed instead. */
function Recourse({hospital, birth}: {hospital: string; birth: BirthDate}) {
  const all = useDirectory()?.establishments.find((one) => one.name === hospital)?.recourses ?? [];
  const fitting = all.filter((one) => !!one.paediatric === isChild(birth));
  return (
    <div className="callout" role="status">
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
  const {form, birth, set, hospital} = props;
  const options = choices(kinds, 'hospital_ask_');
  const toggle = () => set('instead')(form.instead ? '' : 'yes');
  return (
    <>
      <Choice {...props} name="kind" label={tr('hospital_what')} className="grid" options={options} />
      {form.kind?.startsWith('US') && <Recourse hospital={hospital} birth={birth} />}
      {wantsUltrasound(form, birth) && (
        <Check label={tr('hospital_ultrasound_first')} isOn={!!form.instead} onChange={toggle} />
      )}
      <Choice {...props} name="side" label={tr('context_side')} options={sideOptions()} />
      {field(props, 'procedure')}
    </>
  );
}

/** How soon the report is due, by the federation's rules. */
function targetText(urgency: (typeof urgencies)[number], rules?: Rules) {
  if (urgency === 'p0') return tr('hospital_soon_p0');
  const ms = Number(rules?.[`target_${urgency}`] ?? 0);
  return ms > 0 ? tr('hospital_soon', durationText(ms)) : '';
}

function HowSoon(props: PartProps) {
  const rules = useDirectory()?.rules;
  const texts = urgencies.map((one): [string, ReactNode] => [
    one,
    <>
      <span className="hospital-level">
        <Urgency value={one} />
      </span>
      <span>{targetText(one, rules)}</span>
    </>,
  ]);
  return <Choice {...props} name="urgency" label={tr('field_urgency')} className="tall" options={texts} />;
}

function Safety(props: PartProps) {
  const {pregnancy} = props.form;
  const answers = ['no', 'maybe', 'yes'].map((one) => tr('hospital_pregnancy_' + one));
  // A request that is added to may hold another text, which stays a choice.
  const texts = [...new Set(['', ...answers, pregnancy ?? ''])];
  const options = texts.map((one): [string, string] => [one, one || tr('hospital_not_said')]);
  return (
    <>
      <h3>{tr('hospital_safety')}</h3>
      <div className="fields">
        {field(props, 'allergy')}
        {field(props, 'implant', {label: tr('request_implant')})}
        {field(props, 'creatinine')}
        {field(props, 'creatinine_unit', {
          label: tr('request_unit'),
          value: unitOf(props.form),
          options: unitOptions(),
        })}
        {field(props, 'weight')}
        {mayBePregnant(props.form, props.birth) && field(props, 'pregnancy', {options})}
      </div>
      {field(props, 'history')}
    </>
  );
}

function Contact(props: PartProps) {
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
  useEffect(() =>
    onWindow(['keydown'], (event) => {
      if (event.key === 'Escape' && !document.querySelector('dialog[open]')) onClose();
    }),
  );
}

/** The new request that this person has begun. */
export function useRequestDraft() {
  return useDraft('', 'request', {} as Form);
}

/** The form's values: what was typed, over those of the request that is completed or the defaults. */
function useForm(known: Form | undefined) {
  const draft = useDraft(known?.exam ?? '', 'request', {} as Form);
  const lastPhone = useDraft('', 'callback_phone', '');
  const form: Form = {urgency: 'p2', phone: lastPhone.value, ...known, ...draft.value};
  const set = (key: string) => (value: string) =>
    draft.set((before) => ({id: known?.id ?? randomId(), ...before, [key]: value}));
  const finish = () => {
    if (form.phone !== lastPhone.value) lastPhone.set(form.phone);
    draft.clear();
  };
  return {draft, form, set, finish};
}

interface RequestFormProps {
  hospital: string;
  exams: HospitalExam[];
  /** The request to add to, as it was sent. */
  known?: Form;
  onSent: (confirmation: string) => void;
  onClose: () => void;
}

export function RequestForm({hospital, exams, known, onSent, onClose}: RequestFormProps) {
  const {draft, form, set, finish} = useForm(known);
  const {birth, hint, isRefused} = useBirthDate(form.birth);
  const [state, run] = useAction();
  const [isTried, setIsTried] = useState(false);
  const [isResumed, setIsResumed] = useState(!known && !!draft.value.id);
  const box = useRef<HTMLFormElement>(null);
  useEscape(onClose);
  useEffect(() => void scrollTo(0, 0), []);
  const send = async () => {
    // The reading on the screen may lag behind the last keystroke.
    const read = await readBirthDate(form.birth);
    if (!read) throw new Error(tr('hospital_missing', tr('hospital_missing_birth')));
    const request = requestOf(form, read, idToSend(form));
    const answer = await call<CommandReply>('requests', request);
    rememberSent(answer.exam ?? '', request.id);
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
  const lacks = missing(form, isRefused);
  const submit = submitting(() => {
    setIsTried(true);
    if (lacks.length > 0) box.current?.querySelector<HTMLElement>(':is(input, textarea):invalid')?.focus();
    else run(send);
  });
  const title = form.exam ? tr('hospital_complete', form.exam) : tr('hospital_new');
  const part = {form, birth, set};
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
        <p className="callout warn">
          {tr('hospital_resumed')} <Button label={tr('hospital_other_patient')} onClick={clear} />
        </p>
      )}
      <div className="sides">
        <div>
          <Patient exams={exams} birthHint={hint} {...part} />
          {field(part, 'question', {isLong: true, rows: 4, isWanted: true})}
          <Contact {...part} />
        </div>
        <div>
          <What hospital={hospital} {...part} />
        </div>
        <div>
          {!known && <HowSoon {...part} />}
          <Safety {...part} />
        </div>
      </div>
      <div className="actions hospital-send">
        <Button label={tr('hospital_send')} kind="main" disabled={state.isBusy} />
        <button type="button" className="button" onClick={onClose}>
          {tr('hospital_later')}
          <kbd aria-hidden>ESC</kbd>
        </button>
        <Button label={tr('hospital_clear')} kind="quiet" onClick={clear} />
        <Trouble text={isTried && lacks.length ? tr('hospital_missing', lacks.join(', ')) : state.text} />
        <DraftStatus draft={draft} />
      </div>
    </form>
  );
}
