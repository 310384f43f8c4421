// Every typed text is a draft of one person, for one exam and one purpose. Components own no text:
// they look it up by that key at each render. A draft is saved on the board against the revision
// that it was based on, and keeps trying after its component is gone. This module serves one person
// only: shell/app.tsx reloads the page for the next.
//
// Where there are other boards, the page holds all of the person's drafts, and takes them along when it moves.

import {useEffect, useMemo} from 'react';

import {boardChanged, canMove, currentBoard, homeBoard, otherBoards, pause} from '../common/boards';
import {call, personalKey, randomId, type Refused} from '../common/link';
import {isMarked, loadMarks, mark} from '../common/marks';
import {Signal, useSignal} from '../common/signal';
import type {Me} from '../common/types';
import {
  boardKey,
  branchKey,
  copyKey,
  draftPath,
  endKey,
  hasEnded,
  sweep,
  type Listed,
  type Stored,
} from './copies';
import {
  combine,
  covers,
  isEarlier,
  valueOf,
  versionsOf,
  type Content,
  type Details,
  type Version,
} from './draft_versions';

// A copy in the browser of each draft that the board has not confirmed yet, so that text survives a
// reload while the board is down. It is encrypted with a key that the board gives only to its
// author, and removed as soon as the board has the text. Needs HTTPS or localhost.
// A page that can move also keeps its saved drafts, in sessionStorage, for a reload before the move.

const page = randomId();
const lockWaitMs = 300;
let key: CryptoKey | null = null;
let isOpen = false;
/** The newest write of each slot: an encryption that ends after a later write is dropped. */
const newest: Map<string, object> = new Map();

const prefix = () => personalKey('vigie.unsaved') + '.';
const savedPrefix = 'vigie.saved.';
const toHex = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
const fromHex = (hex: string) => Uint8Array.from(hex.match(/../g) || [], (pair) => parseInt(pair, 16));

/** @returns whether the browser has stored it */
async function stash(slot: string, entry: object, storage = localStorage): Promise<boolean> {
  if (!key) return false;
  newest.set(slot, entry);
  const iv = crypto.getRandomValues(new Uint8Array(12));
  const plain = new TextEncoder().encode(JSON.stringify(entry));
  const ciphertext = new Uint8Array(await crypto.subtle.encrypt({name: 'AES-GCM', iv}, key, plain));
  if (newest.get(slot) !== entry) return false;
  try {
    storage.setItem(slot, toHex(iv) + toHex(ciphertext));
    return true;
  } catch {
    return false; // the storage is full
  }
}

function unstash(slot: string, storage = localStorage) {
  if (newest.delete(slot)) storage.removeItem(slot);
}

async function decrypt(ciphertext: string | null, secret: CryptoKey): Promise<Stashed> {
  const bytes = fromHex(ciphertext || '');
  const plain = await crypto.subtle.decrypt(
    {name: 'AES-GCM', iv: bytes.slice(0, 12)},
    secret,
    bytes.slice(12),
  );
  return JSON.parse(new TextDecoder().decode(plain));
}

/** @param item its name in localStorage */
async function recoverUnsaved(item: string, secret: CryptoKey) {
  const {exam, purpose, revision, content} = await decrypt(localStorage.getItem(item), secret);
  const draft = draftOf(exam, purpose);
  const isNewer = !draft.content || (draft.isSaved() && draft.revision === revision);
  if (isNewer) draft.revision = revision;
  const known = isNewer ? null : draft.content;
  await draft.replace(known && !covers(content, known) ? combine(known, content) : content);
  localStorage.removeItem(item);
}

const savedItems = () => Object.keys(sessionStorage).filter((name) => name.startsWith(savedPrefix));

export function forgetSavedDrafts() {
  savedItems().forEach((item) => sessionStorage.removeItem(item));
}

async function recoverSaved(item: string, secret: CryptoKey) {
  const {exam, purpose, site, ...found} = await decrypt(sessionStorage.getItem(item), secret);
  const draft = draftOf(exam, purpose);
  newest.set(item, found);
  if (site === draft.site) return;
  draft.site = site;
  draft.adopt(found);
}

/** Enables the stash, and takes up what closed pages of the same person have left in it. */
async function openStash(hexKey: string | undefined) {
  if (isOpen || !hexKey || !crypto.subtle || !navigator.locks) return;
  isOpen = true;
  const secret = await crypto.subtle.importKey('raw', fromHex(hexKey), 'AES-GCM', false, [
    'encrypt',
    'decrypt',
  ]);
  key = secret;
  navigator.locks.request('vigie.page.' + page, () => new Promise(() => {}));
  await Promise.allSettled(savedItems().map((item) => recoverSaved(item, secret)));
  for (const item of Object.keys(localStorage).filter((name) => name.startsWith(prefix()))) {
    const owner = item.slice(prefix().length).split('.')[0];
    if (owner === page) continue;
    // The lock is granted once the owning page is closed; an open page saves its own text. An entry
    // that cannot be decrypted is under another key of this person, and stays.
    const recovered = navigator.locks
      .request('vigie.page.' + owner, () => recoverUnsaved(item, secret))
      .catch(() => {});
    await Promise.race([recovered, pause(lockWaitMs)]);
  }
}

