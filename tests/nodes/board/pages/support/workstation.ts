// A browser with one tab, on fake timers, in front of three fake boards. A test that uses it starts with
// `// @vitest-environment jsdom`. Each open() loads the page's modules afresh, as a reload does.

import {act, cleanup} from '@testing-library/react';
import {afterEach, vi} from 'vitest';

import type {Me} from 'pages/common/types';

import {FakeBoard, FakeSocket, ticket} from './fake_board';

const stepMs = 100;
const listening = vi.spyOn(window, 'addEventListener');

function closeTab() {
  cleanup();
  if (vi.isFakeTimers()) vi.clearAllTimers();
  for (const [kind, listener, options] of listening.mock.calls.splice(0))
    removeEventListener(kind, listener, options);
  vi.resetModules();
}

afterEach(() => {
  closeTab();
  vi.useRealTimers();
  localStorage.clear();
  sessionStorage.clear();
});

/** Web Crypto runs on other threads, which the fake timers do not wait for. */
const ciphering = new Set<Promise<unknown>>();
for (const name of ['importKey', 'encrypt', 'decrypt'] as const) {
  const real = crypto.subtle[name].bind(crypto.subtle) as (...all: unknown[]) => Promise<never>;
  crypto.subtle[name] = (...all: unknown[]) => {
    const result = real(...all);
    const ended: Promise<unknown> = result.catch(() => {}).then(() => ciphering.delete(ended));
    ciphering.add(ended);
    return result;
  };
}

/** Lets this much time pass for the page and the boards. */
export async function pass(ms: number) {
  let left = ms;
  do {
    const step = Math.min(left, stepMs);
    left -= step;
    await act(async () => {
      while (ciphering.size > 0) await Promise.all(ciphering);
      await vi.advanceTimersByTimeAsync(step);
    });
  } while (left > 0 || ciphering.size > 0);
}

/** What has become of a promise so far: `pending`, `done`, or the code of its refusal. */
export function follow<T>(promise: Promise<T>) {
  const outcome: {state: string; value?: T; error?: Error} = {state: 'pending'};
  promise.then(
    (value) => Object.assign(outcome, {state: 'done', value}),
    (error) => Object.assign(outcome, {state: error.code ?? String(error), error}),
  );
  return outcome;
}

/** Records the pitch of each tone. */
class FakeAudio {
  state = 'running';
  currentTime = 0;
  onstatechange = () => {};
  readonly pitches: number[] = [];

  resume() {
    this.state = 'running';
    this.onstatechange();
  }

  createGain() {
    return {gain: {setValueAtTime() {}, exponentialRampToValueAtTime() {}}, connect() {}};
  }

  createOscillator() {
    const frequency = {value: 0};
    const start = () => this.pitches.push(frequency.value);
    return {frequency, start, stop() {}, connect: (next: unknown) => next};
  }
}

/** The last tone of each sound of common/sound.ts. */
const sounds: Record<number, string> = {1175: 'vital', 784: 'chime'};

export class Workstation {
  private readonly marks = new Set<string>();
  /** The page is loaded from this one. */
  readonly home = new FakeBoard('marseille', '', this.marks);
  readonly lyon = new FakeBoard('lyon', 'https://lyon.invalid', this.marks);
  readonly bordeaux = new FakeBoard('bordeaux', 'https://bordeaux.invalid', this.marks);
  readonly boards = [this.home, this.lyon, this.bordeaux];
  readonly audio = new FakeAudio();
  /** Those that the desktop shows now. */
  readonly notifications = new Set<{title: string; options: NotificationOptions}>();
  /** The tab's end of each BroadcastChannel, by name. */
  readonly channels = new Map<string, {sent: unknown[]; onmessage: (event: {data: unknown}) => void}>();

  constructor() {
    vi.useFakeTimers({now: new Date('2026-11-23T02:00:00Z')});
    const {audio, notifications, channels} = this;
    const boardAt = (url: URL) => this.boards.find(({site}) => url.host === site + '.invalid') ?? this.home;
    function openSocket(address: string) {
      return new FakeSocket(boardAt(new URL(address)), new URL(address));
    }
    function notify(title: string, options: NotificationOptions) {
      const shown = {title, options, close: (): boolean => notifications.delete(shown)};
      notifications.add(shown);
      return shown;
    }
    vi.stubGlobal('fetch', (address: string, options: RequestInit) => {
      const url = new URL(address, location.origin);
      return boardAt(url).fetch(url, options);
    });
    vi.stubGlobal('WebSocket', Object.assign(openSocket, {CONNECTING: 0, OPEN: 1}));
    vi.stubGlobal('Notification', Object.assign(notify, {permission: 'granted'}));
    vi.stubGlobal('AudioContext', function () {
      return audio;
    });
    vi.stubGlobal('BroadcastChannel', function (name: string) {
      const sent: unknown[] = [];
      const channel = {sent, onmessage() {}, postMessage: (data: unknown) => sent.push(data)};
      channels.set(name, channel);
      return channel;
    });
    // With one tab, every lock is free.
    const request = async (...all: unknown[]) => (all.pop() as () => unknown)();
    Object.defineProperty(navigator, 'locks', {value: {request}, configurable: true});
  }

  /** The sounds since the last call: `vital` or `chime`. */
  heard() {
    return this.audio.pitches.splice(0).flatMap((pitch) => sounds[pitch] ?? []);
  }

  /**
   * Loads the page and logs in, as shell/app.tsx and shell/session.ts do. An earlier page ends without warning.
   * @param more by default a reader, whose login the other boards can resume
   */
  async open(more: Partial<Me> = {}) {
    closeTab();
    this.boards.forEach((board) => board.sockets.clear());
    const [boards, watch, link, drafts] = [
      await import('pages/common/boards'),
      await import('pages/common/board_watch'),
      await import('pages/common/link'),
      await import('pages/drafts/drafts'),
    ];
    const others = [this.lyon, this.bordeaux].map(({site, url}) => ({site, url}));
    const login = {person: '101', site: this.home.site, roles: ['reader'], ticket, boards: others};
    const me = {...login, draft_key: '01'.repeat(32), ...more} as Me;
    /** What the page was told of its login: `log_in`, `locked` or `unlocked`. */
    const access: string[] = [];
    link.onAccessChanged((code) => access.push(code));
    boards.restorePlace();
    watch.watchBoards();
    link.actAs(me.person);
    boards.rememberLogin(me);
    const session = new link.Link(me.roles[0]);
    await drafts.restoreDrafts(me);
    await pass(stepMs);
    return {...boards, ...watch, ...link, ...drafts, session, access, site: () => boards.currentBoard().site};
  }
}

/** For Workstation.open(): a federation with one board. */
export const singleBoard = {ticket: '', boards: []};
