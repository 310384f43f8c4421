// The tables below the claimed request: what waits for the regulator, then what they only follow.

import type {ReactNode} from 'react';

import {offers} from '../actions/actions';
import type {ActionName, ExamState} from '../common/api_types';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useExam, usePolling, useTicks} from '../common/queries';
import {durationText} from '../common/time';
import type {Card, Row} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {Panel} from '../design/layout';
import {TaskReasons} from '../exam/brief';
import {reasonText} from '../exam/history';
import {countOf, CutNote, useExamList, type ExamList} from '../exam/lists';
import {examName} from '../exam/wording';
import {UnreadBadge} from '../messages/thread';
import {callOf, hospitalPhoneOf, remediesOf, type Cause} from '../waits/causes';
import {CauseLine, DeferButton, Deferrals} from '../waits/lines';
import {
  column,
  ExamCell,
  PatientCell,
  PlaceCell,
  UrgencyCode,
  WithPhones,
  WorkTable,
} from '../worklist/columns';
import {ExamActions, hostOf} from './actions';
import type {Screen} from './context';
import {MergeButton} from './merge';
import {insteadOfUltrasound, type CallForm} from './phone_form';
import {inState, isAnnounced, totalOf, type Item, type Requests} from './requests';
import {DismissResemblance, Resemblance} from './resemblance';
import type {Pending} from './task_list';
import {CloseTask, useHospitalPhones, type TodoProps} from './tasks';

/** The regulator gets no event for what technologists do. */
const reloadMs = 30000;
/** In these states, the reader answers a cancellation. */
const readingStates: ExamState[] = ['READING', 'PRELIMINARY', 'SUSPENDED'];

interface Entry {
  key: string;
  exam: Row | Card;
  status: ReactNode;
  phone?: string;
  actions?: ReactNode;
}

/** A list row has no patient, so the exam is loaded. */
function Patient({screen, exam}: {screen: Screen; exam: Row | Card}) {
  const known = 'sealed' in exam ? exam.sealed : undefined;
  const [details] = useExam(screen.link, known ? '' : exam.exam);
  return (
    <PatientCell
      sealed={known ?? details?.sealed}
      fallback={exam.exam}
      onOpen={() => screen.openRecord(exam.exam)}
    />
  );
}

interface EntriesProps {
  screen: Screen;
  name: string;
  entries: Entry[];
  /** Of the whole waiting room, if the list may be cut. */
  count?: number;
  note?: string;
  firstCount?: number;
}

function Entries({screen, name, entries, count, note, firstCount = 6}: EntriesProps) {
  const phoneOf = useHospitalPhones();
  if (entries.length === 0 && !count) return null;
  const title = tr(`reg_${name}`);
  const columns = [
    column<Entry>('urgency', ({exam}) => <UrgencyCode value={exam.urgency} />),
    column<Entry>('patient', ({exam}) => <Patient screen={screen} exam={exam} />),
    column<Entry>('exam', ({exam}) => <ExamCell exam={exam} text={examName(exam)} />),
    column<Entry>('place', ({exam, phone}) => (
      <PlaceCell
        name={exam.establishment}
        phone={phone || ('callback_phone' in exam && exam.callback_phone) || phoneOf(exam.establishment)}
      />
    )),
    column<Entry>('status', ({status}) => status),
    column<Entry>('actions', ({actions}) => <div className="row-actions">{actions}</div>),
  ];
  return (
    <Panel title={title} count={count || entries.length} region={name} isFlush>
      {note && <p className="panel-note">{note}</p>}
      <WorkTable
        caption={title}
        columns={entries.some(({actions}) => actions) ? columns : columns.slice(0, -1)}
        rows={entries}
        keyOf={({key}) => key}
        examOf={({exam}) => exam.exam}
        onOpen={({exam}) => screen.openRecord(exam.exam)}
        firstCount={firstCount}
      />
    </Panel>
  );
}

