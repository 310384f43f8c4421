// Lists of exams from the API. A node sends at most 1,000 rows, so a screen takes its counts from
// the reply's `counts` and says when rows are missing.

import {useMemo} from 'react';

import type {ExamState} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useReply} from '../common/queries';
import type {Event, Row} from '../common/types';

export type Counts = {[urgency: string]: Partial<Record<ExamState, number>>};

export type ExamList = {
  rows: Row[];
  isLoaded: boolean;
  /** By performance.now(). */
  loadedAt: number;
  isCut: boolean;
  matching: number;
  counts: Counts;
  reload: () => void;
};

const texts = addTexts({
  list_cut: [
    'LISTE INCOMPLÈTE : {0} examens affichés sur {1}, les plus urgents d’abord.',
    'INCOMPLETE LIST: {0} of {1} exams are shown, the most urgent first.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const finished: ExamState[] = ['VALIDATED', 'DELIVERED', 'CLOSED', 'REFUSED', 'CANCELLED'];

export const isFinished = (row: Pick<Row, 'state'>) => finished.includes(row.state);

/** Most urgent first, then by arrival. */
export function byUrgency(a: Row, b: Row) {
  return (
    Number(!!a.idle_since) - Number(!!b.idle_since) ||
    waitingUrgency(a).localeCompare(waitingUrgency(b)) ||
    (a.received_at || '').localeCompare(b.received_at || '')
  );
}

/** A request for a vital procedure ranks as a P0 until it has its protocol. */
export function waitingUrgency({urgency, state, flags}: Row) {
  return state !== 'HELD' && flags?.includes('vital_procedure') ? 'p0' : urgency;
}

/** A list that joins the shared and a local room has no counts. */
function countRows(rows: Row[]): Counts {
  const counts: Counts = {};
  for (const {urgency, state} of rows) {
    counts[urgency] = counts[urgency] || {};
    counts[urgency][state] = (counts[urgency][state] || 0) + 1;
  }
  return counts;
}

/** How many exams match, listed or not. */
export function countOf(list: ExamList, {urgency, states}: {urgency?: string; states?: ExamState[]}) {
  return Object.entries(list.counts)
    .filter(([one]) => !urgency || one === urgency)
    .flatMap(([, byState]) => Object.entries(byState))
    .filter(([state]) => !states || states.includes(state as ExamState))
    .reduce((sum, [, count]) => sum + count, 0);
}

/** How many of the matching exams have no report yet, listed or not. */
export const countUnfinished = (list: ExamList) => countOf(list, {}) - countOf(list, {states: finished});

/**
 * A list that follows the events, most urgent first.
 * @param filter the API's `of`, or `all`; empty: nothing is asked
 * @param concerns the events that reload it
 * @param room while the centre works alone; the default is the room that the screen shows
 */
export function useExamList(
  link: Link,
  filter: string,
  concerns?: (event: Event) => boolean,
  room?: 'shared' | 'local',
): ExamList {
  const of = encodeURIComponent(filter === 'all' ? '' : filter);
  const path = `exams?of=${of}&role=${link.role}${room ? '&room=' + room : ''}` as const;
  const [reply, reload] = useReply(link, filter && path, concerns);
  return useMemo(
    () => ({
      rows: [...(reply?.exams ?? [])].sort(byUrgency),
      isLoaded: !!reply,
      loadedAt: performance.now(),
      isCut: reply?.complete === false,
      matching: reply?.matching ?? 0,
      counts: reply?.counts ?? countRows(reply?.exams ?? []),
      reload,
    }),
    [reply, reload],
  );
}

/** Says that a list lacks rows; nothing if all are complete. */
export function CutNote({lists}: {lists: ExamList[]}) {
  const list = lists.find((one) => one.isCut);
  if (!list) return null;
  return (
    <p className="warn" data-region="list-cut">
      {tr('list_cut', list.rows.length, list.matching)}
    </p>
  );
}