const saveDelayMs = 300;
const retryDelayMs = 2000;
const listEveryMs = 15_000;
const noExam = 'new';
/** A tab that has saved a draft tells the others, or they would carry an old version. */
const tabs = new BroadcastChannel('vigie.drafts');

const drafts: Map<string, Draft> = new Map();
/** Emitted when the board's list of drafts has changed. */
export const draftsStored = new Signal();

/** The exams whose report's draft is about to be deleted, and so is not listed as unsent. */
export const beingSigned = new Set<string>();

export function whileSigning<T>(exam: string, signature: Promise<T>) {
  const deletionMs = 2000;
  const end = () => {
    beingSigned.delete(exam);
    draftsStored.emit();
  };
  beingSigned.add(exam);
  signature.then(() => setTimeout(end, deletionMs), end);
  return signature;
}

/** What the browser keeps of a draft. */
type Stashed = {exam: string; purpose: string; site: string; revision: number; content: Content};

export class Draft {
  readonly path: ReturnType<typeof draftPath>;
  readonly slot = `${prefix()}${page}.${drafts.size}`;
  readonly changed = new Signal();
  content: Content | null = null;
  /** What the board has; the draft is saved when this is the same object as `content`. */
  stored: Content | null = null;
  /** The last content of which the browser has an encrypted copy. */
  stashed: Content | null = null;
  /** The last content that was sent or thrown away. */
  cleared: Content = {};
  /** The board to which `stored` and `revision` refer. */
  site = currentBoard().site;
  /** Sent without a reply, so the board may have one of them. */
  unconfirmed: (Content | null)[] = [];
  /** The last content that came from another page. */
  adopted: Content | null = null;
  /** Until a moved draft is saved: what the old board has, its unedited copy here, and the marks to set. */
  move: {base: Content | null; copy: Content | null; keys: string[]} | null = null;
  error: Refused | null = null;
  revision = 0;
  branch = randomId();
  savedAt = '';
  isLoaded = false;
  timer = 0;
  /** One request at a time. */
  queue = Promise.resolve();

  constructor(
    readonly exam: string,
    readonly purpose: string,
  ) {
    this.path = draftPath(exam || noExam, purpose);
  }

  isSaved() {
    return this.content === this.stored;
  }

  /** Saves what is unsaved, or else takes what the board has. */
  sync() {
    clearTimeout(this.timer);
    this.timer = 0;
    this.queue = this.queue.then(async () => {
      try {
        await arrive();
        if (this.site !== currentBoard().site) this.carry();
        await (this.isSaved() ? this.load() : this.save());
        this.error = null;
        this.isLoaded = true;
        if (canMove()) this.recordSaved();
      } catch (error) {
        this.error = error as Refused;
      }
      if (this.isSaved()) unstash(this.slot);
      if (!this.isSaved() || !this.isLoaded || this.move)
        this.syncIn(this.error ? retryDelayMs : saveDelayMs);
      this.changed.emit();
    });
    return this.queue;
  }

  /** Makes it an unsaved draft of the current board. */
  carry() {
    const {site, revision, stored, move} = this;
    const isEdited = !this.isSaved() && this.content !== move?.copy;
    const left = [stored, ...this.unconfirmed.splice(0)].filter(Boolean);
    const keys = [...(move?.keys ?? []), ...left.map((content) => copyKey(site, {content, revision}))];
    const isWanted = isEdited || !hasEnded(this.content);
    const content =
      this.content && isWanted ? {...this.content, carried: `${site} ${revision || randomId()}`} : null;
    this.move = {base: move?.base ?? stored, copy: isEdited ? null : content, keys};
    this.site = currentBoard().site;
    this.stored = null;
    this.revision = 0;
    this.replace(content);
  }

  /** Takes over what an earlier page has left at another board. */
  collect(site: string, found: Stored) {
    const carried = `${site} ${found.revision}`;
    const theirs = {...found.content, carried};
    const left = copyKey(site, found);
    this.move ??= {base: null, copy: theirs, keys: []};
    if (!this.move.keys.includes(left) && !hasEnded(theirs)) {
      const mine = this.content;
      const isNewer = !mine || (covers(theirs, mine) && !covers(mine, theirs));
      this.adopted = theirs;
      // Saved again even if it gains nothing: a page at the other board may have marked this copy.
      this.replace(isNewer ? theirs : {...combine(mine, theirs), carried});
    }
    this.move.keys.push(left);
    this.sync();
  }

