// Shared building blocks: time formats, query hooks, and the patient and clinical context of an
// exam. The pages use React without JSX: h(type, props, ...children).

import {h} from './controls.js';
import {emphasised, hasText, tr} from './labels.js';
import {call} from './link.js';

export {AskText, DraftStatus} from './ask_text.js';
export {Button, Dialog, excessBytes, Field, h, Trouble, useAction} from './controls.js';
export {useKeys} from './keys.js';

/** @typedef {import('./types').Json} Json */
/** @typedef {import('./link.js').Link} Link */
/** @typedef {import('./link.js').Refused} Refused */
/** @typedef {import('./types').Event} Event */
/** @typedef {import('./types').Exam} Exam */
/** @typedef {import('./types').Row} Row */
/** @typedef {import('./types').Sealed} Sealed */
/** @typedef {import('./types').Directory} Directory */
/** @typedef {import('./types').Message} Message */
/** @typedef {import('./keys.js').Shortcut} Shortcut */

// Time.

/**
 * "0:48", "12 min", "3 h 05".
 * @param {number} ms
 */
export function age(ms) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const two = (/** @type {number} */ n) => String(n).padStart(2, '0');
  if (seconds < 600) return `${Math.floor(seconds / 60)}:${two(seconds % 60)}`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 86400)
    return `${Math.floor(seconds / 3600)} h ${two(Math.floor(seconds / 60) % 60)}`;
  return `${tr('days', Math.floor(seconds / 86400))}  ${Math.floor(seconds / 3600) % 24} h`;
}

/**
 * "21:14", on this machine's clock.
 * @param {string | number} at
 */
export function clock(at) {
  return at ? new Date(at).toLocaleTimeString('fr-FR', {hour: '2-digit', minute: '2-digit'}) : '';
}

/**
 * "25/12 21:14", without the day when it is today's, and with the year when it is another.
 * @param {string | number} at
 */
export function moment(at) {
  if (!at) return '';
  const day = new Date(at);
  const today = new Date();
  if (day.toDateString() === today.toDateString()) return clock(at);
  const date = day.toLocaleDateString('fr-FR');
  return `${day.getFullYear() === today.getFullYear() ? date.slice(0, 5) : date} ${clock(at)}`;
}

/**
 * Draws its component again every so often.
 * @param {number} [ms]
 */
export function useTicks(ms = 1000) {
  const [, set] = React.useState(0);
  React.useEffect(() => {
    const timer = setInterval(() => set((n) => n + 1), ms);
    return () => clearInterval(timer);
  }, [ms]);
}

/**
 * Class of an exam: never by colour alone.
 * @param {{value: string}} props
 */
export function Urgency(props) {
  return h(
      'span', {className: 'urgency ' + props.value}, h('b', null, props.value.toUpperCase()), ' ',
      tr('urgency_' + props.value));
}

// Asking the board.

const transientCodes = new Set(['unreachable', 'locked', 'no_leader', 'timeout', 'busy']);

/**
 * Calls `hear` with each message of the link.
 * @param {Link} link
 * @param {(message: Message) => void} hear
 */
export function useMessages(link, hear) {
  const latest = React.useRef(hear);
  latest.current = hear;
  React.useEffect(() => link.listen((message) => latest.current(message)), [link]);
}

/**
 * The board's reply to a question; asked again at most once a second when `concerns` says that
 * something of it has happened, and after each view.
 * @param {Link} link
 * @param {string} path empty: nothing is asked
 * @param {(event: Event) => boolean} [concerns]
 * @returns {[Json | null, () => void, Refused | null]} null: not there yet; what asks again; and
 *     the refusal of the newest question, if asking again would not help
 */
export function useReply(link, path, concerns) {
  const [reply, setReply] = React.useState(/** @type {{path: string, json: Json} | null} */ (null));
  const [refusal, setRefusal] =
      React.useState(/** @type {{path: string, error: Refused} | null} */ (null));
  const work = React.useRef({timer: 0, last: 0, asked: 0, shown: 0, path});
  work.current.path = path;
  /** @type {() => void} */
  const ask = React.useCallback(() => {
    const wanted = work.current.path;
    const number = ++work.current.asked;
    work.current.last = performance.now();
    clearTimeout(work.current.timer);
    work.current.timer = 0;
    if (!wanted) return;
    call(wanted).then(
        (json) => {
          if (work.current.path !== wanted || number < work.current.shown) return;
          work.current.shown = number;
          setReply({path: wanted, json});
          setRefusal(null);
        },
        (error) => {
          if (number !== work.current.asked) return;
          if (!transientCodes.has(error.code)) return setRefusal({path: wanted, error});
          if (!work.current.timer) work.current.timer = window.setTimeout(ask, 1000);
        });
  }, []);
  const soon = React.useCallback(() => {
    if (work.current.timer) return;
    const wait = Math.max(50, work.current.last + 1000 - performance.now());
    work.current.timer = window.setTimeout(ask, wait);
  }, [ask]);
  React.useEffect(() => {
    ask();
    return () => {
      clearTimeout(work.current.timer);
      work.current.asked++;
    };
  }, [path, ask]);
  useMessages(link, (message) => {
    if (message.op === 'view' || message.op === 'attached') soon();
    if (message.op === 'events' && message.events.some(concerns || (() => true))) soon();
  });
  return [
    reply && reply.path === path ? reply.json : null, soon,
    refusal && refusal.path === path ? refusal.error : null
  ];
}

