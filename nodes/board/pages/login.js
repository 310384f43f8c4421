// The login page, with enrolment and reset, and the lock screen.

import {Form, loginCall, useNewPassword, usePassword} from './account/forms.js';
import {SecondFactor} from './account/second_factor.js';
import {useAlarmTitles} from './common/alarms.js';
import {language, setLanguage, tr} from './common/labels.js';
import {call} from './common/link.js';
import {Button, Field, h, Trouble, useAction, useKeys} from './common/ui.js';

/** @typedef {import('./common/types').Json} Json */
/** @typedef {import('./account/second_factor.js').Pending} Pending */
/**
 * @typedef {object} Step
 * @property {'login' | 'enrol' | 'reset' | 'second_factor'} page also the key of its title
 * @property {Pending} [pending]
 * @property {Json} [unconfirmed] the reply that has the administrator's command
 * @property {string} [problem]
 */

/** @param {{nameField: any, name: string, onIn: () => void, onStep: (step: Step) => void}} props */
function PasswordForm({nameField, name, onIn, onStep}) {
  const [field, password] = usePassword(tr('password'));
  const [post, setPost] = React.useState(localStorage.getItem('vigie.post') || '');
  const send = () => {
    localStorage.setItem('vigie.post', post);
    return loginCall('login', {name, password, post}).then(onIn, (error) => {
      if (error.code === 'second_factor')
        return onStep({page: 'second_factor', pending: error.body});
      onStep({page: 'login', unconfirmed: error.body.command && error.body});
      throw error;
    });
  };
  return h(
      Form, {label: tr('enter'), onSubmit: send}, nameField, field,
      h(Field, {label: tr('post'), value: post, onChange: setPost, hint: tr('post_how')}));
}

/** @param {{nameField: any, name: string, path: string, onStep: (step: Step) => void}} props */
function NewAccountForm({nameField, name, path, onStep}) {
  const [fields, typed] = useNewPassword(tr(path === 'reset' ? 'password_new' : 'password'));
  const send = async () =>
      onStep({page: 'login', unconfirmed: await loginCall(path, {name, password: typed()})});
  return h(
      Form, {label: tr(path), onSubmit: send}, h('p', null, tr(path + '_how')), nameField, fields);
}

/** @param {{reply: Json}} props */
function AdminCommand({reply}) {
  return h(
      'div', {role: 'status'}, h('p', null, tr('confirm_key')),
      h('code', {className: 'admin-command'}, reply.command),
      reply.replicated === false && h('p', {className: 'soft'}, tr('account_local')));
}

/**
 * The other pages to which each one leads, with the keys of their buttons.
 * @type {{[page: string]: [Step['page'], string][]}}
 */
const links = {
  login: [['enrol', 'first_time'], ['reset', 'forgotten']],
  enrol: [['login', 'back']],
  reset: [['login', 'back']],
  second_factor: [['login', 'back'], ['reset', 'factor_lost']],
};

/**
 * @param {{onIn: () => void, pending?: Pending, problem?: string}} props pending: the password was
 *     accepted before this page was loaded
 */
export function LogIn({onIn, pending, problem}) {
  const [step, setStep] = React.useState(
      /** @type {Step} */ ({page: pending ? 'second_factor' : 'login', pending, problem}));
  const [name, setName] = React.useState('');
  React.useEffect(() => {
    if (problem) setStep((before) => Object.assign({}, before, {problem}));
  }, [problem]);
  useKeys([], true);
  const {page} = step;
  const nameField = h(Field, {
    label: tr('name'),
    hint: page === 'login' ? '' : tr('name_how'),
    value: name,
    onChange: setName,
    isFirst: true,
    isWanted: true,
    autoComplete: 'username'
  });
  const form = () => {
    if (page === 'login') return h(PasswordForm, {nameField, name, onIn, onStep: setStep});
    if (!step.pending) return h(NewAccountForm, {nameField, name, path: page, onStep: setStep});
    return h(SecondFactor, {
      pending: step.pending,
      onIn,
      onTry: () => setStep({page, pending: step.pending}),
      onExpired: () => setStep({page: 'login', problem: tr('login_expired')})
    });
  };
  const otherLanguage = () => {
    setLanguage(language() === 'fr' ? 'en' : 'fr');
    setStep(Object.assign({}, step));
  };
  return h(
      'main', {className: 'card-dialog'},
      h('div', {className: 'panel'}, h('h1', null, 'VIGIE · ', tr(page)),
        h(Trouble, {text: step.problem || ''}),
        step.unconfirmed && h(AdminCommand, {reply: step.unconfirmed}), form()),
      h('div', {className: 'login-links'},
        ...links[page].map(
            ([next, key]) =>
                h(Button, {key, label: tr(key), onClick: () => setStep({page: next})})),
        h(Button, {label: tr('language'), onClick: otherLanguage})));
}

/**
 * Covers the screen, which keeps running behind it.
 * @param {{name: string, onOpen: () => void, onLeave: () => Promise<void>}} props
 */
export function Locked({name, onOpen, onLeave}) {
  const [field, password] = usePassword(tr('password'), {isFirst: true});
  const [state, run] = useAction();
  useKeys([], true);
  const alarms = useAlarmTitles();
  const box = React.useRef(/** @type {HTMLDialogElement | null} */ (null));
  // Only the newest modal dialog takes input, even if it is hidden: this one has to be the newest.
  const raise = () => {
    if (!box.current) return;
    box.current.close();
    box.current.showModal();
  };
  React.useEffect(() => {
    raise();
    addEventListener('vigie-dialog', raise);
    return () => removeEventListener('vigie-dialog', raise);
  }, []);
  const onClose = () => box.current && !box.current.open && raise();
  const onSubmit = () => call('unlock', {password}).then(onOpen);
  const actions = h(Button, {label: tr('log_out'), onClick: () => run(onLeave)});
  return h(
      'dialog', {ref: box, className: 'veil', 'aria-label': tr('locked'), onClose},
      h('div', {className: 'card-dialog panel'},
        h('h1', null, [tr('locked'), name].filter(Boolean).join(' · ')),
        h('p', {className: 'warn', role: 'status'}, alarms.join(' · ')),
        h('p', null, tr('locked_how')), h(Form, {label: tr('unlock'), onSubmit, actions}, field),
        h(Trouble, {text: state.text})));
}
