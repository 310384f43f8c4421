// Sounds and notices of the duty screen. The board decides which events and tasks have an alert. An
// alarm rings until the user touches the page; weaker alerts sound once.

import {useEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {eventLabel, hasText, placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useMessages} from '../common/queries';
import {chime} from '../common/sound';
import {clock} from '../common/time';
import type {Event} from '../common/types';
import {pressingRank, type Decision} from './pending_decisions';

/** isDecision: it is in the list of decisions, and only read out here */
export type Notice = {id: number; index: string; at: string; text: string; exam: string; isDecision: boolean};

/** What these tell stands among the decisions. */
const decided = new Set([
  'ExamWithoutReader',
  'TaskOpened',
  'TaskOverdue',
  'ReportLate',
  'CancelAsked',
  'SiteUnreachable',
  'ShiftMissed',
]);
/** @param event one with an alert */
function titleOf(event: Event) {
  if (event.kind === 'UrgencySet') return tr('task_urgency_asked');
  if (event.kind === 'ExamWithoutReader' && event.urgency === 'p0') return tr('duty_kind_p0');
  return event.kind === 'TaskOpened' ? tr('task_' + event.text) : eventLabel(event);
}

function textOf(event: Event) {
  // A code has a label, a person's text is shown as it is, and a bare number is left out.
  const text = event.kind === 'TaskOpened' ? '' : event.text || '';
  const key = ['code_', 'task_', 'purpose_'].map((group) => group + text).find(hasText);
  const note = key ? tr(key) : text.replace(/^(\d+|p[0-3]|[a-z]+(_[a-z]+)+)$/, '');
  const about = event.exam
    ? [event.exam, event.urgency.toUpperCase(), event.card && placeName(event.card.establishment)]
    : [placeName(event.site), event.by];
  return [titleOf(event)]
    .concat(about as string[], note)
    .filter(Boolean)
    .join(' · ');
}

/** Others look on in silence. */
const isCalled = (link: Link) => link.role === 'duty_head' || link.role === 'site_lead';

const reminderMs = 60000;

/** Calls `onTouch` at every key and click: the person is at the screen. */
function useTouch(onTouch: () => void) {
  useEffect(() => {
    const kinds = ['keydown', 'pointerdown'];
    kinds.forEach((kind) => addEventListener(kind, onTouch));
    return () => kinds.forEach((kind) => removeEventListener(kind, onTouch));
  }, []);
}

/**
 * A single ring may be missed, so pressing decisions ring again each minute: a vital one until the
 * page is touched, the others once.
 */
export function useDecisionAlarm(link: Link, decisions: Decision[]) {
  const alertOf = (one: Decision) => {
    if (one.kind === 'task') return one.about && one.rank <= pressingRank && one.about.alert;
    return one.kind === 'overdue' && one.row && one.row.alert;
  };
  const isPressing = (one: Decision) => alertOf(one) === 'chime';
  const vital = decisions.filter(
    (one) => one.kind === 'p0' || one.kind === 'unregulated' || alertOf(one) === 'alarm',
  );
  const first = isCalled(link) ? vital[0] || decisions.find(isPressing) : undefined;
  const id = first ? `${first.id} ${vital.length}` : '';
  const [isHeard, setIsHeard] = useState(false);
  useTouch(() => setIsHeard(true));
  useEffect(() => {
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
 */
export function useRings(link: Link) {
  const [notices, setNotices] = useState<Notice[]>([]);
  const own = useRef<Set<string>>(new Set()).current;
  const lastId = useRef(0);
  const [vital, setVital] = useState(''); // the title of a vital event that is not heard yet
  useAlarm(vital, 'p0');
  useTouch(() => setVital(''));
  const add = (text: string, event: Event) => {
    const isDecision = !!event && decided.has(event.kind);
    const index = event && event.index ? String(event.index) : '';
    const exam = (event && event.exam) || '';
    const notice = {id: ++lastId.current, index, at: clock(link.now()), text, exam, isDecision};
    setNotices((all) => [notice].concat(all).slice(0, 6));
  };
  useMessages(link, (message) => {
    if (message.op !== 'events') return; // a view tells of before
    const heard = message.events.filter((event) => !own.has(String(event.index)) && event.alert);
    for (const event of heard) add(textOf(event), event);
    const alarm = heard.find((event) => event.alert === 'alarm');
    if (alarm) return setVital(titleOf(alarm));
    if (heard.some((event) => event.alert !== 'notice')) chime();
  });
  const without = (isGone: (one: Notice) => boolean) =>
    setNotices((all) => all.filter((one) => !isGone(one)));
  return {
    notices,
    tell: (text: string) => add(text, null as any),
    drop: (id: number) => without((one) => one.id === id),
    isOwn: (index: string) => {
      own.add(index);
      without((one) => one.index === index);
    },
  };
}
