// The regulation screen, for the physician and the assistant: waiting requests by urgency, the
// claimed request, and tasks.

import './regulator.css';
import './labels';

import {useEffect, useRef, useState, type ReactNode} from 'react';

import type {Shortcut} from '../common/keys';
import {placeName, tr} from '../common/labels';
import {command, randomId, type Link} from '../common/link';
import {patientAge, patientName, procedureText} from '../common/patient';
import {useTicks} from '../common/queries';
import {age} from '../common/time';
import type {Exam, Json, Me} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {kindText} from '../exam/brief';
import {Urgency} from '../exam/context';
import {Side} from '../exam/facts';
import {CutNote, useExamList} from '../exam/lists';
import type {ScreenProps} from '../shell/sections';
import {Taken} from './exam';
import {useDeskKeys} from './keys';
import {Lists, Whole} from './lists';
import {callTitle, insteadOf, Phone, useCalls} from './phone';
import {useDesk, useRinging, type Notice} from './session';
import {PressingTask, tasksOf, useTaskAlarm} from './tasks';
import {isSlow, isVital, received, type Item} from './worklist';

export function Regulator({me, link}: ScreenProps) {
  const desk = useDesk(me, link);
  const {room, waiting, taken, inHand, fresh} = desk;
  const [drawDialog, openDialog] = useDialogStack();
  const calls = useCalls();
  const tasks = useExamList(link, 'tasks');
  const todo = tasksOf(tasks.rows);
  const [isTaskRinging, muteTasks] = useTaskAlarm(link, todo.first);
  const [said, setSaid] = useState({exam: '', urgency: ''}); // on the phone, here
  const [state, run] = useAction();
  useRinging(room, fresh, !!inHand && !desk.lost);

  const take = (exam: string) => run(() => command('claim', link.role, {exam}).then(() => desk.choose(exam)));
  const isPhysician = link.role === 'regulator';
  const close = () => openDialog(null);
  const setWhole = (number: string) =>
    openDialog(() => (
      <Whole
        number={number}
        link={link}
        open={openDialog}
        onTaken={() => {
          close();
          desk.choose(number);
        }}
      />
    ));
  /** @param first what is known of the call; with `id`, a saved one */
  const setCall = (first: {[key: string]: string}) => {
    const call = Object.assign({id: randomId()}, first);
    openDialog(() => <Phone link={link} first={call} onClose={close} onSent={sent} />);
  };
  const open = (item: Item) => {
    const isMine = item.by === me.name && item.state === 'IN_REGULATION';
    // Whoever looks at a page opened anew may have it in hand without being named. An assistant
    // looks first: what they take, the physician cannot.
    if (isMine) {
      desk.choose(item.exam);
    } else if (isPhysician && (item.state === 'REQUESTED' || !item.by)) {
      take(item.exam);
    } else {
      setWhole(item.exam);
    }
  };
  const next = {
    key: 'n',
    label: tr('reg_next'),
    run: () => {
      if (waiting.length) take(waiting[0].exam);
    },
  };
  const common: Shortcut[] = [
    ...(isPhysician ? [next] : []),
    {key: 't', label: tr('reg_phone'), run: () => setCall({})},
    {key: 'p', label: tr('reg_phone_vital'), run: () => setCall({urgency: 'p0'})},
    {key: 'l', label: tr('reg_list'), run: toList},
    {
      key: 'm',
      label: tr('reg_mute'),
      run: () => {
        desk.mute();
        muteTasks();
      },
    },
  ];
  /** A physician goes on with what was said on the phone; it is in hand at once. */
  const sent = (exam: string, urgency: string) => {
    close();
    setSaid({exam, urgency});
    desk.tell(tr('reg_entered', exam));
    if (isPhysician) take(exam);
  };

  return (
    <>
      <Top
        common={common}
        canTake={waiting.length > 0 && !state.isBusy}
        rings={fresh.size > 0 || isTaskRinging}
        notices={desk.notices}>
        {Object.values(calls.value).map((call) => (
          <Button
            key={call.id}
            label={tr('reg_resume_call', callTitle(call))}
            onClick={() => setCall(call)}
          />
        ))}
      </Top>
      <CutNote lists={[tasks]} />
      <div className={'reg-pressing-list' + (isTaskRinging ? ' ringing' : '')}>
        {todo.first.map((one) => (
          <PressingTask
            key={one.key}
            todo={one}
            link={link}
            open={openDialog}
            onOpen={setWhole}
            onDone={tasks.reload}
          />
        ))}
      </div>
      <Trouble text={state.text} />
      <div className="columns reg-columns">
        <Waiting
          me={me}
          link={link}
          waiting={waiting}
          taken={taken}
          chosen={inHand ? inHand.exam : ''}
          fresh={fresh}
          onOpen={open}
        />
        <div className="reg-right">
          {inHand ? (
            <Taken
              key={inHand.exam}
              link={link}
              item={inHand}
              lost={desk.lost}
              onMore={() => setWhole(inHand.exam)}
              urgency={said.exam === inHand.exam ? said.urgency : ''}
              common={common}
              tell={desk.tell}
              onLeft={() => desk.leave(inHand.exam)}
            />
          ) : (
            <Nothing common={common} text={tr(isPhysician ? 'reg_idle' : 'reg_idle_assistant')} />
          )}
          <Lists
            room={room}
            link={link}
            todo={todo.others}
            onTasksChanged={tasks.reload}
            openDialog={openDialog}
            onOpen={setWhole}
            onInstead={(exam: Exam) => setCall(insteadOf(exam))}
          />
        </div>
      </div>
      {drawDialog(null)}
    </>
  );
}

