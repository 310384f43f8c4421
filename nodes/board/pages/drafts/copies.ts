// A page that moves leaves copies of its drafts at the old board, which may return when the page is gone.
// The page therefore marks them as obsolete in the user's "seen" set, which all boards share. A mark is a hash
// of random ids, never of a text.

import {callAt, type Board} from '../common/boards';
import {call} from '../common/link';
import {isMarked} from '../common/marks';
import type {Content} from './draft_versions';

/** A draft as a board has it. */
export interface Stored {
  revision: number;
  content: Content | null;
  kept_at?: string | null;
}
export type Listed = Stored & {exam: string; kind: string};

export const draftPath = (exam: string, kind: string) =>
  `drafts/${encodeURIComponent(exam)}?kind=${kind}` as const;
/** Another board has taken this copy over. An edit, or a return to this board, changes the key. */
export const copyKey = (site: string, {content, revision}: Stored) =>
  `left ${site} ${content?.carried} ${content?.report ?? revision}`;
/** This version was sent or deleted, but the page that wrote it may still hold it. */
export const endKey = (content: Content | null) => `ended ${content?.report}`;
/** The page that wrote this run of edits has sent or deleted it. */
export const branchKey = (branch?: string) => `ended branch ${branch}`;
export const hasEnded = (content: Content | null) =>
  !content?.others?.length && [endKey(content), branchKey(content?.branch)].some(isMarked);
/** The user has moved from or to this board, so it may have drafts. */
export const boardKey = (site: string) => `drafts at ${site}`;

/** Deletes a board's obsolete copies, by default the current board's. @returns its other drafts */
export async function sweep(site: string, board?: Board) {
  const all: Listed[] = (await (board ? callAt(board, 'drafts?kind=all') : call('drafts?kind=all'))).drafts;
  const obsolete = all.filter((one) => isMarked(copyKey(site, one)));
  for (const {exam, kind, revision} of obsolete) {
    const path = `${draftPath(exam, kind)}&revision=${revision}` as const;
    await (board ? callAt(board, path, undefined, 'DELETE') : call(path, undefined, 'DELETE'));
  }
  return all.filter((one) => !obsolete.includes(one));
}
