// The dialog that asks for one text, and the status line of a draft.

import {useState, type FormEvent, type ReactNode} from 'react';

import {tr} from '../common/labels';
import {Button, Dialog, excessBytes, Field, Trouble, useAction} from '../design/controls';
import {valueOf, type Version} from './draft_versions';
import {useDraft, type DraftHandle} from './drafts';

export interface AskTextProps {
  title: string;
  label: string;
  confirm: string;
  /** what will happen */
  text?: string;
  exam?: string;
  purpose?: string;
  /** shown at the top, and in the list of drafts */
  patient?: string;
  isLong?: boolean;
  maxBytes?: number;
  kind?: 'main' | 'danger';
  choices?: string[];
  children?: ReactNode;
  onConfirm: (text: string) => Promise<unknown>;
  onClose: (answer?: unknown) => void;
}

/**
 * Asks for a text: a reason, a question. With `purpose` the text is a draft for `exam`; without, it
 * ends with the dialog.
 */
export function AskText(props: AskTextProps) {
  const key = `${props.exam} ${props.purpose} ${props.title}`;
  return props.purpose ? <AskDraft key={key} {...props} /> : <AskOnce key={key} {...props} />;
}

function AskDraft(props: AskTextProps) {
  const draft = useDraft(props.exam || '', props.purpose || '', '', {about: props.patient});
  const status = <DraftStatus draft={draft} />;
  return (
    <TextDialog props={props} value={draft.value} onChange={draft.set} onSent={draft.clear} status={status} />
  );
}

function AskOnce(props: AskTextProps) {
  const [value, onChange] = useState('');
  return <TextDialog props={props} value={value} onChange={onChange} onSent={() => {}} />;
}

function TextDialog({
  props,
  value,
  onChange,
  onSent,
  status,
}: {
  props: AskTextProps;
  value: string;
  onChange: (text: string) => void;
  onSent: () => void;
  status?: ReactNode;
}) {
  const [state, run] = useAction();
  const text = value.trim();
  const isReady = !!text && !state.isBusy && !excessBytes(text, props.maxBytes);
  const send = () =>
    isReady &&
    run(async () => {
      const answer = await props.onConfirm(text);
      onSent();
      props.onClose(answer);
    });
  const onSubmit = (event: FormEvent) => {
    event.preventDefault();
    event.stopPropagation();
    send();
  };
  const {title, exam, label, isLong, maxBytes, purpose} = props;
  const actions = (
    <Button label={props.confirm} kind={props.kind || 'main'} disabled={!isReady} onClick={send} />
  );
  return (
    <Dialog title={title} exam={exam} onClose={props.onClose} actions={actions}>
      {props.patient && <p className="patient">{props.patient}</p>}
      {props.children}
      {props.text && <p>{props.text}</p>}
      <form onSubmit={onSubmit}>
        <Field
          label={label}
          value={value}
          onChange={onChange}
          isLong={isLong}
          maxBytes={maxBytes}
          purpose={purpose}
          isFirst
          isReadOnly={state.isBusy}
          list={props.choices}
        />
      </form>
      {status}
      <Trouble text={state.text} />
    </Dialog>
  );
}

interface DraftStatusProps<T> {
  draft: DraftHandle<T>;
  /** Words another tab's version of a form. */
  describe?: (value: T) => string;
}

/** Whether a draft is saved, and the versions that other tabs have written. */
export function DraftStatus<T>({draft, describe}: DraftStatusProps<T>) {
  const {source} = draft;
  const at = source.savedAt && new Date(source.savedAt).toLocaleTimeString('fr-FR');
  let [state, text] = source.content ? ['saved', tr('saved', at)] : ['empty', ''];
  if (source.content && !source.isSaved()) {
    [state, text] = source.error
      ? ['unsaved', tr('unsaved', source.error.message || tr('unreachable'))]
      : ['saving', tr('saving')];
  }
  return (
    <>
      <p
        className={'draft-status ' + (state === 'unsaved' ? 'bad' : 'soft')}
        role={state === 'unsaved' ? 'alert' : undefined}
        data-draft={source.purpose}
        data-exam={source.exam || undefined}
        data-state={state}>
        {text}
      </p>
      {source.content?.others?.map((version, index) => (
        <OtherVersion key={index} draft={draft} version={version} describe={describe} />
      ))}
    </>
  );
}

function describeForm(value: unknown): string {
  if (!value || typeof value !== 'object') return typeof value === 'string' ? value : '';
  return Object.entries(value)
    .filter(([key]) => key !== 'id')
    .map(([, member]) => describeForm(member))
    .filter(Boolean)
    .join(' · ');
}

function OtherVersion<T>({draft, version, describe}: DraftStatusProps<T> & {version: Version}) {
  const append = () => {
    draft.set([draft.value, version.text].filter(Boolean).join('\n') as unknown as T);
    draft.source.dismiss(version);
  };
  return (
    <div className="callout" data-region="other-version">
      <p className="warn" role="alert">
        {tr('other_version')}
      </p>
      <pre className="report">{(describe ?? describeForm)(valueOf(version) as T)}</pre>
      <div className="actions">
        {version.text !== undefined && <Button label={tr('other_append')} onClick={append} />}
        <Button label={tr('other_swap')} onClick={() => draft.source.swap(version)} />
        <Button label={tr('other_dismiss')} onClick={() => draft.source.dismiss(version)} />
      </div>
    </div>
  );
}
