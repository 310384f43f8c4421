// The lists below the claimed request: cancellations, tasks, open questions and held exams.

import {ExamDialog, Side} from '../common/exam.js';
import {kindText, TaskReason} from '../common/exam_brief.js';
import {countOf, CutNote, useExamList} from '../common/exam_lists.js';
import {modalityText, placeName, tr, trCount} from '../common/labels.js';
import {command} from '../common/link.js';
import {age, Button, h, patientAge, patientName, procedureText, Trouble, Urgency, useAction, useDirectory, useExam, useReply, useTicks} from '../common/ui.js';

import {ExamActs} from './actions.js';
import {withoutDoubt} from './exam.js';
import {Join} from './join.js';
import {taskText} from './notices.js';
import {CloseTask} from './tasks.js';
import {inState, isAnnounced} from './worklist.js';



/** @typedef {import('../common/types').Exam} Exam */
/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('./actions.js').OpenDialog} OpenDialog */

/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {import('./worklist.js').Item} Item */
/** @typedef {import('./worklist.js').Room} Room */

const shownFirst = 6;
const shownOfCalm = 3;  // what only has to be known
const answerWithin = 600000;
const askAgain = 30000;  // what technologists do is no event of this desk
const inHand = ['READING', 'PRELIMINARY', 'SUSPENDED'];

/**
 * A list with its heading and count; the rest of a long one on demand; nothing when it is empty.
 * @param {{title: string, how?: string, rows: any[], isBad?: boolean, isCalm?: boolean, count?:
 *     number}} props count: of the whole room
 */
function Panel({title, how, rows, isBad, isCalm, count}) {
  const [isWhole, setIsWhole] = React.useState(false);
  if (!rows.length && !count) return null;
  const first = isCalm ? shownOfCalm : shownFirst;
  const more = rows.length - first;
  return h(
      'section', {className: 'panel'},
      h('h2', {className: isBad ? 'warn' : ''}, `${title} `,
        h('span', {className: 'number'}, String(count || rows.length))),
      how && h('p', {className: 'soft'}, how), ...(isWhole ? rows : rows.slice(0, first)),
      more > 0 && !isWhole &&
          h(Button, {label: trCount('reg_show_all', more), onClick: () => setIsWhole(true)}));
}

/**
 * One exam in a list: its number opens all of it.
 * @param {{exam: Row | import('../common/types').Card, urgency?: string, onOpen: (exam: string) =>
 *     void, phone?: string, children?: any, actions?: any}} props children: what it is about
 */
function Line({exam, urgency, onOpen, phone, children, actions}) {
  return h(
      'div', {className: 'reg-row', 'data-exam': exam.exam},
      h(Urgency, {value: urgency || exam.urgency}),
      h(Button, {label: exam.exam, onClick: () => onOpen(exam.exam)}), h(Side, {exam}),
      h('div', {className: 'reg-text'}, children, ' ',
        h('span', {className: 'soft'}, placeName(exam.establishment)), ' ',
        phone && h('a', {href: 'tel:' + phone.replace(/[^+\d]/g, '')}, phone)),
      actions);
}

/** @param {import('./tasks.js').TodoProps & {now: number, phone: string}} props */
function TaskLine(props) {
  const {todo: {row, task}, link, now, phone, open, onOpen, onDone} = props;
  const isSame = task.task === 'identity';
  const isLate = task.overdue || Date.parse(task.due_at) < now;
  const late = isLate && `${tr('reg_late')} ${age(now - Date.parse(task.due_at))}`;
  const words =
      isSame ? {label: tr('reg_two_patients'), text: tr('reg_two_how')} : {label: tr('reg_done')};
  const actions =
      h(React.Fragment, null, isSame && h(JoinButton, {row, link, open, onDone}),
        task.may_close && h(CloseTask, Object.assign(words, props)));
  return h(
      Line, {exam: row, phone, onOpen, actions}, taskText(task.task),
      late && h('span', {className: 'bad'}, ` ${late}`),
      h(TaskReason, {link, row, task: task.task}));
}

/** @param {{row: Row, link: Link, open: OpenDialog, onDone: () => void}} props */
function JoinButton({row, link, open, onDone}) {
  const onClose = () => open(null);
  const joined = () => {
    onClose();
    onDone();
  };
  return h(Button, {
    label: tr('reg_join'),
    onClick: () => open(() => h(Join, {exam: row, link, onClose, onDone: joined}))
  });
}

/**
 * An ultrasound that the system refused: where it is done, and a CT instead.
 * @param {{row: Row, link: Link, onOpen: (exam: string) => void, onInstead: (exam: Exam) => void}}
 *     props
 */
function Ultrasound({row, link, onOpen, onInstead}) {
  const [exam] = useExam(link, row.exam);
  const name = exam && [patientName(exam.sealed), patientAge(exam.sealed)].filter(Boolean);
  return h(
      Line, {
        exam: row,
        phone: exam ? exam.callback_phone : '',
        onOpen,
        actions: exam && h(Button, {label: tr('reg_instead'), onClick: () => onInstead(exam)})
      },
      name && h('span', null, name.join(' ')), exam && h('b', null, ` → ${exam.reason}`));
}

/**
 * A question that waits for its answer. A page opened after a reminder is not told which: it asks.
 * @param {{item: Item, link: Link, now: number, onOpen: (exam: string) => void}} props
 */
function Asked({item, link, now, onOpen}) {
  const [exam] = useExam(link, item.question ? '' : item.exam);
  const note = exam && exam.notes.filter((one) => one.event === 'InfoRequested').pop();
  const since = note ? Date.parse(note.at) : item.since;
  const isSlow = now - since > answerWithin;
  return h(
      Line, {exam: item.card, urgency: item.urgency, phone: item.card.callback_phone, onOpen},
      `« ${item.question || (note ? note.text : '…')} » `,
      h('span', {className: isSlow ? 'bad' : ''},
        tr('reg_since', age(now - since)) + (isSlow ? ' !' : '')));
}

