// The form for a phone request, made for the keyboard: a few letters select the hospital and the
// exam, the other fields have defaults, and Enter sends.

import {useId, useRef, useState, type ComponentProps, type KeyboardEvent} from 'react';

import {useKeys} from '../common/keys';
import {modalityText, tr} from '../common/labels';
import {call, type Link} from '../common/link';
import {useDirectory} from '../common/queries';
import {Button, Dialog, Field, submitting, Trouble} from '../design/controls';
import {announce} from '../design/notices';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft} from '../drafts/drafts';
import {useBirthDate} from '../exam/birth_date';
import {asNewRequest, hasSameFields, sideOptions, unitOf, unitOptions} from '../exam/request_fields';
import {useSending} from '../exam/request_sending';
import {WithPhones} from '../worklist/columns';
import {UrgencyChoice} from './choices';
import {urgencyKeys} from './keys';
import {matchingOptions, type Option} from './matching';
import {
  callTitle,
  examOptions,
  hospitalOptions,
  missingText,
  readCall,
  regions,
  requestOfCall,
  type CallForm,
} from './phone_form';

const matchesMax = 6;

interface PickerProps {
  label: string;
  options: Option[];
  typed: string;
  chosen: Option | undefined;
  /** Shown when no option matches. */
  noMatchText: string;
  isFirst?: boolean;
  onType: (typed: string) => void;
  onChoose: (value: string) => void;
}

/** An autocomplete field. The arrow keys select a match; Tab or Enter moves on. */
function Picker({label, options, typed, chosen, noMatchText, isFirst, onType, onChoose}: PickerProps) {
  const id = useId();
  const [hasFocus, setHasFocus] = useState(false);
  const matches = matchingOptions(options, typed).slice(0, matchesMax);
  const index = matches.findIndex((one) => one.value === chosen?.value);
  const isOpen = hasFocus && matches.length > 0;
  const move = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (!step || matches.length === 0) return;
    event.preventDefault();
    onChoose(matches[(Math.max(index, 0) + step + matches.length) % matches.length].value);
  };
  return (
    <div className="field reg-pick">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        value={typed}
        autoFocus={isFirst}
        data-first={isFirst}
        autoComplete="off"
        spellCheck={false}
        role="combobox"
        aria-expanded={isOpen}
        aria-controls={id + '-list'}
        aria-autocomplete="list"
        aria-activedescendant={isOpen && index >= 0 ? `${id}-${index}` : undefined}
        aria-describedby={id + '-chosen'}
        onChange={(event) => onType(event.target.value)}
        onFocus={() => setHasFocus(true)}
        onBlur={() => setHasFocus(false)}
        onKeyDown={move}
      />
      <small id={id + '-chosen'} className={chosen ? 'good' : undefined}>
        {chosen ? `→ ${chosen.text}` : typed && noMatchText}
      </small>
      <ul id={id + '-list'} role="listbox" aria-label={label} hidden={!isOpen}>
        {matches.map((one, i) => (
          <li
            key={one.value}
            id={`${id}-${i}`}
            role="option"
            aria-selected={i === index}
            // A click would come after the field has lost the focus and the list has closed.
            onMouseDown={(event) => {
              event.preventDefault();
              onChoose(one.value);
            }}>
            {one.text}
          </li>
        ))}
      </ul>
    </div>
  );
}

const modalities = ['CT', 'MR', 'CR', 'US'];
const foldedFields = ['allergy', 'creatinine', 'pregnancy', 'implant', 'weight', 'number', 'order'];

/** The calls that were begun and not sent, by their id. A new call never starts from another's text. */
export function useCalls() {
  return useDraft<Record<string, CallForm>>('', 'phone', {});
}

function useCall(first: CallForm, isLocked: boolean) {
  const draft = useCalls();
  // An answer may come after the dialog has closed, and another call has begun.
  const saved = () => (draft.source.content?.value ?? {}) as Record<string, CallForm>;
  const set = (key: string) => (value: string) =>
    isLocked || draft.set((all) => ({...all, [first.id]: {...(all[first.id] ?? first), [key]: value}}));
  const discard = () => {
    const others = Object.entries(saved()).filter(([id]) => id !== first.id);
    return others.length > 0 ? draft.set(Object.fromEntries(others)) : draft.clear();
  };
  const form = draft.value[first.id] ?? first;
  /** What was typed in another tab meanwhile has not been sent, and stays among the saved calls. */
  const finish = () => hasSameFields(saved()[first.id] ?? form, form) && discard();
  return {draft, form, set, discard, finish};
}

/** Tells the caller of an ultrasound at once where to send the patient. */
function RecourseDialog({text, onClose}: {text: string; onClose: () => void}) {
  return (
    <Dialog title={tr('reg_phoned')} onClose={onClose}>
      <p role="alert">{tr('reg_not_read')}</p>
      <p className="callout">
        <b>
          <WithPhones text={text} />
        </b>
      </p>
    </Dialog>
  );
}

