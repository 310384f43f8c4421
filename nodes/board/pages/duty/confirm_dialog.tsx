// The duty screen's confirmation dialog: it states the effect, and asks for a reason and other
// fields.

import {createElement, useRef, useState, type ReactNode} from 'react';

import {tr} from '../common/labels';
import {Dialog, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft, type DraftHandle} from '../drafts/drafts';
import type {Desk} from './data';

export type Wanted = {
  key: string;
  label: string;
  value?: string;
  type?: string;
  options?: [string, string][];
  list?: string[];
  isOptional?: boolean;
  isLong?: boolean;
  hint?: string;
};

/** By the fields' keys. */
export type Values = {[key: string]: string};

/** text: what will happen; purpose: what is typed is saved as a draft of the exam under this name */
export type Question = {
  title: string;
  text?: any;
  fields: Wanted[];
  confirm: string;
  kind?: 'main' | 'danger';
  isWide?: boolean;
  children?: ReactNode;
  exam?: string;
  purpose?: string;
};

let nextForm = 1;

export type AskProps = Question & {onClose: () => void; onConfirm: (values: Values) => Promise<any>};

/**
 * The keyboard begins in the first field, and Enter confirms.
 * @param props onConfirm: closes by itself
 */
export function Ask(props: AskProps) {
  return createElement(props.purpose ? SavedAsk : AskForm, props);
}

function SavedAsk(props: AskProps) {
  const draft = useDraft(props.exam || '', props.purpose || '', {} as Values);
  const onConfirm = (values: Values) => props.onConfirm(values).then(() => draft.clear());
  return <AskForm {...props} draft={draft} onConfirm={onConfirm} />;
}

/** Only typed fields go into the draft: a choice that was saved may no longer be offered. */
function AskForm(props: AskProps & {draft?: DraftHandle<Values>}) {
  const {draft} = props;
  const [local, setLocal] = useState(
    () => Object.fromEntries(props.fields.map((one) => [one.key, one.value || ''])) as Values,
  );
  const saved = draft ? draft.value : {};
  const values = Object.fromEntries(
    props.fields.map((one) => [one.key, (one.key in saved ? saved : local)[one.key] || '']),
  );
  const set = (field: Wanted, value: string) => {
    const change = (all: Values) => Object.assign({}, all, {[field.key]: value});
    return draft && !field.options ? draft.set(change) : setLocal(change);
  };
  const [state, run] = useAction();
  const id = useRef('ask-' + nextForm++).current;
  const isWhole = props.fields.every((one) => one.isOptional || values[one.key].trim());
  const send = (event: any) => {
    event.preventDefault();
    if (isWhole && !state.isBusy) run(() => props.onConfirm(values));
  };
  const confirm = (
    <button
      type="submit"
      form={id}
      className={'button ' + (props.kind || 'main')}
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
            list={one.list}
            isLong={one.isLong}
            hint={one.hint}
            isFirst={i === 0}
            onChange={(value: string) => set(one, value)}
          />
        ))}
      </form>
      {draft && <DraftStatus draft={draft} />}
      <Trouble text={state.text} />
    </Dialog>
  );
}

/**
 * Asks, does it, says so, and closes.
 * @param make of the desk as it is while the dialog is open
 */
export function openAsk(
  desk: Desk,
  make: (now: Desk) => Question & {run: (values: Values) => Promise<any>; done: (values: Values) => string},
) {
  desk.open((now) => {
    const question = make(now);
    const onConfirm = (values: Values) =>
      question.run(values).then(() => {
        now.tell(question.done(values));
        now.open(null);
      });
    return <Ask onConfirm={onConfirm} onClose={() => now.open(null)} {...question} />;
  });
}
