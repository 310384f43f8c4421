// The duty screen's confirmation dialog: it states the effect, and asks for a reason and other
// fields.

import {useId, useState, type FormEvent, type ReactNode} from 'react';

import {addTexts, tr} from '../common/labels';
import {Dialog, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft, type DraftHandle} from '../drafts/drafts';
import type {DutyView} from './view';

addTexts({duty_optional: ['facultatif', 'optional']});

export interface AskedField {
  key: string;
  label: string;
  value?: string;
  type?: string;
  options?: [value: string, text: string][];
  isOptional?: boolean;
}

/** By the fields' keys. */
export type Values = Record<string, string>;

interface Question {
  title: string;
  /** What will happen. */
  text?: ReactNode;
  fields: AskedField[];
  confirm: string;
  kind?: 'main' | 'danger';
  isWide?: boolean;
  children?: ReactNode;
  exam?: string;
  /** What is typed is saved as a draft of the exam, under this name. */
  purpose?: string;
}

interface AskProps extends Question {
  onClose: () => void;
  /** Must close the dialog if it succeeds. */
  onConfirm: (values: Values) => Promise<void>;
}

/** The focus starts in the first field, and Enter confirms. */
export function Ask(props: AskProps) {
  return props.purpose ? <SavedAsk {...props} /> : <AskForm {...props} />;
}

function SavedAsk(props: AskProps) {
  const draft = useDraft(props.exam ?? '', props.purpose ?? '', {} as Values);
  const onConfirm = (values: Values) => props.onConfirm(values).then(() => draft.clear());
  return <AskForm {...props} draft={draft} onConfirm={onConfirm} />;
}

/** Only typed fields go into the draft: a choice that was saved may no longer be offered. */
function AskForm(props: AskProps & {draft?: DraftHandle<Values>}) {
  const {draft} = props;
  const [local, setLocal] = useState(
    () => Object.fromEntries(props.fields.map((one) => [one.key, one.value || ''])) as Values,
  );
  const saved = draft?.value ?? {};
  const values = Object.fromEntries(
    props.fields.map((one) => [one.key, (one.key in saved ? saved : local)[one.key] || '']),
  );
  const set = (field: AskedField, value: string) => {
    const change = (all: Values) => ({...all, [field.key]: value});
    return draft && !field.options ? draft.set(change) : setLocal(change);
  };
  const [state, run] = useAction();
  const id = useId();
  const isWhole = props.fields.every((one) => one.isOptional || values[one.key].trim());
  const send = (event: FormEvent) => {
    event.preventDefault();
    if (isWhole && !state.isBusy) run(() => props.onConfirm(values));
  };
  const confirm = (
    <button
      type="submit"
      form={id}
      className={'button ' + (props.kind ?? 'main')}
      disabled={!isWhole || state.isBusy}>
      {props.confirm}
    </button>
  );
  return (
    <Dialog
      title={props.title}
      onClose={props.onClose}
      actions={confirm}
      isWide={props.isWide}
      exam={props.exam}>
      {props.text && <p>{props.text}</p>}
      <form id={id} onSubmit={send}>
        {props.children}
        {props.fields.map((one, i) => (
          <Field
            key={one.key}
            label={one.label + (one.isOptional ? ` (${tr('duty_optional')})` : '')}
            value={values[one.key]}
            type={one.type}
            options={one.options}
            isFirst={i === 0}
            onChange={(value) => set(one, value)}
          />
        ))}
      </form>
      {draft && <DraftStatus draft={draft} />}
      <Trouble text={state.text} />
    </Dialog>
  );
}

interface Action extends Question {
  run: (values: Values) => Promise<void>;
  /** The confirmation. */
  done: (values: Values) => string;
}

/**
 * Asks, runs the action, confirms it, and closes.
 * @param describe called with the newest view for as long as the dialog is open
 */
export function openAsk(view: DutyView, describe: (now: DutyView) => Action) {
  view.open((now) => {
    const {run, done, ...question} = describe(now);
    const onConfirm = async (values: Values) => {
      await run(values);
      now.confirm(done(values));
      now.open(null);
    };
    return <Ask {...question} onConfirm={onConfirm} onClose={() => now.open(null)} />;
  });
}
