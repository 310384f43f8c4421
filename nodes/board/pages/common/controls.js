// Buttons, dialogs and fields.

import {useAlarmTitles} from './alarms.js';
import {useKeys} from './keys.js';
import {tr, trCount} from './labels.js';

export const h = React.createElement;

let nextId = 1;  // names fields and titles for who reads by ear

/**
 * @param {{label: string, onClick: () => void, hint?: string, kind?: 'main' | 'danger' | 'plain',
 *          disabled?: boolean, isPressed?: boolean, title?: string}} props hint: its key
 */
export function Button(props) {
  return h(
      'button', {
        type: 'button',
        className: 'button ' + (props.kind || 'plain'),
        onClick: props.onClick,
        disabled: props.disabled,
        'aria-pressed': props.isPressed,
        title: props.title,
        'aria-keyshortcuts': props.hint && `Alt+${props.hint.toUpperCase()}`,
      },
      props.label, props.hint && h('kbd', {'aria-hidden': true}, props.hint.toUpperCase()));
}

/**
 * A modal dialog. It opens at its top; Escape closes it, and the focus returns to where it was. It
 * covers the screen, so it repeats the active alarms.
 * @param {{title: string, onClose: () => void, children?: any, actions?: any, isWide?: boolean,
 *     exam?: string, region?: string}} props
 */
export function Dialog(props) {
  const box = React.useRef(/** @type {HTMLDialogElement | null} */ (null));
  const title = React.useRef('dialog-' + nextId++).current;
  const alarms = useAlarmTitles();
  useKeys([], true);
  React.useEffect(() => {
    const before = /** @type {HTMLElement | null} */ (document.activeElement);
    const dialog = /** @type {HTMLDialogElement} */ (box.current);
    dialog.showModal();
    const first = /** @type {HTMLElement | null} */ (dialog.querySelector('[data-first]'));
    if (first) first.focus({preventScroll: true});
    /** @type {Element} */ (dialog.querySelector('.dialog-body')).scrollTop = 0;
    dispatchEvent(new CustomEvent('vigie-dialog'));
    return () => {
      if (before && before.isConnected) before.focus();
    };
  }, []);
  return h(
      'dialog', {
        ref: box,
        className: props.isWide ? 'wide' : '',
        'aria-labelledby': title,
        'data-exam': props.exam || undefined,
        'data-region': props.region,
        onCancel: (/** @type {any} */ event) => {
          event.preventDefault();
          event.stopPropagation();  // a dialog below this one stays open
          props.onClose();
        },
      },
      h('p', {className: 'dialog-alarm', role: 'status'}, alarms.join(' · ')),
      h('h2', {id: title}, props.title), h('div', {className: 'dialog-body'}, props.children),
      h('div', {className: 'actions'}, props.actions,
        h(Button, {label: tr(props.actions ? 'back' : 'close'), onClick: () => props.onClose()})));
}

/**
 * By how many bytes of UTF-8 a text exceeds its limit.
 * @param {string} text
 * @param {number} [maxBytes]
 */
export function excessBytes(text, maxBytes) {
  return maxBytes ? Math.max(0, new TextEncoder().encode(text).length - maxBytes) : 0;
}

/**
 * @param {{label: string, value: string, onChange: (value: string) => void, type?: string, isLong?:
 *     boolean, isFirst?: boolean, list?: string[], options?: [string, string][], hint?: string,
 *     rows?: number, isWanted?: boolean, isReadOnly?: boolean, autoComplete?: string, maxBytes?:
 *     number, purpose?: string}} props options: [value, text] to choose from
 */
export function Field(props) {
  const id = React.useRef('field-' + nextId++).current;
  const common = {
    id,
    value: props.value,
    autoFocus: props.isFirst,
    'data-first': props.isFirst,
    'data-purpose': props.purpose,
    required: props.isWanted,
    readOnly: props.isReadOnly,
    autoComplete: props.autoComplete || 'off',
    onChange: (/** @type {any} */ event) => props.onChange(event.target.value),
  };
  /** @type {any} */
  let input;
  if (props.options) {
    input =
        h('select', common,
          ...props.options.map(([value, text]) => h('option', {key: value, value}, text)));
  } else if (props.isLong) {
    input = h('textarea', Object.assign({rows: props.rows || 4}, common));
  } else {
    input =
        h('input',
          Object.assign({type: props.type || 'text', list: props.list && id + '-list'}, common));
  }
  const excess = excessBytes(props.value, props.maxBytes);
  return h(
      'div', {className: 'field'}, h('label', {htmlFor: id}, props.label), input,
      // A printed text area shows only the lines that fit in it.
      props.isLong && h('pre', {className: 'print-only'}, props.value),
      props.hint && h('small', null, props.hint),
      excess > 0 && h(Trouble, {text: trCount('too_long', excess)}),
      props.list &&
          h('datalist', {id: id + '-list'},
            ...props.list.map((one) => h('option', {key: one, value: one}))));
}

/**
 * What went wrong, read out at once.
 * @param {{text: string}} props
 */
export function Trouble(props) {
  const box = React.useRef(/** @type {HTMLElement | null} */ (null));
  React.useEffect(() => {  // a dialog's buttons are in sight even when its end is not
    if (props.text && box.current && box.current.closest('dialog'))
      box.current.scrollIntoView({block: 'nearest'});
  }, [props.text]);
  return h('p', {className: 'trouble', role: 'alert', ref: box}, props.text);
}

/**
 * Runs one thing at a time, and has what was refused in words.
 * @returns {[{isBusy: boolean, text: string}, (what: () => Promise<any>) => Promise<boolean>]}
 */
export function useAction() {
  const [state, setState] = React.useState({isBusy: false, text: ''});
  const isThere = React.useRef(true);
  React.useEffect(() => {
    isThere.current = true;
    return () => { isThere.current = false; };
  }, []);
  /**
   * @param {() => Promise<any>} what
   * @returns {Promise<boolean>}
   */
  const run = async (what) => {
    setState({isBusy: true, text: ''});
    try {
      await what();
      if (isThere.current) setState({isBusy: false, text: ''});
      return true;
    } catch (error) {
      const refused = /** @type {import('./link.js').Refused} */ (error);
      const text =
          refused.code === 'unreachable' ? tr('unreachable') : refused.message || refused.code;
      if (isThere.current) setState({isBusy: false, text});
      return false;
    }
  };
  return [state, run];
}
