// Every typed text is a draft of one person, for one exam and one purpose. Components own no text:
// they look it up by that key at each render. A draft is saved on the board against the revision
// that it was based on, and keeps trying after its component is gone. This module serves one person
// only: shell/app.tsx reloads the page for the next.

import {useEffect, useMemo} from 'react';

import {call, personalKey, randomId, type Refused} from '../common/link';
import {Signal, useSignal} from '../common/signal';
import type {Me} from '../common/types';
import {
  combine,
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

const page = randomId();
const lockWaitMs = 300;
let key: CryptoKey | null = null;
let isOpen = false;
/** The newest write of each slot: an encryption that ends after a later write is dropped. */
const newest: Map<string, object> = new Map();

const prefix = () => personalKey('vigie.unsaved') + '.';
const toHex = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
const fromHex = (hex: string) => Uint8Array.from(hex.match(/../g) || [], (pair) => parseInt(pair, 16));

/** @returns whether the browser has stored it */
async function stash(slot: string, entry: object): Promise<boolean> {
  if (!key) return false;
  newest.set(slot, entry);
  const iv = crypto.getRandomValues(new Uint8Array(12));
  const plain = new TextEncoder().encode(JSON.stringify(entry));
  const sealed = new Uint8Array(await crypto.subtle.encrypt({name: 'AES-GCM', iv}, key, plain));
  if (newest.get(slot) !== entry) return false;
  try {
    localStorage.setItem(`${prefix()}${page}.${slot}`, toHex(iv) + toHex(sealed));
    return true;
  } catch (error) {
    return false; // the storage is full
  }
}

function unstash(slot: string) {
  if (newest.delete(slot)) localStorage.removeItem(`${prefix()}${page}.${slot}`);
}

/** @param item its name in localStorage */
async function recover<T>(item: string, secret: CryptoKey, restore: (entry: T) => Promise<void>) {
  const bytes = fromHex(localStorage.getItem(item) || '');
  const plain = await crypto.subtle.decrypt(
    {name: 'AES-GCM', iv: bytes.slice(0, 12)},
    secret,
    bytes.slice(12),
  );
  await restore(JSON.parse(new TextDecoder().decode(plain)));
  localStorage.removeItem(item);
}

/** Enables the stash, and hands over what closed pages of the same person have left in it. */
async function openStash<T>(hexKey: string | undefined, restore: (entry: T) => Promise<void>) {
  if (isOpen || !hexKey || !crypto.subtle || !navigator.locks) return;
  isOpen = true;
  const secret = await crypto.subtle.importKey('raw', fromHex(hexKey), 'AES-GCM', false, [
    'encrypt',
    'decrypt',
  ]);
  key = secret;
  navigator.locks.request('vigie.page.' + page, () => new Promise(() => {}));
  for (const item of Object.keys(localStorage).filter((name) => name.startsWith(prefix()))) {
    const owner = item.slice(prefix().length).split('.')[0];
    if (owner === page) continue;
    // The lock is granted once the owning page is closed; an open page saves its own text. An entry
    // that cannot be decrypted is under another key of this person, and stays.
    const recovered = navigator.locks
      .request('vigie.page.' + owner, () => recover(item, secret, restore))
      .catch(() => {});
    await Promise.race([recovered, new Promise((resolve) => setTimeout(resolve, lockWaitMs))]);
  }
}

const saveDelayMs = 300;
const retryDelayMs = 2000;
const noExam = 'new';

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

/** A draft as the board has it. */
interface Stored {
  revision: number;
  content: Content | null;
  kept_at?: string | null;
}

/** What the browser keeps of a draft that is not saved yet. */
type Stashed = {exam: string; purpose: string; revision: number; content: Content};

export class Draft {
  readonly path: string;
  readonly slot = String(drafts.size);
  readonly changed = new Signal();
  content: Content | null = null;
  /** What the board has; the draft is saved when this is the same object as `content`. */
  stored: Content | null = null;
  /** The last content of which the browser has an encrypted copy. */
  stashed: Content | null = null;
  /** The last content that was sent or thrown away. */
  cleared: Content = {};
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
    this.path = `drafts/${encodeURIComponent(exam || noExam)}?kind=${purpose}`;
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
        await (this.isSaved() ? this.load() : this.save());
        this.error = null;
        this.isLoaded = true;
      } catch (error) {
        this.error = error as Refused;
      }
      if (this.isSaved()) unstash(this.slot);
      if (!this.isSaved() || !this.isLoaded) this.syncIn(this.error ? retryDelayMs : saveDelayMs);
      this.changed.emit();
    });
    return this.queue;
  }

  syncIn(ms: number) {
    if (!this.timer) this.timer = window.setTimeout(() => this.sync(), ms);
  }

  async load() {
    const found = await call<Stored>(this.path);
    if (!this.isSaved() || found.revision === this.revision) return;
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
    if (!mine) this.branch = randomId();
  }

  async save() {
    const {content} = this;
    try {
      const answer = await call(
        `${this.path}&revision=${this.revision}`,
        content || undefined,
        content ? 'PUT' : 'DELETE',
      );
      this.stored = content;
      this.revision = answer.revision;
      this.savedAt = answer.kept_at || '';
      draftsStored.emit();
    } catch (error) {
      const {code, body} = error as Refused;
      if (code !== 'stale' || !body.draft) throw error;
      this.reconcile(body.draft);
    }
  }

  /** @param found what another tab, or a request whose reply was lost, has stored */
  reconcile(found: Stored) {
    const isNews = versionsOf(found.content).some((one) => !isEarlier(one, this.cleared));
    if (!this.content && (isNews || !found.content)) return this.adopt(found);
    this.revision = found.revision;
    this.stored = found.content;
    if (this.content) this.replace(combine(this.content, isNews ? found.content : null));
  }

  async replace(content: Content | null) {
    this.content = content;
    this.syncIn(saveDelayMs);
    this.changed.emit();
    const {exam, purpose, revision} = this;
    if (!content) return unstash(this.slot);
    if (await stash(this.slot, {exam, purpose, revision, content})) this.stashed = content;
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
  await draft.sync();
}

/** Takes up what an earlier page of this person could not save. */
export function restoreDrafts(me: Me) {
  return openStash<Stashed>(me.draft_key, async ({exam, purpose, revision, content}) => {
    const draft = draftOf(exam, purpose);
    if (!draft.content) draft.revision = revision;
    await draft.replace(draft.content ? combine(draft.content, content) : content);
  });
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
