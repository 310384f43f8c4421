// The regulation screen, for the physician and the assistant: the queue of requests, the claimed
// request, tasks, and studies that need a decision.

import '../worklist/worklist.css';
import './labels';
import './regulator.css';

import {useEffect, useReducer, useRef, useState} from 'react';

import {useAddressedExam} from '../common/address';
import {useAlarm} from '../common/alarms';
import {buttonOf, type Shortcut} from '../common/keys';
import {tr} from '../common/labels';
import {call as ask, command, randomId, type Link} from '../common/link';
import {useMessages, usePolling} from '../common/queries';
import type {ScreenProps} from '../common/screen';
import {chime} from '../common/sound';
import type {Event, Me} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {Icon} from '../design/icons';
import {Notices, useNotices} from '../design/notices';
import {CutNote, useExamList} from '../exam/lists';
import {deferralsOf, newestRows} from '../waits/causes';
import {useDueList, useWaitChimes} from '../waits/due';
import {Confirmation, useConfirmation} from '../worklist/confirmation';
import {RecordDialog} from './actions';
import {Claimed} from './claimed';
import type {Screen} from './context';
import {FollowUp} from './follow_up';
import {useScreenKeys} from './keys';
import {analyteNotices, noticesOf} from './notices';
import {PhoneDialog, useCalls} from './phone';
import {callTitle, type CallForm} from './phone_form';
import {focusQueue, Queue} from './queue';
import {FailingLinks, Refusals, useRefusals} from './refusals';
import {RegulationState} from './regulation_state';
import {isVital, type Item} from './requests';
import {OtherStudies, PendingStudies, StudiesReminder, useStudies} from './studies';
import {arrangeTasks} from './task_list';
import {PressingTask, RingingTask, useTaskAlarm} from './tasks';

/** Rings while a vital request waits, or any request while the user is idle; otherwise chimes once. */
function useRequestAlarm(state: RegulationState) {
  const {alerting, current, lost} = state;
  const waiting = state.waiting().filter((one) => alerting.has(one.exam));
  const isUrgent = waiting.some(isVital);
  const exam = waiting.find(isVital)?.exam ?? [...alerting].pop() ?? '';
  useAlarm(
    waiting.length ? tr(isUrgent ? 'reg_vital_waiting' : 'reg_waiting') : '',
    isUrgent ? 'p0' : current && !lost ? 'once' : 'p2',
    exam,
    {exam},
  );
}

function useRegulation(me: Me, link: Link) {
  // Mutable, because two messages may arrive between two renders.
  const [state] = useState(() => new RegulationState(me.name));
  const [, render] = useReducer((count: number) => count + 1, 0);
  // Stronger alerts ring from the lists of requests and tasks, and the shell announces messages.
  const chimes = ({alert, kind}: Event) => alert === 'chime' && kind !== 'MessagePosted';
  const nameHolders = () =>
    state.unnamedClaims().forEach(async (item) => {
      const exam = await ask(`exams/${item.exam}`).catch(() => null);
      state.nameHolder(
        item,
        exam?.timeline.filter((one) => one.event === 'RegulationClaimed').pop()?.by ?? '',
      );
      render();
    });
  usePolling(nameHolders);
  /** A claim ends with its session, which a slow move to another board can outlast. */
  const resume = (held = '') => {
    nameHolders();
    if (state.requests.get(held)?.state === 'REQUESTED')
      command('claim', link.role, {exam: held}).catch(() => {});
  };
  useMessages(link, (message) => {
    if (message.op !== 'view' && message.op !== 'events') return;
    const held = state.lost ? '' : state.current?.exam;
    state.apply(message.events, message.op === 'view');
    if (message.op === 'view') resume(held);
    if (message.op === 'events' && message.events.some(chimes)) chime();
    render();
  });
  useRequestAlarm(state);
  return {
    state,
    choose: (exam: string) => {
      state.choose(exam);
      render();
    },
    leave: (exam: string) => {
      state.leave(exam);
      render();
    },
    mute: () => {
      state.alerting.clear();
      render();
    },
  };
}

function Idle({screenKeys, text}: {screenKeys: Shortcut[]; text: string}) {
  const element = useRef<HTMLParagraphElement>(null);
  useScreenKeys(screenKeys);
  useEffect(() => {
    // The element that had the focus has gone with the last request.
    if (document.activeElement === document.body) element.current?.focus({preventScroll: true});
  }, []);
  return (
    <p className="reg-idle" ref={element} tabIndex={-1}>
      <Icon name="inbox" /> {text}
    </p>
  );
}