function TaskButtons(props: TodoProps) {
  const {
    screen,
    todo: {row, task},
    onDone,
  } = props;
  const isIdentity = task.task === 'identity';
  const closing = isIdentity
    ? {
        label: tr(offers(row, 'same_patient') ? 'reg_identity_keep' : 'reg_identity_ok'),
        text: tr('reg_identity_how'),
      }
    : {label: tr('reg_done')};
  return (
    <>
      {isIdentity && (
        <ExamActions screen={screen} exam={row} names={['same_patient']} isSmall onDone={onDone} />
      )}
      {(isIdentity || task.task === 'order_awaited') && (
        <MergeButton screen={screen} exam={row} isSmall onDone={onDone} />
      )}
      {task.may_close && <CloseTask {...closing} {...props} isSmall />}
    </>
  );
}

function resemblanceEntry(screen: Screen, {row, causes, alike = []}: Pending, onDone: () => void): Entry {
  const props = {screen, rows: alike, onDone};
  return {
    key: 'alike ' + row.exam,
    exam: row,
    status: (
      <>
        <CauseLine cause={causes[0]} now={screen.link.now()} />
        <Resemblance {...props} />
      </>
    ),
    actions: causes[0].task?.may_close && <DismissResemblance {...props} />,
  };
}

/** One row for each exam. With several causes, each task has its buttons under its own line. */
function pendingEntry(screen: Screen, {row, causes}: Pending, onDone: () => void): Entry {
  const buttonsOf = (cause: Cause) =>
    cause.task &&
    !callOf(row, cause) && (
      <TaskButtons screen={screen} todo={{row, task: cause.task, key: cause.name}} onDone={onDone} />
    );
  return {
    key: row.exam,
    exam: row,
    phone: hospitalPhoneOf(row, causes[0]),
    status: (
      <>
        {causes.map((cause) => (
          <div key={cause.name}>
            <CauseLine cause={cause} now={screen.link.now()} />
            {causes.length > 1 && buttonsOf(cause)}
          </div>
        ))}
        <TaskReasons link={screen.link} row={row} names={causes.map(({name}) => name)} />
      </>
    ),
    actions: (
      <>
        <ExamActions screen={screen} exam={row} names={remediesOf(causes)} isSmall onDone={onDone} />
        {causes.length === 1 && buttonsOf(causes[0])}
        <DeferButton host={hostOf(screen, row, onDone)} row={row} causes={causes} />
      </>
    ),
  };
}

/** A page that was opened after a reminder has not received the question, and loads it. */
function OpenQuestion({link, item}: {link: Link; item: Item}) {
  const [exam] = useExam(link, item.question ? '' : item.exam);
  const note = exam?.notes?.filter((one) => one.event === 'InfoRequested').pop();
  const waitedMs = link.now() - (note ? Date.parse(note.at) : item.since);
  return (
    <>
      {item.question || (note?.text ?? '…')}
      <small>{tr('lasting', durationText(waitedMs))}</small>
    </>
  );
}

function TakeAnnounced({link, exam}: {link: Link; exam: string}) {
  const [state, run] = useAction();
  const take = () => run(() => command('resume', link.role, {exam}));
  return (
    <>
      <Button label={tr('reg_for_us')} isSmall disabled={state.isBusy} onClick={take} />
      {state.text && <Trouble text={state.text} />}
    </>
  );
}

function Reason({link, exam}: {link: Link; exam: string}) {
  const [details] = useExam(link, exam);
  return <WithPhones text={details ? reasonText(details) : ''} />;
}

function CtInstead({link, exam, onCall}: {link: Link; exam: string; onCall: (form: CallForm) => void}) {
  const [details] = useExam(link, exam);
  if (!details) return null;
  return <Button label={tr('reg_instead')} isSmall onClick={() => onCall(insteadOfUltrasound(details))} />;
}

interface FollowUpProps {
  screen: Screen;
  requests: Requests;
  open: ExamList;
  todos: Pending[];
  deferred: Row[];
  unread: Row[];
  onTasksChanged: () => void;
  onCall: (form: CallForm) => void;
}

