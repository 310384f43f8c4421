// What a screen takes from the last known shared room while its centre works alone. Pure.

import type {ExamState} from '../common/api_types';
import {tr} from '../common/labels';
import type {Row} from '../common/types';
import {byUrgency, waitingUrgency} from '../exam/lists';
import './labels';

const taken: ExamState[] = [
  'READING',
  'PRELIMINARY',
  'VALIDATED',
  'DELIVERED',
  'CLOSED',
  'REFUSED',
  'CANCELLED',
];

/** A local copy stands for its original, unless the original has a critical result to acknowledge. */
export function withSharedRows(local: Row[], shared: Row[]) {
  if (shared.length === 0) return local;
  const known = new Set(local.flatMap((row) => [row.exam, row.shared_exam]));
  const listed = new Set(local.map((row) => row.exam));
  const isStoredLocally = (row: Row) =>
    !known.has(row.exam) || (row.flags.includes('critical') && !listed.has(row.exam));
  return [...local, ...shared.filter(isStoredLocally)].sort(byUrgency);
}

/**
 * The P0 and P1 exams that the local room offers to nobody: shared ones that had no reader at the cut and
 * have no local copy, and local ones whose transfer a second cut has interrupted.
 */
export function urgentWaiting(shared: Row[], local: Row[]) {
  const copied = new Set(local.map((row) => row.shared_exam));
  const listed = new Set(local.map((row) => row.exam));
  return [
    ...shared.filter((row) => !copied.has(row.exam) && !listed.has(row.exam)),
    ...local.filter((row) => row.flags.includes('moved')),
  ].filter((row) => waitingUrgency(row) <= 'p1' && !taken.includes(row.state));
}

/** "1 P0, 2 P1 sans lecteur"; empty for none. */
export function urgentText(rows: Row[]) {
  const counts = ['p0', 'p1'].flatMap((urgency) => {
    const {length} = rows.filter((row) => waitingUrgency(row) === urgency);
    return length > 0 ? [`${length} ${urgency.toUpperCase()}`] : [];
  });
  return counts.length > 0 ? tr('local_shared_urgent', counts.join(', ')) : '';
}
