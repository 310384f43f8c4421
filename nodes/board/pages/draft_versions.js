// The stored form of a draft, and how the versions of two tabs are combined without losing either.

/**
 * @typedef {{text?: string, value?: any, branch?: string, edit?: number}} Version text or value (a
 * form); branch: one run of edits in one tab; edit: counts them
 * @typedef {Version & {report?: string, others?: Version[], epoch?: import('./types').Epoch,
 * about?: string}} Content report: the id under which this very text is sent; others: other tabs'
 * versions
 */

/** @param {Version | null} version */
export function valueOf(version) {
  if (!version) return undefined;
  return version.text === undefined ? version.value : version.text;
}

/**
 * Its own version first, then the other tabs'.
 * @param {Content | null} content
 * @returns {Version[]}
 */
export function versionsOf(content) {
  if (!content) return [];
  const {text, value, branch, edit} = content;
  return [{text, value, branch, edit}, ...(content.others || [])].filter(
      (one) => valueOf(one) !== undefined);
}

/**
 * Whether `later` is `old`, or was edited from it in the same tab.
 * @param {Version} old
 * @param {Version} later
 */
export function isEarlier(old, later) {
  return !!old.branch && old.branch === later.branch && (old.edit || 0) <= (later.edit || 0);
}

/**
 * Whether `old` adds nothing to `kept`.
 * @param {Version} kept
 * @param {Version} old
 */
function supersedes(kept, old) {
  if (old.branch && old.branch === kept.branch) return isEarlier(old, kept);
  if (kept.text !== undefined && old.text !== undefined) return kept.text.includes(old.text);
  return JSON.stringify(valueOf(kept)) === JSON.stringify(valueOf(old));
}

/**
 * `mine`, with whatever `theirs` adds to it under `others`.
 * @param {Content} mine
 * @param {Content | null} theirs
 * @returns {Content}
 */
export function combine(mine, theirs) {
  /** @type {Version[]} */
  let others = [];
  for (const version of [...(mine.others || []), ...versionsOf(theirs)]) {
    if ([mine, ...others].some((kept) => supersedes(kept, version))) continue;
    others = others.filter((old) => !supersedes(version, old)).concat(version);
  }
  return Object.assign({}, mine, {others});
}
