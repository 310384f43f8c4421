// Situations for the duty screen's tests. Rows have only the keys that its logic reads.

import type {ReaderRow, Wait} from 'pages/common/api_types';
import type {Directory, Row, Task} from 'pages/common/types';
import type {Situation} from 'pages/duty/situation';
import type {Counts} from 'pages/exam/lists';

export const now = Date.parse('2026-11-23T02:00:00Z');
export const ago = (minutes: number) => new Date(now - minutes * 60000).toISOString();

export function row(exam: string, more: Partial<Row> = {}): Row {
  const plain = {urgency: 'p2', state: 'READY', received_at: ago(1), ready_at: '', deadline_at: ''};
  return {exam, ...plain, flags: [], tasks: [], allows: [], ...more} as Row;
}

export function task(kind: Task['task'], alert: Task['alert'] = 'chime'): Task {
  return {task: kind, owner: 'duty_head', due_at: ago(0), overdue: false, alert};
}

export function wait(name: string, more: Partial<Wait> = {}): Wait {
  return {
    wait: name,
    stage: 'duty_head',
    alert: 'chime',
    since: ago(9),
    due_at: ago(1),
    remedies: [],
    ...more,
  } as Wait;
}

export function reader(name: string, state: string, exam = ''): ReaderRow {
  return {reader: name, role: 'reader', site: 'lyon', door: 'lyon', state, exam, units: 0};
}

/** The user is the duty head, and `rows` are the open exams. */
export function night(rows: Row[], more: Partial<Situation> = {}): Situation {
  const counts: Counts = {p0: {}, p1: {}, p2: {}, p3: {}};
  for (const {urgency, state} of rows) counts[urgency][state] = (counts[urgency][state] ?? 0) + 1;
  const rules = {target_p0: '600000', target_p1: '1200000', target_p2: '2700000', duty_succession: '300000'};
  return {
    me: {person: '7', site: 'lyon', roles: []},
    role: 'duty_head',
    now,
    isLive: true,
    directory: {rules, people: []} as unknown as Directory,
    sites: [],
    outstanding: [],
    asOf: 0,
    duty: {
      number: 1,
      head: 'A',
      head_id: 7,
      deputy: '',
      offered_to: '',
      offered_to_id: 0,
      since: '',
      lost_since: '',
    },
    heads: true,
    room: {rows, counts, isLoaded: true, loadedAt: 0, isCut: false, matching: rows.length, reload: () => {}},
    tasks: rows.filter((one) => one.tasks.length > 0),
    exams: rows,
    readers: [],
    roster: {binds: false, shifts: [], understaffed: []},
    incidents: {},
    readingSince: new Map(),
    eligibility: new Map(),
    ...more,
  };
}