  recordSaved() {
    const {exam, purpose, site, revision, stored: content} = this;
    if (content) stash(savedPrefix + this.path, {exam, purpose, site, revision, content}, sessionStorage);
    else unstash(savedPrefix + this.path, sessionStorage);
    if (!this.move || !this.isSaved()) return;
    mark(this.move.keys.filter((one) => one !== copyKey(site, {content, revision})));
    this.move = null;
  }

  syncIn(ms: number) {
    if (!this.timer) this.timer = window.setTimeout(() => this.sync(), ms);
  }

  async load() {
    const found = await call(this.path);
    if (!this.isSaved() || found.revision === this.revision) return;
    if (!found.content) collected.clear(); // a page at another board may have taken it
    if (this.content) {
      this.adopt(found);
    } else {
      this.reconcile(found);
    }
  }

  adopt(found: Stored) {
    // Where this tab's text is kept beside another tab's, it stays the one that is edited here.
    const others = found.content?.others ?? [];
    const mine = others.some((one) => one.branch === this.branch) && this.content;
    this.content = this.stored = mine ? combine({...mine, others: []}, found.content) : found.content;
    this.revision = found.revision;
    this.savedAt = found.kept_at || '';
    this.adopted = found.content;
    if (!mine) this.branch = randomId();
  }

  async save() {
    const {content} = this;
    if (this.unconfirmed.length < 4) this.unconfirmed.push(content);
    try {
      const answer = await call(
        `${this.path}&revision=${this.revision}`,
        content || undefined,
        content ? 'PUT' : 'DELETE',
      );
      this.stored = content;
      this.revision = answer.revision;
      this.savedAt = answer.kept_at || '';
      this.unconfirmed = [];
      draftsStored.emit();
      if (!canMove()) return;
      tabs.postMessage([this.exam, this.purpose]);
      if (!content && this.adopted?.report) mark([endKey(this.adopted)]);
    } catch (error) {
      const {code, body} = error as Refused;
      if (code !== 'stale' || !body.draft) throw error;
      this.reconcile(body.draft);
    }
  }

  /** @param found what another tab, or a request whose reply was lost, has stored */
  reconcile(found: Stored) {
    // Another tab may have carried the same draft, and edited it.
    const isOvertaken =
      found.content?.carried === this.content?.carried || covers(found.content, this.content);
    if (this.content && this.content === this.move?.copy && isOvertaken) return this.adopt(found);
    const known = [this.cleared, this.move?.base ?? {}];
    const isNews = versionsOf(found.content).some((one) => !known.some((own) => isEarlier(one, own)));
    if (!this.content && (isNews || !found.content)) return this.adopt(found);
    this.revision = found.revision;
    this.stored = found.content;
    if (this.content) this.replace(combine(this.content, isNews ? found.content : null));
  }

  async replace(content: Content | null) {
    this.content = content;
    this.syncIn(saveDelayMs);
    this.changed.emit();
    const {exam, purpose, site, revision} = this;
    if (!content) return unstash(this.slot);
    if (await stash(this.slot, {exam, purpose, site, revision, content})) this.stashed = content;
  }

  /**
   * Each text gets a new report id: sending it twice is one report, and an edited text is never
   * taken for a duplicate of the one before.
   * @param details stored beside it
   */
  edit(value: unknown, details?: Details) {
    const before = this.content || {};
    const own = typeof value === 'string' ? {text: value} : {value};
    const edit = (before.edit ?? 0) + 1;
    const seen = before.seen ?? details?.seen;
    this.replace({...before, ...details, ...own, seen, report: randomId(), branch: this.branch, edit});
  }

  /** Deletes this tab's version. Other tabs' versions stay: they were not sent. */
  clear() {
    const mayBeCopied = this.content?.branch === this.branch && isMarked(boardKey(this.site));
    if (mayBeCopied) mark([branchKey(this.branch)]);
    this.cleared = this.content || this.cleared;
    const {others, epoch, about} = this.content || {};
    this.branch = randomId();
    this.replace(others && others.length > 0 ? {others, epoch, about} : null);
    return this.sync();
  }

  /** @param version one of `others`, which the user has dealt with */
  dismiss(version: Version) {
    const content = {...this.content};
    content.others = (content.others || []).filter((one) => one !== version);
    this.replace(versionsOf(content).length > 0 ? content : null);
  }

  /** @param version one of `others`, which changes places with this tab's */
  swap(version: Version) {
    const all = versionsOf(this.content).filter((one) => one !== version);
    this.content = {...this.content, others: all};
    this.branch = randomId();
    this.edit(valueOf(version));
  }
}

