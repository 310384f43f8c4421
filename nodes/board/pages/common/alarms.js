// Alarms: each one sounds, shows in the tab title and raises a desktop notification, so that it
// reaches a user who works in another window. Titles leave the page: they never name a patient.

import {Signal, useSignal} from './signal.js';
import {chime, ring, silence} from './sound.js';

/** @typedef {{title: string, sound: string}} Alarm */

/** @type {Set<Alarm>} */
const active = new Set();
const changed = new Signal();
let screenTitle = 'Vigie';
let ringing = '';

/** @param {Alarm} alarm */
const repeats = (alarm) => /^p\d$/.test(alarm.sound);

function byUrgency() {
  const rank = (/** @type {Alarm} */ alarm) => repeats(alarm) ? Number(alarm.sound[1]) : 9;
  return [...active].sort((a, b) => rank(a) - rank(b));
}

function update() {
  const [first] = byUrgency();
  document.title = first ? `(!) ${first.title} · ${screenTitle}` : screenTitle;
  const sound = first && repeats(first) ? first.sound : '';
  if (sound && sound !== ringing) ring(sound);
  if (!sound && ringing) silence();
  ringing = sound;
  changed.emit();
}

/** @param {string} title */
export function setScreenTitle(title) {
  screenTitle = title;
  update();
}

/** @returns {string} granted, denied or default (not asked yet) */
export function notificationPermission() {
  return 'Notification' in window ? Notification.permission : 'denied';
}

/** @param {Alarm} alarm */
function notify(alarm) {
  if (notificationPermission() !== 'granted') return null;
  try {
    const shown = new Notification(
        alarm.title, {body: screenTitle, icon: 'vigie.svg', requireInteraction: repeats(alarm)});
    shown.onclick = () => window.focus();
    return shown;
  } catch (error) {
    return null;  // Android allows notifications from a service worker only
  }
}

/**
 * Raises an alarm while `title` is not empty.
 * @param {string} title without patient data
 * @param {string} sound p0 to p3: repeats; once; empty: silent
 * @param {string} [id] another id is a new alarm
 */
export function useAlarm(title, sound, id) {
  React.useEffect(() => {
    if (!title) return undefined;
    const alarm = {title, sound};
    active.add(alarm);
    update();
    if (sound === 'once') chime();
    const shown = notify(alarm);
    return () => {
      if (shown) shown.close();
      active.delete(alarm);
      update();
    };
  }, [title, sound, id]);
}

/** The titles of the active alarms, the most urgent first. */
export function useAlarmTitles() {
  useSignal(changed);
  return [...new Set(byUrgency().map((alarm) => alarm.title))];
}

/** Holds a Web Lock while mounted: browsers do not freeze a background tab that has one. */
export function useWakefulTab() {
  React.useEffect(() => {
    if (!navigator.locks) return undefined;
    let release = () => {};
    const held = new Promise((resolve) => { release = () => resolve(null); });
    navigator.locks.request('vigie.screen', {mode: 'shared'}, () => held);
    return release;
  }, []);
}
