// The lists below the claimed request: cancellations, tasks, open questions and held exams.

import {useEffect, useState, type ReactNode} from 'react';

import {modalityText, placeName, tr, trCount} from '../common/labels';
import {command, type Link} from '../common/link';
import {patientAge, patientName, procedureText} from '../common/patient';
import {useDirectory, useExam, useReply, useTicks} from '../common/queries';
import {age} from '../common/time';
import type {Card, Exam, Row} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {kindText, TaskReason} from '../exam/brief';
import {Urgency} from '../exam/context';
import {ExamDialog} from '../exam/dialog';
import {Side} from '../exam/facts';
import {countOf, CutNote, useExamList} from '../exam/lists';
import {ExamActs, type OpenDialog} from './actions';
import {withoutDoubt} from './exam';
import {Join} from './join';
import {taskText} from './notices';
import {CloseTask, type Todo, type TodoProps} from './tasks';
import {inState, isAnnounced, type Item, type Room} from './worklist';

const shownFirst = 6;
const shownOfCalm = 3; // what only has to be known
const answerWithin = 600000;
const askAgain = 30000; // what technologists do is no event of this desk
const inHand = ['READING', 'PRELIMINARY', 'SUSPENDED'];

/**
 * A list with its heading and count; the rest of a long one on demand; nothing when it is empty.
 * @param props count: of the whole room
 */
function Panel({
  title,
  how,
  rows,
  isBad,
  isCalm,
  count,
}: {
  title: string;
  how?: string;
  rows: any[];
  isBad?: boolean;
  isCalm?: boolean;
  count?: number;
}) {
  const [isWhole, setIsWhole] = useState(false);
  if (!rows.length && !count) return null;
  const first = isCalm ? shownOfCalm : shownFirst;
  const more = rows.length - first;
  return (
    <section className="panel">
      <h2 className={isBad ? 'warn' : ''}>
        {`${title} `}
        <span className="number">{String(count || rows.length)}</span>
      </h2>
      {how && <p className="soft">{how}</p>}
      {isWhole ? rows : rows.slice(0, first)}
      {more > 0 && !isWhole && (
        <Button label={trCount('reg_show_all', more)} onClick={() => setIsWhole(true)} />
      )}
    </section>
  );
}

/**
 * One exam in a list: its number opens all of it.
 * @param props children: what it is about
 */
function Line({
  exam,
  urgency,
  onOpen,
  phone,
  children,
  actions,
}: {
  exam: Row | Card;
  urgency?: string;
  onOpen: (exam: string) => void;
  phone?: string;
  children?: ReactNode;
  actions?: ReactNode;
}) {
  return (
    <div className="reg-row" data-exam={exam.exam}>
      <Urgency value={urgency || exam.urgency} />
      <Button label={exam.exam} onClick={() => onOpen(exam.exam)} />
      <Side exam={exam} />
      <div className="reg-text">
        {children} <span className="soft">{placeName(exam.establishment)}</span>{' '}
        {phone && <a href={'tel:' + phone.replace(/[^+\d]/g, '')}>{phone}</a>}
      </div>
      {actions}
    </div>
  );
}

function TaskLine(props: TodoProps & {now: number; phone: string}) {
  const {
    todo: {row, task},
    link,
    now,
    phone,
    open,
    onOpen,
    onDone,
  } = props;
  const isSame = task.task === 'identity';
  const isLate = task.overdue || Date.parse(task.due_at) < now;
  const late = isLate && `${tr('reg_late')} ${age(now - Date.parse(task.due_at))}`;
  const words = isSame ? {label: tr('reg_two_patients'), text: tr('reg_two_how')} : {label: tr('reg_done')};
  const actions = (
    <>
      {isSame && <JoinButton row={row} link={link} open={open} onDone={onDone} />}
      {task.may_close && <CloseTask {...words} {...props} />}
    </>
  );
  return (
    <Line exam={row} phone={phone} onOpen={onOpen} actions={actions}>
      {taskText(task.task)}
      {late && <span className="bad">{` ${late}`}</span>}
      <TaskReason link={link} row={row} task={task.task} />
    </Line>
  );
}

