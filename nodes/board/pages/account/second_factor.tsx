// The second step of a login: a one-time code, or a visit to the OpenID Connect provider.

import {useState} from 'react';

import type {RecoveryCodes, TotpSecret} from '../common/api_types';
import {tr} from '../common/labels';
import type {Path} from '../common/routes';
import type {Json} from '../common/types';
import {Button, Field, Trouble, useAction} from '../design/controls';
import {Form, loginCall} from './forms';

/** @param props kind: the key of the field's label */
function CodeForm({
  kind,
  onCode,
}: {
  kind: 'recovery_code' | 'totp_code';
  onCode: (code: string) => Promise<unknown>;
}) {
  const [code, setCode] = useState('');
  // Apps show the digits in groups.
  const send = () =>
    onCode(code.replace(/\s/g, '')).catch((error) => {
      setCode('');
      throw error;
    });
  return (
    <Form label={tr('totp_check')} onSubmit={send}>
      <Field
        label={tr(kind)}
        hint={tr(`${kind}_how`)}
        value={code}
        onChange={setCode}
        isFirst
        isWanted
        autoComplete="one-time-code"
      />
    </Form>
  );
}

/** Dark on light, whatever the page's colours, and with the margin that scanners need. */
function QrCode({rows}: {rows: string[]}) {
  const margin = 4;
  const size = rows.length + 2 * margin;
  const squares = rows.map((row, y) =>
    Array.from(row, (bit, x) => (bit === '1' ? `M${x + margin} ${y + margin}h1v1h-1z` : '')).join(''),
  );
  return (
    <svg className="qr-code" role="img" aria-label={tr('totp_qr')} viewBox={`0 0 ${size} ${size}`}>
      <rect width={size} height={size} fill="#fff" />
      <path d={squares.join('')} fill="#000" />
    </svg>
  );
}

interface NewRecoveryCodesProps {
  reply: RecoveryCodes;
  onDone: (reply: RecoveryCodes) => void;
}

export function NewRecoveryCodes({reply, onDone}: NewRecoveryCodesProps) {
  return (
    <Form label={tr('recovery_noted')} onSubmit={async () => onDone(reply)}>
      <p>{tr('recovery_keep')}</p>
      <pre className="recovery-codes">{reply.recovery_codes.join('\n')}</pre>
    </Form>
  );
}

interface TotpSetupProps {
  offer: TotpSecret;
  confirm: (code: string) => Promise<RecoveryCodes>;
  onDone: (reply: RecoveryCodes) => void;
}

export function TotpSetup({offer, confirm, onDone}: TotpSetupProps) {
  const [reply, setReply] = useState<RecoveryCodes | null>(null);
  if (reply) return <NewRecoveryCodes reply={reply} onDone={onDone} />;
  return (
    <>
      <p>{tr('totp_scan')}</p>
      <QrCode rows={offer.qr} />
      <code className="totp-secret">{offer.secret.replace(/(.{4})(?=.)/g, '$1 ')}</code>
      <CodeForm kind="totp_code" onCode={(code) => confirm(code).then(setReply)} />
    </>
  );
}

/** The body of the refusal `second_factor`. */
export type Pending = {methods: string[]; setup: boolean; recovery: boolean; provider?: string};

export const returnKey = 'vigie.return_to';

/** The provider returns to `/`, so the tab remembers the page that the user asked for. */
async function leaveFor(begin: () => Promise<{url: string}>) {
  const {url} = await begin();
  sessionStorage.setItem(returnKey, location.hash);
  location.assign(url);
}

export function providerResponse(): Json {
  const query = new URLSearchParams(location.search);
  return Object.fromEntries(['code', 'state', 'iss'].map((name) => [name, query.get(name) ?? '']));
}

/**
 * Completes the login if the provider has just sent the browser back to this page.
 * @returns why it failed; empty otherwise
 */
export async function returnFromProvider(): Promise<string> {
  const response = providerResponse();
  if (!response.state) return '';
  history.replaceState(null, '', '/' + (sessionStorage.getItem(returnKey) ?? ''));
  sessionStorage.removeItem(returnKey);
  return loginCall('oidc/finish', response).then(
    () => '',
    (error) => {
      if (error.code === 'log_in') return tr('login_expired');
      return error.message || tr('unreachable');
    },
  );
}

interface SecondFactorProps {
  pending: Pending;
  onIn: () => void;
  onExpired: () => void;
  onTry: () => void;
  /** A renewal has its own way to the board, and to the provider. */
  ask?: typeof loginCall;
  visit?: typeof leaveFor;
}

export function SecondFactor(props: SecondFactorProps) {
  const {pending, onIn, onExpired, onTry, ask = loginCall, visit = leaveFor} = props;
  const [offer, setOffer] = useState<TotpSecret | null>(null);
  const [isLost, setIsLost] = useState(false);
  const [state, run] = useAction();
  const step = <P extends string>(path: Path<'POST', P>, body: object) => {
    onTry();
    return ask<P>(path, body).catch((error) => {
      if (error.code === 'log_in') onExpired();
      throw error;
    });
  };
  const onCode = (code: string) => step('second-factor', {code}).then(onIn);
  if (offer)
    return <TotpSetup offer={offer} confirm={(code) => step('totp/confirm', {code})} onDone={onIn} />;
  const hasCode = pending.methods.includes('totp');
  const hasProvider = pending.methods.includes('oidc');
  const asksRecovery = isLost && pending.recovery;
  const kind = asksRecovery ? 'recovery_code' : 'totp_code';
  const toProvider = () => run(() => visit(() => step('oidc/begin', {})));
  return (
    <>
      {!hasCode && <p>{tr(hasProvider || pending.setup ? 'factor_required' : 'factor_none')}</p>}
      <div className="factor-choices">
        {hasProvider && (
          <Button
            label={tr('factor_provider', pending.provider || '')}
            kind="main"
            disabled={state.isBusy}
            onClick={toProvider}
          />
        )}
        {pending.setup && (
          <Button
            label={tr('totp_set_up')}
            kind={hasProvider ? 'plain' : 'main'}
            onClick={() => run(() => step('totp', {}).then(setOffer))}
          />
        )}
      </div>
      <Trouble text={state.text} />
      {(hasCode || asksRecovery) && <CodeForm key={kind} kind={kind} onCode={onCode} />}
      {isLost && <p>{tr('factor_lost_how')}</p>}
      {!isLost && !pending.setup && (
        <div className="login-links">
          <Button kind="quiet" label={tr('factor_lost')} onClick={() => setIsLost(true)} />
        </div>
      )}
    </>
  );
}
