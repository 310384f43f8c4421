// Buttons, dialogs and fields.

import {useEffect, useId, useRef, useState, type ComponentProps, type FormEvent, type ReactNode} from 'react';

import {useHasVitalAlarm} from '../common/alarms';
import {submitKey, useKeys} from '../common/keys';
import {tr, trCount} from '../common/labels';
import type {Refused} from '../common/link';
import {useIsVisible} from '../common/visibility';
import {classes} from '../worklist/text';
import {Icon, type IconName} from './icons';
import {NamedAlarms} from './named';

interface ButtonProps {
  label: string;
  /** Without it, the button submits its form. */
  onClick?: () => void;
  /** Its keyboard shortcut. */
  hint?: string;
  kind?: 'main' | 'danger' | 'plain' | 'quiet';
  icon?: IconName;
  /** The label is then the tooltip and the accessible name. */
  isIconOnly?: boolean;
  isSmall?: boolean;
  disabled?: boolean;
  isPressed?: boolean;
  title?: string;
}

export function Button(props: ButtonProps) {
  const {label, hint, icon, isIconOnly, kind = 'plain'} = props;
  return (
    <button
      type={props.onClick ? 'button' : 'submit'}
      className={classes('button', kind, isIconOnly && 'icon-only', props.isSmall && 'small')}
      onClick={props.onClick}
      disabled={props.disabled}
      aria-pressed={props.isPressed}
      aria-label={isIconOnly ? label : undefined}
      title={props.title || (isIconOnly ? label : undefined)}
      aria-keyshortcuts={
        hint === submitKey ? 'Control+Enter' : hint && `Alt+${hint.replace('Alt+', '').toUpperCase()}`
      }>
      {icon && <Icon name={icon} />}
      {!isIconOnly && label}
      {hint && <kbd aria-hidden>{hint.toUpperCase()}</kbd>}
    </button>
  );
}

/** A link that looks like a button. */
export function LinkButton({label, icon, ...link}: ComponentProps<'a'> & {label: string; icon?: IconName}) {
  return (
    <a {...link} className={classes('button', link.className)}>
      {icon && <Icon name={icon} />}
      {label}
    </a>
  );
}

/** A form's `onSubmit` that keeps the browser from loading another page. */
export const submitting = (send: () => unknown) => (event: FormEvent) => {
  event.preventDefault();
  send();
};

/**
 * A modal dialog. It opens at its top; Escape closes it, and the focus returns to where it was. It
 * covers the screen, so it repeats the active alarms.
 */
export function Dialog(props: {
  title: string;
  onClose: () => void;
  children?: ReactNode;
  actions?: ReactNode;
  isWide?: boolean;
  exam?: string;
  region?: string;
}) {
  const box = useRef<HTMLDialogElement | null>(null);
  const title = useId();
  const isVital = useHasVitalAlarm();
  useKeys([], true);
  const isVisible = useIsVisible();
  useEffect(() => {
    if (!isVisible) return undefined;
    const before = document.activeElement as HTMLElement | null;
    const dialog = box.current as HTMLDialogElement;
    dialog.showModal();
    const first = dialog.querySelector<HTMLElement>('[data-first]');
    if (first) first.focus({preventScroll: true});
    (dialog.querySelector('.dialog-body') as Element).scrollTop = 0;
    // React runs the effects of nested dialogs first, and they belong on top.
    for (const nested of dialog.querySelectorAll<HTMLDialogElement>('dialog[open]')) {
      nested.close();
      nested.showModal();
    }
    return () => {
      dialog.close();
      if (before && before.isConnected) before.focus();
    };
  }, [isVisible]);
  return (
    <dialog
      ref={box}
      className={props.isWide ? 'wide' : ''}
      aria-labelledby={title}
      data-exam={props.exam || undefined}
      data-region={props.region}
      onCancel={(event) => {
        event.preventDefault();
        event.stopPropagation(); // a dialog below this one stays open
        props.onClose();
      }}>
      <p className="dialog-alarm" data-vital={isVital} role="status">
        <NamedAlarms openExam={props.exam} />
      </p>
      <h2 id={title}>{props.title}</h2>
      <div className="dialog-body">{props.children}</div>
      <div className="actions">
        {props.actions}
        <Button label={tr(props.actions ? 'back' : 'close')} onClick={() => props.onClose()} />
      </div>
    </dialog>
  );
}

