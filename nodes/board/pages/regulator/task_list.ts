// Arranges the tasks of the regulator and the assistant.

import type {Row, Task} from '../common/types';
import {studyTasks} from './study_list';

export interface Todo {
  row: Row;
  task: Task;
  key: string;
}

/** Ringing tasks and new text stand above everything else. A task without an alert is another role's. */
export function arrangeTasks(rows: Row[]) {
  const all: Todo[] = rows
    .flatMap((row) => row.tasks.map((task) => ({row, task, key: `${row.exam} ${task.task} ${task.due_at}`})))
    .sort((a, b) => a.row.urgency.localeCompare(b.row.urgency) || a.task.due_at.localeCompare(b.task.due_at));
  const having = (...alerts: string[]) => all.filter(({task}) => alerts.includes(task.alert ?? ''));
  const alerting = [...having('alarm'), ...having('ring')];
  const texts = having('chime', 'notice').filter(({task}) => task.only_new_text);
  const isOfStudy = ({task}: Todo) => studyTasks.includes(task.task);
  return {
    alerting,
    pressing: [...alerting.filter((one) => !isOfStudy(one)), ...texts],
    others: having('chime', 'notice').filter((one) => !isOfStudy(one) && !texts.includes(one)),
    ofStudies: all.filter(isOfStudy),
  };
}
