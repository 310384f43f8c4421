// Knows which board serves this page, and sends requests to it. board_watch.ts decides when to move.
//
// When its board fails, the page stays loaded and resumes its login at another with its ticket. A person has
// one session in each role, so all tabs of a browser move together.

import {language, withStateLabels} from './labels';
import {hospitalRoles} from './roles';
import type {Method, Path, Reply} from './routes';
import {Signal} from './signal';
import type {Json, Me} from './types';

const callTimeoutMs = 20_000;
const placeKey = 'vigie.place';
const boardsKey = 'vigie.boards';
/** `lock PERSON` or `logout PERSON`, until the page's own board has it: the cookie outlives the tab. */
const pendingRequestKey = 'vigie.owed';
/** A ticket ends with the browser, like this cookie, even if a closed window is reopened. */
const browserCookie = 'vigie-open=1';

/** What a board or a centre refused, in words for people. */
export class Refused extends Error {
  constructor(
    readonly code: string,
    text: string,
    readonly body: Json = {},
  ) {
    super(text);
  }
}

export interface Board {
  site: string;
  /** Its origin; empty for the board that the page was loaded from. */
  url: string;
}

/** `owesLock`: the user has locked the screen, and no board knows yet. */
const noLogin = {person: '', ticket: '', url: '', movedAt: 0, renewedAt: 0, owesLock: false, isStaff: true};
let place = noLogin;
let boards: Board[] = [{site: '', url: ''}];
/** By board, what stands in for the cookie. */
const secrets = new Map<string, string>();
const resuming = new Map<string, Promise<void>>();
let untilMove = new AbortController();
let tabs: BroadcastChannel | undefined;

export const boardChanged = new Signal();
export const lockedHere = new Signal();
export const loginRenewed = new Signal();
export const isStaff = () => place.isStaff;
export const allBoards = () => boards;
export const homeBoard = () => boards[0];
export const currentBoard = () => boards.find(({url}) => url === place.url) ?? homeBoard();
export const otherBoards = () => boards.filter((board) => board !== currentBoard());
export const canMove = () => !!place.ticket && boards.length > 1;
export const movedAt = () => place.movedAt;
export const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

function update(changes: Partial<typeof place>) {
  const before = place;
  place = {...place, ...changes};
  if (place.ticket) sessionStorage.setItem(placeKey, JSON.stringify(place));
  else sessionStorage.removeItem(placeKey);
  if (place.owesLock && !before.owesLock) lockedHere.emit();
  if (place.renewedAt > before.renewedAt) {
    secrets.clear();
    loginRenewed.emit();
  }
  if (place.url === before.url) return;
  if (place.ticket) untilMove.abort(); // a logout still awaits its reply
  untilMove = new AbortController();
  boardChanged.emit();
}

/** Only the page's own board names the others: its content security policy allows no more. */
export function rememberLogin({person, site, roles, ticket = '', boards: others = []}: Me) {
  const named = [{site, url: ''}, ...others];
  if (!place.url && JSON.stringify(named) !== JSON.stringify(boards)) boards = named;
  if (boards.length > 1) localStorage.setItem(boardsKey, JSON.stringify(boards));
  else localStorage.removeItem(boardsKey);
  if (ticket) document.cookie = browserCookie + '; Path=/; SameSite=Lax';
  update({person, ticket, isStaff: !roles.every((role) => hospitalRoles.includes(role))});
}

export function renewTicket(ticket?: string) {
  if (ticket && place.person) update({ticket});
}

/** All tabs continue with the new login of the same person. */
export function replaceLogin(ticket = '') {
  update({ticket, renewedAt: Math.max(Date.now(), place.renewedAt + 1)});
  tabs?.postMessage(place);
}

export function forgetLogin() {
  if (place.url) localStorage.setItem(pendingRequestKey, 'logout ' + place.person);
  secrets.clear();
  update(noLogin);
}

/** Locks every tab at once. The page's next request locks the login first. */
export function lockHere() {
  if (!place.ticket) return;
  localStorage.setItem(pendingRequestKey, 'lock ' + place.person);
  update({owesLock: true});
  tabs?.postMessage(place);
}

interface Sending {
  body?: object;
  method?: Method;
  person?: string;
  signal?: AbortSignal;
  /** Of another login than the page's. */
  secret?: string;
}

/** One attempt. Rejects with `Refused`. */
export async function send({url}: Board, path: string, sending: Sending): Promise<Json> {
  const {body, method, person, signal, secret = secrets.get(url)} = sending;
  const [target, reason] = path.split('#');
  const headers = {
    'Accept-Language': language(),
    'Content-Type': 'application/json',
    ...(reason && {'X-Vigie-Reason': reason}),
    ...(person && {'X-Vigie-Person': person}),
    ...(secret && {'X-Vigie-Login': secret}),
  };
  let answer: Response;
  let json: Json;
  try {
    answer = await fetch(`${url}/api/v1/${target}`, {
      method: method || (body ? 'POST' : 'GET'),
      headers,
      body: body && JSON.stringify(body),
      signal,
    });
    const name = /filename="(.*?)"/.exec(answer.headers.get('Content-Disposition') ?? '')?.[1];
    if (name) return await answer.blob().then((blob) => new File([blob], name, {type: blob.type}));
    json = await answer.json();
  } catch {
    throw new Refused('unreachable', '');
  }
  if (!answer.ok) throw new Refused(json.code, withStateLabels(json.text ?? ''), json);
  return json;
}

