// The tasks of the regulation screen: their alarm, their answers, and the cards of the pressing ones.

import {useState, type ReactElement} from 'react';

import {leftOpen, taskClosing} from '../actions/actions';
import {AskText, reasonBytes} from '../actions/form_dialog';
import {useAlarm} from '../common/alarms';
import {placeName, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useDirectory, useExam, useMessages} from '../common/queries';
import {Button, Trouble, useAction} from '../design/controls';
import {Named} from '../design/named';
import {Pinned} from '../design/pinned';
import {ExamBrief, TaskReasons} from '../exam/brief';
import {isFinished} from '../exam/lists';
import {Side} from '../exam/facts';
import {stateLabel} from '../exam/progress';
import {examName} from '../exam/wording';
import {callOf} from '../waits/causes';
import {DeferButton, WaitFacts} from '../waits/lines';
import {PhoneLink, UrgencyCode} from '../worklist/columns';
import {joined} from '../worklist/text';
import {ExamActions, hostOf} from './actions';
import type {Screen} from './context';
import {MergeButton} from './merge';
import {taskText} from './notices';
import {taskCause, type Todo} from './task_list';

export interface TodoProps {
  screen: Screen;
  todo: Todo;
  onDone: () => void;
}

/** Rings until the task is closed or muted. A repeated request or change rings again. */
export function useTaskAlarm(link: Link, todos: Todo[]) {
  const [muted, setMuted] = useState<string[]>([]);
  useMessages(link, (message) => {
    if (message.op !== 'events') return;
    const repeats = message.events.filter((one) =>
      ['UrgencySet', 'ProcedureChanged', 'TaskOpened'].includes(one.kind),
    );
    const isRepeated = (key: string) => repeats.some((one) => key.startsWith(one.exam + ' '));
    if (repeats.length > 0) setMuted((all) => all.filter((key) => !isRepeated(key)));
  });
  const alerting = todos.find((one) => !muted.includes(one.key));
  const shown = alerting ?? todos.find(Boolean);
  const sound = !alerting ? '' : alerting.task.alert === 'alarm' ? 'p0' : 'p1';
  useAlarm(shown ? taskText(shown.task.task) : '', sound, shown?.key, shown && {exam: shown.row.exam});
  return {ringing: alerting, mute: () => setMuted(todos.map((one) => one.key))};
}

/** Says what rings, however far the page has scrolled from its card. */
export function RingingTask({todo}: {todo?: Todo}) {
  if (!todo) return null;
  const {row, task} = todo;
  const show = () =>
    document.querySelector(`:is(.attention, .reg-study)[data-exam="${row.exam}"]`)?.scrollIntoView();
  return (
    <Pinned>
      <button type="button" className="banner reg-ringing" data-alert={task.alert} onClick={show}>
        <Named text={tr('reg_notice', row.exam, taskText(task.task))} />
      </button>
    </Pinned>
  );
}

interface CloseTaskProps extends TodoProps {
  label: string;
  /** What closing the task means. */
  text?: string;
  isSmall?: boolean;
}

export function CloseTask({screen, todo: {row, task}, onDone, label, text, isSmall}: CloseTaskProps) {
  const {link} = screen;
  const dialog = () => (
    <AskText
      exam={row.exam}
      purpose={'close_' + task.task}
      title={`${taskText(task.task)} · ${row.exam}`}
      text={text}
      label={tr(task.task in decisions ? 'reason' : 'reg_done_how')}
      maxBytes={reasonBytes}
      confirm={label}
      onClose={screen.closeDialog}
      onConfirm={(reason) =>
        command('close_task', link.role, taskClosing(row, task.task, reason)).then((answer) => {
          if (leftOpen(answer)) screen.confirm(tr('reg_notice', row.exam, leftOpen(answer)));
          onDone();
        })
      }>
      <ExamBrief link={link} row={row} />
    </AskText>
  );
  return <Button label={label} isSmall={isSmall} onClick={() => screen.openDialog(dialog)} />;
}

function UrgencyAnswers(props: TodoProps) {
  const {exam, urgency} = props.todo.row;
  const [state, run] = useAction();
  const fields = {exam, urgency: 'p0', reason: tr('reg_grant_why')};
  const grant = () => run(() => command('set_urgency', props.screen.link.role, fields).then(props.onDone));
  return (
    <>
      <Button label={tr('reg_grant_p0')} kind="danger" disabled={state.isBusy} onClick={grant} />
      <CloseTask
        label={tr('reg_keep_urgency', urgency.toUpperCase())}
        text={tr('reg_keep_urgency_how')}
        {...props}
      />
      {state.text && <Trouble text={state.text} />}
    </>
  );
}