interface PhoneDialogProps {
  link: Link;
  /** What is known before the user types. */
  first: CallForm;
  onClose: () => void;
  /** @param isAwaited The dialog is still open. */
  onSent: (exam: string, isAwaited: boolean) => void;
}

export function PhoneDialog({link, first, onClose, onSent}: PhoneDialogProps) {
  const directory = useDirectory();
  const {run, isAwaited, failure, isOpen} = useSending(first.id);
  const {draft, form, set, discard, finish} = useCall(first, isAwaited);
  const {hint} = useBirthDate(form.birth);
  const [recourse, setRecourse] = useState('');
  const [isTried, setIsTried] = useState(false);
  const box = useRef<HTMLFormElement>(null);
  // Used with Alt, since the focus is in a field.
  useKeys(urgencyKeys(set('urgency')));
  if (recourse) return <RecourseDialog text={recourse} onClose={onClose} />;

  const read = readCall(form, directory);
  const missing = missingText(form, read);
  const send = () => {
    setIsTried(true);
    if (missing) return;
    set('id')(first.id); // saves a prefilled call in which nothing was typed
    run(callTitle(form), async () => {
      const request = asNewRequest(requestOfCall(form, read));
      const reply = await call(`requests?role=${link.role}`, request);
      finish();
      if (reply.text && read.modality === 'US') {
        if (box.current) return setRecourse(reply.text);
        const patient = callTitle(form);
        const title = tr('reg_not_read');
        const text = `${patient} · ${title} ${reply.text}`;
        announce({key: 'recourse ' + first.id, text, tone: 'warn', alarm: {title, patient}});
        if (isOpen()) onClose();
      } else {
        onSent(reply.exam ?? '', isOpen());
      }
    });
  };
  const abandon = () => {
    discard();
    onClose();
  };
  const field = (key: string, more?: Partial<ComponentProps<typeof Field>>) => (
    <Field label={tr(`reg_${key}`)} value={form[key] ?? ''} onChange={set(key)} {...more} />
  );
  const sendLabel = tr(link.role === 'regulator' ? 'reg_send' : 'save');
  const actions = (
    <>
      <Button
        label={`${sendLabel} (${read.urgency.toUpperCase()})`}
        kind="main"
        disabled={isAwaited}
        onClick={send}
      />
      <Button label={tr('reg_discard_call')} kind="quiet" disabled={isAwaited} onClick={abandon} />
    </>
  );
  return (
    <Dialog title={tr('reg_phoned')} onClose={onClose} isWide actions={actions}>
      <form onSubmit={submitting(send)} ref={box}>
        <div className="fields">
          <Picker
            label={tr('reg_hospital')}
            options={hospitalOptions(directory)}
            typed={form.hospital ?? ''}
            chosen={read.hospital}
            noMatchText={tr('reg_no_match')}
            isFirst
            onType={set('hospital')}
            onChoose={set('hospital_chosen')}
          />
          <Picker
            label={tr('reg_examination')}
            options={examOptions(directory)}
            typed={form.exam ?? ''}
            chosen={read.exam}
            noMatchText={tr('reg_free_text', form.exam ?? '')}
            onType={set('exam')}
            onChoose={set('exam_chosen')}
          />
        </div>
        {field('question', {label: tr('reg_why')})}
        <div className="fields">
          {field('name')}
          {field('given')}
          {field('birth', {hint})}
          {field('sex', {
            options: [['', '?'], ...['F', 'M'].map((one): [string, string] => [one, tr(`sex_${one}`)])],
          })}
          {field('side', {label: tr('context_side'), options: sideOptions()})}
        </div>
        <UrgencyChoice urgency={read.urgency} hintPrefix="Alt+" onChoose={set('urgency')} />
        <div className="fields">
          {field('phone', {label: tr('reg_phone_number'), value: read.phone, type: 'tel'})}
          {field('caller')}
          {field('modality', {
            value: read.modality,
            options: modalities.map((one) => [one, modalityText(one)]),
          })}
          {field('region', {
            value: read.region,
            options: [['', '–'], ...regions.map((one): [string, string] => [one, tr(`region_${one}`)])],
          })}
        </div>
        <details open={foldedFields.some((key) => first[key])}>
          <summary>{tr('reg_details')}</summary>
          <div className="fields">
            {field('allergy')}
            {field('creatinine')}
            {field('creatinine_unit', {
              label: tr('request_unit'),
              value: unitOf(form),
              options: unitOptions(),
            })}
            {field('pregnancy')}
            {field('implant', {label: tr('request_implant')})}
            {field('weight')}
            {field('number')}
            {field('order')}
          </div>
        </details>
        <button type="submit" hidden />
      </form>
      {isAwaited && <p className="warn">{tr('request_awaited')}</p>}
      <DraftStatus draft={draft} />
      <Trouble text={(isTried && missing) || failure} />
    </Dialog>
  );
}
