// The dialog in which a logged-in user changes their password and sets up an authenticator app.

import {tr} from '../common/labels.js';
import {call} from '../common/link.js';
import {Button, Dialog, h} from '../common/ui.js';

import {Form, useNewPassword, usePassword} from './forms.js';
import {TotpSetup} from './totp.js';

/** @typedef {import('../common/types').Json} Json */
/** @typedef {import('../common/types').Me} Me */

/** @param {{onDone: (reply: Json) => void}} props */
function PasswordChange({onDone}) {
  const [current, password] = usePassword(tr('password_current'), {isFirst: true});
  const [fields, typed] = useNewPassword(tr('password_new'));
  const send = async () => onDone(await call('password', {password, new_password: typed()}));
  return h(Form, {label: tr('password_change'), onSubmit: send}, current, fields);
}

/** @param {{onDone: (reply: Json) => void}} props */
function TotpChange({onDone}) {
  const [field, password] = usePassword(tr('password_current'), {isFirst: true});
  const [offer, setOffer] = React.useState(/** @type {any} */ (null));
  const onCode = (/** @type {string} */ code) => call('totp/confirm', {code}).then(onDone);
  if (offer) return h(TotpSetup, {offer, onCode});
  const send = () => call('totp', {password}).then(setOffer);
  return h(Form, {label: tr('totp_continue'), onSubmit: send}, field);
}

/** @param {{me: Me, onChanged: () => void, onClose: () => void}} props */
export function AccountDialog({me, onChanged, onClose}) {
  const [task, setTask] = React.useState('');  // the key of its title
  const [outcome, setOutcome] = React.useState('');
  const begin = (/** @type {string} */ next) => {
    setOutcome('');
    setTask(next);
  };
  if (task) {
    const isPassword = task === 'password_change';
    const onDone = (/** @type {Json} */ reply) => {
      const text = tr(isPassword ? 'password_changed' : 'totp_ready');
      setOutcome(reply.replicated ? text : `${text} ${tr('account_local')}`);
      setTask('');
      onChanged();
    };
    return h(
        Dialog, {key: task, title: tr(task), onClose: () => setTask('')},
        h(isPassword ? PasswordChange : TotpChange, {onDone}));
  }
  const tasks = ['password_change', me.second_factor.totp ? 'totp_replace' : 'totp_set_up'];
  return h(
      Dialog, {title: `${tr('account')} · ${me.name}`, onClose}, h('p', {role: 'status'}, outcome),
      me.accounts.state !== 'replicated' && h('p', {className: 'warn'}, me.accounts.text),
      h('div', {className: 'factor-choices'},
        ...tasks.map((one) => h(Button, {key: one, label: tr(one), onClick: () => begin(one)}))));
}

/**
 * Shown to a user whose only second factor is the provider.
 * @param {{me: Me, onOpen: () => void}} props
 */
export function FallbackBanner({me, onOpen}) {
  const [isDismissed, setIsDismissed] = React.useState(false);
  if (isDismissed || !me.second_factor.oidc || me.second_factor.totp) return null;
  return h(
      'div', {className: 'banner calm'}, tr('totp_fallback'), ' ',
      h(Button, {label: tr('account'), onClick: onOpen}), ' ',
      h(Button, {label: tr('close'), onClick: () => setIsDismissed(true)}));
}
