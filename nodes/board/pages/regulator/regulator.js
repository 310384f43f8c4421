// The regulation screen, for the physician and the assistant: waiting requests by urgency, the
// claimed request, and tasks.

import './labels.js';

import {useDialogStack} from '../common/dialog_stack.js';
import {Side} from '../common/exam.js';
import {kindText} from '../common/exam_brief.js';
import {CutNote, useExamList} from '../common/exam_lists.js';
import {placeName, tr} from '../common/labels.js';
import {command, randomId} from '../common/link.js';
import {age, Button, h, patientAge, patientName, procedureText, Trouble, Urgency, useAction, useTicks} from '../common/ui.js';

import {Taken} from './exam.js';
import {useDeskKeys} from './keys.js';
import {Lists, Whole} from './lists.js';
import {callTitle, insteadOf, Phone, useCalls} from './phone.js';
import {useDesk, useRinging} from './session.js';
import {PressingTask, tasksOf, useTaskAlarm} from './tasks.js';
import {isSlow, isVital, received} from './worklist.js';

/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {import('../common/ui.js').Shortcut} Shortcut */
/** @typedef {import('./worklist.js').Item} Item */

/** @param {import('../app.js').ScreenProps} props */
export function Regulator({me, link}) {
  const desk = useDesk(me, link);
  const {room, waiting, taken, inHand, fresh} = desk;
  const [drawDialog, openDialog] = useDialogStack();
  const calls = useCalls();
  const tasks = useExamList(link, 'tasks');
  const todo = tasksOf(tasks.rows);
  const [isTaskRinging, muteTasks] = useTaskAlarm(link, todo.first);
  const [said, setSaid] = React.useState({exam: '', urgency: ''});  // on the phone, here
  const [state, run] = useAction();
  useRinging(room, fresh, !!inHand && !desk.lost);

  const take = (/** @type {string} */ exam) =>
      run(() => command('claim', link.role, {exam}).then(() => desk.choose(exam)));
  const isPhysician = link.role === 'regulator';
  const close = () => openDialog(null);
  const setWhole = (/** @type {string} */ number) => openDialog(() => h(Whole, {
                                                                  number,
                                                                  link,
                                                                  open: openDialog,
                                                                  onTaken: () => {
                                                                    close();
                                                                    desk.choose(number);
                                                                  }
                                                                }));
  /** @param {{[key: string]: string}} first what is known of the call; with `id`, a saved one */
  const setCall = (first) => {
    const call = Object.assign({id: randomId()}, first);
    openDialog(() => h(Phone, {link, first: call, onClose: close, onSent: sent}));
  };
  /** @param {Item} item */
  const open = (item) => {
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
    }
  };
  /** @type {Shortcut[]} */
  const common = [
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
      }
    },
  ];
  /** A physician goes on with what was said on the phone; it is in hand at once. */
  const sent = (/** @type {string} */ exam, /** @type {string} */ urgency) => {
    close();
    setSaid({exam, urgency});
    desk.tell(tr('reg_entered', exam));
    if (isPhysician) take(exam);
  };

  return h(
      React.Fragment, null,
      h(Top, {
        common,
        canTake: waiting.length > 0 && !state.isBusy,
        rings: fresh.size > 0 || isTaskRinging,
        notices: desk.notices
      },
        ...Object.values(calls.value).map((call) => h(Button, {
                                            key: call.id,
                                            label: tr('reg_resume_call', callTitle(call)),
                                            onClick: () => setCall(call)
                                          }))),
      h(CutNote, {lists: [tasks]}),
      h('div', {className: 'reg-pressing-list' + (isTaskRinging ? ' ringing' : '')},
        ...todo.first.map((one) => h(PressingTask, {
                            key: one.key,
                            todo: one,
                            link,
                            open: openDialog,
                            onOpen: setWhole,
                            onDone: tasks.reload
                          }))),
      h(Trouble, {text: state.text}),
      h('div', {className: 'columns reg-columns'},
        h(Waiting,
          {me, link, waiting, taken, chosen: inHand ? inHand.exam : '', fresh, onOpen: open}),
        h('div', {className: 'reg-right'},
          inHand ? h(Taken, {
            key: inHand.exam,
            link,
            item: inHand,
            lost: desk.lost,
            onMore: () => setWhole(inHand.exam),
            urgency: said.exam === inHand.exam ? said.urgency : '',
            common,
            tell: desk.tell,
            onLeft: () => desk.leave(inHand.exam)
          }) :
                   h(Nothing, {common, text: tr(isPhysician ? 'reg_idle' : 'reg_idle_assistant')}),
          h(Lists, {
            room,
            link,
            todo: todo.others,
            onTasksChanged: tasks.reload,
            openDialog,
            onOpen: setWhole,
            onInstead: (/** @type {import('../common/types').Exam} */ exam) =>
                setCall(insteadOf(exam))
          }))),
      drawDialog(null));
}

/**
 * What can be done at any time, and what was heard last.
 * @param {{common: Shortcut[], canTake: boolean, rings: boolean, notices:
 *     import('./session.js').Notice[], children?: any}} props
 */