function draftOf(exam: string, purpose: string) {
  const name = `${exam} ${purpose}`;
  const draft = drafts.get(name) || new Draft(exam, purpose);
  drafts.set(name, draft);
  return draft;
}

/** Deletes a stored draft with all its versions. Refused if it has changed since `revision`. */
export async function discardDraft(exam: string, purpose: string, revision: number) {
  const draft = draftOf(exam, purpose);
  await call(`${draft.path}&revision=${revision}`, undefined, 'DELETE').finally(() => draftsStored.emit());
  if (canMove() && draft.stored?.report) mark([endKey(draft.stored)]);
  await draft.sync();
}

const listedDraft = ({exam, kind}: Listed) => draftOf(exam === noExam ? '' : exam, kind);
let arrival: Promise<unknown> | null = null;

/** Before the page uses a board's drafts, it deletes the obsolete ones. */
function arrive() {
  if (!canMove()) return null;
  arrival ??= loadMarks()
    .then(() => sweep(currentBoard().site))
    .then(
      () => draftsStored.emit(),
      (error) => {
        arrival = null;
        throw error;
      },
    );
  return arrival;
}

/** The other boards whose drafts the page has collected. */
const collected = new Set<string>();

/** Brings the page's drafts up to date, including those that no screen shows. */
async function refresh() {
  if (!canMove() || !isOpen) return;
  await arrive();
  const {drafts: all} = await call('drafts?kind=all');
  const revisions = new Map(all.map((one) => [listedDraft(one), one.revision]));
  const isOutdated = (one: Draft) =>
    one.site !== currentBoard().site || one.revision !== (revisions.get(one) ?? 0);
  await Promise.all([mark([]), ...[...drafts.values()].filter(isOutdated).map((draft) => draft.sync())]);
  await loadMarks();
  for (const draft of drafts.values()) if (draft.isSaved() && hasEnded(draft.content)) draft.replace(null);
  const used = otherBoards().filter(({site}) => isMarked(boardKey(site)) && !collected.has(site));
  const collecting = used.map(async (board) => {
    for (const found of await sweep(board.site, board)) listedDraft(found).collect(board.site, found);
    collected.add(board.site);
  });
  await Promise.all(collecting);
}

const tryRefresh = () => refresh().catch(() => {});
setInterval(tryRefresh, listEveryMs);
tabs.onmessage = ({data: [exam, purpose]}) => isOpen && canMove() && draftOf(exam, purpose).sync();
boardChanged.subscribe(() => {
  arrival = null;
  collected.clear();
  if (!canMove()) return;
  mark([homeBoard(), currentBoard()].map(({site}) => boardKey(site)));
  drafts.forEach((draft) => draft.sync());
  tryRefresh();
});

/** Takes up what earlier pages of this person have left. */
export async function restoreDrafts(me: Me) {
  await openStash(me.draft_key);
  tryRefresh();
}

const unsaved = () => [...drafts.values()].filter((draft) => !draft.isSaved());

/** Saves at once whatever is waiting. */
export function flushDrafts() {
  return Promise.all(unsaved().map((draft) => draft.sync()));
}

addEventListener('pagehide', flushDrafts);
addEventListener('beforeunload', (event) => {
  const wouldBeLost = unsaved().some((draft) => draft.content && draft.stashed !== draft.content);
  flushDrafts();
  if (wouldBeLost) event.preventDefault();
});

export type DraftHandle<T> = {
  value: T;
  isLoaded: boolean;
  source: Draft;
  set: (next: T | ((before: T) => T)) => void;
  clear: () => Promise<void>;
};

/**
 * The logged-in person's draft. Nothing is stored before the first set().
 * @param exam its number; empty for a form that has no exam yet
 * @param initial a string, or a form's JSON object
 * @param details stored beside the value
 */
export function useDraft<T>(
  exam: string,
  purpose: string,
  initial: T | (() => T),
  details?: Details,
): DraftHandle<T> {
  const source = draftOf(exam, purpose);
  useSignal(source.changed);
  const first = useMemo(() => (initial instanceof Function ? initial() : initial), [source, source.cleared]);
  useEffect(() => {
    const sync = () => {
      source.sync();
    };
    sync();
    addEventListener('focus', sync); // the user may come from another tab
    return () => removeEventListener('focus', sync);
  }, [source]);
  const current = () => (valueOf(source.content) === undefined ? first : (valueOf(source.content) as T));
  return {
    value: current(),
    isLoaded: source.isLoaded || !!source.content,
    source,
    set: (next) => source.edit(next instanceof Function ? next(current()) : next, details),
    clear: () => source.clear(),
  };
}
