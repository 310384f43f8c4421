// Builds the duty head's list of pending decisions, most urgent first.

import type {Json, Row} from '../common/types';
import {isFinished} from '../exam/lists';
import {classes, deadline, mayTake, type Desk, type Shift} from './data';

/** rank: the most urgent is 0; group: its word; at: in it */
export type Decision = {
  id: string;
  kind: string;
  rank: number;
  since: number;
  row?: Row;
  about?: Json;
  group?: string;
  at?: number;
};

const inHand = new Set(['READING', 'PRELIMINARY', 'HELD', 'SUSPENDED', 'IN_REGULATION']);
const beforeReaders = new Set(['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO']);
const unregulated = 120000; // then a vital request is the duty head's business

/** Nobody at a desk may read it, free or not. */
function hasNobody(desk: Desk, row: Row) {
  const able = row.state === 'READY' && desk.able.get(row.exam);
  return !!able && !able.eligible && !able.not_free && !able.reserved;
}

/**
 * What is wrong with an exam that has no report, if the duty head has to know.
 * @returns its kind, and how much it hurries: 0 most
 */
function troubleOf(desk: Desk, row: Row): [string, number] | null {
  const old = desk.now - Date.parse(row.received_at);
  const isVital = row.urgency === 'p0';
  const isAskedVital = isVital || row.flags.includes('urgency_lowered');
  const isLate = deadline(row, desk.directory) < desk.now;
  const place = classes.indexOf(row.urgency);
  if (isVital && row.state === 'READY') return ['p0', 0];
  if (isAskedVital && beforeReaders.has(row.state) && old > unregulated) return ['unregulated', 1];
  if (row.flags.includes('cancel_asked')) return ['cancel', 4];
  if (hasNobody(desk, row)) return ['nobody', 5 + place];
  if (isLate && !inHand.has(row.state)) return ['overdue', 6 + place];
  return null;
}

function ofExams(desk: Desk): Decision[] {
  const all: Decision[] = [];
  for (const row of desk.rows.filter((one) => !isFinished(one))) {
    const trouble = troubleOf(desk, row);
    if (!trouble) continue;
    const since = Date.parse(row.ready_at || row.received_at);
    all.push({id: trouble[0] + row.exam, kind: trouble[0], rank: trouble[1], since, row});
  }
  return all;
}

const hurrying = new Set([
  'critical_result',
  'call_reader',
  'new_report',
  'urgency_asked',
  'review_change',
  'ack_change',
  'phone_hospital',
  'settle_late',
]);
/** A task of this rank or lower sounds again each minute. */
export const pressingRank = 3;

/** Told with their hospital, by who looks after deliveries one by one. */
const ofDelivery = new Set(['undelivered', 'call_hospital']);

function ofTasks(desk: Desk): Decision[] {
  const isSupport = desk.link.role === 'support';
  const owed = isSupport ? [] : (desk.incidents.deliveries || []).map((one: Json) => one.exam);
  const all: Decision[] = [];
  for (const row of desk.tasks) {
    for (const task of row.tasks) {
      if (!task.alert) continue;
      if (owed.includes(row.exam) && ofDelivery.has(task.task)) continue;
      const ordinary = task.owner === 'duty_head' ? 8 : 10;
      const rank = task.alert === 'alarm' ? 1 : hurrying.has(task.task) ? pressingRank : ordinary;
      all.push({
        id: task.task + row.exam,
        kind: 'task',
        rank,
        since: Date.parse(task.due_at),
        row,
        about: task,
      });
    }
  }
  return all;
}

/** One for each hospital that gets no reports: it is one call, however many they are. */
function byHospital(deliveries: Json[]): Json[] {
  const all: Map<string, Json> = new Map();
  for (const one of deliveries) {
    const known = all.get(one.establishment) || Object.assign({}, one, {exams: [], hasReport: false});
    all.set(
      one.establishment,
      Object.assign(known, {
        exams: known.exams.includes(one.exam) ? known.exams : known.exams.concat(one.exam),
        hasReport: known.hasReport || one.version > 0,
        urgency: one.urgency < known.urgency ? one.urgency : known.urgency,
        since: one.since < known.since ? one.since : known.since,
      }),
    );
  }
  return Array.from(all.values());
}

/**
 * Reports, images, centres: an incident each.
 * @param told exams whose undelivered report is a task already
 */
function ofIncidents(desk: Desk, told: (string | undefined)[]): Decision[] {
  const {centres = [], deliveries = [], kept = [], parked = [], images = []} = desk.incidents;
  const stopped = (((desk.status && desk.status.sites) || []) as Json[]).filter(
    (site) => !site.in_service && site.wanted !== 'removed',
  );
  const draining = centres.filter(
    (one: Json) => one.draining && !stopped.some((site) => site.site === one.site),
  );
  const lost = stopped.map(({site, service_problem}) => ({site, service_problem})).concat(draining);
  const owed = deliveries.filter((one: Json) => !told.includes(one.exam));
  const lists: [string, number, Json[]][] = [
    ['centres', 2, lost],
    ['deliveries', 9, byHospital(owed)],
    ['kept', 11, kept],
    ['parked', 11, parked],
    ['images', 12, images],
  ];
  return [].concat(
    ...(lists.map(([kind, rank, list]) =>
      list.map((about) => ({
        id: [kind, about.site, about.establishment, about.report, !about.exams && about.exam].join(' '),
        kind,
        rank: rank + Math.max(0, classes.indexOf(about.urgency)) / 10,
        since: Date.parse(about.since || about.at || '') || desk.now,
        about,
      })),
    ) as any),
  );
}

/** Who is missing on the roster. */
function ofRoster(desk: Desk): Decision[] {
  const absent = desk.roster.shifts.filter((one: Shift) => one.state === 'absent');
  const few = desk.roster.understaffed;
  return absent
    .map((about: Shift) => ({
      id: 'absent' + about.reader + about.from,
      kind: 'absent',
      rank: 8,
      since: Date.parse(about.from),
      about,
    }))
    .concat(
      few.map((about: Json) => ({
        id: 'few' + about.agreement,
        kind: 'understaffed',
        rank: 9,
        since: desk.now,
        about,
      })),
    );
}

/** Most urgent first; of the same urgency the oldest. */
export function decisionsOf(desk: Desk): Decision[] {
  const duty: Decision[] = mayTake(desk) ? [{id: 'duty', kind: 'duty', rank: 2, since: 0}] : [];
  const hasTask = (row: Row) => row.tasks.some((one) => one.task === 'settle_late');
  const late = desk.late
    .filter((row) => !hasTask(row))
    .map((row) => ({
      id: 'late_report' + row.exam,
      kind: 'late_report',
      rank: 3,
      since: Date.parse(row.ready_at || row.received_at),
      row,
    }));
  const tasks = ofTasks(desk);
  const told = tasks
    .filter((one) => one.about && ofDelivery.has(one.about.task))
    .map((one) => one.row && one.row.exam);
  const incidents = ofIncidents(desk, told);
  const all = duty
    .concat(ofExams(desk), late, tasks, incidents, ofRoster(desk))
    .sort((a, b) => a.rank - b.rank || a.since - b.since);
  const count: {[kind: string]: number} = {};
  for (const one of all) {
    one.group = one.kind === 'task' && one.about ? 'task_' + one.about.task : 'duty_kind_' + one.kind;
    one.at = count[one.group] || 0;
    count[one.group] = one.at + 1;
  }
  return all;
}
