// Arranges the tasks of the regulator and the assistant.

import type {Row, Task} from '../common/types';
import {causesOf, soundKey, waitOf, type Cause} from '../waits/causes';
import {studyTasks} from './study_list';

export interface Todo {
  row: Row;
  task: Task;
  key: string;
}

/** An exam's row in the table of tasks. */
export interface Pending {
  row: Row;
  causes: Cause[];
  /** For a mere resemblance: all the exams that raise the same question, this one first. */
  alike?: Row[];
}

const isListed = ({name, task, alert}: Cause) =>
  (alert === 'chime' || alert === 'notice') && !task?.only_new_text && !studyTasks.includes(name);
/** A resemblance has a tall row, which must not push a call to make off the screen. */
const placeOf = ({causes, alike}: Pending) => (alike ? 2 : Number(causes[0].alert === 'notice'));
export const taskCause = (row: Row, task: Task): Cause => ({
  name: task.task,
  task,
  wait: waitOf(row, task.task),
});
const keyOf = (row: Row, task: Task) => soundKey(row, taskCause(row, task));

/** A call without a full identity resembles many orders, which all share one row. */
function groupResemblances(all: Pending[]) {
  const byCall = new Map<string | undefined, Row[]>();
  return all.flatMap(({row, causes}): Pending[] => {
    const similar = causes.find(({task}) => task?.only_similar);
    if (!similar) return [{row, causes}];
    const call = row.flags.includes('phoned') ? row.exam : similar.task?.twins?.slice(-1)[0];
    const alike = byCall.get(call) ?? [];
    byCall.set(call, alike);
    alike.push(row);
    const own = {row, causes: causes.filter((one) => one !== similar)};
    return alike.length === 1 ? [own, {row, causes: [similar], alike}] : [own];
  });
}

/** Ringing tasks and new text stand above everything else. A task without an alert is another role's. */
export function arrangeTasks(rows: Row[]) {
  const all: Todo[] = rows
    .flatMap((row) => row.tasks.map((task) => ({row, task, key: keyOf(row, task)})))
    .sort((a, b) => a.row.urgency.localeCompare(b.row.urgency) || a.task.due_at.localeCompare(b.task.due_at));
  const having = (...alerts: string[]) => all.filter(({task}) => alerts.includes(task.alert ?? ''));
  const alerting = [...having('alarm'), ...having('ring')];
  const texts = having('chime', 'notice').filter(({task}) => task.only_new_text);
  const isOfStudy = ({task}: Todo) => studyTasks.includes(task.task);
  return {
    alerting,
    pressing: [...alerting.filter((one) => !isOfStudy(one)), ...texts],
    others: groupResemblances(rows.map((row) => ({row, causes: causesOf(row).filter(isListed)})))
      .filter(({causes}) => causes.length > 0)
      .sort((a, b) => placeOf(a) - placeOf(b)),
    ofStudies: all.filter(isOfStudy),
  };
}
