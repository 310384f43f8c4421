// The form that requests an exam, or adds to a request.

import {useEffect, useRef, useState, type ComponentProps, type ReactNode} from 'react';

import type {BirthDate, Rules} from '../common/api_types';
import {tr, labelTable} from '../common/labels';
import {call} from '../common/link';
import {useDirectory} from '../common/queries';
import {onWindow} from '../common/signal';
import {urgencies} from '../common/states';
import {clock, durationText} from '../common/time';
import {Button, Check, Field, submitting, Trouble} from '../design/controls';
import {DraftStatus} from '../drafts/draft_status';
import {readBirthDate, useBirthDate} from '../exam/birth_date';
import {Urgency} from '../exam/context';
import {asNewRequest, sideOptions, unitOf, unitOptions} from '../exam/request_fields';
import {useSending} from '../exam/request_sending';
import {WithPhones} from '../worklist/columns';
import {nameOf, procedureName, type HospitalExam} from './exam_state';
import {
  addedFields,
  additionOf,
  duplicateOf,
  formOf,
  isChild,
  kinds,
  mayBePregnant,
  missing,
  requestOf,
  wantsUltrasound,
  type Form,
} from './form';
import {useForm} from './request_drafts';

interface PartProps {
  form: Form;
  /** The request that the form adds to. */
  known?: Form;
  birth: BirthDate;
  set: (key: string) => (value: string) => void;
}

