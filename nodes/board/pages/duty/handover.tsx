// The current duty head and deputy, and the handover of the duty.

import {addTexts, tr} from '../common/labels';
import {age, moment} from '../common/time';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {openAsk, type Wanted} from './confirm_dialog';
import {isOfferedDuty, mayTake, untilTaken, type Desk} from './data';
import {OpenExams} from './handover_sheet';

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
    'View only: the duty head makes the decisions.',
  ],
  duty_take: ['Prendre la garde', 'Take the duty'],
  duty_take_how: [
    'Les décisions de la fédération sont à vous, et {0} n’en a plus. Voici tout ce qui est ouvert :',
    'You take over the federation’s decisions from {0}. These exams are open:',
  ],
  duty_take_free: [
    'Les décisions de la fédération sont à vous. Voici tout ce qui est ouvert :',
    'You take over the federation’s decisions. These exams are open:',
  ],
  duty_take_seen: ['J’ai vu, je prends la garde', 'I have seen the list: take the duty'],
  duty_deputy: ['Nommer un adjoint', 'Name a deputy'],
  duty_deputy_how: [
    'L’adjoint prend la garde de lui-même si vous êtes injoignable cinq minutes.',
    'The deputy takes over automatically if you are unreachable for five minutes.',
  ],
  duty_pass: ['Passer la garde', 'Hand over the duty'],
  duty_pass_how: [
    'La garde reste à vous jusqu’à ce que l’autre l’ait prise, avec tout ce qui est ouvert.',
    'You remain the duty head until the other person accepts the duty, with all open exams.',
  ],
  duty_passed: ['La garde est proposée à {0}', 'The duty is offered to {0}'],
  duty_deputy_named: ['Adjoint : {0}', 'Deputy: {0}'],
  duty_person: ['Personne', 'Person'],
  duty_take_back: ['Ne plus la proposer', 'Withdraw the offer'],
  duty_nobody: ['personne', 'nobody'],
});

const seenMax = 1000; // of a command
const headRole = 64; // of Directory's `roles`

/** Whose duty it is, in a line with what can be done about it. */
export function Guard({desk}: {desk: Desk}) {
  const [state, run] = useAction();
  const {duty} = desk;
  if (!desk.status) return null;
  const isFree = !duty.head_id;
  const whose = isFree
    ? tr('duty_guard_none')
    : isOfferedDuty(desk)
      ? tr('duty_guard_offered_you', duty.head)
      : desk.heads
        ? tr('duty_guard_mine')
        : tr('duty_guard_of', duty.head);
  const takeBack = () => run(() => desk.send('offer_duty', {number: duty.number, to: '0'}));
  return (
    <section className="panel duty-guard" aria-label={tr('duty_guard')}>
      <p className="duty-head" role="status">
        <b className={isFree || isOfferedDuty(desk) ? 'warn' : ''}>{whose}</b>
        {duty.since && <span className="soft">{tr('duty_guard_since', moment(duty.since))}</span>}
        {duty.deputy && <span className="soft">{tr('duty_guard_deputy', duty.deputy)}</span>}
        {desk.heads && !duty.deputy && <span className="warn">{tr('duty_guard_no_deputy')}</span>}
        {duty.offered_to && !isOfferedDuty(desk) && (
          <span className="warn">{tr('duty_guard_offered', duty.offered_to)}</span>
        )}
        {duty.lost_since && (
          <b className="bad">{tr('duty_guard_lost', age(desk.now - Date.parse(duty.lost_since)))}</b>
        )}
        {duty.lost_since && desk.link.role === 'duty_head' && !desk.heads && untilTaken(desk) > 0 && (
          <span>{tr('duty_guard_soon', age(untilTaken(desk)))}</span>
        )}
        {desk.link.role === 'duty_head' && !desk.heads && (
          <span className="soft">{tr('duty_guard_look')}</span>
        )}
      </p>
      <div className="actions">
        {mayTake(desk) && (
          <Button label={tr('duty_take')} kind="main" hint="g" onClick={() => openGuard(desk)} />
        )}
        {desk.heads && <Button label={tr('duty_pass')} hint="g" onClick={() => openGuard(desk)} />}
        {desk.heads && <Button label={tr('duty_deputy')} onClick={() => openDeputy(desk)} />}
        {desk.heads && duty.offered_to && (
          <Button label={tr('duty_take_back')} disabled={state.isBusy} onClick={takeBack} />
        )}
      </div>
      {state.text && <Trouble text={state.text} />}
    </section>
  );
}

/** The other duty heads. */
function others(desk: Desk): [string, string][] {
  const people = desk.directory ? desk.directory.people : [];
  return people
    .filter((one) => Math.floor(one.roles / headRole) % 2 === 1 && String(one.id) !== desk.me.person)
    .map((one) => [String(one.id), one.name]);
}

/** To hand it over, or to take it. */
export function openGuard(desk: Desk) {
  if (mayTake(desk)) return desk.open((now) => <TakeDialog desk={now} />);
  if (!desk.heads) return undefined;
  return openAsk(desk, (now) => ({
    title: tr('duty_pass'),
    text: tr('duty_pass_how'),
    fields: [personField(now, 'to')],
    confirm: tr('duty_pass'),
    isWide: true,
    children: <OpenExams desk={now} />,
    run: (values) => now.send('offer_duty', {number: now.duty.number, to: values.to}),
    done: (values) => tr('duty_passed', nameOf(now, values.to)),
  }));
}

function nameOf(desk: Desk, id: string) {
  const found = others(desk).find(([one]) => one === id);
  return found ? found[1] : tr('duty_nobody');
}

function personField(desk: Desk, key: string): Wanted {
  const all = others(desk);
  return {key, label: tr('duty_person'), value: (all[0] || [''])[0], options: all};
}

function openDeputy(desk: Desk) {
  openAsk(desk, (now) => {
    const field = personField(now, 'deputy');
    field.options = others(now).concat([['0', tr('duty_nobody')]]);
    return {
      title: tr('duty_deputy'),
      text: tr('duty_deputy_how'),
      fields: [field],
      confirm: tr('duty_deputy'),
      run: (values) => now.send('take_duty', {number: now.duty.number, deputy: values.deputy}),
      done: (values) => tr('duty_deputy_named', nameOf(now, values.deputy)),
    };
  });
}

/**
 * What was shown is what was seen: an exam that comes meanwhile is added to the list, and taken
 * with it.
 */
function TakeDialog({desk}: {desk: Desk}) {
  const [state, run] = useAction();
  const take = () =>
    run(() =>
      desk
        .send('take_duty', {
          number: desk.duty.number,
          seen: desk.rows.slice(0, seenMax).map((row) => row.exam),
        })
        .then(() => {
          desk.tell(tr('duty_guard_mine'));
          desk.open(null);
        }),
    );
  return (
    <Dialog
      title={tr('duty_take')}
      isWide
      onClose={() => desk.open(null)}
      actions={<Button label={tr('duty_take_seen')} kind="main" disabled={state.isBusy} onClick={take} />}>
      <p>{tr(desk.duty.head ? 'duty_take_how' : 'duty_take_free', desk.duty.head)}</p>
      <OpenExams desk={desk} />
      <Trouble text={state.text} />
    </Dialog>
  );
}
