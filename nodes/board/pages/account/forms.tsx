// The parts that the login page, the lock screen and the account dialog share.

import './labels';

import {useState, type ReactNode} from 'react';

import {tr} from '../common/labels';
import {call, Refused} from '../common/link';
import type {Path} from '../common/routes';
import {Button, Field, submitting, Trouble, useAction} from '../design/controls';

/**
 * A request that is part of a login. It names no person, because the page may still act for the
 * previous one.
 */
export function loginCall<P extends string>(path: Path<'POST', P>, body: object) {
  return call<P>(path, body, 'POST', '');
}

interface FormProps {
  label: string;
  onSubmit: () => Promise<unknown>;
  actions?: ReactNode;
  children?: ReactNode;
}

/** Enter submits it, and a refusal is shown above its buttons. */
export function Form({label, onSubmit, actions, children}: FormProps) {
  const [state, run] = useAction();
  return (
    <form onSubmit={submitting(() => run(onSubmit))}>
      {children}
      <Trouble text={state.text} />
      <div className="actions">
        <Button label={label} kind="main" disabled={state.isBusy} />
        {actions}
      </div>
    </form>
  );
}

/** @returns the field, and what was typed */
export function usePassword(
  label: string,
  options?: {isFirst?: boolean; hint?: string; autoComplete?: string},
): [ReactNode, string] {
  const [value, onChange] = useState('');
  const props = {label, value, onChange, type: 'password', isWanted: true, autoComplete: 'current-password'};
  const field = <Field {...props} {...options} />;
  return [field, value];
}

/**
 * A new password, which is typed twice.
 * @returns the fields, and a getter that throws if they differ
 */
export function useNewPassword(label: string): [ReactNode, () => string] {
  const autoComplete = 'new-password';
  const [first, password] = usePassword(label, {autoComplete, hint: tr('password_how')});
  const [second, repeated] = usePassword(tr('password_again'), {autoComplete});
  const typed = () => {
    if (password !== repeated) throw new Refused('bad_value', tr('password_differs'));
    return password;
  };
  return [
    <>
      {first}
      {second}
    </>,
    typed,
  ];
}
