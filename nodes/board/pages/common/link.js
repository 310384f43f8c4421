// The page's connection to its board: queries and commands over HTTP, events over a WebSocket.
//
// The page's heartbeat keeps its session alive. An assigned exam is reserved until `heldUntil`,
// counted on a monotonic clock from when the heartbeat was sent.

import {language} from './labels.js';

/** @typedef {import('./types').Json} Json */
/** @typedef {import('./types').Message} Message */
/** @typedef {import('./types').LinkState} LinkState */

const beatEvery = 2000;
const silence = 4500;  // then the screen says that nothing new comes

/** What a board or a centre refused, in words for people. */
export class Refused extends Error {
  /**
   * @param {string} code
   * @param {string} text
   * @param {Json} [body]
   */
  constructor(code, text, body) {
    super(text);
    this.code = code;
    this.body = body || {};
  }
}

/**
 * Called when the login has ended (`log_in`, with the cause if the board gives one), and when it is
 * `locked` or `unlocked`.
 * @type {(code: string, why?: string) => void}
 */
let changeAccess = () => {};
/** @param {(code: string, why?: string) => void} listener */
export function onAccessChanged(listener) { changeAccess = listener; }

/**
 * The person for whom this page acts. Tabs share the cookie, so each request names the person, and
 * the board refuses it once another has logged in. Each login is a new object.
 */
let login = {person: ''};
/** @param {string} person */
export function actAs(person) { login = {person}; }

/**
 * A localStorage key of the logged-in person.
 * @param {string} name
 */
export function personalKey(name) { return `${name}.${login.person}`; }

/**
 * Asks the board. Rejects with `Refused`; `unreachable` when it does not answer.
 * @param {string} path behind /api/v1/
 * @param {Json} [body] makes it a POST
 * @param {string} [method]
 * @param {string} [person] empty: whoever is logged in
 * @returns {Promise<Json>}
 */
export async function call(path, body, method, person = login.person) {
  const sentIn = login;
  const headers = {'Accept-Language': language(), 'Content-Type': 'application/json'};
  /** @type {Response} */
  let answer;
  /** @type {Json} */
  let json;
  try {
    answer = await fetch('/api/v1/' + path, {
      method: method || (body ? 'POST' : 'GET'),
      headers: person ? Object.assign({'X-Vigie-Person': person}, headers) : headers,
      cache: 'no-store',
      body: body && JSON.stringify(body),
    });
    json = await answer.json();
  } catch (error) {
    throw new Refused('unreachable', '');
  }
  // Without a person the request is part of a login, and its caller handles the refusal.
  const code = ['other_person', 'second_factor'].includes(json.code) ? 'log_in' : json.code;
  if (person && sentIn === login && (code === 'log_in' || code === 'locked'))
    changeAccess(code, json.why);
  if (!answer.ok) throw new Refused(json.code, json.text, json);
  return json;
}

/**
 * @param {string} name of the command, as in /api/v1/openapi.json
 * @param {string} role
 * @param {Json} fields
 */
export function command(name, role, fields) {
  return call(`commands/${name}?role=${role}`, fields);
}

/** A 64-bit number as text: names a report, so that signing it twice is one report. */
export function randomId() {
  const halves = crypto.getRandomValues(new Uint32Array(2));
  return (BigInt(halves[0]) * BigInt(4294967296) + BigInt(halves[1])).toString();
}

/**
 * While the screen is locked, cards come without their clinical members. The screens keep running
 * in order to ring, so the members that they rely on are filled with empty values.
 * @param {import('./types').Event} event
 */
function completeLockedCard(event) {
  if (event.card) event.card = Object.assign({modality: '', flags: [], images: 0}, event.card);
}

/** One desk, as long as its screen is open. */
export class Link {
  /** @param {string} role */
  constructor(role) {
    this.role = role;
    /** @type {Set<(message: Message) => void>} */
    this.listeners = new Set();
    /**
     * What came before the screen was there to hear it.
     * @type {Message[]}
     */
    this.early = [];
    /** @type {Set<() => void>} */
    this.watchers = new Set();
    /** @type {LinkState} */
    this.state = {
      up: false,
      heard: performance.now(),
      centre: '',
      centreUp: true,
      isAttached: false,
      majority: true,
      since: 0,
      heldUntil: 0,
      lost: '',
    };
    this.ahead = 0;  // of the board's clock, against this machine's
    this.touched = true;
    this.touch = () => { this.touched = true; };
    for (const kind of ['keydown', 'pointerdown', 'pointermove'])
      addEventListener(kind, this.touch);
    /** @type {WebSocket | null} */
    this.socket = null;
    this.timer = setInterval(() => this.beat(), beatEvery);
    this.isOver = false;
    this.open();
  }

