// The readers as the duty head sees them: who is available, and whom to ask for an exam.

import type {ExamState, ReaderRow, ReadersByFilter, ShiftRow} from '../common/api_types';
import {isOneOf} from '../common/states';
import type {Row} from '../common/types';
import type {Situation} from './situation';

const examStates: ExamState[] = ['READING', 'PRELIMINARY', 'OFFERED', 'SUSPENDED'];
const modes = ['free', 'rest', 'away', 'off'];
const soonMs = 3600000;

export const hasExam = (reader: ReaderRow) => isOneOf(reader.state, examStates);

/** Readers who have an exam come first, then the most available. */
export function byAvailability(a: ReaderRow, b: ReaderRow) {
  return modes.indexOf(a.state) - modes.indexOf(b.state) || a.reader.localeCompare(b.reader);
}

export function presentShift({roster}: Situation, {reader}: ReaderRow) {
  return roster.shifts.find((one) => one.reader === reader && one.state === 'present');
}

export const leavesSoon = (shift: ShiftRow, now: number) => Date.parse(shift.until) - now < soonMs;

/** How a reader would be asked, best first. `aside`: to set a less urgent exam aside. One who is away may be far. */
const approaches = ['free', 'rest', 'aside', 'away', 'busy'] as const;

export interface Candidate {
  reader: ReaderRow;
  approach: (typeof approaches)[number];
  /** The exam that the reader has now. */
  current: Row | undefined;
}

/** The routing filters that a reader passes, or that the duty head's choice overrides. */
export const overridableFilters = ['eligible', 'not_free', 'reserved'];

function candidateOf({room}: Situation, row: Row, reader: ReaderRow): Candidate {
  const current = room.rows.find(({exam}) => exam === reader.exam);
  const mayInterrupt = row.urgency === 'p0' && row.state === 'READY' && !!current && current.urgency >= 'p2';
  const approach = approaches.find((one) => one === reader.state) ?? (mayInterrupt ? 'aside' : 'busy');
  return {reader, approach, current};
}

/**
 * Who could read the exam, best first. Among those who are reading, the one who began last loses least.
 * @param eligibility undefined: the exam is not waiting, and every reader is a candidate
 */
export function candidatesFor(situation: Situation, row: Row, eligibility: ReadersByFilter | undefined) {
  const names = eligibility && overridableFilters.flatMap((filter) => eligibility[filter] ?? []);
  const since = ({reader}: Candidate) => situation.readingSince.get(reader.exam) ?? 0;
  return situation.readers
    .filter(({reader}) => !names || names.includes(reader))
    .map((reader) => candidateOf(situation, row, reader))
    .sort((a, b) => approaches.indexOf(a.approach) - approaches.indexOf(b.approach) || since(b) - since(a));
}

/**
 * The three to offer as buttons. Where several exams wait, each starts with another reader.
 * @param place the exam's position among the waiting ones
 */
export function shortlist(all: Candidate[], place: number, wasAsked: (one: Candidate) => boolean) {
  const reachable = all.filter((one) => one.approach !== 'busy');
  const first = place % (reachable.length || 1);
  return [...reachable.slice(first), ...reachable.slice(0, first)]
    .sort((a, b) => Number(wasAsked(a)) - Number(wasAsked(b)))
    .slice(0, 3);
}
