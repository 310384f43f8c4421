// The current duty head and deputy, and the handover of the duty.

import {addTexts, tr} from '../common/labels.js';
import {age, Button, Dialog, h, moment, Trouble, useAction} from '../common/ui.js';

import {openAsk} from './confirm_dialog.js';
import {isOfferedDuty, mayTake, untilTaken} from './data.js';
import {OpenExams} from './handover_sheet.js';


/** @typedef {import('./data.js').Desk} Desk */

addTexts({
  duty_guard: ['La garde', 'Duty'],
  duty_guard_mine: ['La garde est à vous', 'You are the duty head'],
  duty_guard_of: ['Chef de garde : {0}', 'Duty head: {0}'],
  duty_guard_none: ['PERSONNE N’A LA GARDE', 'THERE IS NO DUTY HEAD'],
  duty_guard_since: ['depuis {0}', 'since {0}'],
  duty_guard_deputy: ['adjoint : {0}', 'deputy: {0}'],
  duty_guard_no_deputy: ['PAS D’ADJOINT : nommez-en un', 'NO DEPUTY: name one'],
  duty_guard_offered: ['proposée à {0}', 'offered to {0}'],
  duty_guard_offered_you: ['LA GARDE VOUS EST PROPOSÉE par {0}', '{0} OFFERS YOU THE DUTY'],
  duty_guard_lost: ['INJOIGNABLE depuis {0}', 'UNREACHABLE for {0}'],
  duty_guard_soon: ['vous pourrez la prendre dans {0}', 'you can take over in {0}'],
  duty_guard_look: [
    'Vous regardez : les décisions sont à celui qui a la garde.',
    'View only: the duty head makes the decisions.'
  ],
  duty_take: ['Prendre la garde', 'Take the duty'],
  duty_take_how: [
    'Les décisions de la fédération sont à vous, et {0} n’en a plus. Voici tout ce qui est ouvert :',
    'You take over the federation’s decisions from {0}. These exams are open:'
  ],
  duty_take_free: [
    'Les décisions de la fédération sont à vous. Voici tout ce qui est ouvert :',
    'You take over the federation’s decisions. These exams are open:'
  ],
  duty_take_seen: ['J’ai vu, je prends la garde', 'I have seen the list: take the duty'],
  duty_deputy: ['Nommer un adjoint', 'Name a deputy'],
  duty_deputy_how: [
    'L’adjoint prend la garde de lui-même si vous êtes injoignable cinq minutes.',
    'The deputy takes over automatically if you are unreachable for five minutes.'
  ],
  duty_pass: ['Passer la garde', 'Hand over the duty'],
  duty_pass_how: [
    'La garde reste à vous jusqu’à ce que l’autre l’ait prise, avec tout ce qui est ouvert.',
    'You remain the duty head until the other person accepts the duty, with all open exams.'
  ],
  duty_passed: ['La garde est proposée à {0}', 'The duty is offered to {0}'],
  duty_deputy_named: ['Adjoint : {0}', 'Deputy: {0}'],
  duty_person: ['Personne', 'Person'],
  duty_take_back: ['Ne plus la proposer', 'Withdraw the offer'],
  duty_nobody: ['personne', 'nobody'],
});

const seenMax = 1000;  // of a command
const headRole = 64;   // of Directory's `roles`

/**
 * Whose duty it is, in a line with what can be done about it.
 * @param {{desk: Desk}} props
 */
