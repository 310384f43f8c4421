// The dialog that states an effect, asks for some fields, and confirms.

import './actions.css';

import {useId, useState, type ComponentType, type FormEvent, type ReactNode} from 'react';

import type {ActionField} from '../common/api_types';
import {submitKey} from '../common/keys';
import {addTexts, tr} from '../common/labels';
import {Button, Dialog, excessBytes, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/draft_status';
import {useDraft, type DraftHandle} from '../drafts/drafts';
import {draftValues, type Values} from './actions';

const texts = addTexts({form_optional: ['facultatif', 'optional']});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export const reasonBytes = 128;

export type Option = [value: string, text: string];

export interface FormField {
  key: string;
  label: string;
  /** Until the user changes it. */
  value?: string;
  type?: string;
  hint?: string;
  options?: Option[];
  /** The options are buttons, so that all can be read at once. */
  hasButtons?: boolean;
  /** Texts that the browser suggests. */
  list?: string[];
  /** Texts that a button appends. */
  phrases?: string[];
  /** A control above the field that edits its text. */
  Shortcut?: ComponentType<{value: string; onChange: (value: string) => void}>;
  maxBytes?: number;
  isLong?: boolean;
  rows?: number;
  isOptional?: boolean;
  when?: ActionField['when'];
}

export const reasonField = (value?: string): FormField => ({
  key: 'reason',
  label: tr('reason'),
  value,
  maxBytes: reasonBytes,
});

export interface Form {
  title: string;
  /** What will happen. */
  text?: ReactNode;
  fields?: FormField[];
  confirm: string;
  kind?: 'main' | 'danger';
  isWide?: boolean;
  region?: string;
  /** The confirmation waits for something other than the fields. */
  isBlocked?: boolean;
  /** Shown above the fields. */
  children?: ReactNode;
  exam?: string;
  /** What is typed is saved as a draft of the exam, under this name. */
  purpose?: string;
  /** The form has one typed field, and its draft is that text. */
  isTextDraft?: boolean;
  /** Names the patient in the list of drafts. */
  patient?: string;
  /** Shown below the fields. It can hold back the confirmation. */
  review?: (values: Values) => {content: ReactNode; isPassed: boolean};
}

interface FormDialogProps extends Form {
  onClose: () => void;
  /** Gets the shown fields, trimmed. Must close the dialog if it succeeds. */
  onConfirm: (values: Values) => Promise<unknown>;
}

type FormDraft = DraftHandle<Values | string>;

/** The focus starts in the first field, and Enter confirms; in a paragraph, Ctrl+Enter. */
export function FormDialog(props: FormDialogProps) {
  return props.purpose ? <SavedForm {...props} /> : <OpenForm {...props} />;
}

function SavedForm(props: FormDialogProps) {
  const {exam = '', purpose = '', isTextDraft, patient} = props;
  const draft = useDraft<Values | string>(exam, purpose, isTextDraft ? '' : {}, {about: patient});
  return <OpenForm {...props} draft={draft} />;
}

/** Choices are saved with the typed fields. One that is no longer offered must be made again. */
function useValues({fields = [], isTextDraft}: Form, draft?: FormDraft) {
  // A default that changes later, such as the time, must not change under the user's eyes.
  const [local, setLocal] = useState<Values>(() =>
    Object.fromEntries(fields.flatMap(({key, value}) => (value ? [[key, value]] : []))),
  );
  const textKey = fields.find((one) => !one.options)?.key ?? '';
  const valuesOf = (saved: Values | string = {}) => draftValues(saved, textKey);
  const [chosen, setChosen] = useState<Values>({});
  const wanted = {...draft?.source.content?.choices, ...chosen};
  const choices = {...wanted};
  for (const {key, options} of fields)
    if (key in choices && !options?.some(([one]) => one === choices[key])) choices[key] = '';
  const all = {...local, ...choices, ...valuesOf(draft?.value)};
  const values = Object.fromEntries(fields.map(({key, value}) => [key, all[key] ?? value ?? '']));
  const set = ({key, options}: FormField, value: string) => {
    if (!draft) return setLocal((before) => ({...before, [key]: value}));
    const next = options ? {...wanted, [key]: value} : wanted;
    if (options) setChosen((before) => ({...before, [key]: value}));
    else draft.set((before) => (isTextDraft ? value : {...valuesOf(before), [key]: value}));
    const {content} = draft.source;
    if (content && Object.keys(next).length > 0) draft.source.replace({...content, choices: next});
  };
  return [values, set] as const;
}

function OpenForm({draft, ...props}: FormDialogProps & {draft?: FormDraft}) {
  const [values, set] = useValues(props, draft);
  const [state, run] = useAction();
  const id = useId();
  const shown = (props.fields ?? []).filter(({when}) => !when || values[when.key] === when.value);
  const answers = Object.fromEntries(shown.map(({key}) => [key, values[key].trim()]));
  const isValid = ({key, isOptional, maxBytes}: FormField) =>
    (isOptional || answers[key]) && !excessBytes(answers[key], maxBytes);
  const review = props.review?.(answers);
  const isReady = shown.every(isValid) && (review?.isPassed ?? true) && !props.isBlocked && !state.isBusy;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    event.stopPropagation();
    if (isReady) run(() => props.onConfirm(answers).then(draft?.clear));
  };
  const confirm = (
    <button type="submit" form={id} className={'button ' + (props.kind ?? 'main')} disabled={!isReady}>
      {props.confirm}
      {shown.some((one) => one.isLong) && <kbd aria-hidden>{submitKey.toUpperCase()}</kbd>}
    </button>
  );
  return (
    <Dialog {...props} actions={confirm}>
      <form
        id={id}
        onSubmit={submit}
        onKeyDown={(event) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && submit(event)}>
        {props.children}
        {props.text && <p>{props.text}</p>}
        {shown.map((field) => (
          <Input
            key={field.key}
            field={field}
            value={values[field.key]}
            purpose={props.isTextDraft ? props.purpose : undefined}
            isFirst={field === shown.find((one) => !one.hasButtons)}
            isReadOnly={state.isBusy}
            onChange={(value) => set(field, value)}
          />
        ))}
      </form>
      {review?.content}
      {draft && <DraftStatus draft={draft} />}
      <Trouble text={state.text} />
    </Dialog>
  );
}

