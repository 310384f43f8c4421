// The page's connection to its board: queries and commands over HTTP, events over a WebSocket.
//
// The page's heartbeat keeps its session alive. An assigned exam is reserved until `heldUntil`,
// counted on a monotonic clock from when the heartbeat was sent.

import type {HeartbeatReply} from './api_types';
import type {Service} from './board_ranking';
import {doubtBoard, holdBoard, reportService} from './board_watch';
import {
  boardChanged,
  canMove,
  currentBoard,
  loginRenewed,
  openSocket,
  Refused,
  renewTicket,
  request,
  timeoutOrMove,
} from './boards';
import {isPastEnd, isPastLock, onActivity, postponeLock, resetLoginClock, setLoginClock} from './login_clock';
import {outcomeOf} from './outcome';
import type {CommandName, Method, Path, Reply} from './routes';
import {Signal} from './signal';
import type {Json, LinkState, Message} from './types';

const beatEvery = 2000;
const silence = 4500; // after this long without a reply, the connection counts as lost
const connectTimeout = 10_000;
const repeatMs = 15_000; // enough for a move to another board
const askLastsMs = 30_000; // later, the person may be at another screen
const repeatPauseMs = 700;
const attemptMs = 25_000; // a board answers a command within 20 seconds

export {Refused};

/**
 * Called when the login has ended (`log_in`, with the cause if the board gives one), and when it is
 * `locked` or `unlocked`.
 */