export function FollowUp({
  screen,
  requests,
  open,
  todos,
  deferred,
  unread,
  onTasksChanged,
  onCall,
}: FollowUpProps) {
  useTicks(5000);
  const {link} = screen;
  const refused = useExamList(link, 'REFUSED');
  const {rows, reload} = open;
  usePolling(onTasksChanged, reloadMs);

  const entry = (exam: Row | Card, status: ReactNode, actions?: ReactNode) => ({
    key: exam.exam,
    exam,
    status,
    actions,
  });
  const cardOf = ({card, urgency}: Item) => ({...card, urgency});
  const progress = (row: Row) => (
    <>
      {tr(`state_${row.state}`)}
      <small>{tr('reg_requested_ago', durationText(link.now() - Date.parse(row.received_at)))}</small>
    </>
  );
  const actions = (row: Row, ...names: ActionName[]) => (
    <ExamActions screen={screen} exam={row} names={names} isSmall onDone={reload} />
  );

  const cancellations = rows
    .filter((row) => row.flags.includes('cancel_asked') && !readingStates.includes(row.state))
    .map((row) => entry(row, progress(row), actions(row, 'grant_cancel', 'refuse_cancel')));
  const tasks = todos.map((todo) =>
    (todo.alike ? resemblanceEntry : pendingEntry)(screen, todo, onTasksChanged),
  );
  const messages = unread.map((row) =>
    entry(
      row,
      <UnreadBadge row={row} />,
      <Button label={tr('reg_read')} isSmall onClick={() => screen.openRecord(row.exam)} />,
    ),
  );
  const questions = inState(requests, 'NEEDS_INFO').map((item) =>
    entry(cardOf(item), <OpenQuestion link={link} item={item} />),
  );
  const announced = [...requests.values()]
    .filter(isAnnounced)
    .map((item) =>
      entry(
        cardOf(item),
        tr('flag_announced'),
        link.role === 'regulator' && <TakeAnnounced link={link} exam={item.exam} />,
      ),
    );
  const protocolled = rows
    .filter((row) => row.state === 'PROTOCOLLED')
    .map((row) => entry(row, progress(row)));
  const phoned = rows
    .filter((row) => row.flags.includes('phoned'))
    .map((row) =>
      entry(row, progress(row), <MergeButton screen={screen} exam={row} isSmall onDone={reload} />),
    );
  const ultrasounds = refused.rows
    .filter((row) => row.modality === 'US')
    .sort((a, b) => b.received_at.localeCompare(a.received_at))
    .map((row) =>
      entry(
        row,
        <Reason link={link} exam={row.exam} />,
        <CtInstead link={link} exam={row.exam} onCall={onCall} />,
      ),
    );
  const held = rows
    .filter((row) => row.state === 'HELD' && !row.flags.includes('announced'))
    .map((row) => entry(row, <Reason link={link} exam={row.exam} />, actions(row, 'resume')));

  return (
    <>
      <CutNote lists={[open]} />
      <Entries screen={screen} name="cancels" entries={cancellations} />
      <Entries screen={screen} name="tasks" entries={tasks} firstCount={12} />
      <Entries
        screen={screen}
        name="deferred"
        entries={deferred.map((row) => entry(row, <Deferrals row={row} />))}
        firstCount={3}
      />
      <Entries screen={screen} name="messages" entries={messages} />
      <Entries
        screen={screen}
        name="needs_info"
        entries={questions}
        count={totalOf(questions.length, countOf(open, {states: ['NEEDS_INFO']}))}
      />
      <Entries
        screen={screen}
        name="announced"
        entries={announced}
        count={totalOf(announced.length, countOf(open, {states: ['HELD']}) - held.length)}
        note={tr('reg_announced_how')}
      />
      <Entries screen={screen} name="ultrasound" entries={ultrasounds} note={tr('reg_ultrasound_how')} />
      <Entries screen={screen} name="held" entries={held} firstCount={3} />
      <Entries
        screen={screen}
        name="protocolled"
        entries={protocolled}
        count={countOf(open, {states: ['PROTOCOLLED']})}
        firstCount={3}
      />
      <Entries screen={screen} name="to_join" entries={phoned} firstCount={3} />
    </>
  );
}
