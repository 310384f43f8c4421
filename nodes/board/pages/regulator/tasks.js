// The tasks of the regulation screen. Those whose alert rings stand above everything else.

import {useAlarm} from '../common/alarms.js';
import {Side} from '../common/exam.js';
import {kindText, TaskReason} from '../common/exam_brief.js';
import {placeName, tr} from '../common/labels.js';
import {command} from '../common/link.js';
import {AskText, Button, h, Trouble, Urgency, useAction, useDirectory, useMessages} from '../common/ui.js';

import {ExamActs} from './actions.js';
import {taskText} from './notices.js';



/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {import('./actions.js').OpenDialog} OpenDialog */
/** @typedef {{row: Row, task: import('../common/types').Task, key: string}} Todo */
/**
 * @typedef {{todo: Todo, link: Link, open: OpenDialog, onOpen: (exam: string) => void, onDone: ()
 * => void}} TodoProps onOpen: shows the whole exam
 */

/** @param {import('../common/types').Task} task */
const isPressing = (task) => task.alert === 'ring' || task.alert === 'alarm';

/**
 * The tasks of the regulator and the assistant, most urgent exam first.
 * @param {Row[]} rows
 * @returns {{first: Todo[], others: Todo[]}} first: the pressing ones
 */
export function tasksOf(rows) {
  const all = rows.flatMap(
                      (row) => row.tasks.map(
                          (task) => ({row, task, key: `${row.exam} ${task.task} ${task.due_at}`})))
                  .sort(
                      (a, b) => a.row.urgency.localeCompare(b.row.urgency) ||
                          a.task.due_at.localeCompare(b.task.due_at));
  const having = (/** @type {string} */ alert) => all.filter(({task}) => task.alert === alert);
  return {
    first: having('alarm').concat(having('ring')),
    others: all.filter(({task}) => task.alert && !isPressing(task))
  };
}

/**
 * Rings until the task is closed or muted; a repeated request or change rings again.
 * @param {Link} link
 * @param {Todo[]} todos
 * @returns {[boolean, () => void]} whether it rings, and what mutes it
 */
export function useTaskAlarm(link, todos) {
  const [muted, setMuted] = React.useState(/** @type {string[]} */ ([]));
  useMessages(link, (message) => {
    if (message.op !== 'events') return;
    const again =
        message.events.filter((one) => ['UrgencySet', 'ProcedureChanged'].includes(one.kind));
    if (again.length)
      setMuted((all) => all.filter((key) => !again.some((one) => key.startsWith(one.exam + ' '))));
  });
  const ringing = todos.find((one) => !muted.includes(one.key));
  const shown = ringing || todos[0];
  const sound = !ringing ? '' : ringing.task.alert === 'alarm' ? 'p0' : 'p1';
  useAlarm(shown ? taskText(shown.task.task) : '', sound, shown && shown.key);
  return [!!ringing, () => setMuted(todos.map((one) => one.key))];
}

/**
 * Closes a task with a reason.
 * @param {TodoProps & {label: string, text?: string}} props
 */
export function CloseTask({todo: {row, task}, link, open, onDone, label, text}) {
  const ask = () => h(AskText, {
    exam: row.exam,
    purpose: 'close_' + task.task,
    title: `${taskText(task.task)} · ${row.exam}`,
    text,
    label: tr(task.task in answerers ? 'reason' : 'reg_done_how'),
    maxBytes: 128,
    confirm: label,
    onClose: () => open(null),
    onConfirm: (/** @type {string} */ reason) =>
        command('close_task', link.role, {exam: row.exam, task: task.task, reason}).then(onDone)
  });
  return h(Button, {label, onClick: () => open(ask)});
}

/** @param {TodoProps} props */
function AnswerUrgency(props) {
  const {todo: {row}, link, onDone} = props;
  const [state, run] = useAction();
  const grant = () => run(() => command('set_urgency', link.role, {
                                  exam: row.exam,
                                  urgency: 'p0',
                                  reason: tr('reg_grant_why')
                                }).then(onDone));
  return h(
      React.Fragment, null,
      h(Button,
        {label: tr('reg_grant_p0'), kind: 'danger', disabled: state.isBusy, onClick: grant}),
      h(CloseTask,
        Object.assign(
            {
              label: tr('reg_keep_urgency', row.urgency.toUpperCase()),
              text: tr('reg_keep_urgency_how')
            },
            props)),
      state.text && h(Trouble, {text: state.text}));
}

/** @param {TodoProps} props */
function AnswerChange(props) {
  const {todo: {row}, link, open, onDone} = props;
  return h(
      React.Fragment, null, h(ExamActs, {exam: row, link, open, only: ['revise_protocol'], onDone}),
      h(CloseTask,
        Object.assign({label: tr('reg_keep_protocol'), text: tr('reg_keep_protocol_how')}, props)));
}

/** @param {TodoProps} props */
function AnswerCall(props) {
  const {todo: {row}, link, open, onDone} = props;
  return h(
      React.Fragment, null, h(CloseTask, Object.assign({label: tr('reg_called')}, props)),
      h(ExamActs, {exam: row, link, open, only: ['complete'], onDone}));
}

/** @type {{[task: string]: (props: TodoProps) => any}} The tasks that are decisions. */
const answerers = {
  urgency_asked: AnswerUrgency,
  review_change: AnswerChange
};

/** @param {TodoProps} props */
export function PressingTask(props) {
  const {todo: {row, task}, link, onOpen} = props;
  const directory = useDirectory();
  const hospital =
      directory && directory.establishments.find((one) => one.name === row.establishment);
  const answers = answerers[task.task] || AnswerCall;
  return h(
      'section', {
        className: 'panel reg-pressing ' + task.alert,
        'data-exam': row.exam,
        'data-region': task.task
      },
      h('header', {className: 'reg-first'}, h('h2', {role: 'alert'}, taskText(task.task)),
        h(Urgency, {value: row.urgency}), h(Side, {exam: row}),
        h('span', null,
          [kindText(row), tr('state_' + row.state), placeName(row.establishment)].join(' · ')),
        hospital && hospital.phone &&
            h('a', {href: 'tel:' + hospital.phone.replace(/[^+\d]/g, '')}, hospital.phone)),
      h(TaskReason, {link, row, task: task.task}),
      task.task === 'phone_hospital' && h('p', null, tr('reg_call_how')),
      h('div', {className: 'actions'},
        task.may_close ? h(answers, props) : h('p', {className: 'soft'}, tr('reg_for_physician')),
        h(Button, {label: `${tr('reg_more')} ${row.exam}`, onClick: () => onOpen(row.exam)})));
}
