// What a duty head is called for, as at the command line's desk: vital things ring until somebody
// touches the page, others once.

import {useAlarm} from '../common/alarms.js';
import {addTexts, eventLabel, hasText, placeName, tr} from '../common/labels.js';
import {chime} from '../common/sound.js';
import {clock, useMessages} from '../common/ui.js';


/** @typedef {import('../common/types').Event} Event */
/** @typedef {import('./pending_decisions.js').Decision} Decision */
/** @typedef {import('../common/link.js').Link} Link */
/**
 * @typedef {{id: number, index: string, at: string, text: string, exam: string, isDecision:
 * boolean}} Notice isDecision: it is in the list of decisions, and only read out here
 */

addTexts({
  duty_asks_vital: ['l’hôpital demande P0', 'the hospital asks for P0'],
  duty_note_missed: ['proposé à deux, sans réponse', 'offered to two, no answer'],
  'duty_note_nobody free': ['personne de libre', 'nobody is free'],
  duty_note_declined: ['décliné', 'declined'],
  duty_note_free: ['elle était libre', 'it was free'],
  'duty_note_handed over': ['passée', 'handed over'],
  duty_note_deputy: ['adjoint nommé', 'deputy named'],
  duty_note_succession: ['l’adjoint la reprend', 'the deputy follows'],
});

const always = new Set([
  'ExamWithoutReader', 'TaskOverdue', 'ReportLate', 'CancelAsked', 'ExamBypassed', 'ExamReopened',
  'SiteUnreachable', 'SiteSet', 'ShiftSet', 'ShiftMissed', 'DutyTaken', 'DutyOffered', 'DutyLost',
  'OverflowOpened', 'OverflowClosed'
]);
/** What these tell stands among the decisions. */
const decided = new Set([
  'ExamWithoutReader', 'TaskOpened', 'TaskOverdue', 'ReportLate', 'CancelAsked', 'SiteUnreachable',
  'ShiftMissed'
]);
const ownTasks = new Set(['new_report', 'hand_over']);

/**
 * The hospital asks for more than it may.
 * @param {Event} event
 */
function asksVital(event) {
  return event.kind === 'UrgencySet' && !!event.card && event.card.urgency === 'p1' &&
      event.card.flags.includes('urgency_lowered');
}

/** @param {Event} event */
function rings(event) {
  if (always.has(event.kind)) return true;
  // The first reminder is the regulators' own.
  if (event.kind === 'RegulationOverdue' || event.kind === 'InfoOverdue') return event.text !== '1';
  if (event.kind === 'TaskOpened') return ownTasks.has(event.text || '');
  // A number is a reminder; the hold itself is somebody's decision.
  if (event.kind === 'ExamHeld') return !event.by && /^\d+$/.test(event.text || '');
  if (event.kind === 'ChildRead') return event.text === 'second_opinion';
  return asksVital(event);
}

/** @param {Event} event */
function textOf(event) {
  const said = asksVital(event) ? tr('duty_asks_vital') : eventLabel(event).replace(/ ?:$/, '');
  // Codes have words; what somebody wrote is shown as it is, and numbers mean nothing to people.
  const text = event.text || '';
  const note = hasText('duty_note_' + text)        ? tr('duty_note_' + text) :
      hasText('duty_task_' + text)                 ? tr('duty_task_' + text) :
      hasText('duty_purpose_' + text)              ? tr('duty_purpose_' + text) :
      /^(\d+|p[0-3]|[a-z]+(_[a-z]+)+)$/.test(text) ? '' :
                                                     text;
  const about = event.exam ?
      [event.exam, event.urgency.toUpperCase(), event.card && placeName(event.card.establishment)] :
      [placeName(event.site), event.by];
  return [said].concat(/** @type {string[]} */ (about), note).filter(Boolean).join(' · ');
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
  const isPressing = (/** @type {Decision} */ one) => one.group === 'duty_task_new_report' ||
      (one.kind === 'overdue' && !!one.row && ['p0', 'p1'].includes(one.row.urgency));
  const vital = decisions.filter((one) => one.kind === 'p0' || one.kind === 'unregulated');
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
    const heard = message.events.filter((event) => !own.has(String(event.index)) && rings(event));
    for (const event of heard) add(textOf(event), event);
    if (heard.length === 0 || !isCalled(link)) return;
    if (heard.some(asksVital)) return setVital(tr('duty_task_urgency_asked'));
    chime();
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
