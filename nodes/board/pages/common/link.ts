// The page's connection to its board: queries and commands over HTTP, events over a WebSocket.
//
// The page's heartbeat keeps its session alive. An assigned exam is reserved until `heldUntil`,
// counted on a monotonic clock from when the heartbeat was sent.

import {
  boardChanged,
  canMove,
  currentBoard,
  openSocket,
  pause,
  Refused,
  renewTicket,
  request,
  trustBoard,
} from './boards';
import {onWindow, Signal} from './signal';
import type {Json, LinkState, Message} from './types';

const beatEvery = 2000;
const silence = 4500; // after this long without a reply, the connection counts as lost
const connectTimeout = 10_000;
const repeatMs = 15_000; // enough for a move to another board

export {Refused};

/**
 * Called when the login has ended (`log_in`, with the cause if the board gives one), and when it is
 * `locked` or `unlocked`.
 */
let changeAccess: (code: string, why?: string) => void = () => {};
export function onAccessChanged(listener: (code: string, why?: string) => void) {
  changeAccess = (code, why) => {
    isLoginLocked = code === 'locked';
    listener(code, why);
  };
}

let isLoginLocked = false;
export const isLocked = () => isLoginLocked;

/**
 * The person for whom this page acts. Tabs share the cookie, so each request names the person, and
 * the board refuses it once another has logged in. Each login is a new object.
 */
let login = {person: ''};
export function actAs(person: string) {
  login = {person};
}

/** A localStorage key of the logged-in person. */
export function personalKey(name: string) {
  return `${name}.${login.person}`;
}

/** Whether the user wrote this text. An older node does not say, and its reports have one author. */
export function isOwnText({author_id}: {author_id?: number}) {
  return !author_id || String(author_id) === login.person;
}

/** A path for call(), which sends the stated reason in a header, because proxies log URLs. */
export function withReason(path: string, reason?: string) {
  return reason ? `${path}#${encodeURIComponent(reason)}` : path;
}

/** A report has an id, so the room takes it once. A draft's revision holds at one board only. */
function isRepeatable(path: string, body?: object, method?: string) {
  if (path.startsWith('drafts')) return false;
  if (!body) return !method || method === 'GET';
  if (/^commands\/(sign|preliminary|revise_report)\b/.test(path)) return 'report' in body;
  return /^(search|seen|unlock|logout|exams\/[^/]+\/read-back)\b/.test(path);
}

/**
 * Asks the board. Rejects with `Refused`; `unreachable` when it does not answer.
 * @param path behind /api/v1/
 * @param body makes it a POST
 * @param person empty: the person who is logged in
 */
export async function call<T = Json>(
  path: string,
  body?: object,
  method?: string,
  person: string = login.person,
): Promise<T> {
  const sentIn = login;
  const end = performance.now() + repeatMs;
  for (;;) {
    try {
      return await request<T>(currentBoard(), path, {body, method, person});
    } catch (error) {
      const {code: given, body: refusal} = error as Refused;
      // Without a person the request is part of a login, and its caller handles the refusal.
      const code = ['other_person', 'second_factor'].includes(given) ? 'log_in' : given;
      if (person && sentIn === login && (code === 'log_in' || code === 'locked'))
        changeAccess(code, refusal.why);
      const mayRepeat = code === 'unreachable' && canMove() && isRepeatable(path, body, method);
      if (!mayRepeat || performance.now() > end) throw error;
      await pause(700);
    }
  }
}

/** @param name of the command, as in /api/v1/openapi.json */
export function command(name: string, role: string, fields: object) {
  return call(`commands/${name}?role=${role}`, fields);
}

/** A 64-bit number as text: names a report, so that signing it twice is one report. */
export function randomId() {
  const halves = crypto.getRandomValues(new Uint32Array(2));
  return (BigInt(halves[0]) * BigInt(4294967296) + BigInt(halves[1])).toString();
}

/** The page's session in one role: its WebSocket, heartbeat and state. */
export class Link {
  /** False for the roles that may not subscribe to events. Their socket carries only heartbeats. */
  readonly hasEvents: boolean;
  state: LinkState = {
    up: false,
    receivedAt: performance.now(),
    centre: '',
    centreUp: true,
    isAttached: false,
    majority: true,
    since: 0,
    isSilent: false,
    local: null,
    heldUntil: 0,
    lost: '',
  };
  private readonly listeners = new Set<(message: Message) => void>();
  /** Messages that arrived before the screen's first listener. */
  private readonly early: Message[] = [];
  readonly stateChanged = new Signal();
  /** How far the board's clock is ahead of this machine's, in milliseconds. */
  private ahead = 0;
  private touched = true;
  private socket: WebSocket | null = null;
  private isOver = false;
  private readonly timer = setInterval(() => this.beat(), beatEvery);
  private readonly stopWatchingUser = onWindow(['keydown', 'pointerdown', 'pointermove'], () => {
    this.touched = true;
  });
  private readonly stopFollowing = boardChanged.subscribe(() => {
    this.socket?.close();
    this.socket = null;
    this.set({up: false, isAttached: false, centreUp: true, local: null});
    if (canMove() && !this.state.lost) this.open();
  });