  /** Now, by the board's clock. */
  now() { return Date.now() + this.ahead; }

  /**
   * @param {(message: Message) => void} hear
   * @returns {() => void} ends it
   */
  listen(hear) {
    const isFirst = this.listeners.size === 0;
    this.listeners.add(hear);
    if (isFirst) setTimeout(() => this.early.splice(0).forEach((message) => this.tell(message)));
    return () => { this.listeners.delete(hear); };
  }

  /**
   * @param {() => void} tell when `state` has changed
   * @returns {() => void} ends it
   */
  watch(tell) {
    this.watchers.add(tell);
    return () => { this.watchers.delete(tell); };
  }

  /** @param {Partial<LinkState>} changes */
  set(changes) {
    this.state = Object.assign({}, this.state, changes);
    this.watchers.forEach((tell) => tell());
  }

  open() {
    if (this.isOver) return;
    const scheme = location.protocol === 'https:' ? 'wss' : 'ws';
    const query = `role=${this.role}&as=${login.person}`;
    const socket = new WebSocket(`${scheme}://${location.host}/api/v1/events?${query}`);
    this.socket = socket;
    socket.onopen = () => this.beat();
    socket.onmessage = (event) => this.hear(JSON.parse(event.data));
    socket.onclose = () => this.closed(socket);
  }

  /** @param {WebSocket} socket */
  closed(socket) {
    if (this.socket !== socket || this.isOver) return;
    this.socket = null;
    this.set({up: false, isAttached: false});
    // A restarted board has no logins. `me` then fails, which opens the login page.
    call('me').catch(() => {});
    // Whoever took this desk elsewhere keeps it, until somebody here wants it back.
    setTimeout(() => {
      if (!this.socket && !this.state.lost) this.open();
    }, 1000);
  }

  beat() {
    const now = performance.now();
    if (this.state.up && now - this.state.heard > silence) {
      this.set({up: false});
      if (this.socket) this.socket.close();  // it may take long to find out by itself
    }
    if (!this.socket || this.socket.readyState !== WebSocket.OPEN) return;
    this.socket.send(JSON.stringify({op: 'beat', mark: now, active: this.touched}));
    this.touched = false;
  }

  /** @param {Message} message */
  hear(message) {
    if (this.isOver) return;
    const heard = performance.now();
    if (message.op === 'beat') {
      this.ahead = Date.parse(message.now) - Date.now();
      const held = message.holds_ms === undefined ? 0 : message.mark + message.holds_ms;
      this.set({up: true, heard, heldUntil: held});
      if (message.locked) changeAccess('locked');
      return;
    }
    if (message.op === 'ask') return this.beat();
    if (message.op === 'logged_out') changeAccess('log_in', message.why);
    if (message.op === 'locked' || message.op === 'unlocked') return changeAccess(message.op);
    if (message.op === 'attached')
      this.set({centre: message.site, centreUp: true, isAttached: true, lost: ''});
    if (message.op === 'centre')
      this.set({centre: message.site, centreUp: message.up, isAttached: false});
    if (message.op === 'majority') {
      this.set({majority: message.has_leader, since: message.since || 0});
    }
    if (message.op === 'lost') this.set({lost: message.text || message.code, isAttached: false});
    if ('events' in message && message.locked) message.events.forEach(completeLockedCard);
    if (message.op === 'events' && message.events.some((event) => event.card)) this.beat();
    if (this.listeners.size === 0 || this.early.length > 0) {
      this.early.push(message);
    } else {
      this.tell(message);
    }
  }

  /** @param {Message} message */
  tell(message) { this.listeners.forEach((tell) => tell(message)); }

  close() {
    this.isOver = true;
    clearInterval(this.timer);
    for (const kind of ['keydown', 'pointerdown', 'pointermove']) {
      removeEventListener(kind, this.touch);
    }
    if (this.socket) this.socket.close();
  }
}
