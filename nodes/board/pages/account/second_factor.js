// The second step of a login: a one-time code, or a visit to the OpenID Connect provider.

import {tr} from '../common/labels.js';
import {Button, h, Trouble, useAction} from '../common/ui.js';

import {loginCall} from './forms.js';
import {CodeForm, TotpSetup} from './totp.js';

/**
 * The body of the refusal `second_factor`.
 * @typedef {{methods: string[], setup: boolean, provider?: string}} Pending
 */

/**
 * Completes the login if the provider has just sent the browser back to this page.
 * @returns {Promise<string>} why it failed; empty otherwise
 */
export async function returnFromProvider() {
  const query = new URLSearchParams(location.search);
  if (!query.has('state')) return '';
  history.replaceState(null, '', '/');
  /** @type {import('../common/types').Json} */
  const response = {};
  for (const name of ['code', 'state', 'iss']) response[name] = query.get(name) || '';
  return loginCall('oidc/finish', response).then(() => '', (error) => {
    if (error.code === 'log_in') return tr('login_expired');
    return error.message || tr('unreachable');
  });
}

/** @param {{pending: Pending, onIn: () => void, onExpired: () => void, onTry: () => void}} props */
export function SecondFactor({pending, onIn, onExpired, onTry}) {
  const [offer, setOffer] = React.useState(/** @type {any} */ (null));
  const [state, run] = useAction();
  /** @type {typeof loginCall} */
  const step = (path, body) => {
    onTry();
    return loginCall(path, body).catch((error) => {
      if (error.code === 'log_in') onExpired();
      throw error;
    });
  };
  const sendTo = (/** @type {string} */ path) => (/** @type {string} */ code) =>
      step(path, {code}).then(onIn);
  if (offer) return h(TotpSetup, {offer, onCode: sendTo('totp/confirm')});
  const hasCode = pending.methods.includes('totp');
  const hasProvider = pending.methods.includes('oidc');
  const toProvider = () => run(() => step('oidc/begin', {}).then(({url}) => location.assign(url)));
  return h(
      React.Fragment, null,
      !hasCode &&
          h('p', null, tr(hasProvider || pending.setup ? 'factor_required' : 'factor_none')),
      h('div', {className: 'factor-choices'},
        hasProvider && h(Button, {
          label: tr('factor_provider', pending.provider || ''),
          kind: 'main',
          disabled: state.isBusy,
          onClick: toProvider
        }),
        pending.setup && h(Button, {
          label: tr('totp_set_up'),
          kind: hasProvider ? 'plain' : 'main',
          onClick: () => run(() => step('totp', {}).then(setOffer))
        })),
      h(Trouble, {text: state.text}), hasCode && h(CodeForm, {onCode: sendTo('second-factor')}));
}