interface InputProps {
  field: FormField;
  value: string;
  purpose?: string;
  isFirst: boolean;
  isReadOnly: boolean;
  onChange: (value: string) => void;
}

function Input({
  field: {key, label, isOptional, hasButtons, phrases, Shortcut, ...field},
  ...props
}: InputProps) {
  const {value, onChange} = props;
  if (hasButtons) {
    return (
      <div className="form-options" role="group" aria-label={label}>
        {field.options?.map(([one, text]) => (
          <Button key={one} label={text} isPressed={one === value} onClick={() => onChange(one)} />
        ))}
      </div>
    );
  }
  return (
    <>
      {Shortcut && <Shortcut value={value} onChange={onChange} />}
      <Field {...field} {...props} label={isOptional ? `${label} (${tr('form_optional')})` : label} />
      {phrases && (
        <div className="actions">
          {phrases.map((one) => (
            <Button key={one} label={one} isSmall onClick={() => onChange(`${value} ${one}`.trim())} />
          ))}
        </div>
      )}
    </>
  );
}

interface AskTextProps
  extends Omit<Form, 'fields'>, Pick<FormField, 'label' | 'isLong' | 'maxBytes' | 'phrases'> {
  choices?: string[];
  onConfirm: (text: string) => Promise<unknown>;
  /** Gets the result of onConfirm, if the user confirmed. */
  onClose: (answer?: unknown) => void;
}

/** A form of one text: a reason, a question. */
export function AskText({
  label,
  isLong,
  maxBytes,
  phrases,
  choices,
  onConfirm,
  children,
  ...form
}: AskTextProps) {
  return (
    <FormDialog
      key={`${form.exam} ${form.purpose} ${form.title}`}
      {...form}
      isTextDraft
      fields={[{key: 'text', label, isLong, maxBytes, phrases, list: choices}]}
      onConfirm={({text}) => onConfirm(text).then(form.onClose)}>
      {form.patient && <p className="patient">{form.patient}</p>}
      {children}
    </FormDialog>
  );
}
