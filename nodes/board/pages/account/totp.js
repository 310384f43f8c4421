// One-time codes from an authenticator app (TOTP): typing a code, and setting the app up.

import {tr} from '../common/labels.js';
import {Field, h} from '../common/ui.js';

import {Form} from './forms.js';

/** @typedef {{secret: string, qr: string[]}} TotpOffer the reply to `POST totp` */

/** @param {{onCode: (code: string) => Promise<any>}} props */
export function CodeForm({onCode}) {
  const [code, setCode] = React.useState('');
  // Apps show the digits in groups.
  const send = () => onCode(code.replace(/\s/g, '')).catch((error) => {
    setCode('');
    throw error;
  });
  return h(Form, {label: tr('totp_check'), onSubmit: send}, h(Field, {
             label: tr('totp_code'),
             hint: tr('totp_code_how'),
             value: code,
             onChange: setCode,
             isFirst: true,
             isWanted: true,
             autoComplete: 'one-time-code'
           }));
}

/**
 * Dark on light, whatever the page's colours, and with the margin that scanners need.
 * @param {{rows: string[]}} props
 */
function QrCode({rows}) {
  const margin = 4;
  const size = rows.length + 2 * margin;
  const squares = rows.map(
      (row, y) =>
          Array.from(row, (bit, x) => bit === '1' ? `M${x + margin} ${y + margin}h1v1h-1z` : '')
              .join(''));
  return h(
      'svg', {
        className: 'qr-code',
        role: 'img',
        'aria-label': tr('totp_qr'),
        viewBox: `0 0 ${size} ${size}`
      },
      h('rect', {width: size, height: size, fill: '#fff'}),
      h('path', {d: squares.join(''), fill: '#000'}));
}

/** @param {{offer: TotpOffer, onCode: (code: string) => Promise<any>}} props */
export function TotpSetup({offer, onCode}) {
  return h(
      React.Fragment, null, h('p', null, tr('totp_scan')), h(QrCode, {rows: offer.qr}),
      h('code', {className: 'totp-secret'}, offer.secret.replace(/(.{4})(?=.)/g, '$1 ')),
      h(CodeForm, {onCode}));
}