export function Guard({desk}) {
  const [state, run] = useAction();
  const {duty} = desk;
  if (!desk.status) return null;
  const isFree = !duty.head_id;
  const whose = isFree    ? tr('duty_guard_none') :
      isOfferedDuty(desk) ? tr('duty_guard_offered_you', duty.head) :
      desk.heads          ? tr('duty_guard_mine') :
                            tr('duty_guard_of', duty.head);
  const takeBack = () => run(() => desk.send('offer_duty', {number: duty.number, to: '0'}));
  return h(
      'section', {className: 'panel duty-guard', 'aria-label': tr('duty_guard')},
      h('p', {className: 'duty-head', role: 'status'},
        h('b', {className: isFree || isOfferedDuty(desk) ? 'warn' : ''}, whose),
        duty.since && h('span', {className: 'soft'}, tr('duty_guard_since', moment(duty.since))),
        duty.deputy && h('span', {className: 'soft'}, tr('duty_guard_deputy', duty.deputy)),
        desk.heads && !duty.deputy && h('span', {className: 'warn'}, tr('duty_guard_no_deputy')),
        duty.offered_to && !isOfferedDuty(desk) &&
            h('span', {className: 'warn'}, tr('duty_guard_offered', duty.offered_to)),
        duty.lost_since &&
            h('b', {className: 'bad'},
              tr('duty_guard_lost', age(desk.now - Date.parse(duty.lost_since)))),
        duty.lost_since && desk.link.role === 'duty_head' && !desk.heads && untilTaken(desk) > 0 &&
            h('span', null, tr('duty_guard_soon', age(untilTaken(desk)))),
        desk.link.role === 'duty_head' && !desk.heads &&
            h('span', {className: 'soft'}, tr('duty_guard_look'))),
      h('div', {className: 'actions'},
        mayTake(desk) &&
            h(Button,
              {label: tr('duty_take'), kind: 'main', hint: 'g', onClick: () => openGuard(desk)}),
        desk.heads &&
            h(Button, {label: tr('duty_pass'), hint: 'g', onClick: () => openGuard(desk)}),
        desk.heads && h(Button, {label: tr('duty_deputy'), onClick: () => openDeputy(desk)}),
        desk.heads && duty.offered_to &&
            h(Button, {label: tr('duty_take_back'), disabled: state.isBusy, onClick: takeBack})),
      state.text && h(Trouble, {text: state.text}));
}

/**
 * The other duty heads.
 * @param {Desk} desk
 * @returns {[string, string][]}
 */
function others(desk) {
  const people = desk.directory ? desk.directory.people : [];
  return people
      .filter(
          (one) => Math.floor(one.roles / headRole) % 2 === 1 && String(one.id) !== desk.me.person)
      .map((one) => [String(one.id), one.name]);
}

/**
 * To hand it over, or to take it.
 * @param {Desk} desk
 */
export function openGuard(desk) {
  if (mayTake(desk)) return desk.open((now) => h(TakeDialog, {desk: now}));
  if (!desk.heads) return undefined;
  return openAsk(
      desk, (now) => ({
              title: tr('duty_pass'),
              text: tr('duty_pass_how'),
              fields: [personField(now, 'to')],
              confirm: tr('duty_pass'),
              isWide: true,
              children: h(OpenExams, {desk: now}),
              run: (values) => now.send('offer_duty', {number: now.duty.number, to: values.to}),
              done: (values) => tr('duty_passed', nameOf(now, values.to))
            }));
}

/**
 * @param {Desk} desk
 * @param {string} id
 */
function nameOf(desk, id) {
  const found = others(desk).find(([one]) => one === id);
  return found ? found[1] : tr('duty_nobody');
}

/**
 * @param {Desk} desk
 * @param {string} key
 * @returns {import('./confirm_dialog.js').Wanted}
 */
function personField(desk, key) {
  const all = others(desk);
  return {key, label: tr('duty_person'), value: (all[0] || [''])[0], options: all};
}

/** @param {Desk} desk */
function openDeputy(desk) {
  openAsk(desk, (now) => {
    const field = personField(now, 'deputy');
    field.options = others(now).concat([['0', tr('duty_nobody')]]);
    return {
      title: tr('duty_deputy'),
      text: tr('duty_deputy_how'),
      fields: [field],
      confirm: tr('duty_deputy'),
      run: (values) => now.send('take_duty', {number: now.duty.number, deputy: values.deputy}),
      done: (values) => tr('duty_deputy_named', nameOf(now, values.deputy))
    };
  });
}

/**
 * What was shown is what was seen: an exam that comes meanwhile is added to the list, and taken
 * with it.
 * @param {{desk: Desk}} props
 */
function TakeDialog({desk}) {
  const [state, run] = useAction();
  const take = () =>
      run(() => desk.send('take_duty', {
                      number: desk.duty.number,
                      seen: desk.rows.slice(0, seenMax).map((row) => row.exam)
                    })
                    .then(() => {
                      desk.tell(tr('duty_guard_mine'));
                      desk.open(null);
                    }));
  return h(
      Dialog, {
        title: tr('duty_take'),
        isWide: true,
        onClose: () => desk.open(null),
        actions:
            h(Button,
              {label: tr('duty_take_seen'), kind: 'main', disabled: state.isBusy, onClick: take})
      },
      h('p', null, tr(desk.duty.head ? 'duty_take_how' : 'duty_take_free', desk.duty.head)),
      h(OpenExams, {desk}), h(Trouble, {text: state.text}));
}