/** What can be done at any time, and what was heard last. */
function Top({
  common,
  canTake,
  rings,
  notices,
  children,
}: {
  common: Shortcut[];
  canTake: boolean;
  rings: boolean;
  notices: Notice[];
  children?: ReactNode;
}) {
  const button = (key: string, more: Json) => {
    const one = common.find((shortcut) => shortcut.key === key);
    return one && <Button label={one.label} hint={key} onClick={one.run} {...more} />;
  };
  return (
    <div className="actions reg-top">
      {button('n', {kind: 'main', disabled: !canTake})}
      {button('t', {})}
      {button('p', {kind: 'danger'})}
      {rings && button('m', {})}
      {children}
      <div className="reg-notices" aria-live="polite">
        {notices.map(({text, isNews}) => (
          <p key={text} className={isNews ? 'warn' : 'soft'} title={text}>
            {text}
          </p>
        ))}
      </div>
    </div>
  );
}

function Nothing({common, text}: {common: Shortcut[]; text: string}) {
  const place = useRef<HTMLParagraphElement>(null);
  useDeskKeys(common);
  // What had the focus has gone with the request.
  useEffect(() => {
    const isFree = document.activeElement === document.body;
    if (isFree && place.current) place.current.focus({preventScroll: true});
  }, []);
  return (
    <p className="panel empty reg-taken" ref={place} tabIndex={-1}>
      {text}
    </p>
  );
}

// The list.

function toList() {
  const first = document.querySelector('.reg-item') as HTMLElement | null;
  if (first) first.focus();
}

/** @param event The arrows go up and down the list. */
function walk(event: any) {
  const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
  if (!step) return;
  event.preventDefault();
  const all = Array.from(document.querySelectorAll('.reg-item')) as HTMLElement[];
  const next = all[all.indexOf(event.target) + step];
  if (next) next.focus();
}

function Waiting({
  me,
  link,
  waiting,
  taken,
  chosen,
  fresh,
  onOpen,
}: {
  me: Me;
  link: Link;
  waiting: Item[];
  taken: Item[];
  chosen: string;
  fresh: Set<string>;
  onOpen: (item: Item) => void;
}) {
  useTicks();
  const now = link.now();
  const mine = taken.filter((one) => one.by === me.name);
  const others = taken.filter((one) => one.by !== me.name);
  const rows = mine.concat(waiting, others);
  return (
    <section className="panel reg-waiting">
      <h2>
        {`${tr('reg_waiting')} ${waiting.length}`}
        {others.length > 0 && <span className="soft">{` · ${tr('reg_elsewhere', others.length)}`}</span>}
      </h2>
      {rows.length === 0 && <p className="empty">{tr('reg_none')}</p>}
      <ul className="reg-list" onKeyDown={walk}>
        {rows.map((item) => (
          <li key={item.exam}>
            <Request
              item={item}
              now={now}
              isMine={item.by === me.name && item.state === 'IN_REGULATION'}
              isChosen={item.exam === chosen}
              isFresh={fresh.has(item.exam)}
              onOpen={onOpen}
            />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** One request: how urgent, how old, who and why. */
function Request({
  item,
  now,
  isMine,
  isChosen,
  isFresh,
  onOpen,
}: {
  item: Item;
  now: number;
  isMine: boolean;
  isChosen: boolean;
  isFresh: boolean;
  onOpen: (item: Item) => void;
}) {
  const {card, state} = item;
  const isLate = isSlow(item, now);
  const context = (card.sealed && card.sealed.context) || [];
  const question = context.find((one) => one.code === 'question');
  const isOthers = state === 'IN_REGULATION' && !isMine;
  const holder = isMine ? tr('reg_yours') : item.by ? tr('reg_by', item.by) : tr('reg_by_other');
  const kind = ['reg-item', isOthers && 'others', isChosen && 'chosen', isFresh && 'rings'];
  return (
    <button
      type="button"
      className={kind.filter(Boolean).join(' ')}
      aria-current={isChosen || undefined}
      data-exam={item.exam}
      onClick={() => onOpen(item)}>
      <span className="reg-first">
        <Urgency value={item.urgency} />
        <b className="number">{item.exam}</b>
        <Side exam={card} />
        <span
          className={'number reg-age' + (isLate ? ' bad' : '')}
          title={isLate ? tr('reg_too_long') : undefined}>
          {age(now - received(item)) + (isLate ? ' !' : '')}
        </span>
      </span>
      {isVital(item) && item.urgency !== 'p0' && <span className="warn">{'! ' + tr('flag_asked_stat')}</span>}
      <span className="reg-cut">{question ? question.text : procedureText(card.procedure)}</span>
      <span className="reg-last soft">
        <span className="reg-cut">
          {[
            patientName(card.sealed),
            kindText(card),
            patientAge(card.sealed).split(' · ')[0],
            placeName(card.establishment),
          ]
            .filter(Boolean)
            .join(' · ')}
        </span>
        {state === 'IN_REGULATION' && <b>{holder}</b>}
        {state === 'REQUESTED' && (card.answers || []).length > 0 && (
          <b className="good">{tr('reg_answered')}</b>
        )}
      </span>
    </button>
  );
}