export function Regulator({me, link}: ScreenProps) {
  const [renderDialog, openDialog] = useDialogStack();
  const {state, choose, leave, mute} = useRegulation(me, link);
  const {current} = state;
  const calls = useCalls();
  const open = useExamList(link, 'open');
  const tasks = useExamList(link, 'tasks');
  const unread = useExamList(link, 'messages');
  const due = useDueList(link);
  const pending = newestRows(tasks, due);
  const reload = () => [tasks, due, open].forEach((list) => list.reload());
  const todos = arrangeTasks(pending);
  useNotices([
    ...(current ? noticesOf(pending, openRecord) : []),
    ...analyteNotices(state.criticalAnalytes, openRecord),
  ]);
  useWaitChimes(link, pending);
  const taskAlarm = useTaskAlarm(link, todos.alerting);
  const studies = useStudies(link);
  const refusals = useRefusals(link);
  const [confirmation, confirm] = useConfirmation();
  const [claiming, run] = useAction();
  useAddressedExam(link.role, openRecord);

  const isPhysician = link.role === 'regulator';
  const waiting = state.waiting();
  const idleText = waiting.length === 0 ? 'reg_idle_empty' : isPhysician ? 'reg_idle' : 'reg_idle_assistant';
  const closeDialog = () => openDialog(null);
  const screen: Screen = {link, openDialog, closeDialog, openRecord, showClaimed: choose, confirm};
  const claim = (exam: string) => run(() => command('claim', link.role, {exam}).then(() => choose(exam)));

  function openRecord(exam: string) {
    openDialog(() => <RecordDialog screen={screen} number={exam} />);
  }
  /** An assistant reads a request before claiming it, because the claim keeps the physician from it. */
  const openRequest = ({exam, by, state: stage}: Item) => {
    if (by === me.name && stage === 'IN_REGULATION') choose(exam);
    // After a reload, the user's own claim may come without a name.
    else if (isPhysician && (stage === 'REQUESTED' || !by)) claim(exam);
    else openRecord(exam);
  };
  const onCallSent = (exam: string, isAwaited: boolean) => {
    confirm(tr('reg_entered', exam));
    if (!isAwaited) return; // a late answer must not replace the patient on screen
    closeDialog();
    if (isPhysician) claim(exam);
  };
  /** @param known With an `id`, it is a saved call. */
  const openCall = (known: CallForm) => {
    const first = {id: randomId(), ...known};
    openDialog(() => <PhoneDialog link={link} first={first} onClose={closeDialog} onSent={onCallSent} />);
  };

  const next = {key: 'n', label: tr('reg_next'), run: () => waiting.length > 0 && openRequest(waiting[0])};
  const call = {key: 't', label: tr('reg_phone'), run: () => openCall({})};
  const vitalCall = {key: 'p', label: tr('reg_phone_vital'), run: () => openCall({urgency: 'p0'})};
  const silence = {
    key: 'm',
    label: tr('reg_mute'),
    run: () => [mute, taskAlarm.mute, studies.mute, refusals.mute].forEach((one) => one()),
  };
  const toQueue = {key: 'l', label: tr('reg_list'), run: focusQueue};
  const screenKeys: Shortcut[] = [...(isPhysician ? [next] : []), call, vitalCall, toQueue, silence];

  return (
    <>
      <div className="toolbar reg-toolbar">
        {isPhysician && (
          <Button
            {...buttonOf(next)}
            kind={current ? 'plain' : 'main'}
            disabled={waiting.length === 0 || claiming.isBusy}
          />
        )}
        <Button {...buttonOf(call)} icon="phone" kind={isPhysician || current ? 'plain' : 'main'} />
        <span className="reg-vital-call">
          <Button {...buttonOf(vitalCall)} icon="phone" />
        </span>
        {(state.alerting.size > 0 || taskAlarm.ringing || studies.isAlerting || refusals.isAlerting) && (
          <Button {...buttonOf(silence)} icon="bell" />
        )}
        {current && <StudiesReminder studies={studies} />}
        <Notices count={1} />
      </div>
      <div className="reg-calls">
        {Object.values(calls.value).map((saved) => (
          <Button
            key={saved.id}
            label={tr('reg_resume_call', callTitle(saved))}
            icon="phone"
            isSmall
            onClick={() => openCall(saved)}
          />
        ))}
      </div>
      <CutNote lists={[tasks, due]} />
      <RingingTask todo={taskAlarm.ringing} />
      <div className="attention-list">
        {todos.pressing.map((todo) => (
          <PressingTask key={todo.key} screen={screen} todo={todo} onDone={reload} />
        ))}
        <FailingLinks links={refusals.links} />
        <Refusals link={link} messages={refusals.messages} through={refusals.through} />
      </div>
      {claiming.text && <Trouble text={claiming.text} />}
      <div className="reg-columns">
        <Queue
          user={me.name}
          link={link}
          state={state}
          open={open}
          unread={unread.rows.map((row) => row.exam)}
          onOpen={openRequest}
        />
        <div className="stack">
          {current ? (
            <Claimed
              key={current.exam}
              link={link}
              item={current}
              lost={state.lost}
              screenKeys={screenKeys}
              onConfirmed={confirm}
              onOpenRecord={() => openRecord(current.exam)}
              onClaim={claim}
              onLeave={() => leave(current.exam)}
            />
          ) : (
            <Idle screenKeys={screenKeys} text={tr(state.isLoaded ? idleText : 'loading')} />
          )}
          <PendingStudies screen={screen} studies={studies} todos={todos.ofStudies} onCall={openCall} />
          <FollowUp
            screen={screen}
            requests={state.requests}
            open={open}
            todos={todos.others}
            unread={unread.rows}
            deferred={newestRows(open, tasks, due).filter((row) => deferralsOf(row).length > 0)}
            onTasksChanged={reload}
            onCall={openCall}
          />
          <OtherStudies screen={screen} studies={studies} />
        </div>
      </div>
      <Confirmation text={confirmation} lacksName />
      {renderDialog(null)}
    </>
  );
}