function ChangeAnswers(props: TodoProps) {
  const {screen, todo, onDone} = props;
  if (isFinished(todo.row)) {
    return (
      <>
        <ExamActions screen={screen} exam={todo.row} names={['confirm_report']} onDone={onDone} />
        <CloseTask label={tr('reg_change_seen')} {...props} />
      </>
    );
  }
  const how = todo.task.only_new_text ? 'reg_read_text_how' : 'reg_keep_protocol_how';
  return (
    <>
      <ExamActions screen={screen} exam={todo.row} names={['revise_protocol']} onDone={onDone} />
      <CloseTask label={tr('reg_keep_protocol')} text={tr(how)} {...props} />
    </>
  );
}

function CallAnswers(props: TodoProps) {
  const {screen, todo, onDone} = props;
  const call = callOf(todo.row, taskCause(todo.row, todo.task));
  if (call)
    return <ExamActions screen={screen} exam={todo.row} names={[call.name]} kind="main" onDone={onDone} />;
  return (
    <>
      <CloseTask label={tr('reg_called')} {...props} />
      <ExamActions screen={screen} exam={todo.row} names={['acquisition_complete']} onDone={onDone} />
    </>
  );
}

function StalledAnswers(props: TodoProps) {
  const {screen, todo, onDone} = props;
  const [exam] = useExam(screen.link, todo.row.exam);
  return (
    <>
      <CloseTask label={tr('reg_stalled_wait')} text={tr('reg_stalled_wait_how')} {...props} />
      <ExamActions
        screen={screen}
        exam={exam ?? todo.row}
        names={['acquisition_partial', 'acquisition_complete']}
        onDone={onDone}
      />
    </>
  );
}

function PhonedAnswers(props: TodoProps) {
  return (
    <>
      <MergeButton screen={props.screen} exam={props.todo.row} onDone={props.onDone} />
      <CloseTask label={tr('reg_other_exam')} {...props} />
    </>
  );
}

const decisions: Record<string, (props: TodoProps) => ReactElement> = {
  urgency_asked: UrgencyAnswers,
  images_stalled: StalledAnswers,
  phoned_before: PhonedAnswers,
  review_change: ChangeAnswers,
};

export function useHospitalPhones() {
  const directory = useDirectory();
  return (hospital?: string) => directory?.establishments.find((one) => one.name === hospital)?.phone;
}

export function RecordButton({screen, exam, label}: {screen: Screen; exam: string; label: string}) {
  return <Button label={label} kind="quiet" icon="document" onClick={() => screen.openRecord(exam)} />;
}

export function PressingTask(props: TodoProps) {
  const {screen, todo} = props;
  const {row, task} = todo;
  const phoneOf = useHospitalPhones();
  const cause = taskCause(row, task);
  const Answers = decisions[task.task] ?? CallAnswers;
  return (
    <section
      className={
        'panel attention ' +
        (task.alert === 'alarm' || row.unreviewed?.includes('hazard') ? 'tone-bad' : 'tone-warn')
      }
      data-exam={row.exam}
      data-region={task.task}>
      <header className="row">
        <div role="alert">
          <h2>{taskText(task.task)}</h2>
        </div>
        <UrgencyCode value={row.urgency} />
        <Side exam={row} />
        <span>{joined(examName(row), stateLabel(row), placeName(row.establishment))}</span>
        {!task.say && <PhoneLink phone={row.phone || phoneOf(row.establishment)} />}
        <WaitFacts cause={cause} now={screen.link.now()} />
      </header>
      <TaskReasons link={screen.link} row={row} names={[task.task]} />
      {task.task === 'phone_hospital' && <p>{tr('reg_call_how')}</p>}
      <div className="actions">
        {task.may_close ? <Answers {...props} /> : <p className="soft">{tr('reg_for_physician')}</p>}
        <DeferButton host={hostOf(screen, row, props.onDone)} row={row} causes={[cause]} />
        <RecordButton screen={screen} exam={row.exam} label={`${tr('reg_record')} ${row.exam}`} />
      </div>
    </section>
  );
}
