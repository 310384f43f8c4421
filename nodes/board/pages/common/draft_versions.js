// The stored form of a draft, and how the versions of two tabs are combined without losing either.

/**
 * @typedef {object} Version
 * @property {string} [text]
 * @property {any} [value] of a form, in place of a text
 * @property {string} [branch] names one run of edits in one tab
 * @property {number} [edit] counts the edits
 */
/**
 * @typedef {object} Details
 * @property {string} [report] the id under which this very text is sent
 * @property {Version[]} [others] what other tabs wrote
 * @property {string} [about] the patient, for the list of drafts
 * @property {import('./types').Epoch} [epoch] of the reading for which a report was written
 * @property {number} [basis] the version of the report from which a correction started
 */
/** @typedef {Version & Details} Content */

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
