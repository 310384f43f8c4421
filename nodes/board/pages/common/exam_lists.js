// Lists of exams from the API. A node sends at most 1,000 rows, so a screen takes its counts from
// the reply's `counts` and says when rows are missing.

import {addTexts, tr} from './labels.js';
import {h, useReply} from './ui.js';


/** @typedef {import('./types').Row} Row */
/** @typedef {import('./link.js').Link} Link */
/** @typedef {{[urgency: string]: {[state: string]: number}}} Counts */
/**
 * `matching` is 0 if the list is cut and the node, of an older release, gives no total.
 * @typedef {{rows: Row[], isLoaded: boolean, isCut: boolean, matching: number, counts: Counts,
 *     reload: () => void}} ExamList
 */

addTexts({
  list_cut: [
    'LISTE INCOMPLÈTE : {0} examens affichés sur {1}, les plus urgents d’abord.',
    'INCOMPLETE LIST: {0} of {1} exams are shown, the most urgent first.'
  ],
  list_cut_uncounted: [
    'LISTE INCOMPLÈTE : seuls {0} examens sont affichés et comptés.',
    'INCOMPLETE LIST: only {0} exams are shown and counted.'
  ],
});

const finished = ['VALIDATED', 'DELIVERED', 'CLOSED', 'REFUSED', 'CANCELLED'];

/** @param {Row} row */
export const isFinished = (row) => finished.includes(row.state);

/**
 * Most urgent first, then by arrival.
 * @param {Row} a
 * @param {Row} b
 */
export function byUrgency(a, b) {
  return a.urgency.localeCompare(b.urgency) ||
      (a.received_at || '').localeCompare(b.received_at || '');
}

/**
 * @param {Row[]} rows
 * @returns {Counts}
 */
function countRows(rows) {
  /** @type {Counts} */
  const counts = {};
  for (const {urgency, state} of rows) {
    counts[urgency] = counts[urgency] || {};
    counts[urgency][state] = (counts[urgency][state] || 0) + 1;
  }
  return counts;
}

/**
 * How many exams match, listed or not.
 * @param {ExamList} list
 * @param {{urgency?: string, states?: string[]}} filter
 */
export function countOf(list, {urgency, states}) {
  return Object.entries(list.counts)
      .filter(([one]) => !urgency || one === urgency)
      .flatMap(([, byState]) => Object.entries(byState))
      .filter(([state]) => !states || states.includes(state))
      .reduce((sum, [, count]) => sum + count, 0);
}

/**
 * How many of the matching exams have no report yet, listed or not.
 * @param {ExamList} list
 */
export const countUnfinished = (list) => countOf(list, {}) - countOf(list, {states: finished});

/**
 * A list that follows the events, most urgent first.
 * @param {Link} link
 * @param {string} filter the API's `of`; empty: nothing is asked
 * @param {(event: import('./types').Event) => boolean} [concerns] the events that reload it
 * @returns {ExamList}
 */
export function useExamList(link, filter, concerns) {
  const path = (/** @type {string} */ of) => `exams?of=${encodeURIComponent(of)}&role=${link.role}`;
  const [reply, reload] = useReply(link, filter && path(filter), concerns);
  // A node of an older release cuts by age and may leave out a new P0.
  const isCutByAge = !!reply && reply.complete === false && !reply.counts && filter === 'open';
  const [vital] = useReply(link, isCutByAge ? path('p0') : '', concerns);
  return React.useMemo(() => {
    const listed = /** @type {Row[]} */ (reply ? reply.exams : []);
    const missing =
        /** @type {Row[]} */ (vital ? vital.exams : [])
            .filter((row) => !isFinished(row) && !listed.some((one) => one.exam === row.exam));
    const rows = listed.concat(missing).sort(byUrgency);
    const isCut = !!reply && reply.complete === false;
    return {
      rows,
      isLoaded: !!reply,
      isCut,
      matching: (reply && reply.matching) || (isCut ? 0 : rows.length),
      counts: (reply && reply.counts) || countRows(rows),
      reload
    };
  }, [reply, vital, reload]);
}

/**
 * Says that a list lacks rows; nothing if all are complete.
 * @param {{lists: ExamList[]}} props
 */
export function CutNote({lists}) {
  const list = lists.find((one) => one.isCut);
  if (!list) return null;
  return h(
      'p', {className: 'warn', 'data-region': 'list-cut'},
      tr(list.matching ? 'list_cut' : 'list_cut_uncounted', list.rows.length, list.matching));
}
