// Shows whether the board and its centre are in service. During an outage it tells a hospital to
// phone, and tells everyone else which hospitals are trying to send an order.
import {useAlarm} from './alarms.js';
import {placeName, tr} from './labels.js';
import {call} from './link.js';
import {age, Button, h, useDirectory} from './ui.js';

/** @typedef {import('./link.js').Link} Link */
/** @typedef {import('./types').HospitalTrying} HospitalTrying */

const openingMs = 2500;  // a socket that is not open yet is no outage
const statusEveryMs = 2000;
const hospitalRoles = ['requester', 'technologist'];

/** @param {Link} link */
function useLinkState(link) {
  const [, draw] = React.useState(0);
  React.useEffect(() => link.watch(() => draw((n) => n + 1)), [link]);
  return link.state;
}

/**
 * Green only while a session is open at a centre that is in service.
 * @param {{link: Link}} props
 */
export function ServiceIndicator({link}) {
  const state = useLinkState(link);
  if (!state.majority) return h('span', {className: 'bad'}, tr('link_down'));
  if (!state.up || !state.isAttached) return h('span', {className: 'who'}, tr('link_pending'));
  return h('span', {className: 'ok'}, `${tr('link_ok')} (${state.centre})`);
}

/** @param {{number?: string}} props */
function PhoneLink({number}) {
  return number ? h('a', {href: 'tel:' + number.replace(/[^+\d]/g, '')}, number) : null;
}

/** @param {{site: string}} props site: the board's centre */
function PhoneAdvice({site}) {
  const directory = useDirectory();
  const centre = directory && directory.sites.find((one) => one.name === site);
  return h(
      'p', {'data-region': 'phone-instead'}, tr('phone_instead'), ' ',
      centre && h(PhoneLink, {number: centre.phone}));
}

/** A cut-off centre has no events, so its status is polled. */
function HospitalsTrying() {
  const directory = useDirectory();
  const [rows, setRows] = React.useState(/** @type {HospitalTrying[]} */ ([]));
  React.useEffect(() => {
    let timer = 0;
    let isMounted = true;
    const poll = () =>
        call('status')
            .then((status) => isMounted && setRows(status.hospitals_trying || []), () => {})
            .then(() => {
              if (isMounted) timer = window.setTimeout(poll, statusEveryMs);
            });
    poll();
    return () => {
      isMounted = false;
      clearTimeout(timer);
    };
  }, []);
  const nameOf = (/** @type {HospitalTrying} */ row) => row.establishment || row.feed;
  useAlarm(rows.length > 0 ? tr('hospital_trying_alarm') : '', 'once', rows.map(nameOf).join());
  return rows.length > 0 && h('ul', {'data-region': 'hospitals-trying'}, ...rows.map((row) => {
           const hospital =
               directory && directory.establishments.find((one) => one.name === row.establishment);
           return h(
               'li', null, tr('hospital_trying', placeName(nameOf(row)), age(row.first_ms)), ' ',
               hospital && h(PhoneLink, {number: hospital.phone}));
         }));
}

/**
 * Draws nothing while all is well.
 * @param {{link: Link, site: string}} props site: the board's centre
 */
export function ServiceBanner({link, site}) {
  const state = useLinkState(link);
  const silentMs = performance.now() - state.heard;
  const isAtHospital = hospitalRoles.includes(link.role);
  const advice = isAtHospital && h(PhoneAdvice, {site});
  const banner = (/** @type {any[]} */...parts) =>
      h('div', {className: 'banner', role: 'alert', 'data-region': 'service'}, ...parts);
  if (!state.up && silentMs >= openingMs) return banner(tr('link_lost', age(silentMs)), advice);
  if (state.lost) {
    return banner(
        tr('desk_lost', state.lost), ' ',
        h(Button, {label: tr('take_back'), onClick: () => location.reload()}));
  }
  if (!state.majority) {
    return banner(
        tr('cut_off', state.since ? age(link.now() - state.since) : '?'), ' ',
        link.role === 'reader' && tr('cut_off_reports'), advice || h(HospitalsTrying));
  }
  if (state.centreUp) return null;
  return h(
      'div', {className: 'banner calm', role: 'status', 'data-region': 'service'},
      tr('centre_lost'), advice);
}