function JoinButton({row, link, open, onDone}: {row: Row; link: Link; open: OpenDialog; onDone: () => void}) {
  const onClose = () => open(null);
  const joined = () => {
    onClose();
    onDone();
  };
  return (
    <Button
      label={tr('reg_join')}
      onClick={() => open(() => <Join exam={row} link={link} onClose={onClose} onDone={joined} />)}
    />
  );
}

/** An ultrasound that the system refused: where it is done, and a CT instead. */
function Ultrasound({
  row,
  link,
  onOpen,
  onInstead,
}: {
  row: Row;
  link: Link;
  onOpen: (exam: string) => void;
  onInstead: (exam: Exam) => void;
}) {
  const [exam] = useExam(link, row.exam);
  const name = exam && [patientName(exam.sealed), patientAge(exam.sealed)].filter(Boolean);
  return (
    <Line
      exam={row}
      phone={exam ? exam.callback_phone : ''}
      onOpen={onOpen}
      actions={exam && <Button label={tr('reg_instead')} onClick={() => onInstead(exam)} />}>
      {name && <span>{name.join(' ')}</span>}
      {exam && <b>{` → ${exam.reason}`}</b>}
    </Line>
  );
}

/** A question that waits for its answer. A page opened after a reminder is not told which: it asks. */
function Asked({
  item,
  link,
  now,
  onOpen,
}: {
  item: Item;
  link: Link;
  now: number;
  onOpen: (exam: string) => void;
}) {
  const [exam] = useExam(link, item.question ? '' : item.exam);
  const note = exam && exam.notes.filter((one) => one.event === 'InfoRequested').pop();
  const since = note ? Date.parse(note.at) : item.since;
  const isSlow = now - since > answerWithin;
  return (
    <Line exam={item.card} urgency={item.urgency} phone={item.card.callback_phone} onOpen={onOpen}>
      {`« ${item.question || (note ? note.text : '…')} » `}
      <span className={isSlow ? 'bad' : ''}>{tr('reg_since', age(now - since)) + (isSlow ? ' !' : '')}</span>
    </Line>
  );
}

/** What hospitals do without having asked. */
function Announced({item, link, onOpen}: {item: Item; link: Link; onOpen: (exam: string) => void}) {
  const [state, run] = useAction();
  const take = () => run(() => command('resume', link.role, {exam: item.exam}));
  const {card} = item;
  return (
    <Line
      exam={card}
      urgency={item.urgency}
      phone={card.callback_phone}
      onOpen={onOpen}
      actions={
        link.role === 'regulator' && (
          <Button label={tr('reg_for_us')} disabled={state.isBusy} onClick={take} />
        )
      }>
      {[patientName(card.sealed), modalityText(card.modality), procedureText(card.procedure)]
        .filter(Boolean)
        .join(' · ')}
      {state.text && <Trouble text={state.text} />}
    </Line>
  );
}