/** By how many bytes of UTF-8 a text exceeds its limit. */
export function excessBytes(text: string, maxBytes?: number) {
  return maxBytes ? Math.max(0, new TextEncoder().encode(text).length - maxBytes) : 0;
}

/** @param props options: [value, text] to choose from */
export function Field(props: {
  label: string;
  value: string;
  onChange: (value: string) => void;
  type?: string;
  isLong?: boolean;
  isFirst?: boolean;
  list?: string[];
  options?: [string, string][];
  hint?: string;
  rows?: number;
  isWanted?: boolean;
  isReadOnly?: boolean;
  autoComplete?: string;
  maxBytes?: number;
  purpose?: string;
  placeholder?: string;
}) {
  const id = useId();
  const common = {
    id,
    value: props.value,
    autoFocus: props.isFirst,
    'data-first': props.isFirst,
    'data-purpose': props.purpose,
    placeholder: props.placeholder,
    required: props.isWanted,
    readOnly: props.isReadOnly,
    autoComplete: props.autoComplete || 'off',
    onChange: (event: {target: {value: string}}) => props.onChange(event.target.value),
  };
  let input: ReactNode;
  if (props.options) {
    input = (
      <select {...common}>
        {props.options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    );
  } else if (props.isLong) {
    input = <textarea rows={props.rows || 4} {...common} />;
  } else {
    input = <input type={props.type || 'text'} list={props.list && id + '-list'} {...common} />;
  }
  const excess = excessBytes(props.value, props.maxBytes);
  return (
    <div className="field">
      <label htmlFor={id}>{props.label}</label>
      {input}
      {/* A printed text area shows only the lines that fit in it. */}
      {props.isLong && <pre className="print-only">{props.value}</pre>}
      {props.hint && <small>{props.hint}</small>}
      {excess > 0 && <Trouble text={trCount('too_long', excess)} />}
      {props.list && (
        <datalist id={id + '-list'}>
          {props.list.map((one) => (
            <option key={one} value={one} />
          ))}
        </datalist>
      )}
    </div>
  );
}

interface CheckProps {
  label: string;
  isOn: boolean;
  onChange: (isOn: boolean) => void;
  /** Names the warning that the box confirms. */
  confirm?: string;
}

export function Check({label, isOn, onChange, confirm}: CheckProps) {
  return (
    <label className={confirm ? 'check warn' : 'check'}>
      <input type="checkbox" checked={isOn} onChange={() => onChange(!isOn)} data-confirm={confirm} /> {label}
    </label>
  );
}

/** What went wrong, read out at once. */
export function Trouble(props: {text: string}) {
  const box = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    // a dialog's buttons are in sight even when its end is not
    if (props.text && box.current && box.current.closest('dialog'))
      box.current.scrollIntoView({block: 'nearest'});
  }, [props.text]);
  return (
    <p className="trouble" role="alert" ref={box}>
      {props.text}
    </p>
  );
}

/** Runs one thing at a time, and has what was refused in words. */
export function useAction(): [
  {isBusy: boolean; text: string},
  (what: () => Promise<unknown>) => Promise<boolean>,
] {
  const [state, setState] = useState({isBusy: false, text: ''});
  const run = async (what: () => Promise<unknown>): Promise<boolean> => {
    setState({isBusy: true, text: ''});
    try {
      await what();
      setState({isBusy: false, text: ''});
      return true;
    } catch (error) {
      const refused = error as Refused;
      const text = refused.message || (refused.code === 'unreachable' ? tr('unreachable') : refused.code);
      setState({isBusy: false, text});
      return false;
    }
  };
  return [state, run];
}
