// The duty head's screen: waiting P0s and pending decisions first, then the waiting room, readers
// and roster. Site leads, support, observers and administrators see the same screen.

import {useDialogStack} from '../common/dialog_stack.js';
import {CutNote} from '../common/exam_lists.js';
import {addTexts, tr, trCount} from '../common/labels.js';
import {call, command} from '../common/link.js';
import {isLive, PendingList} from '../common/outage.js';
import {age, Button, h, useKeys} from '../common/ui.js';

import {useDecisionAlarm, useRings} from './alerts.js';
import {Ask} from './confirm_dialog.js';
import {useDesk} from './data.js';
import {Decisions} from './decisions.js';
import {openExam} from './exam_actions.js';
import {Guard, openGuard} from './handover.js';
import {openSheet} from './handover_sheet.js';
import {decisionsOf} from './pending_decisions.js';
import {Readers, Room, vitals} from './room.js';
import {Roster} from './roster.js';



/** @typedef {import('../common/types').Json} Json */
/** @typedef {import('./data.js').Desk} Desk */
/** @typedef {import('./alerts.js').Notice} Notice */


addTexts({
  duty_vital_none: ['Aucun P0 sans lecteur', 'No P0 without a reader'],
  duty_vital_unknown: [
    'P0 : SITUATION INCONNUE, l’écran n’est plus à jour',
    'P0: STATE UNKNOWN, this screen is out of date'
  ],
  duty_vital_offered: ['{0} P0 proposés, pas encore acceptés', '{0} P0 offered, not accepted yet'],
  duty_vital_offered_one:
      ['{0} P0 proposé, pas encore accepté', '{0} P0 offered, not accepted yet'],
  duty_vital_others: ['P0 en cours : {0}', 'P0 in progress: {0}'],
  duty_vital_waits: ['{0} P0 SANS LECTEUR', '{0} P0 WITHOUT A READER'],
  duty_to_decide: ['{0} à décider', '{0} to decide'],
  duty_find: ['Chercher', 'Find'],
  duty_number: ['Numéro d’examen', 'Exam number'],
  duty_next: ['Décision suivante', 'Next decision'],
  duty_gone: ['LA GARDE N’EST PLUS À VOUS', 'YOU ARE NO LONGER THE DUTY HEAD'],
  duty_news: ['Vient d’arriver', 'Recent events'],
});

/** @param {import('../app.js').ScreenProps} props */
export function Duty({me, link}) {
  const [drawDialog, open] = useDialogStack();
  const {notices, tell, drop, isOwn} = useRings(link);
  const known = useDesk(link, me);
  /** @type {Desk} */
  const desk = Object.assign({}, known, {
    me,
    link,
    tell,
    open,
    send: (/** @type {string} */ name, /** @type {Json} */ fields) =>
        command(name, link.role, fields).then((answer) => {
          isOwn(String(answer.index));
          return answer;
        })
  });
  const all = decisionsOf(desk);
  useDecisionAlarm(link, all);
  const had = React.useRef(false);
  React.useEffect(() => {
    if (had.current && desk.status && !desk.heads) tell(tr('duty_gone'));
    had.current = desk.heads;
  }, [desk.heads]);
  useKeys([
    {key: 'd', label: tr('duty_next'), run: nextDecision},
    {key: 'f', label: tr('duty_find'), run: () => openFind(desk)},
    {key: 'l', label: tr('duty_sheet'), run: () => openSheet(desk)},
    {key: 'g', label: tr('duty_guard'), run: () => openGuard(desk)}
  ]);
  if (!desk.isThere) return h(PendingList, {link});
  return h(
      'div', {className: isLive(link) ? 'duty' : 'duty is-stale'},
      h(First, {desk, count: all.length}), h(CutNote, {lists: desk.lists}),
      h('div', {className: 'duty-columns'},
        h('div', {className: 'duty-first-column'}, h(Decisions, {desk, all}),
          h(News, {desk, notices, drop}), h(Guard, {desk})),
        h('div', null, h(Room, {desk, onSheet: () => openSheet(desk)}), h(Roster, {desk})),
        h('div', null, h(Readers, {desk}))),
      drawDialog(desk));
}

/** The keyboard goes to the first button of the next decision, and round. */
function nextDecision() {
  const all = /** @type {HTMLElement[]} */ (
      Array.from(document.querySelectorAll('.duty-decisions > ol > li')));
  const at = all.findIndex((one) => one.contains(document.activeElement));
  const next = all[(at + 1) % all.length];
  const button = next && /** @type {HTMLElement | null} */ (next.querySelector('button'));
  if (button) button.focus();
}

/** @param {Desk} desk */
function openFind(desk) {
  desk.open(
      (now) => h(Ask, {
        title: tr('duty_find'),
        fields: [{key: 'exam', label: tr('duty_number'), list: now.rows.map((row) => row.exam)}],
        confirm: tr('duty_find'),
        onClose: () => now.open(null),
        onConfirm: (/** @type {import('./confirm_dialog.js').Values} */ values) => {
          const number = values.exam.trim().toUpperCase();
          return call('exams/' + encodeURIComponent(number)).then(() => {
            now.open(null);
            openExam(now, number);
          });
        }
      }));
}

/**
 * What somebody wants to know who was woken.
 * @param {{desk: Desk, count: number}} props
 */
function First({desk, count}) {
  const now = vitals(desk);
  const isVital = now.waiting > 0;
  const headline = () => {
    if (isVital) return tr('duty_vital_waits', now.waiting);
    if (!isLive(desk.link)) return tr('duty_vital_unknown');
    return now.offered ? trCount('duty_vital_offered', now.offered) : tr('duty_vital_none');
  };
  return h(
      'div', {className: 'duty-first' + (isVital ? ' is-vital' : ''), 'data-region': 'vital'},
      h('b', {role: isVital ? 'alert' : 'status'}, headline()),
      isVital && now.oldest >= 0 && h('b', {className: 'number'}, age(now.oldest)),
      isVital && now.offered > 0 && h('span', null, trCount('duty_vital_offered', now.offered)),
      now.others > 0 && h('span', null, tr('duty_vital_others', now.others)),
      h('span', {className: 'duty-buttons'},
        h(Button, {label: tr('duty_to_decide', count), hint: 'd', onClick: nextDecision}),
        h(Button, {label: tr('duty_find'), hint: 'f', onClick: () => openFind(desk)})));
}

/**
 * What rang and is no decision, until it is put away.
 * @param {{desk: Desk, notices: Notice[], drop: (id: number) => void}} props
 */
function News({desk, notices, drop}) {
  return h(
      'ul', {className: 'duty-news', 'aria-live': 'polite', 'aria-label': tr('duty_news')},
      ...notices.map(
          (one) =>
              h('li', {key: one.id, className: one.isDecision ? 'duty-heard' : ''},
                h('span', {className: 'number'}, one.at), h('span', null, one.text),
                !one.isDecision && one.exam &&
                    h(Button, {label: tr('duty_see'), onClick: () => openExam(desk, one.exam)}),
                !one.isDecision && h(Button, {label: tr('close'), onClick: () => drop(one.id)}))));
}
