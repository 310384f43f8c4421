// One-time codes from an authenticator app (TOTP): typing a code, and setting the app up.

import {useState} from 'react';

import type {TotpSecret} from '../common/api_types';
import {tr} from '../common/labels';
import {Field} from '../design/controls';
import {Form} from './forms';

export function CodeForm({onCode}: {onCode: (code: string) => Promise<unknown>}) {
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
        label={tr('totp_code')}
        hint={tr('totp_code_how')}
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

export function TotpSetup({offer, onCode}: {offer: TotpSecret; onCode: (code: string) => Promise<unknown>}) {
  return (
    <>
      <p>{tr('totp_scan')}</p>
      <QrCode rows={offer.qr} />
      <code className="totp-secret">{offer.secret.replace(/(.{4})(?=.)/g, '$1 ')}</code>
      <CodeForm onCode={onCode} />
    </>
  );
}
