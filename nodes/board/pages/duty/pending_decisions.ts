// Builds the duty head's list of pending decisions, most urgent first.

import type {
  CentreStatus,
  DeliveryIncident,
  ExamState,
  Outstanding,
  Roster,
  ShiftRow,
  Urgency,
} from '../common/api_types';
import {urgencies} from '../common/states';
import type {Row, Task} from '../common/types';
import {isFinished} from '../exam/lists';
import {
  deadlineOf,
  hasTask,
  isRegulationOverdue,
  mayTakeDuty,
  regulationMs,
  unlistedOutstanding,
  waitingSince,
  type Situation,
} from './situation';

type ExamTrouble = 'p0' | 'unregulated' | 'cancel' | 'nobody' | 'overdue' | 'regulation' | 'unanswered';
type IncidentKind = 'centres' | 'deliveries' | 'kept' | 'parked' | 'images';

export interface Incident {
  /** Tells it from the other incidents of its kind. */
  key: string;
  exams: string[];
  since?: string;
  urgency?: Urgency;
  site?: string;
  serviceProblem?: CentreStatus['service_problem'];
  isDraining?: boolean;
  establishment?: string;
  author?: string;
  deliveries?: DeliveryIncident[];
}

type Subject =
  | {kind: 'duty'}
  | {kind: ExamTrouble | 'late_report'; row: Row}
  | {kind: 'task'; row: Row; task: Task}
  | {kind: IncidentKind; incident: Incident}
  | {kind: Outstanding['kind']; outstanding: Outstanding}
  | {kind: 'absent'; shift: ShiftRow}
  | {kind: 'understaffed'; shortage: Roster['understaffed'][number]};

/** The most urgent has rank 0. */
type Ranked = Subject & {id: string; rank: number; since: number};

/** `group` is the key of its title, and `place` its position among the decisions of that group. */
export type Decision = Ranked & {group: string; place: number};

export type ExamDecision = Extract<Decision, {row: Row}>;

/** A decision of this rank or lower is never folded away. */
const vitalRank = 1;
/** A task of this rank or lower sounds again each minute. */
const pressingRank = 3;
const shownPerGroup = 3;

const attendedStates: ExamState[] = ['READING', 'PRELIMINARY', 'HELD', 'SUSPENDED'];
const regulationStates: ExamState[] = ['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO'];
const pressingTasks = [
  'critical_result',
  'call_reader',
  'new_report',
  'urgency_asked',
  'review_change',
  'ack_change',
  'ai_result',
  'phone_hospital',
  'settle_late',
  'local_conflict',
  'refused_message',
];
/** Support handles these one by one. The others see one incident for each hospital. */
const deliveryTasks = ['undelivered', 'call_hospital'];

/** No connected reader may read it, whether free or not. */
function hasNoReader({eligibility}: Situation, row: Row) {
  const readers = row.state === 'READY' && eligibility.get(row.exam);
  return !!readers && !readers.eligible && !readers.not_free && !readers.reserved;
}

/** What is wrong with an exam that has no report, and its rank. */
function troubleOf(situation: Situation, row: Row): [ExamTrouble, number] | null {
  const {now, directory} = situation;
  const isVital = row.urgency === 'p0';
  const isAskedVital = isVital || row.flags.includes('urgency_lowered');
  const isUnregulated =
    regulationStates.includes(row.state) && now - Date.parse(row.received_at) > regulationMs;
  const place = urgencies.indexOf(row.urgency);
  if (isVital && row.state === 'READY') return ['p0', 0];
  if (isAskedVital && isUnregulated) return ['unregulated', vitalRank];
  if (row.flags.includes('cancel_asked')) return ['cancel', 4];
  if (hasNoReader(situation, row)) return ['nobody', 5 + place];
  if (deadlineOf(row, directory) < now && !attendedStates.includes(row.state)) return ['overdue', 6 + place];
  if (isRegulationOverdue(row, now)) return ['regulation', 6 + place];
  const answerMs = Number(directory?.rules?.info_reminder ?? Infinity) * 3; // the room's second reminder
  if (row.state === 'NEEDS_INFO' && now - waitingSince(row) > answerMs) return ['unanswered', 7 + place];
  return null;
}