/**
 * Asks again every few seconds, for what changes without an event for this role.
 * @param {() => void} again
 */
export function usePolling(again) {
  React.useEffect(() => {
    const timer = setInterval(again, 5000);
    return () => clearInterval(timer);
  }, [again]);
}

/**
 * One exam as it is now.
 * @param {Link} link
 * @param {string} number empty: none
 * @param {string} [reason] why a reader opens an exam that is not theirs
 * @returns {[Exam | null, () => void, Refused | null]}
 */
export function useExam(link, number, reason) {
  const stated = reason ? '&reason=' + encodeURIComponent(reason) : '';
  const path = number && `exams/${number}?role=${link.role}${stated}`;
  const [reply, again, refused] = useReply(link, path, (event) => event.exam === number);
  return [/** @type {Exam | null} */ (reply), again, refused];
}

/** @type {Promise<Json> | null} */
let directory = null;
/** @returns {Directory | null} */
export function useDirectory() {
  const [known, setKnown] = React.useState(/** @type {Directory | null} */ (null));
  React.useEffect(() => {
    let timer = 0;
    let isMounted = true;
    const load = () => {
      const request = directory || (directory = call('directory?of=screens'));
      request.then((json) => isMounted && setKnown(/** @type {any} */ (json)), () => {
        if (directory === request) directory = null;
        if (isMounted) timer = window.setTimeout(load, 1000);
      });
    };
    load();
    return () => {
      isMounted = false;
      clearTimeout(timer);
    };
  }, []);
  return known;
}

// An exam in words.

/**
 * "code^text^scheme" as people read it.
 * @param {string | undefined} procedure
 */
export function procedureText(procedure) {
  const parts = (procedure || '').split('^');
  return parts[1] || parts[0] || '';
}

/**
 * "DUPONT née MARTIN Éléonore".
 * @param {Sealed | undefined} sealed
 */
export function patientName(sealed) {
  const who = (sealed && sealed.patient) || {};
  const family = who.usual_name || who.birth_name || '';
  const born = who.usual_name && who.birth_name && who.usual_name !== who.birth_name ?
      ` (${who.birth_name})` :
      '';
  return `${family}${born} ${who.given || ''}`.trim();
}

/** An HL7 date, whole or in part. Anything else is shown as the hospital wrote it. */
const birthDatePattern = /^((?:18|19|20)\d\d)(?:(0[1-9]|1[0-2])(?:([0-2]\d|3[01])[\d.+-]*)?)?$/;

/**
 * "F 67 ans · 03/04/1959".
 * @param {Sealed | undefined} sealed
 */
export function patientAge(sealed) {
  const who = (sealed && sealed.patient) || {};
  const date = birthDatePattern.exec(who.birth_date || '');
  const sex = who.sex && hasText('sex_' + who.sex) ? tr('sex_' + who.sex) : who.sex || '';
  if (!date) return [sex, who.birth_date].filter(Boolean).join(' · ');
  const now = new Date();
  const months = (now.getFullYear() - Number(date[1])) * 12 + now.getMonth() -
      (Number(date[2] || 1) - 1) - (now.getDate() < Number(date[3] || 1) ? 1 : 0);
  const old = months < 36 ? tr('months', months) : tr('years', Math.floor(months / 12));
  return [sex, old, date[3] ? `· ${date[3]}/${date[2]}/${date[1]}` : ''].join(' ').trim();
}



/**
 * What the hospital sent, a row per item whatever its code: warnings and the question first, the
 * fields that have no place of their own last.
 * @param {{sealed?: Sealed, answers?: string[], without?: string[]}} props
 */
export function Context(props) {
  const warningCodes = emphasised('context', 'warning');
  const items = ((props.sealed && props.sealed.context) ||
                 []).filter((one) => !(props.without || []).includes(one.code));
  const isBareCode = (/** @type {{code: string, text: string}} */ one) =>
      one.code === 'region' && /^\d+$/.test(one.text);
  const others = items.filter((one) => one.code === 'other' || isBareCode(one));
  const rows = items.filter((one) => !others.includes(one));
  const rank = (/** @type {string} */ code) => warningCodes.includes(code) ? 0 :
      code === 'question'                                                  ? 1 :
                                                                             2;
  rows.sort((a, b) => rank(a.code) - rank(b.code));
  const answers = (props.answers || []).map((text) => ({code: 'answer', text}));
  const labelled = (/** @type {{code: string, text: string}} */ one) =>
      one.code === 'other' ? one.text : `${tr('context_' + one.code)} : ${one.text}`;
  return h(
      React.Fragment, null,
      ...rows.concat(answers).map(
          (one) =>
              h(Line, {label: tr('context_' + one.code)},
                warningCodes.includes(one.code) ? h('span', {className: 'warn'}, one.text) :
                                                  one.text)),
      others.length > 0 && h(Line, {label: tr('context_other')}, others.map(labelled).join('\n')));
}

/**
 * A label and what it is of, in a description list.
 * @param {{label: string, children?: any}} props
 */
export function Line(props) {
  return h('div', {className: 'line'}, h('dt', null, props.label), h('dd', null, props.children));
}