let changeAccess: (code: string, why?: string) => void = () => {};
export function onAccessChanged(listener: (code: string, why?: string) => void) {
  changeAccess = (code, why) => {
    isLoginLocked = code === 'locked';
    if (code === 'log_in') resetLoginClock();
    if (code === 'unlocked') postponeLock();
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
  isLoginLocked = false;
  postponeLock();
}

/** A localStorage key of the logged-in person. */
export function personalKey(name: string) {
  return `${name}.${login.person}`;
}

/** Whether the user wrote this text. */
export function isOwnText({author_id}: {author_id: number}) {
  return String(author_id) === login.person;
}

/** A path for call(), which sends the stated reason in a header, because proxies log URLs. */
export function withReason<P extends string>(path: P, reason?: string) {
  return reason ? (`${path}#${encodeURIComponent(reason)}` as const) : path;
}

/** The room executes such a command once, however often it is sent. */
function hasId(path: string, {id, report, message}: Json = {}) {
  if (/^commands\/(sign|preliminary|revise_report)\b/.test(path)) return !!report;
  if (/^commands\/post_message\b/.test(path)) return !!message;
  return /^requests(\?|$)/.test(path) && !!id;
}

/** A draft's revision holds at one board only. */
function isRepeatable(path: string, body?: object, method?: string) {
  if (path.startsWith('drafts')) return false;
  if (!body) return !method || method === 'GET';
  return /^(birth-date|search|seen|unlock|logout|exams\/[^/]+\/read-back)\b/.test(path);
}

/** The commands that are being repeated. */
const unanswered = new Set<object>();
export const hasUnansweredCommand = () => unanswered.size > 0;

/** These end the repeats, and say nothing of an earlier attempt. */
const loginEndCodes = ['log_in', 'second_factor', 'other_person'];

/** Once an attempt may have been executed, a refusal that the room never saw is no answer either. */
function isUnanswered(code: string, isRepeat: boolean) {
  return ['unreachable', 'on_its_way'].includes(code) || (isRepeat && ['locked', 'busy'].includes(code));
}

/**
 * Asks the board. Rejects with `Refused`; `unreachable` when it does not answer. A command that has an id is
 * repeated until it is answered, or the login ends.
 * @param path behind /api/v1/
 * @param body makes it a POST
 * @param person empty: the person who is logged in
 */
export function call<P extends string>(path: Path<'GET', P>): Promise<Reply<'GET', P>>;
export function call<P extends string, M extends Method = 'POST'>(
  path: Path<M, P>,
  body: object | undefined,
  method?: M,
  person?: string,
): Promise<Reply<M, P>>;
export async function call(path: string, body?: object, method?: Method, person = login.person) {
  const end = performance.now() + repeatMs;
  const isCommand = hasId(path, body);
  const release = holdBoard();
  try {
    for (;;) {
      const [sentIn, board] = [login, currentBoard()];
      try {
        const signal = isCommand ? timeoutOrMove(attemptMs) : undefined;
        return await request(board, path, {body, method, person, signal});
      } catch (error) {
        const {code} = error as Refused;
        // Without a person the request is part of a login, and its caller handles the refusal.
        if (person && sentIn === login) noteRefusal(error as Refused);
        const mayRepeat = isCommand
          ? isUnanswered(code, unanswered.has(release))
          : code === 'unreachable' &&
            canMove() &&
            isRepeatable(path, body, method) &&
            performance.now() < end;
        if (unanswered.has(release) && loginEndCodes.includes(code)) throw new Refused('unreachable', '');
        if (!mayRepeat) throw error;
      }
      if (isCommand) unanswered.add(release);
      if (board === currentBoard())
        await new Promise((done) => (timeoutOrMove(repeatPauseMs).onabort = done));
    }
  } finally {
    unanswered.delete(release);
    release();
  }
}

function noteRefusal({code, body}: Refused) {
  if (code === 'other_person') changeAccess('log_in', code);
  if (code === 'log_in' || code === 'second_factor') changeAccess('log_in', body.why);
  if (code === 'locked') changeAccess(code);
}

export function command(name: CommandName, role: string, fields: object) {
  const read = (exam: string) => call(`exams/${exam}?role=${role}`);
  return outcomeOf(name, fields, call(`commands/${name}?role=${role}`, fields), read);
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
    isElsewhere: false,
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
  /** When a person asked for the session here; 0 once a board has heard of it. */
  private askedAt = Date.now();
  private hasLockedItself = false;
  /** Date.now() of each unanswered heartbeat, by its mark. */
  private readonly beatDates = new Map<number | null, number>();
  private readonly timer = setInterval(() => this.beat(), beatEvery);
  private readonly stopWatchingUser = onActivity(() => {
    this.touched = true;
  });
  private readonly stopFollowing = boardChanged.subscribe(() => {
    this.drop();
    this.set({centreUp: true, local: null});
    if (canMove()) this.open();
  });
  /** The old socket serves until the board knows the new login, but its tickets are outdated. */
  private readonly stopRenewing = loginRenewed.subscribe(() => {
    resetLoginClock();
    this.outdated = this.socket;
    const reopen = () => this.open();
    call('me').then(reopen, reopen);
  });
  private outdated: WebSocket | null = null;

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

  /** For a person's action only. */
  takeSession() {
    this.askedAt = Date.now();
    this.open();
  }

  open() {
    if (this.isOver) return;
    this.socket?.close();
    const isAsked = !isLoginLocked && Date.now() - this.askedAt < askLastsMs;
    const takes = isAsked ? '' : `&takes=${this.state.lost && this.state.isElsewhere ? 'never' : 'own'}`;
    const socket = openSocket(`events?role=${this.role}&as=${login.person}&state=true${takes}`);
    this.socket = socket;
    this.beatDates.clear();
    socket.onopen = () => this.beat();
    socket.onmessage = (event) => this.onMessage(JSON.parse(event.data));
    socket.onclose = () => this.closed(socket);
    setTimeout(() => socket.readyState === WebSocket.CONNECTING && socket.close(), connectTimeout);
  }

  drop() {
    this.socket?.close();
    this.socket = null;
    this.set({up: false, isAttached: false});
  }

  closed(socket: WebSocket) {
    if (this.socket !== socket || this.isOver) return;
    this.drop();
    doubtBoard();
    // A refused socket gives no reason. `me` resumes the login, or else opens the login page.
    call('me').catch(() => {});
    setTimeout(() => this.socket || this.open(), 1000);
  }

  enforceDeadlines() {
    if (isPastEnd()) return changeAccess('log_in', 'expired');
    if (isLoginLocked || !isPastLock()) return;
    this.hasLockedItself = true;
    this.touched = false;
    changeAccess('locked');
  }

  beat() {
    const now = performance.now();
    this.enforceDeadlines();
    // The browser would wait for the board's reply to the close.
    if (this.socket && this.state.up && now - this.state.receivedAt > silence) this.closed(this.socket);
    if (!this.socket || this.socket.readyState !== WebSocket.OPEN) return;
    this.beatDates.set(now, Date.now());
    this.socket.send(JSON.stringify({op: 'beat', mark: now, active: this.touched}));
    this.touched = false;
  }

  /** Null: the socket does not show it. */
  service(): Service | null {
    const {majority, isAttached, isSilent, local} = this.state;
    if (majority) return isAttached ? 'serving' : null;
    if (isSilent) return null;
    return local?.is_active ? 'alone' : 'cut_off';
  }

  onBeat(reply: HeartbeatReply) {
    this.ahead = Date.parse(reply.now) - Date.now();
    this.set({
      up: true,
      receivedAt: performance.now(),
      heldUntil: reply.holds_ms === undefined ? 0 : (reply.mark ?? 0) + reply.holds_ms,
      ...(!this.state.lost && {isElsewhere: !!reply.is_used_elsewhere}),
    });
    if (this.socket !== this.outdated) {
      renewTicket(reply.ticket);
      setLoginClock(reply, this.beatDates.get(reply.mark) ?? Date.now());
    }
    this.beatDates.delete(reply.mark);
    const service = this.service();
    if (service) reportService(service);
    if (!reply.locked && isPastLock()) return; // the reply is from before the computer slept
    isLoginLocked = reply.locked;
    if (reply.locked) changeAccess('locked');
    else if (this.hasLockedItself) changeAccess('unlocked');
    this.hasLockedItself = false;
  }

  onMessage(message: Message) {
    if (this.isOver) return;
    this.askedAt = 0;
    if (message.op === 'beat') return this.onBeat(message);
    if (message.op === 'ask') return this.beat();
    if (message.op === 'logged_out') changeAccess('log_in', message.why);
    if (message.op === 'locked') return changeAccess('locked');
    if (message.op === 'unlocked') {
      changeAccess('unlocked');
      return this.beat(); // as on opening, to take the session back
    }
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
    if (message.op === 'lost' && this.hasEvents) {
      const isElsewhere = message.code === 'superseded';
      this.set({lost: message.text || message.code, isAttached: false, isElsewhere});
    }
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
    this.stopRenewing();
    if (this.socket) this.socket.close();
  }
}
