// Alarm sounds. The P0 sound is unlike the others. Browsers block sound until the user has clicked
// or typed on the page, also after a reload; the frame shows a banner meanwhile.

import {Signal, useSignal} from './signal';

const audio = new AudioContext();
const stateChanged = new Signal();
let timer = 0;
let wasMissed = false;
let chimedAt = -Infinity;

const isBlocked = () => audio.state !== 'running';
audio.onstatechange = () => {
  if (!isBlocked()) wasMissed = false;
  stateChanged.emit();
};
const unblock = () => isBlocked() && audio.resume();
for (const kind of ['keydown', 'click']) addEventListener(kind, unblock, true);

/** The user has just opened the page, and sees its alarms. A reload can happen unattended. */
function isJustOpened() {
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return load?.type === 'navigate' && !document.hidden && performance.now() < 30_000;
}

/** @returns missed: blocked, and an alarm should have sounded */
export function useSoundState() {
  useSignal(stateChanged);
  return !isBlocked() ? 'on' : wasMissed ? 'missed' : 'blocked';
}

/**
 * @param pitch Hz
 * @param at seconds from now
 */
function tone(pitch: number, at: number, length: number) {
  if (isBlocked()) {
    wasMissed ||= !isJustOpened();
    stateChanged.emit();
    return; // queued tones would all play at once later
  }
  const wave = audio.createOscillator();
  const volume = audio.createGain();
  const begin = audio.currentTime + at;
  wave.frequency.value = pitch;
  volume.gain.setValueAtTime(0.0001, begin);
  volume.gain.exponentialRampToValueAtTime(0.25, begin + 0.02);
  volume.gain.exponentialRampToValueAtTime(0.0001, begin + length);
  wave.connect(volume).connect(audio.destination);
  wave.start(begin);
  wave.stop(begin + length);
}

export function chime() {
  chimedAt = performance.now();
  tone(587, 0, 0.3);
  tone(784, 0.25, 0.4);
}

/** For news in a list, whose event may have chimed a moment ago. */
export function chimeUnlessRecent() {
  if (performance.now() - chimedAt > 2000) chime();
}

function vitalChime() {
  [0, 0.18, 0.36].forEach((at) => tone(880, at, 0.15));
  tone(1175, 0.54, 0.3);
}

/** Goes on until silence(). */
export function startAlarm(urgency: string) {
  silence();
  const play = urgency === 'p0' ? vitalChime : chime;
  play();
  timer = window.setInterval(play, urgency === 'p0' ? 1500 : 5000);
}

export function silence() {
  clearInterval(timer);
  timer = 0;
}
