// Builds the duty head's list of pending decisions, most urgent first.

import type {
  CentreStatus,
  DeliveryIncident,
  Outstanding,
  Roster,
  ShiftRow,
  Urgency,
} from '../common/api_types';
import type {LabelKey} from '../common/labels';
import {urgencies} from '../common/states';
import type {Row} from '../common/types';
import {isFinished, waitingUrgency} from '../exam/lists';
import {causesOf, isDue, waitKey, waitOf, type Cause} from '../waits/causes';
import {hasTask, mayTakeDuty, unlistedOutstanding, waitingSince, type Situation} from './situation';

type IncidentKind = 'centres' | 'deliveries' | 'kept' | 'parked';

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

type Titled = Cause & {title: LabelKey; rank: number};

type Subject =
  | {kind: 'duty'}
  | {kind: 'exam'; row: Row; causes: Titled[]}
  | {kind: IncidentKind; incident: Incident}
  | {kind: Outstanding['kind']; outstanding: Outstanding}
  | {kind: 'absent'; shift: ShiftRow}
  | {kind: 'understaffed'; shortage: Roster['understaffed'][number]};

/** The most urgent has rank 0. */
type Ranked = Subject & {id: string; rank: number; since: number};

/** `group` is the key of its title, and `place` its position among the decisions of that group. */
export type Decision = Ranked & {group: LabelKey; place: number};

export type ExamDecision = Extract<Decision, {row: Row}>;

/** A decision of this rank or lower is never folded away. */
const vitalRank = 1;
const pressingRank = 3;
const idleRank = 99;
const shownPerGroup = 3;

/** They are listed before the delays. */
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
  'late_report',
  'local_conflict',
  'refused_message',
];
/** Support handles these one by one. The others see one incident for each hospital. */
const feedWaits = ['undelivered', 'filing'];

/** No connected reader may read it, whether free or not. */
function hasNoReader({eligibility}: Situation, row: Row) {
  const readers = row.state === 'READY' && eligibility.get(row.exam);
  return !!readers && !readers.eligible && !readers.not_free && !readers.reserved;
}

/** What the duty head can decide at once, before its wait is late. */
function immediateCauses(situation: Situation, row: Row): Titled[] {
  const all: Titled[] = [];
  const add = (name: string, title: LabelKey, rank: number) => {
    const wait = waitOf(row, name);
    if (!wait?.deferred_until) all.push({name, wait, title, rank, alert: wait?.alert});
  };
  if (row.urgency === 'p0' && row.state === 'READY') add('reader', 'duty_kind_p0', 0);
  else if (hasNoReader(situation, row)) add('reader', 'duty_kind_nobody', 5 + urgencies.indexOf(row.urgency));
  if (row.flags.includes('cancel_asked') && !isFinished(row)) add('cancellation', 'duty_kind_cancel', 4);
  if (row.flags.includes('late_report') && !hasTask(row, 'settle_late'))
    add('late_report', 'duty_kind_late_report', pressingRank);
  return all;
}

function rankOf({urgency}: Row, {name, task, alert}: Cause) {
  if (pressingTasks.includes(name)) return pressingRank;
  if (task && alert === 'notice') return task.owner === 'duty_head' ? 8 : 10;
  return urgency === 'p0' ? pressingRank : 6 + urgencies.indexOf(urgency);
}

/** One decision for each exam, named after its most urgent cause. */
function ofExams(situation: Situation): Ranked[] {
  const {role, incidents, exams} = situation;
  const incidentExams = new Set(role === 'support' ? [] : incidents.deliveries?.map((one) => one.exam));
  return exams.flatMap((row): Ranked[] => {
    const immediate = immediateCauses(situation, row);
    const due = causesOf(row)
      .filter(({name}) => !immediate.some((one) => one.name === name))
      .filter(({name}) => !(incidentExams.has(row.exam) && feedWaits.includes(name)))
      .map((one) => ({...one, title: waitKey(one.name), rank: rankOf(row, one)}));
    const causes = [...immediate, ...due]
      .map((one) => (one.alert === 'alarm' ? {...one, rank: Math.min(one.rank, vitalRank)} : one))
      .sort((a, b) => a.rank - b.rank);
    if (causes.length === 0) return [];
    const [{rank, wait}] = causes;
    return [
      {
        id: row.exam,
        kind: 'exam',
        rank: row.idle_since ? idleRank : rank,
        since: wait ? Date.parse(wait.since) : waitingSince(row),
        row,
        causes,
      },
    ];
  });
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

/** @param exams an undelivered report that is among them is no incident besides */
function ofIncidents(situation: Situation, exams: Ranked[]): Ranked[] {
  const {deliveries = [], kept = [], parked = []} = situation.incidents;
  const asTask = new Set(
    exams.flatMap((one) =>
      one.kind === 'exam' && one.causes.some(({name}) => name === 'undelivered') ? [one.row.exam] : [],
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
  const exams = ofExams(situation);
  const counts = new Map<string, number>();
  return [
    ...duty,
    ...exams,
    ...ofIncidents(situation, exams),
    ...ofOutstanding(situation),
    ...ofRoster(situation),
  ]
    .sort((a, b) => a.rank - b.rank || a.since - b.since)
    .map((one) => {
      const group: LabelKey = one.kind === 'exam' ? one.causes[0].title : `duty_kind_${one.kind}`;
      const place = counts.get(group) ?? 0;
      counts.set(group, place + 1);
      return {...one, group, place};
    });
}

/**
 * Keeps the vital decisions on P0 exams and tasks, and the first few of each group.
 * @param unfolded groups that are shown whole
 * @returns `folded` has the number of hidden decisions, by group
 */
export function fold(all: Decision[], unfolded: string[]) {
  const shown: Decision[] = [];
  const folded = new Map<LabelKey, number>();
  for (const one of all) {
    const isBacklog = one.kind === 'exam' && waitingUrgency(one.row) !== 'p0' && !one.causes[0].task;
    if ((one.rank <= vitalRank && !isBacklog) || one.place < shownPerGroup || unfolded.includes(one.group))
      shown.push(one);
    else folded.set(one.group, (folded.get(one.group) ?? 0) + 1);
  }
  return {shown, folded};
}

/** The title of the most urgent decision on an alarm, a critical result or a late P0, if there is one. */
export function headlineOf(all: Decision[]) {
  const graveCauses = ({row, causes}: ExamDecision) =>
    causes.filter(
      ({name, wait, alert}) =>
        alert === 'alarm' || name === 'critical_result' || (waitingUrgency(row) === 'p0' && isDue(wait)),
    );
  return all.flatMap((one) => (one.kind === 'exam' ? graveCauses(one) : [])).find(Boolean)?.title;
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
  return rank < 8 || (kind === 'exam' && !group.startsWith('task_')) ? 'warn' : 'neutral';
}

/** A stored change stays until the return, whatever the duty head does, so it must not keep sounding. */
const isReminded = (one: Decision) =>
  'outstanding' in one && one.rank <= pressingRank && one.kind !== 'side_stored';

/** The decision that keeps sounding, if any. Its `id` changes whenever the user must hear it again. */
export function alarmOf(all: Decision[]) {
  const vital = all.filter((one) => one.kind === 'exam' && one.causes.some(({alert}) => alert === 'alarm'));
  const first = vital[0] ?? all.find(isReminded);
  if (!first) return null;
  const subject = first.kind === 'exam' ? {exam: first.id} : undefined;
  return {id: `${first.id} ${vital.length}`, group: first.group, isVital: vital.length > 0, subject};
}
