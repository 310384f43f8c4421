// The parts that the login page, the lock screen and the account dialog share.

import './labels.js';

import {tr} from '../common/labels.js';
import {call, Refused} from '../common/link.js';
import {Field, h, Trouble, useAction} from '../common/ui.js';

/**
 * A request that is part of a login. It names no person, because the page may still act for the
 * previous one.
 * @param {string} path
 * @param {import('../common/types').Json} body
 */
export function loginCall(path, body) { return call(path, body, 'POST', ''); }

/**
 * Enter submits it, and a refusal is shown above its buttons.
 * @param {{label: string, onSubmit: () => Promise<any>, actions?: any, children?: any}} props
 */
export function Form({label, onSubmit, actions, children}) {
  const [state, run] = useAction();
  const submit = (/** @type {any} */ event) => {
    event.preventDefault();
    run(onSubmit);
  };
  return h(
      'form', {onSubmit: submit}, children, h(Trouble, {text: state.text}),
      h('div', {className: 'actions'},
        h('button', {className: 'button main', type: 'submit', disabled: state.isBusy}, label),
        actions));
}

/**
 * @param {string} label
 * @param {{isFirst?: boolean, hint?: string, autoComplete?: string}} [options]
 * @returns {[any, string]} the field, and what was typed
 */
export function usePassword(label, options) {
  const [value, onChange] = React.useState('');
  const props =
      {label, value, onChange, type: 'password', isWanted: true, autoComplete: 'current-password'};
  return [h(Field, Object.assign(props, options)), value];
}

/**
 * A new password, which is typed twice.
 * @param {string} label
 * @returns {[any, () => string]} the fields, and a getter that throws if they differ
 */
export function useNewPassword(label) {
  const autoComplete = 'new-password';
  const [first, password] = usePassword(label, {autoComplete, hint: tr('password_how')});
  const [second, repeated] = usePassword(tr('password_again'), {autoComplete});
  const typed = () => {
    if (password !== repeated) throw new Refused('bad_value', tr('password_differs'));
    return password;
  };
  return [h(React.Fragment, null, first, second), typed];
}
