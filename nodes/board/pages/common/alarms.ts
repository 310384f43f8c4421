// Alarms: each one sounds, shows in the tab title and raises a desktop notification, so that it
// reaches a user who works in another window. Titles leave the page: they never name a patient.

import {useEffect} from 'react';

import {Signal, useSignal} from './signal';
import {chime, startAlarm, silence} from './sound';

/** Only this page shows it. Without `patient`, the name is looked up. */
type Subject = {exam: string; patient?: string};

export type Alarm = {title: string; sound: string; subject?: Subject};

const active: Set<Alarm> = new Set();
const changed = new Signal();
let screenTitle = 'Vigie';
let alerting = '';

const repeats = (alarm: Alarm) => /^p\d$/.test(alarm.sound);

function byUrgency() {
  const rank = (alarm: Alarm) => (repeats(alarm) ? Number(alarm.sound[1]) : 9);
  return [...active].sort((a, b) => rank(a) - rank(b));
}

function update() {
  const [first] = byUrgency();
  document.title = first ? `(!) ${first.title} · ${screenTitle}` : screenTitle;
  const sound = first && repeats(first) ? first.sound : '';
  if (sound && sound !== alerting) startAlarm(sound);
  if (!sound && alerting) silence();
  alerting = sound;
  changed.emit();
}

export function setScreenTitle(title: string) {
  screenTitle = title;
  update();
}

/** @returns granted, denied or default (not asked yet) */
export function notificationPermission(): string {
  return 'Notification' in window ? Notification.permission : 'denied';
}

function notify(alarm: Alarm) {
  if (notificationPermission() !== 'granted') return null;
  try {
    const shown = new Notification(alarm.title, {
      body: screenTitle,
      icon: 'vigie.svg',
      requireInteraction: repeats(alarm),
    });
    shown.onclick = () => window.focus();
    return shown;
  } catch {
    return null; // Android allows notifications from a service worker only
  }
}

/**
 * Raises an alarm while `title` is not empty.
 * @param title without patient data
 * @param sound p0 to p3: repeats; once; empty: silent
 * @param id another id is a new alarm
 */
export function useAlarm(title: string, sound: string, id?: string, subject?: Subject) {
  useEffect(() => {
    if (!title) return undefined;
    const alarm = {title, sound, subject};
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

/** The most urgent first. */
export function useActiveAlarms() {
  useSignal(changed);
  return byUrgency();
}

export function useHasVitalAlarm() {
  useSignal(changed);
  return alerting === 'p0';
}

/** Holds a Web Lock while mounted: browsers do not freeze a background tab that has one. */
export function useWakefulTab() {
  useEffect(() => {
    if (!navigator.locks) return undefined;
    let release = () => {};
    const held = new Promise((resolve) => {
      release = () => resolve(null);
    });
    navigator.locks.request('vigie.screen', {mode: 'shared'}, () => held);
    return release;
  }, []);
}