/**
 * What hospitals do without having asked.
 * @param {{item: Item, link: Link, onOpen: (exam: string) => void}} props
 */
function Announced({item, link, onOpen}) {
  const [state, run] = useAction();
  const take = () => run(() => command('resume', link.role, {exam: item.exam}));
  const {card} = item;
  return h(
      Line, {
        exam: card,
        urgency: item.urgency,
        phone: card.callback_phone,
        onOpen,
        actions: link.role === 'regulator' &&
            h(Button, {label: tr('reg_for_us'), disabled: state.isBusy, onClick: take})
      },
      [patientName(card.sealed), modalityText(card.modality), procedureText(card.procedure)]
          .filter(Boolean)
          .join(' · '),
      state.text && h(Trouble, {text: state.text}));
}

/**
 * @param {{room: Room, link: Link, onOpen: (exam: string) => void, onInstead: (exam: Exam) =>
 * void, todo: import('./tasks.js').Todo[], onTasksChanged: () => void, openDialog:
 * OpenDialog}} props
 */
export function Lists(
    {room, link, todo, onTasksChanged: againTasks, openDialog, onOpen, onInstead}) {
  useTicks(5000);
  const directory = useDirectory();
  const open = useExamList(link, 'open');
  const {rows, reload: againOpen} = open;
  const [refused] = useReply(link, `exams?of=REFUSED&role=${link.role}`);
  React.useEffect(() => {
    const timer = setInterval(() => {
      againOpen();
      againTasks();
    }, askAgain);
    return () => clearInterval(timer);
  }, [againOpen, againTasks]);

  const now = link.now();
  const phoneOf = (/** @type {string} */ name) => {
    const found = directory && directory.establishments.find((one) => one.name === name);
    return found ? found.phone : '';
  };
  const waited = (/** @type {string} */ since) => tr('reg_since', age(now - Date.parse(since)));
  const oldest = (/** @type {Row} */ a, /** @type {Row} */ b) =>
      a.received_at.localeCompare(b.received_at);
  /**
   * @param {Row} row
   * @param {any} [about]
   * @param {any} [actions]
   */
  const line = (row, about, actions) =>
      h(Line, {key: row.exam, exam: row, phone: phoneOf(row.establishment), onOpen, actions},
        kindText(row), ' ', about || waited(row.received_at));
  const acts = (/** @type {Row} */ row, /** @type {string[]} */ only) => h(
      ExamActs, {exam: /** @type {Exam} */ (row), link, open: openDialog, only, onDone: againOpen});

  const cancels =
      rows.filter((row) => row.flags.includes('cancel_asked') && !inHand.includes(row.state));
  const ultrasounds = /** @type {Row[]} */ (refused ? refused.exams : [])
                          .filter((row) => row.modality === 'US')
                          .sort(oldest)
                          .reverse();
  const held = rows.filter((row) => row.state === 'HELD' && !row.flags.includes('announced'));

  return h(
      'div', {className: 'reg-lists'}, h(CutNote, {lists: [open]}), h(Panel, {
        title: tr('reg_cancels'),
        isBad: true,
        rows: cancels.map((row) => line(row, null, acts(row, ['grant', 'maintain'])))
      }),
      h(Panel, {
        title: tr('reg_tasks'),
        isBad: todo.some(({task}) => task.overdue),
        rows: todo.map((one) => h(TaskLine, {
                         key: one.key,
                         todo: one,
                         open: openDialog,
                         link,
                         now,
                         phone: phoneOf(one.row.establishment),
                         onOpen,
                         onDone: againTasks
                       }))
      }),
      h(Panel, {
        title: tr('reg_needs_info'),
        rows: inState(room, 'NEEDS_INFO')
                  .map((item) => h(Asked, {key: item.exam, item, link, now, onOpen}))
      }),
      h(Panel, {
        title: tr('reg_protocolled'),
        isCalm: true,
        count: countOf(open, {states: ['PROTOCOLLED']}),
        rows: rows.filter((row) => row.state === 'PROTOCOLLED').map((row) => line(row))
      }),
      h(Panel, {
        title: tr('reg_announced'),
        how: tr('reg_announced_how'),
        rows: Array.from(room.values())
                  .filter(isAnnounced)
                  .map((item) => h(Announced, {key: item.exam, item, link, onOpen}))
      }),
      h(Panel, {
        title: tr('reg_to_join'),
        isCalm: true,
        rows:
            rows.filter((row) => row.flags.includes('phoned'))
                .map(
                    (row) => line(
                        row, null, h(JoinButton, {row, link, open: openDialog, onDone: againOpen})))
      }),
      h(Panel, {
        title: tr('reg_ultrasound'),
        how: tr('reg_ultrasound_how'),
        rows: ultrasounds.map((row) => h(Ultrasound, {key: row.exam, row, link, onOpen, onInstead}))
      }),
      h(Panel, {
        title: tr('reg_held'),
        isCalm: true,
        rows: held.map((row) => line(row, null, acts(row, ['resume'])))
      }));
}

/**
 * All of an exam, with what may be done.
 * @param {{number: string, link: Link, open: OpenDialog, onTaken: () => void}} props
 */
export function Whole({number, link, open, onTaken}) {
  const [exam, again] = useExam(link, number);
  const done = (/** @type {string} */ act) => (act === 'claim' ? onTaken() : again());
  return h(
      ExamDialog, {number, link, onClose: () => open(null)},
      exam && h(ExamActs, {exam: withoutDoubt(exam), link, open, onDone: done}));
}