function ofExams(situation: Situation): Ranked[] {
  const decision = (kind: ExamTrouble | 'late_report', rank: number, row: Row): Ranked => ({
    id: kind + row.exam,
    kind,
    rank,
    since: waitingSince(row),
    row,
  });
  const troubled = situation.room.rows.flatMap((row) => {
    const trouble = !isFinished(row) && troubleOf(situation, row);
    return trouble ? [decision(...trouble, row)] : [];
  });
  const late = situation.lateReports.filter((row) => !hasTask(row, 'settle_late'));
  return [...troubled, ...late.map((row) => decision('late_report', pressingRank, row))];
}

function rankOf(task: Task) {
  if (task.alert === 'alarm') return vitalRank;
  if (pressingTasks.includes(task.task)) return pressingRank;
  return task.owner === 'duty_head' ? 8 : 10;
}

function ofTasks({role, incidents, tasks}: Situation): Ranked[] {
  const incidentExams = new Set(role === 'support' ? [] : incidents.deliveries?.map((one) => one.exam));
  return tasks.flatMap((row) =>
    row.tasks
      .filter((task) => task.alert && !(incidentExams.has(row.exam) && deliveryTasks.includes(task.task)))
      .map((task) => ({
        id: task.task + row.exam,
        kind: 'task' as const,
        rank: rankOf(task),
        since: Date.parse(task.due_at),
        row,
        task,
      })),
  );
}

/** One incident for each hospital that gets no reports: it takes one call, however many they are. */
function byHospital(deliveries: DeliveryIncident[]): Incident[] {
  const least = <T extends string>(a: T | undefined, b: T | undefined) => (a && (!b || a < b) ? a : b);
  const all = new Map<string, Incident>();
  for (const row of deliveries) {
    const {establishment, exam, urgency, since} = row;
    const known = all.get(establishment);
    all.set(establishment, {
      key: establishment,
      establishment,
      exams: [...new Set([...(known?.exams ?? []), exam])],
      urgency: least(known?.urgency, urgency),
      since: least(known?.since, since),
      deliveries: [...(known?.deliveries ?? []), row],
    });
  }
  return [...all.values()];
}

function centreIncidents({sites, incidents}: Situation): Incident[] {
  const stopped = sites.filter((one) => !one.in_service && one.wanted !== 'removed');
  const draining = (incidents.centres ?? []).filter(
    (centre) => centre.draining && !stopped.some((one) => one.site === centre.site),
  );
  return [
    ...stopped.map(({site, service_problem}) => ({
      key: site,
      exams: [],
      site,
      serviceProblem: service_problem,
    })),
    ...draining.map(({site}) => ({key: site, exams: [], site, isDraining: true})),
  ];
}

/** @param tasks an undelivered report that is among them is no incident besides */
function ofIncidents(situation: Situation, tasks: Ranked[]): Ranked[] {
  const {deliveries = [], kept = [], parked = [], images = []} = situation.incidents;
  const asTask = new Set(
    tasks.flatMap((one) =>
      one.kind === 'task' && deliveryTasks.includes(one.task.task) ? [one.row.exam] : [],
    ),
  );
  const lists: [IncidentKind, number, Incident[]][] = [
    ['centres', 2, centreIncidents(situation)],
    ['deliveries', 9, byHospital(deliveries.filter(({exam}) => !asTask.has(exam)))],
    [
      'kept',
      11,
      kept.map(({exam, author, establishment, since, urgency}) => ({
        key: exam + since,
        exams: [exam],
        author,
        establishment,
        since,
        urgency: urgencies.find((one) => one === urgency),
      })),
    ],
    [
      'parked',
      11,
      parked.map(({exam, report, author, at}) => ({key: report, exams: [exam], author, since: at})),
    ],
    [
      'images',
      12,
      images.map(({exam, establishment, since}) => ({key: exam, exams: [exam], establishment, since})),
    ],
  ];
  return lists.flatMap(([kind, rank, incidents]) =>
    incidents.map((incident) => ({
      id: kind + incident.key,
      kind,
      rank: rank + urgencies.indexOf(incident.urgency ?? 'p0') / 10,
      since: Date.parse(incident.since ?? '') || situation.now,
      incident,
    })),
  );
}

