// Why an exam needs the user. The node decides what is late, and the board how it sounds (ops/docs/waits.md).

import {actionOf} from '../actions/actions';
import type {ActionName, CallItem, Wait} from '../common/api_types';
import {hasText, tr, type LabelKey} from '../common/labels';
import type {Alert, Row, Task} from '../common/types';
import {byUrgency, type ExamList} from '../exam/lists';

/** A task has no wait if its exam is closed. */
export interface Cause {
  name: string;
  wait?: Wait;
  task?: Task;
  alert?: Alert;
}

/** The API types a wait's name as a string. */
export const waitKey = (name: string) => ((hasText('wait_' + name) ? 'wait_' : 'task_') + name) as LabelKey;
export const waitText = (name: string) => tr(waitKey(name));
export const waitOf = (row: Row | undefined, name: string) => row?.waits?.find((one) => one.wait === name);
export const isDue = (wait?: Wait) => !!wait && wait.stage !== 'not_due';
export const deferralsOf = (row: Row) => row.waits?.filter((one) => one.deferred_until) ?? [];

const loudestFirst = ['alarm', 'ring', 'chime', 'notice'];

/** The waits and tasks that have reached the user's role, the loudest first. */
export function causesOf(row: Row): Cause[] {
  const taskOf = (name: string) => row.tasks.find((one) => one.task === name);
  const all: Cause[] = [
    ...(row.waits ?? []).map((wait) => ({name: wait.wait, wait, task: taskOf(wait.wait), alert: wait.alert})),
    ...row.tasks
      .filter((task) => !waitOf(row, task.task))
      .map((task) => ({name: task.task, task, alert: task.alert})),
  ];
  return loudestFirst.flatMap((alert) => all.filter((one) => one.alert === alert));
}

/** In an exam's record, a person who foresees a delay can also defer a wait that is not due yet. */
export function deferrable({waits = []}: Row): Cause[] {
  return [...waits.filter(isDue), ...waits.filter((one) => !isDue(one))].map((wait) => ({
    name: wait.wait,
    wait,
  }));
}

/** Each exam once, from the list that arrived last: a wait escalates without an event. */
export function newestRows(...lists: Pick<ExamList, 'rows' | 'loadedAt'>[]) {
  const rows = lists.sort((a, b) => a.loadedAt - b.loadedAt).flatMap((list) => list.rows);
  return [...new Map(rows.map((row) => [row.exam, row])).values()].sort(byUrgency);
}

/** @param role Only those addressed to this role. */
export function pendingInstructions({to_hospital = []}: Row, role?: string) {
  return to_hospital.filter((one) => one.receipt === 'pending' && (!role || one.to === role));
}

export const changesInjection = ({kind, needs_person}: CallItem) => kind === 'protocol' && !!needs_person;

/** The scan ended after its injection was changed, and nobody has confirmed that change. */
export function mayBeInjected(row: Row) {
  return pendingInstructions(row).some(
    (one) => changesInjection(one) && Date.parse(one.at) <= Date.parse(row.ready_at),
  );
}

/** A hospital does not poll its waits, so their `stage` may be out of date. */
export function lateHospitalWait({waits = []}: Row, now: number) {
  return waits.find(
    ({wait, due_at}) =>
      ['answer', 'scan', 'images', 'more_images'].includes(wait) && Date.parse(due_at) <= now,
  );
}

/** The `seen` of a command that settles results. 0 would also cover a first one that is not on screen yet. */
export const seenResults = (shown: Row) => ({seen: shown.result_index || 1});

/** 0: none is pending. */
export const newestInstruction = (row: Row) => pendingInstructions(row).pop()?.number ?? 0;

/** It changes when the user must hear the cause again: at each stage, after a deferral, with more to say. */
export function soundKey(row: Row, {name, wait, task}: Cause) {
  const news = name === 'call_technologist' ? newestInstruction(row) : 0;
  return [row.exam, name, (wait ?? task)?.due_at, wait?.stage ?? task?.overdue, news].join(' ');
}

/** The other remedies need the exam's record, or a screen's own dialog. */
const rowRemedies: ActionName[] = [
  'record_call',
  'tell_result',
  'provide_info',
  'claim',
  'resume',
  'acquisition_started',
  'acquisition_complete',
  'revise_protocol',
  'confirm_report',
  'direct',
  'take_over',
  'pin',
  'bypass',
  'resend_report',
  'set_urgency',
  'keep',
  'give',
  'refuse_cancel',
  'grant_cancel',
  'cancel',
  'ask_cancel',
];

/** The actions that a row can offer to end these causes, if the exam's `actions` has them. */
export function remediesOf(causes: Cause[]) {
  const names = causes.flatMap(({wait}) => rowRemedies.filter((one) => wait?.remedies.includes(one)));
  return [...new Set(names)];
}

/** The action that records the call which this cause asks for. It takes the place of closing the task. */
export function callOf(row: Row, cause: Cause) {
  const name = remediesOf([cause]).find((one) => one === 'record_call' || one === 'tell_result');
  return name && actionOf(row, name);
}

/** The hospital's number for this cause. */
export function hospitalPhoneOf(row: Row, {name, task}: Cause) {
  return (name === 'critical_result' && row.critical_result?.phone) || task?.phone || row.phone;
}
