// When the login locks and ends, so that the page can do both without a board. The times are by Date.now(),
// because performance.now() can stop while the computer sleeps.

import type {HeartbeatReply} from './api_types';
import {onWindow} from './signal';

/** A board that answers acts first: it also knows of the activity in other tabs. */
const marginMs = 5000;
const unknown = {locksAt: Infinity, endsAt: Infinity, lockAfterMs: Infinity};
let times = unknown;

export const loginEndsAt = () => times.endsAt;

export function resetLoginClock() {
  times = unknown;
}

/** @param sentAt of the heartbeat: its reply may have waited while the computer slept */
export function setLoginClock({locks_ms, ends_ms, lock_after_ms}: HeartbeatReply, sentAt: number) {
  times = {
    locksAt: sentAt + (locks_ms ?? Infinity),
    endsAt: sentAt + (ends_ms ?? Infinity),
    lockAfterMs: lock_after_ms ?? Infinity,
  };
}

export function postponeLock() {
  times = {...times, locksAt: Date.now() + times.lockAfterMs};
}

export const isPastLock = () => Date.now() >= times.locksAt + marginMs;
export const isPastEnd = () => Date.now() >= times.endsAt + marginMs;

/** The touch that wakes a computer after its time does not count. */
export function onActivity(listener: () => void) {
  return onWindow(['keydown', 'pointerdown', 'pointermove'], () => {
    if (isPastLock()) return;
    postponeLock();
    listener();
  });
}