function Top({common, canTake, rings, notices, children}) {
  const button =
      (/** @type {string} */ key, /** @type {import('../common/types').Json} */ more) => {
        const one = common.find((shortcut) => shortcut.key === key);
        return one &&
            h(Button, Object.assign({label: one.label, hint: key, onClick: one.run}, more));
      };
  return h(
      'div', {className: 'actions reg-top'}, button('n', {kind: 'main', disabled: !canTake}),
      button('t', {}), button('p', {kind: 'danger'}), rings && button('m', {}), children,
      h('div', {className: 'reg-notices', 'aria-live': 'polite'},
        ...notices.map(
            ({text, isNews}) =>
                h('p', {key: text, className: isNews ? 'warn' : 'soft', title: text}, text))));
}

/** @param {{common: Shortcut[], text: string}} props */
function Nothing({common, text}) {
  const place = React.useRef(/** @type {HTMLElement | null} */ (null));
  useDeskKeys(common);
  // What had the focus has gone with the request.
  React.useEffect(() => {
    const isFree = document.activeElement === document.body;
    if (isFree && place.current) place.current.focus({preventScroll: true});
  }, []);
  return h('p', {className: 'panel empty reg-taken', ref: place, tabIndex: -1}, text);
}

// The list.

function toList() {
  const first = /** @type {HTMLElement | null} */ (document.querySelector('.reg-item'));
  if (first) first.focus();
}

/** @param {any} event The arrows go up and down the list. */
function walk(event) {
  const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
  if (!step) return;
  event.preventDefault();
  const all = /** @type {HTMLElement[]} */ (Array.from(document.querySelectorAll('.reg-item')));
  const next = all[all.indexOf(event.target) + step];
  if (next) next.focus();
}

/**
 * @param {{me: import('../common/types').Me, link: Link, waiting: Item[], taken: Item[], chosen:
 *     string, fresh: Set<string>, onOpen: (item: Item) => void}} props
 */
function Waiting({me, link, waiting, taken, chosen, fresh, onOpen}) {
  useTicks();
  const now = link.now();
  const mine = taken.filter((one) => one.by === me.name);
  const others = taken.filter((one) => one.by !== me.name);
  const rows = mine.concat(waiting, others);
  return h(
      'section', {className: 'panel reg-waiting'},
      h('h2', null, `${tr('reg_waiting')} ${waiting.length}`,
        others.length > 0 &&
            h('span', {className: 'soft'}, ` · ${tr('reg_elsewhere', others.length)}`)),
      rows.length === 0 && h('p', {className: 'empty'}, tr('reg_none')),
      h('ul', {className: 'reg-list', onKeyDown: walk},
        ...rows.map((item) => h('li', {key: item.exam}, h(Request, {
                                  item,
                                  now,
                                  isMine: item.by === me.name && item.state === 'IN_REGULATION',
                                  isChosen: item.exam === chosen,
                                  isFresh: fresh.has(item.exam),
                                  onOpen
                                })))));
}

/**
 * One request: how urgent, how old, who and why.
 * @param {{item: Item, now: number, isMine: boolean, isChosen: boolean, isFresh: boolean, onOpen:
 *     (item: Item) => void}} props
 */
function Request({item, now, isMine, isChosen, isFresh, onOpen}) {
  const {card, state} = item;
  const isLate = isSlow(item, now);
  const context = (card.sealed && card.sealed.context) || [];
  const question = context.find((one) => one.code === 'question');
  const isOthers = state === 'IN_REGULATION' && !isMine;
  const holder = isMine ? tr('reg_yours') : item.by ? tr('reg_by', item.by) : tr('reg_by_other');
  const kind = ['reg-item', isOthers && 'others', isChosen && 'chosen', isFresh && 'rings'];
  return h(
      'button', {
        type: 'button',
        className: kind.filter(Boolean).join(' '),
        'aria-current': isChosen || undefined,
        'data-exam': item.exam,
        onClick: () => onOpen(item)
      },
      h('span', {className: 'reg-first'}, h(Urgency, {value: item.urgency}),
        h('b', {className: 'number'}, item.exam), h(Side, {exam: card}),
        h('span', {
          className: 'number reg-age' + (isLate ? ' bad' : ''),
          title: isLate ? tr('reg_too_long') : undefined
        },
          age(now - received(item)) + (isLate ? ' !' : ''))),
      isVital(item) && item.urgency !== 'p0' &&
          h('span', {className: 'warn'}, '! ' + tr('flag_asked_stat')),
      h('span', {className: 'reg-cut'}, question ? question.text : procedureText(card.procedure)),
      h('span', {className: 'reg-last soft'},
        h('span', {className: 'reg-cut'},
          [
            patientName(card.sealed), kindText(card), patientAge(card.sealed).split(' · ')[0],
            placeName(card.establishment)
          ].filter(Boolean)
              .join(' · ')),
        state === 'IN_REGULATION' && h('b', null, holder),
        state === 'REQUESTED' && (card.answers || []).length > 0 &&
            h('b', {className: 'good'}, tr('reg_answered'))));
}
