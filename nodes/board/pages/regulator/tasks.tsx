// The tasks of the regulation screen. Those whose alert rings stand above everything else.

import {createElement, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {placeName, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory, useMessages} from '../common/queries';
import type {Row, Task} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {AskText} from '../drafts/ask_text';
import {kindText, TaskReason} from '../exam/brief';
import {Urgency} from '../exam/context';
import {Side} from '../exam/facts';
import {ExamActs, type OpenDialog} from './actions';
import {taskText} from './notices';

export type Todo = {row: Row; task: Task; key: string};

/** onOpen: shows the whole exam */
export type TodoProps = {
  todo: Todo;
  link: Link;
  open: OpenDialog;
  onOpen: (exam: string) => void;
  onDone: () => void;
};

const isPressing = (task: Task) => task.alert === 'ring' || task.alert === 'alarm';

/**
 * The tasks of the regulator and the assistant, most urgent exam first.
 * @returns first: the pressing ones
 */
export function tasksOf(rows: Row[]): {first: Todo[]; others: Todo[]} {
  const all = rows
    .flatMap((row) => row.tasks.map((task) => ({row, task, key: `${row.exam} ${task.task} ${task.due_at}`})))
    .sort((a, b) => a.row.urgency.localeCompare(b.row.urgency) || a.task.due_at.localeCompare(b.task.due_at));
  const having = (alert: string) => all.filter(({task}) => task.alert === alert);
  return {
    first: having('alarm').concat(having('ring')),
    others: all.filter(({task}) => task.alert && !isPressing(task)),
  };
}

/**
 * Rings until the task is closed or muted; a repeated request or change rings again.
 * @returns whether it rings, and what mutes it
 */
export function useTaskAlarm(link: Link, todos: Todo[]): [boolean, () => void] {
  const [muted, setMuted] = useState<string[]>([]);
  useMessages(link, (message) => {
    if (message.op !== 'events') return;
    const again = message.events.filter((one) => ['UrgencySet', 'ProcedureChanged'].includes(one.kind));
    if (again.length)
      setMuted((all) => all.filter((key) => !again.some((one) => key.startsWith(one.exam + ' '))));
  });
  const ringing = todos.find((one) => !muted.includes(one.key));
  const shown = ringing || todos[0];
  const sound = !ringing ? '' : ringing.task.alert === 'alarm' ? 'p0' : 'p1';
  useAlarm(shown ? taskText(shown.task.task) : '', sound, shown && shown.key);
  return [!!ringing, () => setMuted(todos.map((one) => one.key))];
}

/** Closes a task with a reason. */
export function CloseTask({
  todo: {row, task},
  link,
  open,
  onDone,
  label,
  text,
}: TodoProps & {label: string; text?: string}) {
  const ask = () => (
    <AskText
      exam={row.exam}
      purpose={'close_' + task.task}
      title={`${taskText(task.task)} · ${row.exam}`}
      text={text}
      label={tr(task.task in answerers ? 'reason' : 'reg_done_how')}
      maxBytes={128}
      confirm={label}
      onClose={() => open(null)}
      onConfirm={(reason: string) =>
        command('close_task', link.role, {exam: row.exam, task: task.task, reason}).then(onDone)
      }
    />
  );
  return <Button label={label} onClick={() => open(ask)} />;
}

function AnswerUrgency(props: TodoProps) {
  const {
    todo: {row},
    link,
    onDone,
  } = props;
  const [state, run] = useAction();
  const grant = () =>
    run(() =>
      command('set_urgency', link.role, {exam: row.exam, urgency: 'p0', reason: tr('reg_grant_why')}).then(
        onDone,
      ),
    );
  return (
    <>
      <Button label={tr('reg_grant_p0')} kind="danger" disabled={state.isBusy} onClick={grant} />
      <CloseTask
        label={tr('reg_keep_urgency', row.urgency.toUpperCase())}
        text={tr('reg_keep_urgency_how')}
        {...props}
      />
      {state.text && <Trouble text={state.text} />}
    </>
  );
}

function AnswerChange(props: TodoProps) {
  const {
    todo: {row},
    link,
    open,
    onDone,
  } = props;
  return (
    <>
      <ExamActs exam={row} link={link} open={open} only={['revise_protocol']} onDone={onDone} />
      <CloseTask label={tr('reg_keep_protocol')} text={tr('reg_keep_protocol_how')} {...props} />
    </>
  );
}

function AnswerCall(props: TodoProps) {
  const {
    todo: {row},
    link,
    open,
    onDone,
  } = props;
  return (
    <>
      <CloseTask label={tr('reg_called')} {...props} />
      <ExamActs exam={row} link={link} open={open} only={['complete']} onDone={onDone} />
    </>
  );
}

/** The tasks that are decisions. */
const answerers: {[task: string]: (props: TodoProps) => any} = {
  urgency_asked: AnswerUrgency,
  review_change: AnswerChange,
};

export function PressingTask(props: TodoProps) {
  const {
    todo: {row, task},
    link,
    onOpen,
  } = props;
  const directory = useDirectory();
  const hospital = directory && directory.establishments.find((one) => one.name === row.establishment);
  const answers = answerers[task.task] || AnswerCall;
  return (
    <section className={'panel reg-pressing ' + task.alert} data-exam={row.exam} data-region={task.task}>
      <header className="reg-first">
        <h2 role="alert">{taskText(task.task)}</h2>
        <Urgency value={row.urgency} />
        <Side exam={row} />
        <span>{[kindText(row), tr('state_' + row.state), placeName(row.establishment)].join(' · ')}</span>
        {hospital && hospital.phone && (
          <a href={'tel:' + hospital.phone.replace(/[^+\d]/g, '')}>{hospital.phone}</a>
        )}
      </header>
      <TaskReason link={link} row={row} task={task.task} />
      {task.task === 'phone_hospital' && <p>{tr('reg_call_how')}</p>}
      <div className="actions">
        {task.may_close ? createElement(answers, props) : <p className="soft">{tr('reg_for_physician')}</p>}
        <Button label={`${tr('reg_more')} ${row.exam}`} onClick={() => onOpen(row.exam)} />
      </div>
    </section>
  );
}