  constructor(readonly role: string) {
    this.hasEvents = !['agency', 'auditor'].includes(role);
    this.open();
  }

  /** Now, by the board's clock. */
  now() {
    return Date.now() + this.ahead;
  }

  /** @returns ends it */
  listen(onMessage: (message: Message) => void): () => void {
    const isFirst = this.listeners.size === 0;
    this.listeners.add(onMessage);
    if (isFirst) setTimeout(() => this.early.splice(0).forEach((message) => this.dispatch(message)));
    return () => {
      this.listeners.delete(onMessage);
    };
  }

  set(changes: Partial<LinkState>) {
    this.state = Object.assign({}, this.state, changes);
    this.stateChanged.emit();
  }

  open() {
    if (this.isOver) return;
    const socket = openSocket(`events?role=${this.role}&as=${login.person}&state=true`);
    this.socket = socket;
    socket.onopen = () => this.beat();
    socket.onmessage = (event) => this.onMessage(JSON.parse(event.data));
    socket.onclose = () => this.closed(socket);
    setTimeout(() => socket.readyState === WebSocket.CONNECTING && socket.close(), connectTimeout);
  }

  closed(socket: WebSocket) {
    if (this.socket !== socket || this.isOver) return;
    this.socket = null;
    this.set({up: false, isAttached: false});
    // A refused socket gives no reason. `me` resumes the login, or else opens the login page.
    call('me').catch(() => {});
    // A session that was taken over elsewhere stays there, until the user takes it back.
    setTimeout(() => {
      if (!this.socket && !this.state.lost) this.open();
    }, 1000);
  }

  beat() {
    const now = performance.now();
    if (this.socket && this.state.up && now - this.state.receivedAt > silence) {
      this.socket.close();
      this.closed(this.socket); // the browser would wait for the board's reply to the close
    }
    if (!this.socket || this.socket.readyState !== WebSocket.OPEN) return;
    this.socket.send(JSON.stringify({op: 'beat', mark: now, active: this.touched}));
    this.touched = false;
  }

  onMessage(message: Message) {
    if (this.isOver) return;
    const receivedAt = performance.now();
    if (message.op === 'beat') {
      this.ahead = Date.parse(message.now) - Date.now();
      const held = message.holds_ms === undefined ? 0 : (message.mark ?? 0) + message.holds_ms;
      this.set({up: true, receivedAt, heldUntil: held});
      renewTicket(message.ticket);
      const {majority, isAttached, isSilent} = this.state;
      if (majority ? isAttached : !isSilent && !currentBoard().url) trustBoard();
      isLoginLocked = !!message.locked;
      if (message.locked) changeAccess('locked');
      return;
    }
    if (message.op === 'ask') return this.beat();
    if (message.op === 'logged_out') changeAccess('log_in', message.why);
    if (message.op === 'unlocked') this.beat(); // as on opening, to take the session back
    if (message.op === 'locked' || message.op === 'unlocked') return changeAccess(message.op);
    if (message.op === 'attached')
      this.set({centre: message.site, centreUp: true, isAttached: true, lost: ''});
    if (message.op === 'centre') this.set({centre: message.site, centreUp: message.up, isAttached: false});
    if (message.op === 'majority') {
      this.set({
        majority: message.has_leader,
        since: message.since || 0,
        isSilent: !!message.is_silent,
        local: message.local ?? null,
      });
    }
    if (message.op === 'lost' && this.hasEvents)
      this.set({lost: message.text || message.code, isAttached: false});
    if (message.op === 'events' && message.events.some((event) => event.card)) this.beat();
    if (this.listeners.size === 0 || this.early.length > 0) {
      this.early.push(message);
    } else {
      this.dispatch(message);
    }
  }

  dispatch(message: Message) {
    this.listeners.forEach((dispatch) => dispatch(message));
  }

  close() {
    this.isOver = true;
    clearInterval(this.timer);
    this.stopWatchingUser();
    this.stopFollowing();
    if (this.socket) this.socket.close();
  }
}
