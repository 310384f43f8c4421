// The dialog in which a user changes their password and second factor, and the account's banners.

import {useEffect, useState} from 'react';

import type {AccountChange, KeyExpiry, RecoveryCodes, TotpSecret} from '../common/api_types';
import {tr} from '../common/labels';
import {call} from '../common/link';
import {usePolling} from '../common/queries';
import type {Path, Reply} from '../common/routes';
import {dayAndTime} from '../common/time';
import type {Me} from '../common/types';
import {Button, Dialog} from '../design/controls';
import {Form, useNewPassword, usePassword} from './forms';
import {NewRecoveryCodes, TotpSetup} from './second_factor';

function PasswordChange({onDone}: {onDone: (reply: AccountChange) => void}) {
  const [current, password] = usePassword(tr('password_current'), {isFirst: true});
  const [fields, typed] = useNewPassword(tr('password_new'));
  const send = async () => onDone(await call('password', {password, new_password: typed()}));
  return (
    <Form label={tr('password_change')} onSubmit={send}>
      {current}
      {fields}
    </Form>
  );
}

/** Asks for the current password, and sends it to `path`. */
function PasswordCheck<P extends string>(props: {
  path: Path<'POST', P>;
  onReply: (reply: Reply<'POST', P>) => void;
}) {
  const [field, password] = usePassword(tr('password_current'), {isFirst: true});
  return (
    <Form label={tr('totp_continue')} onSubmit={() => call<P>(props.path, {password}).then(props.onReply)}>
      {field}
    </Form>
  );
}

function TotpChange({onDone}: {onDone: (reply: AccountChange) => void}) {
  const [offer, setOffer] = useState<TotpSecret | null>(null);
  if (!offer) return <PasswordCheck path="totp" onReply={setOffer} />;
  return <TotpSetup offer={offer} confirm={(code) => call('totp/confirm', {code})} onDone={onDone} />;
}

function RecoveryChange({onDone}: {onDone: (reply: AccountChange) => void}) {
  const [reply, setReply] = useState<RecoveryCodes | null>(null);
  if (!reply) return <PasswordCheck path="recovery-codes" onReply={setReply} />;
  return <NewRecoveryCodes reply={reply} onDone={onDone} />;
}

/** By the key of its title: a task's form, and the key of the text that follows it. */
const taskForms = {
  password_change: [PasswordChange, 'password_changed'],
  totp_set_up: [TotpChange, 'totp_ready'],
  totp_replace: [TotpChange, 'totp_ready'],
  recovery_renew: [RecoveryChange, 'recovery_renewed'],
} as const;
type Task = keyof typeof taskForms;

interface AccountDialogProps {
  me: Me;
  onChanged: () => void;
  onClose: () => void;
}

export function AccountDialog({me, onChanged, onClose}: AccountDialogProps) {
  const [task, setTask] = useState<Task | ''>('');
  const [outcome, setOutcome] = useState('');
  const begin = (next: Task) => {
    setOutcome('');
    setTask(next);
  };
  if (task) {
    const [Change, doneKey] = taskForms[task];
    const leave = () => {
      setTask('');
      onChanged();
    };
    const onDone = (reply: AccountChange) => {
      const text = tr(doneKey);
      setOutcome(reply.replicated ? text : `${text} ${tr('account_local')}`);
      leave();
    };
    return (
      <Dialog key={task} title={tr(task)} onClose={leave}>
        <Change onDone={onDone} />
      </Dialog>
    );
  }
  const tasks: Task[] = ['password_change', me.second_factor.totp ? 'totp_replace' : 'totp_set_up'];
  if (me.second_factor.totp || me.second_factor.oidc) tasks.push('recovery_renew');
  return (
    <Dialog title={`${tr('account')} · ${me.name}`} onClose={onClose}>
      <p role="status">{outcome}</p>
      {me.accounts.state !== 'replicated' && <p className="warn">{me.accounts.text}</p>}
      <div className="factor-choices">
        {tasks.map((one) => (
          <Button key={one} label={tr(one)} onClick={() => begin(one)} />
        ))}
      </div>
    </Dialog>
  );
}

/** Once closed, it returns only with another text. */
function Advice({text, onOpen}: {text: string; onOpen?: () => void}) {
  const [dismissed, setDismissed] = useState('');
  if (!text || text === dismissed) return null;
  return (
    <div className="banner calm" role="status">
      {text} {onOpen && <Button label={tr('account')} onClick={onOpen} />}{' '}
      <Button label={tr('close')} onClick={() => setDismissed(text)} />
    </div>
  );
}

function factorAdvice({second_factor: {totp, oidc}, recovery}: Me) {
  if (recovery.was_used) return tr('recovery_used', recovery.codes_left);
  if (totp) return recovery.codes_left === 0 ? tr('recovery_none') : '';
  return oidc ? tr('totp_fallback') : '';
}

/** Warns of what could keep the user from logging in. */
export function AccountBanners({me, onOpen}: {me: Me; onOpen: () => void}) {
  const [expiry, setExpiry] = useState<KeyExpiry | null>(null);
  const ask = () => {
    call('key-expiry').then(setExpiry, () => {});
  };
  useEffect(ask, [me]);
  usePolling(ask, 60_000);
  return (
    <>
      {expiry?.warning && <Advice text={tr('expiry_at', expiry.warning, dayAndTime(expiry.until))} />}
      {expiry?.expiries.map(({id, what = '', until}) => (
        <Advice key={id} text={tr('expiry_at', what, dayAndTime(until))} />
      ))}
      <Advice text={factorAdvice(me)} onOpen={onOpen} />
    </>
  );
}
