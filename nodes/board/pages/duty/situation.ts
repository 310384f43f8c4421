// What the duty screen knows, and the figures that follow from it.

import type {
  Duty,
  ExamState,
  Incidents,
  Outstanding,
  ReaderRow,
  ReadersByFilter,
  Roster,
  Status,
  Urgency,
} from '../common/api_types';
import type {Directory, Me, Row, Task} from '../common/types';
import {countOf, waitingUrgency, type ExamList} from '../exam/lists';
import {causesOf, waitOf, type Cause} from '../waits/causes';

export interface Situation {
  me: Pick<Me, 'person' | 'site' | 'roles'>;
  role: string;
  now: number;
  /** False while the screen does not follow the federation. */
  isLive: boolean;
  directory: Directory | null;
  sites: Status['sites'];
  duty: Duty;
  outstanding: Outstanding[];
  /** The log index of `outstanding`. */
  asOf: number;
  /** The user is the duty head. */
  heads: boolean;
  /** The exams without a report. Its rows may be only the most urgent ones. */
  room: ExamList;
  /** The exams that have a task. */
  tasks: Row[];
  /** The open exams, and all others with a task or a due wait. */
  exams: Row[];
  readers: ReaderRow[];
  roster: Pick<Roster, 'binds' | 'shifts' | 'understaffed'>;
  incidents: Partial<Incidents>;
  /** When the reading began, by exam. */
  readingSince: Map<string, number>;
  /** Which readers could read a waiting exam, and what excludes the others; by exam. */
  eligibility: Map<string, ReadersByFilter>;
}

const waitingStates: ExamState[] = ['READY', 'OFFERED'];
const readingStates: ExamState[] = ['READING', 'PRELIMINARY'];
const nearTargetShare = 0.6;

export const isUndecided = (row: Row) => row.state === 'REQUESTED' || row.state === 'IN_REGULATION';
export const isBeingRead = (row: Row) => readingStates.includes(row.state);
export const hasTask = (row: Row, kind: string) => row.tasks.some((one) => one.task === kind);
export const waitingSince = (row: Row) => Date.parse(row.ready_at || row.received_at);
/** The requests whose wait for a decision has reached the duty head. */
export const lateRequests = ({exams}: Situation) =>
  exams.filter((row) => (waitOf(row, 'regulator') ?? waitOf(row, 'protocol'))?.alert);

/** The exams of this urgency with a step that has escalated to the duty head. */
export function lateExams({exams}: Situation, urgency: Urgency) {
  const isLate = ({wait, task}: Cause) => !task && wait?.stage !== 'owner';
  return exams.filter((row) => row.urgency === urgency && causesOf(row).some(isLate));
}

export const centreOf = ({directory}: Situation, name?: string) =>
  directory?.sites.find((one) => one.name === name);
export const hospitalOf = ({directory}: Situation, name?: string) =>
  directory?.establishments.find((one) => one.name === name);

/** In milliseconds; 0 until the directory has arrived. */
function targetOf(directory: Directory | null, urgency: Urgency) {
  return Number(directory?.rules?.[`target_${urgency}`] ?? 0);
}

export interface Standing {
  waiting: number;
  beingRead: number;
  /** Exams that are not ready for a reader yet. */
  upstream: number;
  oldestMs: number;
  targetMs: number;
  /** Not all waiting exams are listed, so an older one may exist. */
  isPartial: boolean;
  verdict: 'ok' | 'tight' | 'late' | 'unlisted' | 'requested' | 'regulation';
}

/** How the exams of one urgency stand against their target. */
export function standingOf(situation: Situation, urgency: Urgency): Standing {
  const {room, directory, now, isLive} = situation;
  const listed = room.rows.filter((row) => row.urgency === urgency && waitingStates.includes(row.state));
  const oldestMs = Math.max(0, ...listed.map((row) => now - waitingSince(row)));
  const targetMs = targetOf(directory, urgency);
  const tightFrom = urgency === 'p0' ? 0 : targetMs * nearTargetShare; // a P0 should not wait at all
  const isOverdue = lateRequests(situation).some((row) => row.urgency === urgency);
  const undecided = countOf(room, {urgency, states: ['REQUESTED', 'IN_REGULATION']});
  const otherwise = isOverdue ? 'regulation' : undecided > 0 ? 'requested' : 'ok';
  const hasLateStep = lateExams(situation, urgency).some((row) => !isUndecided(row));
  const ofQueue = !targetMs || oldestMs <= tightFrom ? otherwise : oldestMs < targetMs ? 'tight' : 'late';
  const verdict = hasLateStep ? 'late' : ofQueue;
  const waiting = countOf(room, {urgency, states: waitingStates});
  const isPartial = waiting > listed.length;
  return {
    waiting,
    beingRead: countOf(room, {urgency, states: [...readingStates, 'SUSPENDED']}),
    upstream: countOf(room, {
      urgency,
      states: ['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO', 'PROTOCOLLED', 'ACQUIRING', 'HELD'],
    }),
    oldestMs,
    targetMs,
    isPartial,
    verdict: (isPartial || !isLive) && verdict !== 'late' ? 'unlisted' : verdict,
  };
}

/** Without the rows that the screen's own exams and tasks already show. */
export function unlistedOutstanding({outstanding, room, tasks}: Situation) {
  const isChange = ({task, alert}: Task) => !!alert && (task === 'ack_change' || task === 'review_change');
  return outstanding.filter(({kind, exam}) => {
    if (kind === 'local_wait') return !room.rows.some((row) => row.exam === exam);
    return kind !== 'side_changed' || !tasks.some((row) => row.exam === exam && row.tasks.some(isChange));
  });
}

/** The P0 exams: without a reader, offered, and all others. `oldestMs` is null if none of the first is listed. */
export function vitalsOf(situation: Situation) {
  const {room, now} = situation;
  const local = unlistedOutstanding(situation).filter(
    (one) => one.kind === 'local_wait' && one.urgency === 'p0',
  );
  const count = (states?: ExamState[]) => countOf(room, {urgency: 'p0', states});
  const listed = room.rows.filter((row) => row.urgency === 'p0' && row.state === 'READY');
  const times = [...listed.map(waitingSince), ...local.map((one) => Date.parse(one.since))];
  const unregulated = room.rows.filter((row) => row.urgency !== 'p0' && waitingUrgency(row) === 'p0');
  const waiting = count(['READY']);
  const offered = count(['OFFERED']);
  return {
    waiting: waiting + local.length,
    oldestMs: times.length ? Math.max(0, now - Math.min(...times)) : null,
    offered,
    others: count() - waiting - offered + unregulated.length,
  };
}

export const isOfferedDuty = ({duty, me}: Situation) => String(duty.offered_to_id) === me.person;

/** How long it is until the duty of an unreachable head may be taken, in milliseconds. */
export function untilSuccession({duty, directory, now}: Situation) {
  if (!duty.lost_since) return Infinity;
  return Date.parse(duty.lost_since) + Number(directory?.rules?.duty_succession ?? 0) - now;
}

/** The duty is free, offered to the user, or its head has been unreachable for long. */
export function mayTakeDuty(situation: Situation) {
  const {role, heads, duty} = situation;
  if (role !== 'duty_head' || heads) return false;
  return !duty.head_id || isOfferedDuty(situation) || untilSuccession(situation) <= 0;
}

/** The duty head manages every centre, and a site lead their own. */
export function mayManage({heads, role, me}: Situation, site: string) {
  return heads || (role === 'site_lead' && site === me.site);
}
