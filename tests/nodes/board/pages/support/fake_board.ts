// Boards in memory, behind fetch() and WebSocket. They follow nodes/board/api as far as the page's transport and
// drafts need it, and can fail in the ways that real ones do.

import type {Service} from 'pages/common/board_ranking';
import type {Json} from 'pages/common/types';
import type {Listed} from 'pages/drafts/copies';

export interface Received {
  method: string;
  /** Behind /api/v1/, with its query. */
  path: string;
  body: Json;
  headers: Record<string, string>;
}

/** `request`, `reply`: the network loses it. Anything else is the code of a refusal. */
type Fault = 'request' | 'reply' | (string & {});

export const ticket = 'ticket-1';
export const holdsMs = 20_000;
const refusal = (code: string, more: Json = {}) => Response.json({code, text: code, ...more}, {status: 409});

export class FakeBoard {
  /** `down` refuses connections at once; `silent` never answers; `paused` answers after resume(). */
  state: Service | 'silent' | 'paused' = 'serving';
  readonly received: Received[] = [];
  readonly sockets = new Set<FakeSocket>();
  readonly drafts = new Map<string, Listed>();
  /** The replies of further routes, by path without its query. */
  readonly replies: Record<string, Json> = {};
  /** Added to each heartbeat's reply. */
  beat: Json = {};
  isLocked = false;
  takesTickets = true;
  private faults: {path: string; fault: Fault}[] = [];
  private revision = 0;
  private readonly queued: (() => void)[] = [];

  /** @param marks All boards share them. */
  constructor(
    readonly site: string,
    readonly url: string,
    private readonly marks: Set<string>,
  ) {}

  kill() {
    this.state = 'down';
    this.sockets.forEach((socket) => socket.close());
  }

  /** Ends a pause, and answers in order what has arrived during it. */
  resume() {
    this.state = 'serving';
    this.queued.splice(0).forEach((work) => work());
  }

  whenRunning(work: () => void) {
    if (this.state === 'paused') this.queued.push(work);
    else work();
  }

  /** The next requests whose paths start so meet these faults, one each. */
  fail(path: string, ...faults: Fault[]) {
    this.faults.push(...faults.map((fault) => ({path, fault})));
  }

  requestsTo(path: string) {
    return this.received.filter((one) => one.path.startsWith(path));
  }

  /** As another tab or workstation saves it. */
  storeDraft(exam: string, content: Json, kind = 'report') {
    this.drafts.set(`${exam} ${kind}`, {exam, kind, content, revision: ++this.revision});
  }

  draft(exam: string, kind = 'report') {
    return this.drafts.get(`${exam} ${kind}`)?.content;
  }

  async fetch(url: URL, {method = 'GET', body, headers = {}, signal}: RequestInit) {
    signal?.throwIfAborted();
    if (this.state === 'silent' || this.state === 'paused') {
      await new Promise<void>((resolve, reject) => {
        signal?.addEventListener('abort', reject);
        if (this.state === 'paused') this.queued.push(resolve);
      });
    }
    if (this.state === 'down') throw new TypeError('connection refused');
    if (url.pathname === '/readyz') {
      const {state} = this;
      return Response.json({has_node: true, has_leader: state === 'serving', works_alone: state === 'alone'});
    }
    const path = url.pathname.replace('/api/v1/', '') + url.search;
    const at = this.faults.findIndex((one) => path.startsWith(one.path));
    const fault = at < 0 ? '' : this.faults.splice(at, 1)[0].fault;
    if (fault === 'request') throw new TypeError('request lost');
    const request = {method, path, body: body && JSON.parse(body as string), headers} as Received;
    this.received.push(request);
    if (fault && fault !== 'reply') return refusal(fault);
    const response = this.answer(request, url.searchParams);
    if (fault) throw new TypeError('reply lost');
    return response;
  }

  private answer(request: Received, query: URLSearchParams) {
    const {method, body, headers} = request;
    const [path] = request.path.split('?');
    if (path === 'resume') {
      if (!this.takesTickets || body.ticket !== ticket) return refusal('log_in', {why: 'bad_ticket'});
      return Response.json({login: 'secret-' + this.site});
    }
    // The cookie goes only to the page's own board.
    if (this.url && headers['X-Vigie-Login'] !== 'secret-' + this.site) return refusal('log_in');
    if (path === 'lock' || path === 'unlock') this.isLocked = path === 'lock';
    else if (this.isLocked) return refusal('locked');
    if (path === 'seen' && method === 'POST') body.marks.forEach((one: string) => this.marks.add(one));
    if (path === 'seen') return Response.json({marks: [...this.marks]});
    if (path === 'drafts') return Response.json({drafts: [...this.drafts.values()]});
    if (path.startsWith('drafts/')) return this.answerDraft(request, path.slice('drafts/'.length), query);
    return Response.json(this.replies[path] ?? {code: 'ok'});
  }

  /** As nodes/board/store/drafts.cpp: a change must name the stored revision, unless it changes nothing. */
  private answerDraft({method, body}: Received, exam: string, query: URLSearchParams) {
    const kind = query.get('kind') ?? 'report';
    const stored = () => this.drafts.get(`${exam} ${kind}`) ?? {exam, kind, revision: 0, content: null};
    const isSame = JSON.stringify(body ?? null) === JSON.stringify(stored().content);
    if (method === 'GET' || isSame) return Response.json(stored());
    if (Number(query.get('revision')) !== stored().revision) return refusal('stale', {draft: stored()});
    if (method === 'PUT') this.storeDraft(exam, body, kind);
    else this.drafts.delete(`${exam} ${kind}`);
    return Response.json(stored());
  }
}

export class FakeSocket {
  static readonly CONNECTING = 0;
  static readonly OPEN = 1;
  static readonly CLOSED = 3;
  readyState: number = FakeSocket.CONNECTING;
  onopen = () => {};
  onclose = () => {};
  onmessage: (event: {data: string}) => void = () => {};

  constructor(
    private readonly board: FakeBoard,
    readonly url: URL,
  ) {
    const connect = () => {
      if (board.state === 'down') this.close();
      if (board.state === 'silent' || this.readyState !== FakeSocket.CONNECTING) return;
      this.readyState = FakeSocket.OPEN;
      board.sockets.add(this);
      this.deliver({op: 'attached', site: board.site});
      this.onopen();
    };
    setTimeout(() => board.whenRunning(connect));
  }

  /** From the board to the page. */
  deliver(message: Json) {
    this.board.whenRunning(() => {
      const isThrough = this.readyState === FakeSocket.OPEN && this.board.state !== 'silent';
      if (isThrough) this.onmessage({data: JSON.stringify(message)});
    });
  }

  send(text: string) {
    this.board.whenRunning(() => this.answerHeartbeat(JSON.parse(text)));
  }

  private answerHeartbeat({mark}: Json) {
    const {state, isLocked, beat} = this.board;
    setTimeout(() => {
      const local = state === 'alone' ? {is_active: true} : null;
      this.deliver({op: 'majority', has_leader: state === 'serving', local});
      this.deliver({op: 'beat', mark, now: new Date(), locked: isLocked, holds_ms: holdsMs, ...beat});
    });
  }

  close() {
    if (this.readyState === FakeSocket.CLOSED) return;
    this.readyState = FakeSocket.CLOSED;
    this.board.sockets.delete(this);
    setTimeout(() => this.onclose());
  }
}