function field({form, known, set}: PartProps, key: string, more?: Partial<ComponentProps<typeof Field>>) {
  const label = tr(`hospital_${key}`);
  const hint =
    addedFields.includes(key) && known?.[key]
      ? tr('hospital_already', known[key].replace(/\n/g, ' ; '))
      : undefined;
  return <Field label={label} hint={hint} value={form[key] || ''} onChange={set(key)} {...more} />;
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

function choices(keys: string[], prefix: 'sex_' | 'hospital_ask_'): [string, string][] {
  return keys.map((one) => [one, tr(`${prefix}${one}`)]);
}

function Patient(props: PartProps & {exams: HospitalExam[]; birthHint: string}) {
  const {form, birth, exams, birthHint} = props;
  const duplicate = duplicateOf(form, birth, exams);
  return (
    <>
      <h3>{tr('patient')}</h3>
      <div className="fields">
        {field(props, 'name', {isFirst: !props.known, isWanted: true})}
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
  const {form, known, birth, set, hospital} = props;
  const sides = sideOptions().filter(([side]) => side || !known?.side); // an addition erases nothing
  const options = choices(kinds, 'hospital_ask_');
  const toggle = () => set('instead')(form.instead ? '' : 'yes');
  return (
    <>
      <Choice {...props} name="kind" label={tr('hospital_what')} className="grid" options={options} />
      {form.kind?.startsWith('US') && <Recourse hospital={hospital} birth={birth} />}
      {!known && wantsUltrasound(form, birth) && (
        <Check label={tr('hospital_ultrasound_first')} isOn={!!form.instead} onChange={toggle} />
      )}
      <Choice {...props} name="side" label={tr('context_side')} options={sides} />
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
  const label = tr('hospital_urgency_optional');
  return <Choice {...props} name="urgency" label={label} className="tall" options={texts} />;
}

function Safety(props: PartProps) {
  const {pregnancy} = props.form;
  const keys = ['hospital_pregnancy_no', 'hospital_pregnancy_maybe', 'hospital_pregnancy_yes'] as const;
  const answers = new Map(keys.map((key) => [labelTable[key][0], tr(key)]));
  // A request that is added to may hold another text, which stays a choice.
  const texts = [...new Set([props.known?.pregnancy ?? '', ...answers.keys(), pregnancy ?? ''])];
  const options = texts.map((one): [string, string] => [
    one,
    answers.get(one) || one || tr('hospital_not_said'),
  ]);
  return (
    <>
      <h3>{tr('hospital_safety')}</h3>
      <div className="fields">
        {field(props, 'allergy', {isFirst: !!props.known})}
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
        {field(props, 'phone', {type: 'tel', isWanted: !props.known, autoComplete: 'tel'})}
        {!props.known && field(props, 'requester', {autoComplete: 'name'})}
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

interface RequestFormProps {
  hospital: string;
  exams: HospitalExam[];
  addedTo: HospitalExam | null;
  /** Its number when the form opened, which names the draft: a cut can change the exam's. */
  draftExam?: string;
  onSent: (confirmation: string) => void;
  onClose: () => void;
}

export function RequestForm({hospital, exams, addedTo, draftExam, onSent, onClose}: RequestFormProps) {
  const known = addedTo ? formOf(addedTo) : undefined;
  // The hospital's own system names the patient and the procedure of its orders.
  const isIdentified = !!addedTo && !['board', 'phone'].includes(addedTo.order_authority ?? '');
  const {draft, form, edit, finish, park} = useForm(known, draftExam);
  const {birth, hint, isRefused} = useBirthDate(form.birth);
  const {run, isAwaited, failure, isOpen} = useSending(form.id ?? form.exam);
  // A disabled field would lose the focus, and typed letters would run the screen's shortcuts.
  const set = (key: string) => (value: string) => isAwaited || edit(key, value);
  const [isTried, setIsTried] = useState(false);
  const [isResumed, setIsResumed] = useState(!known && !!draft.value.id);
  const box = useRef<HTMLFormElement>(null);
  useEscape(onClose);
  useEffect(() => void scrollTo(0, 0), []);
  const send = async () => {
    // The reading on the screen may lag behind the last keystroke.
    const read = known && !draft.value.birth ? birth : await readBirthDate(form.birth);
    if (!read) throw new Error(tr('hospital_missing', tr('hospital_missing_birth')));
    const answer = await (known
      ? call(`requests/${known.exam}`, additionOf(form, read, draft.value))
      : call('requests', asNewRequest(requestOf(form, read))));
    const more = /^[a-z_]*$/.test(answer.text || '') ? '' : answer.text; // a code is for programs
    const notes = [answer.exam, more, !known && answer.duplicate && tr('hospital_sent_before')];
    onSent(tr(known ? 'hospital_sent_more' : 'hospital_sent', form.name, notes.filter(Boolean).join(', ')));
    if (isOpen()) onClose();
    finish();
  };
  const clear = () => {
    if (isAwaited) park();
    setIsTried(false);
    setIsResumed(false);
    draft.clear();
  };
  // An order may lack what a new request needs, which must not hold up an allergy.
  const excused = known ? missing({...known, question: ''}, true) : [];
  const lacks = missing(form, isRefused).filter((one) => !excused.includes(one));
  const submit = submitting(() => {
    setIsTried(true);
    if (lacks.length > 0) box.current?.querySelector<HTMLElement>(':is(input, textarea):invalid')?.focus();
    else run(form.name, send);
  });
  const title = form.exam ? tr('hospital_complete', form.exam) : tr('hospital_new');
  const part = {form, known, birth, set};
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
          <fieldset className="hospital-ordered" disabled={isIdentified}>
            <Patient exams={exams} birthHint={hint} {...part} />
          </fieldset>
          {field(part, 'question', {isLong: true, rows: 4, isWanted: !known})}
          <Contact {...part} />
        </div>
        <div>
          <fieldset className="hospital-ordered" disabled={isIdentified}>
            <What hospital={hospital} {...part} />
          </fieldset>
        </div>
        <div>
          {!known && <HowSoon {...part} />}
          <Safety {...part} />
        </div>
      </div>
      <div className="actions hospital-send">
        <Button label={tr('hospital_send')} kind="main" disabled={isAwaited} />
        <button type="button" className="button" onClick={onClose}>
          {tr('hospital_later')}
          <kbd aria-hidden>ESC</kbd>
        </button>
        <Button
          label={tr(isAwaited && !known ? 'hospital_next_patient' : 'hospital_clear')}
          kind="quiet"
          disabled={isAwaited && !!known}
          onClick={clear}
        />
        {isAwaited && <p className="warn">{tr('request_awaited')}</p>}
        <Trouble text={isTried && lacks.length ? tr('hospital_missing', lacks.join(', ')) : failure} />
        <DraftStatus draft={draft} />
      </div>
    </form>
  );
}
