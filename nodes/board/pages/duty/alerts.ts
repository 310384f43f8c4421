// Sounds and notices of the duty screen. The board decides which events and tasks have an alert. An
// alarm rings until the user touches the page; weaker alerts sound once.

import {useEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {useMessages} from '../common/queries';
import {onWindow} from '../common/signal';
import {chime} from '../common/sound';
import type {Row} from '../common/types';
import {announce, withdraw} from '../design/notices';
import {useWaitChimes} from '../waits/due';
import {announcementKey, textOf} from './event_text';
import {alarmOf, type Decision} from './pending_decisions';

/** The other roles of this screen watch in silence. */
const calledRoles = ['duty_head', 'site_lead'];
const reminderMs = 60000;

/**
 * A single ring may be missed, so an alarm rings again each minute, until the page is touched. A wait
 * that only chimes does so once for each stage, since it escalates by itself.
 */
export function useDecisionAlarm(link: Link, decisions: Decision[], exams: Row[]) {
  const alarm = calledRoles.includes(link.role) ? alarmOf(decisions) : null;
  useWaitChimes(link, exams);
  const [isSilenced, setIsSilenced] = useState(false);
  // A key or a click shows that the user is at the screen.
  useEffect(() => onWindow(['keydown', 'pointerdown'], () => setIsSilenced(true)), []);
  useEffect(() => {
    if (!alarm) return undefined;
    setIsSilenced(false);
    const timer = setInterval(alarm.isVital ? () => setIsSilenced(false) : chime, reminderMs);
    return () => clearInterval(timer);
  }, [alarm?.id]);
  useAlarm(
    alarm ? tr(alarm.group) : '',
    alarm?.isVital ? (isSilenced ? '' : 'p0') : 'once',
    alarm?.id,
    alarm?.subject,
  );
}

/**
 * Chimes for events. Whatever rings comes from the decisions, so that it ends with its cause.
 * @returns `spoken`: the newest event in words, for screen readers. `markOwn`: withdraws the announcement
 *   of the user's own command, by its log index.
 */
export function useEventAlerts(link: Link) {
  const own = useRef(new Set<string | undefined>()).current;
  const last = useRef({index: '', key: ''});
  const [spoken, setSpoken] = useState('');
  useMessages(link, (message) => {
    if (message.op !== 'events') return; // a view is about the past
    // The shell announces messages.
    const alerts = message.events.filter(
      (event) => event.alert && !own.has(event.index) && !event.kind.startsWith('Message'),
    );
    for (const event of alerts) {
      const key = announcementKey(event);
      if (key) last.current = {index: String(event.index), key};
      if (key) announce({key, text: textOf(event), exam: event.exam, tone: 'info'});
      else setSpoken(textOf(event));
    }
    if (alerts.some((event) => event.alert !== 'notice')) chime();
  });
  useEffect(() => {
    const timer = setTimeout(() => setSpoken(''), 5000);
    return () => clearTimeout(timer);
  }, [spoken]);
  const markOwn = (index: string) => {
    own.add(index);
    if (last.current.index === index) withdraw(last.current.key);
  };
  return {spoken, markOwn};
}
