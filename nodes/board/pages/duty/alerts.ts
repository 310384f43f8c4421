// Sounds and notices of the duty screen. The board decides which events and tasks have an alert. An
// alarm rings until the user touches the page; weaker alerts sound once.

import {useEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {useMessages} from '../common/queries';
import {chime} from '../common/sound';
import type {Event} from '../common/types';
import {dismissNotices, notify} from '../design/notices';
import {isAmongDecisions, textOf, titleOf} from './event_text';
import {alarmOf, type Decision} from './pending_decisions';

/** The other roles of this screen watch in silence. */
const calledRoles = ['duty_head', 'site_lead'];
const reminderMs = 60000;

/** Calls `onTouch` at every key and click, which show that the user is at the screen. */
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
  const alarm = calledRoles.includes(link.role) ? alarmOf(decisions) : null;
  const [isHeard, setIsHeard] = useState(false);
  useTouch(() => setIsHeard(true));
  useEffect(() => {
    if (!alarm) return undefined;
    setIsHeard(false);
    const timer = setInterval(alarm.isVital ? () => setIsHeard(false) : chime, reminderMs);
    return () => clearInterval(timer);
  }, [alarm?.id]);
  useAlarm(alarm ? tr(alarm.group) : '', alarm?.isVital ? (isHeard ? '' : 'p0') : 'once', alarm?.id);
}

const keyPrefix = (index: string | undefined) => `duty ${index} `;

function notifyOf(event: Event, at: number) {
  notify({
    key: `${keyPrefix(event.index)}${event.kind} ${event.exam}`,
    text: textOf(event),
    exam: event.exam,
    at,
    tone: event.alert === 'alarm' ? 'bad' : event.alert === 'notice' ? 'info' : 'warn',
  });
}

/**
 * Sounds the alerts of events, and adds a notice for each that is not among the decisions.
 * @returns `announcement`: the newest of those that are, for screen readers. `markOwn`: withdraws the
 *   notices of the user's own command, by its log index.
 */
export function useEventAlerts(link: Link) {
  const own = useRef(new Set<string | undefined>()).current;
  const [announcement, setAnnouncement] = useState('');
  const [unheard, setUnheard] = useState(''); // the title of a vital event
  useAlarm(unheard, 'p0');
  useTouch(() => setUnheard(''));
  useMessages(link, (message) => {
    if (message.op !== 'events') return; // a view is about the past
    // The shell announces messages.
    const alerts = message.events.filter(
      (event) => event.alert && !own.has(event.index) && !event.kind.startsWith('Message'),
    );
    for (const event of alerts) {
      if (isAmongDecisions(event)) setAnnouncement(textOf(event));
      else notifyOf(event, link.now());
    }
    const alarm = alerts.find((event) => event.alert === 'alarm');
    if (alarm) setUnheard(titleOf(alarm));
    else if (alerts.some((event) => event.alert !== 'notice')) chime();
  });
  const markOwn = (index: string) => {
    own.add(index);
    dismissNotices(({key}) => key.startsWith(keyPrefix(index)));
  };
  return {announcement, markOwn};
}
