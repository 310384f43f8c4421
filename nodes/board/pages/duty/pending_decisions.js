// Builds the duty head's list of pending decisions, most urgent first.

import {isFinished} from '../common/exam_lists.js';

import {classes, deadline, mayTake} from './data.js';



/** @typedef {import('../common/types').Json} Json */
/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('./data.js').Desk} Desk */
/** @typedef {import('./data.js').Shift} Shift */
/**
 * @typedef {{id: string, kind: string, rank: number, since: number, row?: Row, about?: Json,
 *     group?: string, at?: number}} Decision rank: the most urgent is 0; group: its word; at: in it
 */

const inHand = new Set(['READING', 'PRELIMINARY', 'HELD', 'SUSPENDED', 'IN_REGULATION']);
const beforeReaders = new Set(['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO']);
const unregulated = 120000;  // then a vital request is the duty head's business

/**
 * Nobody at a desk may read it, free or not.
 * @param {Desk} desk
 * @param {Row} row
 */
function hasNobody(desk, row) {
  const able = row.state === 'READY' && desk.able.get(row.exam);
  return !!able && !able.eligible && !able.not_free && !able.reserved;
}

/**
 * What is wrong with an exam that has no report, if the duty head has to know.
 * @param {Desk} desk
 * @param {Row} row
 * @returns {[string, number] | null} its kind, and how much it hurries: 0 most
 */
function troubleOf(desk, row) {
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

/**
 * @param {Desk} desk
 * @returns {Decision[]}
 */
function ofExams(desk) {
  /** @type {Decision[]} */
  const all = [];
  for (const row of desk.rows.filter((one) => !isFinished(one))) {
    const trouble = troubleOf(desk, row);
    if (!trouble) continue;
    const since = Date.parse(row.ready_at || row.received_at);
    all.push({id: trouble[0] + row.exam, kind: trouble[0], rank: trouble[1], since, row});
  }
  return all;
}

const hurrying = new Set([
  'critical_result', 'call_reader', 'new_report', 'urgency_asked', 'review_change', 'ack_change',
  'phone_hospital', 'settle_late'
]);
/** A task of this rank or lower sounds again each minute. */
export const pressingRank = 3;

/** Told with their hospital, by who looks after deliveries one by one. */
const ofDelivery = new Set(['undelivered', 'call_hospital']);

/**
 * @param {Desk} desk
 * @returns {Decision[]}
 */
function ofTasks(desk) {
  const isSupport = desk.link.role === 'support';
  const owed =
      isSupport ? [] : (desk.incidents.deliveries || []).map((/** @type {Json} */ one) => one.exam);
  /** @type {Decision[]} */
  const all = [];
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
        about: task
      });
    }
  }
  return all;
}

/**
 * One for each hospital that gets no reports: it is one call, however many they are.
 * @param {Json[]} deliveries
 * @returns {Json[]}
 */
function byHospital(deliveries) {
  /** @type {Map<string, Json>} */
  const all = new Map();
  for (const one of deliveries) {
    const known =
        all.get(one.establishment) || Object.assign({}, one, {exams: [], hasReport: false});
    all.set(one.establishment, Object.assign(known, {
      exams: known.exams.includes(one.exam) ? known.exams : known.exams.concat(one.exam),
      hasReport: known.hasReport || one.version > 0,
      urgency: one.urgency < known.urgency ? one.urgency : known.urgency,
      since: one.since < known.since ? one.since : known.since
    }));
  }
  return Array.from(all.values());
}

/**
 * Reports, images, centres: an incident each.
 * @param {Desk} desk
 * @param {(string | undefined)[]} told exams whose undelivered report is a task already
 * @returns {Decision[]}
 */
function ofIncidents(desk, told) {
  const {centres = [], deliveries = [], kept = [], parked = [], images = []} = desk.incidents;
  const stopped = /** @type {Json[]} */ ((desk.status && desk.status.sites) || [])
                      .filter((site) => !site.in_service && site.wanted !== 'removed');
  const draining = centres.filter(
      (/** @type {Json} */ one) => one.draining && !stopped.some((site) => site.site === one.site));
  const lost = stopped.map(({site, service_problem}) => ({site, service_problem})).concat(draining);
  const owed = deliveries.filter((/** @type {Json} */ one) => !told.includes(one.exam));
  /** @type {[string, number, Json[]][]} */
  const lists = [
    ['centres', 2, lost], ['deliveries', 9, byHospital(owed)], ['kept', 11, kept],
    ['parked', 11, parked], ['images', 12, images]
  ];
  return [].concat(.../** @type {any} */ (lists.map(
      ([kind, rank, list]) => list.map(
          (about) => ({
            id: [kind, about.site, about.establishment, about.report, !about.exams && about.exam]
                    .join(' '),
            kind,
            rank: rank + Math.max(0, classes.indexOf(about.urgency)) / 10,
            since: Date.parse(about.since || about.at || '') || desk.now,
            about
          })))));
}

/**
 * Who is missing on the roster.
 * @param {Desk} desk
 * @returns {Decision[]}
 */
function ofRoster(desk) {
  const absent = desk.roster.shifts.filter((/** @type {Shift} */ one) => one.state === 'absent');
  const few = desk.roster.understaffed;
  return absent
      .map((/** @type {Shift} */ about) => ({
             id: 'absent' + about.reader + about.from,
             kind: 'absent',
             rank: 8,
             since: Date.parse(about.from),
             about
           }))
      .concat(few.map((/** @type {Json} */ about) => ({
                        id: 'few' + about.agreement,
                        kind: 'understaffed',
                        rank: 9,
                        since: desk.now,
                        about
                      })));
}

/**
 * Most urgent first; of the same urgency the oldest.
 * @param {Desk} desk
 * @returns {Decision[]}
 */
export function decisionsOf(desk) {
  /** @type {Decision[]} */
  const duty = mayTake(desk) ? [{id: 'duty', kind: 'duty', rank: 2, since: 0}] : [];
  const hasTask = (/** @type {Row} */ row) => row.tasks.some((one) => one.task === 'settle_late');
  const late = desk.late.filter((row) => !hasTask(row)).map((row) => ({
                                                              id: 'late_report' + row.exam,
                                                              kind: 'late_report',
                                                              rank: 3,
                                                              since: Date.parse(
                                                                  row.ready_at || row.received_at),
                                                              row
                                                            }));
  const tasks = ofTasks(desk);
  const told = tasks.filter((one) => one.about && ofDelivery.has(one.about.task))
                   .map((one) => one.row && one.row.exam);
  const incidents = ofIncidents(desk, told);
  const all = duty.concat(ofExams(desk), late, tasks, incidents, ofRoster(desk))
                  .sort((a, b) => a.rank - b.rank || a.since - b.since);
  /** @type {{[kind: string]: number}} */
  const count = {};
  for (const one of all) {
    one.group =
        one.kind === 'task' && one.about ? 'task_' + one.about.task : 'duty_kind_' + one.kind;
    one.at = count[one.group] || 0;
    count[one.group] = one.at + 1;
  }
  return all;
}
