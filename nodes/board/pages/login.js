// The login page, account creation, and the lock screen.

import {useAlarmTitles} from './common/alarms.js';
import {tr} from './common/labels.js';
import {call} from './common/link.js';
import {Button, Field, h, Trouble, useAction, useKeys} from './common/ui.js';

/** @param {{onIn: () => void}} props */
export function LogIn({onIn}) {
  const [name, setName] = React.useState('');
  const [password, setPassword] = React.useState('');
  const [post, setPost] = React.useState(localStorage.getItem('vigie.post') || '');
  const [isNew, setIsNew] = React.useState(false);
  const [order, setOrder] = React.useState('');
  const [state, run] = useAction();
  useKeys([], true);
  const send = async () => {
    setOrder('');
    await run(async () => {
      try {
        const answer = await call(isNew ? 'enrol' : 'login', {name, password, post});
        localStorage.setItem('vigie.post', post);
        if (!isNew) return onIn();
        setOrder(answer.command);
        setIsNew(false);
      } catch (error) {
        setOrder(/** @type {any} */ (error).body.command || '');
        throw error;
      }
    });
  };
  return h(
      'main', {className: 'card-dialog'},
      h('div', {className: 'panel'}, h('h1', null, 'VIGIE · ', tr(isNew ? 'enrol' : 'login')),
        isNew && h('p', null, tr('enrol_how')),
        h('form', {
          onSubmit: (/** @type {any} */ event) => {
            event.preventDefault();
            send();
          }
        },
          h(Field, {
            label: tr('name'),
            value: name,
            onChange: setName,
            isFirst: true,
            isWanted: true,
            autoComplete: 'username'
          }),
          h(Field, {
            label: tr('password'),
            value: password,
            onChange: setPassword,
            type: 'password',
            isWanted: true,
            autoComplete: isNew ? 'new-password' : 'current-password'
          }),
          !isNew &&
              h(Field, {label: tr('post'), value: post, onChange: setPost, hint: tr('post_how')}),
          h('div', {className: 'actions'},
            h('button', {className: 'button main', type: 'submit', disabled: state.isBusy},
              tr(isNew ? 'enrol' : 'enter')),
            h(Button,
              {label: tr(isNew ? 'back' : 'first_time'), onClick: () => setIsNew(!isNew)}))),
        h(Trouble, {text: state.text}),
        order && h('p', null, tr('confirm_key'), h('br'), h('code', null, order))));
}

/**
 * Over everything, which goes on behind it.
 * @param {{onOpen: () => void}} props
 */
export function Locked({onOpen}) {
  const [password, setPassword] = React.useState('');
  const [state, run] = useAction();
  useKeys([], true);
  const open = () => run(() => call('unlock', {password}).then(onOpen));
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
  return h(
      'dialog', {ref: box, className: 'veil', 'aria-label': tr('locked'), onClose},
      h('div', {className: 'card-dialog panel'}, h('h1', null, tr('locked')),
        h('p', {className: 'warn', role: 'status'}, alarms.join(' · ')),
        h('p', null, tr('locked_how')),
        h('form', {
          onSubmit: (/** @type {any} */ event) => {
            event.preventDefault();
            open();
          }
        },
          h(Field, {
            label: tr('password'),
            value: password,
            onChange: setPassword,
            type: 'password',
            isFirst: true,
            autoComplete: 'current-password'
          }),
          h('div', {className: 'actions'},
            h('button', {className: 'button main', type: 'submit', disabled: state.isBusy},
              tr('unlock')))),
        h(Trouble, {text: state.text})));
}
