// The reader's screen: one exam at a time. What the room assigns and what the reader has open are
// separate states, so that no event closes a dialog or replaces a text that is being written.

import './labels.js';

import {useAlarm} from '../common/alarms.js';
import {tr} from '../common/labels.js';
import {Button, clock, h, useDirectory, useMessages, useTicks} from '../common/ui.js';

import {assignmentAfter, assignmentKey, endedByReader, noticeOf} from './events.js';
import {Availability, DraftList, News, OwnExam, OwnReports, Waiting} from './lists.js';
import {AsideRequest, Offer} from './offer.js';
import {Reading} from './reading.js';



/** @typedef {import('../common/types').Event} Event */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {import('./events.js').Assignment} Assignment */
/** @typedef {import('./events.js').Notice & {id: number, at: number}} Notice */
/** @typedef {import('./reading.js').Opened} Opened */

const noticeMs = 60000;
const noticesMax = 3;
let nextNotice = 1;

/**
 * A lasting notice stays until it is closed; the others go after a minute.
 * @param {Link} link
 */
function useNotices(link) {
  const [all, setAll] = React.useState(/** @type {Notice[]} */ ([]));
  useTicks(5000);
  const add = (/** @type {import('./events.js').Notice} */ notice) => {
    const fresh = Object.assign({id: nextNotice++, at: link.now()}, notice);
    setAll(
        (before) => [fresh, ...before.filter((one) => one.text !== fresh.text)].filter(
            (one, i) => one.isLasting || i < noticesMax));
  };
  return {
    shown: all.filter((one) => one.isLasting || link.now() - one.at < noticeMs),
    add,
    remove: (/** @type {Notice} */ gone) => setAll((before) => before.filter((one) => one !== gone))
  };
}

/** @param {{notices: ReturnType<typeof useNotices>, onShow: (exam: string) => void}} props */
function Notices({notices, onShow}) {
  return h('div', {'aria-live': 'polite'}, ...notices.shown.map((one) => {
    const show = () => {
      notices.remove(one);
      onShow(one.exam || '');
    };
    return h(
        'p', {key: one.id, className: one.isLasting ? 'notice lasting' : 'notice'},
        `${clock(one.at)} ${one.text} `,
        one.isLasting && h(Button, {label: tr('reader_view'), onClick: show}),
        one.isLasting && h(Button, {label: tr('close'), onClick: () => notices.remove(one)}));
  }));
}

/**
 * An alarm for something that needs no answer: the next key or click ends it.
 * @returns {(title: string, sound: string) => void}
 */
function useAlarmUntilTouched() {
  const [alarm, setAlarm] = React.useState({title: '', sound: ''});
  useAlarm(alarm.title, alarm.sound);
  React.useEffect(() => {
    if (!alarm.title) return undefined;
    const end = () => setAlarm({title: '', sound: ''});
    const kinds = ['keydown', 'click'];
    kinds.forEach((kind) => addEventListener(kind, end));
    return () => kinds.forEach((kind) => removeEventListener(kind, end));
  }, [alarm]);
  // A single chime does not replace an alarm that repeats.
  return (title, sound) =>
             setAlarm((before) => before.title && sound === 'once' ? before : {title, sound});
}

/**
 * What the room says of this reader.
 * @param {Link} link
 * @param {(event: Event, before: Assignment | null) => void} onEvent not called for a view
 */
function useRoom(link, onEvent) {
  const [assignment, setAssignment] = React.useState(/** @type {Assignment | null} */ (null));
  const [mode, setMode] = React.useState('off');
  const [aside, setAside] = React.useState('');
  const latest = React.useRef(assignment);  // two messages may come before the next render
  // A centre that is behind, or cut off, still shows as assigned what was signed here.
  const signed = React.useRef(/** @type {Set<string>} */ (new Set())).current;
  useMessages(link, (message) => {
    if (message.op !== 'view' && message.op !== 'events') return;
    if (message.mode) setMode(message.mode);
    if (message.op === 'view') latest.current = null;
    for (const event of message.events) {
      if (event.kind.startsWith('Read') && signed.has(assignmentKey(event))) continue;
      if (message.op === 'events') onEvent(event, latest.current);
      latest.current = assignmentAfter(latest.current, event);
      const hasMoved = event.state !== 'SUSPENDED';
      setAside(
          (before) => event.kind === 'ReadSuspended' ? event.exam || '' :
              event.exam === before && hasMoved      ? '' :
                                                       before);
    }
    setAssignment(latest.current);
  });
  const markSigned = (/** @type {Opened} */ opened) => {
    signed.add(assignmentKey(opened));
    if (latest.current && assignmentKey(latest.current) === assignmentKey(opened))
      setAssignment(latest.current = null);
  };
  return {assignment, mode, aside, markSigned};
}

