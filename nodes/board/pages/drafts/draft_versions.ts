// The stored form of a draft, and how the versions of two tabs are combined without losing either.

import type {Epoch} from '../common/types';

export interface Version {
  text?: string;
  /** of a form, in place of a text */
  value?: unknown;
  /** names one run of edits in one tab */
  branch?: string;
  /** counts the edits */
  edit?: number;
}

export interface Details {
  /** the id under which this very text is sent */
  report?: string;
  /** what other tabs wrote */
  others?: Version[];
  /** the patient, for the list of drafts */
  about?: string;
  /** of the reading for which a report was written */
  epoch?: Epoch;
  /** the version of the report from which a correction started */
  basis?: number;
  /** the index of the text under review from which a reviewer started */
  countersigns?: number;
  /** the revision of the request when the text was begun */
  seen?: number;
  /** the author's choice in the read-back */
  critical?: {isOn?: boolean; code?: string};
  /** the options that were chosen in a dialog */
  choices?: Record<string, string>;
  /** the board and revision from which it last moved */
  carried?: string;
}

export type Content = Version & Details;

export function valueOf(version: Version | null) {
  if (!version) return undefined;
  return version.text === undefined ? version.value : version.text;
}

/** Its own version first, then the other tabs'. */
export function versionsOf(content: Content | null): Version[] {
  if (!content) return [];
  const {text, value, branch, edit} = content;
  return [{text, value, branch, edit}, ...(content.others || [])].filter((one) => valueOf(one) !== undefined);
}

/** Whether `later` is `old`, or was edited from it in the same tab. */
export function isEarlier(old: Version, later: Version) {
  return !!old.branch && old.branch === later.branch && (old.edit || 0) <= (later.edit || 0);
}

/** Whether `old` adds nothing to `kept`. */
function supersedes(kept: Version, old: Version) {
  if (old.branch && old.branch === kept.branch) return isEarlier(old, kept);
  if (kept.text !== undefined && old.text !== undefined) return kept.text.includes(old.text);
  return JSON.stringify(valueOf(kept)) === JSON.stringify(valueOf(old));
}

/** Whether `old` has no version that `kept` lacks. */
export function covers(kept: Content | null, old: Content | null) {
  return versionsOf(old).every((version) => versionsOf(kept).some((one) => supersedes(one, version)));
}

/** `mine`, with whatever `theirs` adds to it under `others`. */
export function combine(mine: Content, theirs: Content | null): Content {
  let others: Version[] = [];
  for (const version of [...(mine.others || []), ...versionsOf(theirs)]) {
    if ([mine, ...others].some((kept) => supersedes(kept, version))) continue;
    others = others.filter((old) => !supersedes(version, old)).concat(version);
  }
  return {...mine, others};
}
