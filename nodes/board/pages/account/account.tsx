// The dialog in which a logged-in user changes their password and sets up an authenticator app.

import {useState} from 'react';

import type {AccountChange, TotpSecret} from '../common/api_types';
import {tr} from '../common/labels';
import {call} from '../common/link';
import type {Me} from '../common/types';
import {Button, Dialog} from '../design/controls';
import {Form, useNewPassword, usePassword} from './forms';
import {TotpSetup} from './second_factor';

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

function TotpChange({onDone}: {onDone: (reply: AccountChange) => void}) {
  const [field, password] = usePassword(tr('password_current'), {isFirst: true});
  const [offer, setOffer] = useState<TotpSecret | null>(null);
  const onCode = (code: string) => call<AccountChange>('totp/confirm', {code}).then(onDone);
  if (offer) return <TotpSetup offer={offer} onCode={onCode} />;
  const send = () => call<TotpSecret>('totp', {password}).then(setOffer);
  return (
    <Form label={tr('totp_continue')} onSubmit={send}>
      {field}
    </Form>
  );
}

export function AccountDialog({
  me,
  onChanged,
  onClose,
}: {
  me: Me;
  onChanged: () => void;
  onClose: () => void;
}) {
  const [task, setTask] = useState(''); // the key of its title
  const [outcome, setOutcome] = useState('');
  const begin = (next: string) => {
    setOutcome('');
    setTask(next);
  };
  if (task) {
    const isPassword = task === 'password_change';
    const onDone = (reply: AccountChange) => {
      const text = tr(isPassword ? 'password_changed' : 'totp_ready');
      setOutcome(reply.replicated ? text : `${text} ${tr('account_local')}`);
      setTask('');
      onChanged();
    };
    return (
      <Dialog key={task} title={tr(task)} onClose={() => setTask('')}>
        {isPassword ? <PasswordChange onDone={onDone} /> : <TotpChange onDone={onDone} />}
      </Dialog>
    );
  }
  const tasks = ['password_change', me.second_factor.totp ? 'totp_replace' : 'totp_set_up'];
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

/** Shown to a user whose only second factor is the provider. */
export function FallbackBanner({me, onOpen}: {me: Me; onOpen: () => void}) {
  const [isDismissed, setIsDismissed] = useState(false);
  if (isDismissed || !me.second_factor.oidc || me.second_factor.totp) return null;
  return (
    <div className="banner calm">
      {tr('totp_fallback')} <Button label={tr('account')} onClick={onOpen} />{' '}
      <Button label={tr('close')} onClick={() => setIsDismissed(true)} />
    </div>
  );
}