export function Lists({
  room,
  link,
  todo,
  onTasksChanged: againTasks,
  openDialog,
  onOpen,
  onInstead,
}: {
  room: Room;
  link: Link;
  onOpen: (exam: string) => void;
  onInstead: (exam: Exam) => void;
  todo: Todo[];
  onTasksChanged: () => void;
  openDialog: OpenDialog;
}) {
  useTicks(5000);
  const directory = useDirectory();
  const open = useExamList(link, 'open');
  const {rows, reload: againOpen} = open;
  const [refused] = useReply(link, `exams?of=REFUSED&role=${link.role}`);
  useEffect(() => {
    const timer = setInterval(() => {
      againOpen();
      againTasks();
    }, askAgain);
    return () => clearInterval(timer);
  }, [againOpen, againTasks]);

  const now = link.now();
  const phoneOf = (name: string) => {
    const found = directory && directory.establishments.find((one) => one.name === name);
    return found ? found.phone : '';
  };
  const waited = (since: string) => tr('reg_since', age(now - Date.parse(since)));
  const oldest = (a: Row, b: Row) => a.received_at.localeCompare(b.received_at);
  const line = (row: Row, about?: any, actions?: ReactNode) => (
    <Line key={row.exam} exam={row} phone={phoneOf(row.establishment)} onOpen={onOpen} actions={actions}>
      {kindText(row)} {about || waited(row.received_at)}
    </Line>
  );
  const acts = (row: Row, only: string[]) => (
    <ExamActs exam={row as Exam} link={link} open={openDialog} only={only} onDone={againOpen} />
  );

  const cancels = rows.filter((row) => row.flags.includes('cancel_asked') && !inHand.includes(row.state));
  const ultrasounds = ((refused ? refused.exams : []) as Row[])
    .filter((row) => row.modality === 'US')
    .sort(oldest)
    .reverse();
  const held = rows.filter((row) => row.state === 'HELD' && !row.flags.includes('announced'));

  return (
    <div className="reg-lists">
      <CutNote lists={[open]} />
      <Panel
        title={tr('reg_cancels')}
        isBad
        rows={cancels.map((row) => line(row, null, acts(row, ['grant', 'maintain'])))}
      />
      <Panel
        title={tr('reg_tasks')}
        isBad={todo.some(({task}) => task.overdue)}
        rows={todo.map((one) => (
          <TaskLine
            key={one.key}
            todo={one}
            open={openDialog}
            link={link}
            now={now}
            phone={phoneOf(one.row.establishment)}
            onOpen={onOpen}
            onDone={againTasks}
          />
        ))}
      />
      <Panel
        title={tr('reg_needs_info')}
        rows={inState(room, 'NEEDS_INFO').map((item) => (
          <Asked key={item.exam} item={item} link={link} now={now} onOpen={onOpen} />
        ))}
      />
      <Panel
        title={tr('reg_protocolled')}
        isCalm
        count={countOf(open, {states: ['PROTOCOLLED']})}
        rows={rows.filter((row) => row.state === 'PROTOCOLLED').map((row) => line(row))}
      />
      <Panel
        title={tr('reg_announced')}
        how={tr('reg_announced_how')}
        rows={Array.from(room.values())
          .filter(isAnnounced)
          .map((item) => (
            <Announced key={item.exam} item={item} link={link} onOpen={onOpen} />
          ))}
      />
      <Panel
        title={tr('reg_to_join')}
        isCalm
        rows={rows
          .filter((row) => row.flags.includes('phoned'))
          .map((row) =>
            line(row, null, <JoinButton row={row} link={link} open={openDialog} onDone={againOpen} />),
          )}
      />
      <Panel
        title={tr('reg_ultrasound')}
        how={tr('reg_ultrasound_how')}
        rows={ultrasounds.map((row) => (
          <Ultrasound key={row.exam} row={row} link={link} onOpen={onOpen} onInstead={onInstead} />
        ))}
      />
      <Panel title={tr('reg_held')} isCalm rows={held.map((row) => line(row, null, acts(row, ['resume'])))} />
    </div>
  );
}

/** All of an exam, with what may be done. */
export function Whole({
  number,
  link,
  open,
  onTaken,
}: {
  number: string;
  link: Link;
  open: OpenDialog;
  onTaken: () => void;
}) {
  const [exam, again] = useExam(link, number);
  const done = (act: string) => (act === 'claim' ? onTaken() : again());
  return (
    <ExamDialog number={number} link={link} onClose={() => open(null)}>
      {exam && <ExamActs exam={withoutDoubt(exam)} link={link} open={open} onDone={done} />}
    </ExamDialog>
  );
}
