// Sounds and notices of the duty screen. The board decides which events and tasks have an alert. An
// alarm rings until the user touches the page; weaker alerts sound once.

import {useAlarm} from '../common/alarms.js';
import {eventLabel, hasText, placeName, tr} from '../common/labels.js';
import {chime} from '../common/sound.js';
import {clock, useMessages} from '../common/ui.js';

import {pressingRank} from './pending_decisions.js';


/** @typedef {import('../common/types').Event} Event */
/** @typedef {import('./pending_decisions.js').Decision} Decision */
/** @typedef {import('../common/link.js').Link} Link */
/**
 * @typedef {{id: number, index: string, at: string, text: string, exam: string, isDecision:
 * boolean}} Notice isDecision: it is in the list of decisions, and only read out here
 */

/** What these tell stands among the decisions. */
const decided = new Set([
  'ExamWithoutReader', 'TaskOpened', 'TaskOverdue', 'ReportLate', 'CancelAsked', 'SiteUnreachable',
  'ShiftMissed'
]);
/**
 * @param {Event} event one with an alert
 */
function titleOf(event) {
  if (event.kind === 'UrgencySet') return tr('task_urgency_asked');
  if (event.kind === 'ExamWithoutReader' && event.urgency === 'p0') return tr('duty_kind_p0');
  return event.kind === 'TaskOpened' ? tr('task_' + event.text) : eventLabel(event);
}

/** @param {Event} event */
function textOf(event) {
  // A code has a label, a person's text is shown as it is, and a bare number is left out.
  const text = event.kind === 'TaskOpened' ? '' : event.text || '';
  const key = ['code_', 'task_', 'purpose_'].map((group) => group + text).find(hasText);
  const note = key ? tr(key) : text.replace(/^(\d+|p[0-3]|[a-z]+(_[a-z]+)+)$/, '');
  const about = event.exam ?
      [event.exam, event.urgency.toUpperCase(), event.card && placeName(event.card.establishment)] :
      [placeName(event.site), event.by];
  return [titleOf(event)].concat(/** @type {string[]} */ (about), note).filter(Boolean).join(' · ');
}

/**
 * Others look on in silence.
 * @param {Link} link
 */
const isCalled = (link) => link.role === 'duty_head' || link.role === 'site_lead';

const reminderMs = 60000;

/**
 * Calls `onTouch` at every key and click: the person is at the screen.
 * @param {() => void} onTouch
 */
function useTouch(onTouch) {
  React.useEffect(() => {
    const kinds = ['keydown', 'pointerdown'];
    kinds.forEach((kind) => addEventListener(kind, onTouch));
    return () => kinds.forEach((kind) => removeEventListener(kind, onTouch));
  }, []);
}

/**
 * A single ring may be missed, so pressing decisions ring again each minute: a vital one until the
 * page is touched, the others once.
 * @param {Link} link
 * @param {Decision[]} decisions
 */
export function useDecisionAlarm(link, decisions) {
  const alertOf = (/** @type {Decision} */ one) => {
    if (one.kind === 'task') return one.about && one.rank <= pressingRank && one.about.alert;
    return one.kind === 'overdue' && one.row && one.row.alert;
  };
  const isPressing = (/** @type {Decision} */ one) => alertOf(one) === 'chime';
  const vital = decisions.filter(
      (one) => one.kind === 'p0' || one.kind === 'unregulated' || alertOf(one) === 'alarm');
  const first = isCalled(link) ? vital[0] || decisions.find(isPressing) : undefined;
  const id = first ? `${first.id} ${vital.length}` : '';
  const [isHeard, setIsHeard] = React.useState(false);
  useTouch(() => setIsHeard(true));
  React.useEffect(() => {
    if (!id) return undefined;
    setIsHeard(false);
    const timer = setInterval(vital.length ? () => setIsHeard(false) : chime, reminderMs);
    return () => clearInterval(timer);
  }, [id]);
  useAlarm(first ? tr(first.group || '') : '', vital.length ? (isHeard ? '' : 'p0') : 'once', id);
}



/**
 * The last of what rang; `tell` adds a line, `drop` takes one away, and `isOwn` takes away what the
 * command answered with this index made happen: whoever did it knows.
 * @param {Link} link
 */
export function useRings(link) {
  const [notices, setNotices] = React.useState(/** @type {Notice[]} */ ([]));
  const own = React.useRef(/** @type {Set<string>} */ (new Set())).current;
  const lastId = React.useRef(0);
  const [vital, setVital] = React.useState('');  // the title of a vital event that is not heard yet
  useAlarm(vital, 'p0');
  useTouch(() => setVital(''));
  const add = (/** @type {string} */ text, /** @type {Event} */ event) => {
    const isDecision = !!event && decided.has(event.kind);
    const index = event && event.index ? String(event.index) : '';
    const exam = (event && event.exam) || '';
    const notice = {id: ++lastId.current, index, at: clock(link.now()), text, exam, isDecision};
    setNotices((all) => [notice].concat(all).slice(0, 6));
  };
  useMessages(link, (message) => {
    if (message.op !== 'events') return;  // a view tells of before
    const heard = message.events.filter((event) => !own.has(String(event.index)) && event.alert);
    for (const event of heard) add(textOf(event), event);
    const alarm = heard.find((event) => event.alert === 'alarm');
    if (alarm) return setVital(titleOf(alarm));
    if (heard.some((event) => event.alert !== 'notice')) chime();
  });
  const without = (/** @type {(one: Notice) => boolean} */ isGone) =>
      setNotices((all) => all.filter((one) => !isGone(one)));
  return {
    notices,
    tell: (/** @type {string} */ text) => add(text, /** @type {any} */ (null)),
    drop: (/** @type {number} */ id) => without((one) => one.id === id),
    isOwn: (/** @type {string} */ index) => {
      own.add(index);
      without((one) => one.index === index);
    }
  };
}