function ofOutstanding(situation: Situation): Ranked[] {
  return unlistedOutstanding(situation).map((outstanding) => {
    const {kind, site, exam, establishment, urgency = 'p0', since} = outstanding;
    const waiting = urgency === 'p0' ? vitalRank : 5 + urgencies.indexOf(urgency);
    const ranks = {
      side_after_report: vitalRank,
      side_stored: vitalRank,
      resend: pressingRank,
      side_changed: 7,
      local_wait: waiting,
    };
    return {
      id: kind + site + (exam ?? establishment),
      kind,
      rank: ranks[kind],
      since: Date.parse(since),
      outstanding,
    };
  });
}

function ofRoster({roster, now}: Situation): Ranked[] {
  const absent = roster.shifts.filter((one) => one.state === 'absent');
  return [
    ...absent.map((shift) => ({
      id: 'absent' + shift.reader + shift.from,
      kind: 'absent' as const,
      rank: 8,
      since: Date.parse(shift.from),
      shift,
    })),
    ...roster.understaffed.map((shortage) => ({
      id: 'few' + shortage.agreement,
      kind: 'understaffed' as const,
      rank: 9,
      since: now,
      shortage,
    })),
  ];
}

/** Most urgent first, and the oldest first among those of one rank. */
export function decisionsOf(situation: Situation): Decision[] {
  const duty: Ranked[] = mayTakeDuty(situation) ? [{id: 'duty', kind: 'duty', rank: 2, since: 0}] : [];
  const tasks = ofTasks(situation);
  const counts = new Map<string, number>();
  return [
    ...duty,
    ...ofExams(situation),
    ...tasks,
    ...ofIncidents(situation, tasks),
    ...ofOutstanding(situation),
    ...ofRoster(situation),
  ]
    .sort((a, b) => a.rank - b.rank || a.since - b.since)
    .map((one) => {
      const group = one.kind === 'task' ? 'task_' + one.task.task : 'duty_kind_' + one.kind;
      const place = counts.get(group) ?? 0;
      counts.set(group, place + 1);
      return {...one, group, place};
    });
}

/**
 * Keeps the vital decisions, and the first few of each group.
 * @param unfolded groups that are shown whole
 * @returns `folded` has the number of hidden decisions, by group
 */
export function fold(all: Decision[], unfolded: string[]) {
  const shown: Decision[] = [];
  const folded = new Map<string, number>();
  for (const one of all) {
    if (one.rank <= vitalRank || one.place < shownPerGroup || unfolded.includes(one.group)) shown.push(one);
    else folded.set(one.group, (folded.get(one.group) ?? 0) + 1);
  }
  return {shown, folded};
}

const gravestGroups = [
  'task_new_report',
  'task_phone_hospital',
  'task_settle_late',
  'task_local_conflict',
  'duty_kind_centres',
];

export function toneOf({rank, group, kind}: Decision) {
  if (rank <= vitalRank || gravestGroups.includes(group)) return 'bad';
  if (kind === 'duty') return 'info';
  return rank < 8 || ['overdue', 'nobody', 'regulation'].includes(kind) ? 'warn' : 'neutral';
}

function alertOf(one: Decision) {
  if (one.kind === 'p0' || one.kind === 'unregulated') return 'alarm';
  // A stored change stays until the return, whatever the duty head does, so it must not keep sounding.
  if ('outstanding' in one)
    return one.rank <= pressingRank && one.kind !== 'side_stored' ? 'chime' : undefined;
  if (one.kind === 'task') return one.rank <= pressingRank ? one.task.alert : undefined;
  return one.kind === 'overdue' ? one.row.alert : undefined;
}

/** The decision that sounds, if any. Its `id` changes whenever the user must hear it again. */
export function alarmOf(all: Decision[]) {
  const vital = all.filter((one) => alertOf(one) === 'alarm');
  const first = vital[0] ?? all.find((one) => alertOf(one) === 'chime');
  return first ? {id: `${first.id} ${vital.length}`, group: first.group, isVital: vital.length > 0} : null;
}
