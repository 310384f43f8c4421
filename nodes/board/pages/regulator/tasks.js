// The regulation's tasks. A hospital's request for more urgency and a request changed after its
// protocol stand above everything else and ring.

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

const pressing = ['urgency_asked', 'review_change'];

/**
 * The tasks of the regulator and the assistant, most urgent exam first.
 * @param {Row[]} rows
 * @param {string} role
 * @returns {{first: Todo[], others: Todo[]}} first: the pressing ones
 */
export function tasksOf(rows, role) {
  const all = rows.flatMap(
                      (row) => row.tasks.map(
                          (task) => ({row, task, key: `${row.exam} ${task.task} ${task.due_at}`})))
                  .sort(
                      (a, b) => a.row.urgency.localeCompare(b.row.urgency) ||
                          a.task.due_at.localeCompare(b.task.due_at));
  const isOurs = (/** @type {Todo} */ {task}) =>
      task.owner === role || (role === 'regulator' && task.owner === 'assistant');
  return {
    first: pressing.flatMap((name) => all.filter((one) => one.task.task === name)),
    others: all.filter((one) => isOurs(one) && !pressing.includes(one.task.task))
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
  const sound = !ringing ? '' : ringing.task.task === 'urgency_asked' ? 'p0' : 'p1';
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
    label: tr(pressing.includes(task.task) ? 'reason' : 'reg_done_how'),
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
export function PressingTask(props) {
  const {todo: {row, task}, link, onOpen} = props;
  const directory = useDirectory();
  const hospital =
      directory && directory.establishments.find((one) => one.name === row.establishment);
  const answers = task.task === 'urgency_asked' ? AnswerUrgency : AnswerChange;
  return h(
      'section', {
        className: 'panel reg-pressing ' + task.task,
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
      h('div', {className: 'actions'},
        link.role === 'regulator' ? h(answers, props) :
                                    h('p', {className: 'soft'}, tr('reg_for_physician')),
        h(Button, {label: `${tr('reg_more')} ${row.exam}`, onClick: () => onOpen(row.exam)})));
}