export function timeout(ms: number) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms);
  return controller.signal;
}

/** For a request that a move aborts too. */
export function timeoutOrMove(ms: number) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms);
  untilMove.signal.addEventListener('abort', () => controller.abort(), {signal: controller.signal});
  return controller.signal;
}

function resume(board: Board) {
  const {url} = board;
  const begin = async () => {
    const {login} = await send(board, 'resume', {body: {ticket: place.ticket}, signal: timeout(8000)});
    if (url && place.ticket) secrets.set(url, login);
  };
  const resumed = resuming.get(url) ?? begin().finally(() => resuming.delete(url));
  resuming.set(url, resumed);
  return resumed;
}

const ignoreAllBut = (code: string) => (error: Refused) => {
  if (error.code === code) throw error;
};

/** Resumes the login if the board does not know it. Without a signal, a move aborts the request. */
export async function request(board: Board, path: string, wanted: Sending): Promise<unknown> {
  const sending = {...wanted, signal: wanted.signal ?? untilMove.signal};
  const attempt = async () => {
    if (board.url && !secrets.has(board.url)) await resume(board);
    const {signal} = sending;
    const [pendingPath, person] = localStorage.getItem(pendingRequestKey)?.split(' ') ?? [];
    if (pendingPath && !board.url) {
      await send(board, pendingPath, {body: {}, person, signal}).catch(ignoreAllBut('unreachable'));
      localStorage.removeItem(pendingRequestKey);
    }
    const mustLock = place.owesLock && board.url === place.url;
    // Both succeed, without effect, at a board that does not know the login.
    if (mustLock || (path === 'logout' && place.ticket))
      await send(board, 'me', {signal}).catch(ignoreAllBut('log_in'));
    if (mustLock) {
      await send(board, 'lock', {body: {}, signal});
      update({owesLock: false});
    }
    const reply = await send(board, path, sending);
    if (path === 'unlock') localStorage.removeItem(pendingRequestKey);
    return reply;
  };
  return attempt().catch((error) => {
    // A board without the page's socket sees no activity, and learns of it from the ticket.
    const mayBeOutdated = error.code === 'log_in' || (error.code === 'locked' && board.url !== place.url);
    if (!mayBeOutdated || !place.ticket) throw error;
    return resume(board).then(attempt);
  });
}

/** Asks any board, without moving the page. Rejects with `Refused`. */
export function callAt<P extends string>(board: Board, path: Path<'GET', P>): Promise<Reply<'GET', P>>;
export function callAt<P extends string, M extends Method = 'POST'>(
  board: Board,
  path: Path<M, P>,
  body: object | undefined,
  method?: M,
): Promise<Reply<M, P>>;
export function callAt(board: Board, path: string, body?: object, method?: Method) {
  return request(board, path, {body, method, person: place.person, signal: timeout(callTimeoutMs)});
}

/** Repeats a lock or logout at the other boards that have the login: a cut would keep it from them. */
export function notifyOtherBoards(path: 'lock' | 'logout') {
  const visited = otherBoards().filter(({url}) => !url || secrets.has(url));
  const notify = (board: Board) => send(board, path, {body: {}, person: place.person, signal: timeout(1000)});
  return Promise.allSettled(visited.map(notify));
}

export function openSocket(path: string) {
  const {url} = currentBoard();
  const protocols = secrets.has(url) ? ['vigie', 'login.' + secrets.get(url)] : [];
  return new WebSocket(`${(url || location.origin).replace('http', 'ws')}/api/v1/${path}`, protocols);
}

/** @param isWanted asked again once the board has answered */
export async function moveTo(board: Board, isWanted: () => Promise<boolean>) {
  await resume(board).catch((error) => {
    // If the login has ended, the first request there opens the login page.
    if (error.code !== 'log_in' || error.body.why === 'bad_ticket') throw error;
  });
  if (!(await isWanted()) || !place.ticket) return;
  update({url: board.url, movedAt: Math.max(Date.now(), place.movedAt + 1)});
  tabs?.postMessage(place);
}

/** @param theirs null: a new tab asks where the others are */
function onTabMessage(theirs: typeof place | null) {
  if (!theirs) return place.ticket && (place.url || place.owesLock) && tabs?.postMessage(place);
  if (!place.ticket) return update(theirs);
  if (theirs.person !== place.person) return undefined;
  if (theirs.renewedAt > place.renewedAt) update({ticket: theirs.ticket, renewedAt: theirs.renewedAt});
  const latest = theirs.movedAt > place.movedAt ? theirs : place;
  return update({url: latest.url, movedAt: latest.movedAt, owesLock: place.owesLock || theirs.owesLock});
}

/** Call it once, before the first request. */
export function restorePlace() {
  boards = JSON.parse(localStorage.getItem(boardsKey) ?? 'null') ?? boards;
  if (!document.cookie.includes(browserCookie)) sessionStorage.removeItem(placeKey);
  place = JSON.parse(sessionStorage.getItem(placeKey) ?? 'null') ?? place;
  place = {...noLogin, ...place, url: currentBoard().url};
  tabs = new BroadcastChannel(placeKey);
  tabs.onmessage = ({data}) => onTabMessage(data);
  tabs.postMessage(null);
}