/** @param {import('../app.js').ScreenProps} props */
export function Reader({me, link}) {
  const directory = useDirectory();
  const notices = useNotices(link);
  const raise = useAlarmUntilTouched();
  const [opened, setOpened] = React.useState(/** @type {Opened | null} */ (null));
  const [shown, setShown] = React.useState({exam: '', purpose: ''});
  const [wanted, setWanted] = React.useState('');  // the exam that the user last asked for
  const [urgent, setUrgent] = React.useState('');  // a P0 for which to set the exam aside
  const close = (/** @type {string | undefined} */ exam) => {
    setOpened((before) => before && before.exam === exam ? null : before);
    setWanted((before) => before === exam ? '' : before);
  };

  const {assignment, mode, aside, markSigned} = useRoom(link, (event, before) => {
    const notice = noticeOf(before, event);
    if (notice) notices.add(notice);
    if (notice && notice.isLasting)
      raise(tr('reader_news_alarm'), event.alert === 'alarm' ? 'p0' : 'once');
    if (endedByReader.has(event.kind) && event.kind !== 'ReadDeclined') close(event.exam);
    if (event.kind === 'SetAsideAsked') setUrgent(event.exam || '');
    const isImposed = event.kind === 'ReadAccepted' && event.exam !== wanted &&
        !(before && before.exam === event.exam);
    if (isImposed) raise(`${tr('reader_assigned')} ${event.urgency.toUpperCase()}`, event.urgency);
  });
  const held = assignment && assignment.isAccepted ? assignment : null;
  const offer = assignment && !assignment.isAccepted ? assignment : null;
  React.useLayoutEffect(() => {
    if (held && (!opened || opened.exam === held.exam || wanted === held.exam)) setOpened(held);
    if (!held) setUrgent('');
  }, [held, opened, wanted]);
  // A new exam starts at the top of the page, but an offer does not move a text that is open.
  React.useEffect(() => { window.scrollTo(0, 0); }, [(opened || offer || {exam: ''}).exam]);
  const isAssigned = !!held && !!opened && held.exam === opened.exam;

  const show = (/** @type {string} */ exam, purpose = '') => setShown({exam, purpose});
  const tell = (/** @type {string} */ text) => notices.add({text});
  const reopen = (/** @type {Opened} */ draft) => {
    setWanted(draft.exam);
    setOpened(draft);
  };
  return h(
      React.Fragment, null,
      held && urgent && h(AsideRequest, {link, held, urgent, onDone: () => setUrgent('')}),
      held && opened && !isAssigned &&
          h('div', {className: 'banner sticky', role: 'alert'}, tr('reader_assigned'), ' ',
            h(Button, {label: tr('reader_open', held.exam), onClick: () => setWanted(held.exam)})),
      h(Waiting, {link}), offer && h(Offer, {
                            key: offer.exam,
                            link,
                            offer,
                            isCompact: !!opened,
                            onAccept: () => setWanted(offer.exam)
                          }),
      h(Notices, {notices, onShow: show}), h(News, {link, onShow: show}),
      opened && h(Reading, {
        key: opened.exam,
        link,
        opened,
        directory,
        isAssigned,
        isAsked: wanted === opened.exam,
        tell,
        onBack: () => close(opened.exam),
        onSigned: () => {
          markSigned(opened);
          close(opened.exam);
        }
      }),
      !opened && !assignment && h(Availability, {mode, aside, onResume: () => setWanted(aside)}),
      h(DraftList, {link, isHidden: !!opened, onOpen: reopen, onShow: show}),
      !opened && h(OwnReports, {me, link, onShow: show}),
      shown.exam && h(OwnExam, {key: shown.exam, link, shown, tell, onClose: () => show('')}));
}
