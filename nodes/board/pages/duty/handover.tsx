// The current duty head and deputy, and the handover of the duty.

import type {FormField} from '../actions/form_dialog';
import {addTexts, tr} from '../common/labels';
import {hasRole} from '../common/roles';
import {durationText, dayAndTime} from '../common/time';
import {Button, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {OpenExams} from './handover_sheet';
import {isOfferedDuty, mayTakeDuty, untilSuccession} from './situation';
import {openAsk, type DutyView, type ViewProps} from './view';

const texts = addTexts({
  duty_guard: ['La garde', 'Duty'],
  duty_guard_mine: ['La garde est à vous', 'You are the duty head'],
  duty_guard_of: ['Chef de garde : {0}', 'Duty head: {0}'],
  duty_guard_none: ['PERSONNE N’A LA GARDE', 'THERE IS NO DUTY HEAD'],
  duty_guard_deputy: ['adjoint : {0}', 'deputy: {0}'],
  duty_guard_no_deputy: ['sans adjoint', 'no deputy'],
  duty_guard_offered: ['proposée à {0}', 'offered to {0}'],
  duty_guard_offered_you: ['LA GARDE VOUS EST PROPOSÉE par {0}', '{0} OFFERS YOU THE DUTY'],
  duty_guard_lost: ['INJOIGNABLE depuis {0}', 'UNREACHABLE for {0}'],
  duty_guard_soon: ['vous pourrez la prendre dans {0}', 'you can take over in {0}'],
  duty_guard_look: [
    'Consultation seule : les décisions reviennent au chef de garde.',
    'View only: the duty head makes the decisions.',
  ],
  duty_take: ['Prendre la garde', 'Take the duty'],
  duty_take_how: [
    'Les décisions de la fédération sont à vous, et {0} n’en a plus. Voici les examens ouverts :',
    'You take over the federation’s decisions from {0}. These exams are open:',
  ],
  duty_take_free: [
    'Les décisions de la fédération sont à vous. Voici les examens ouverts :',
    'You take over the federation’s decisions. These exams are open:',
  ],
  duty_take_also: [
    'Après signature, les résultats critiques et les comptes rendus non remis ne sont pas listés ici : surveillez « Décisions à prendre ».',
    'Critical results and undelivered reports of signed exams are not listed here: watch “Decisions to make”.',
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
  duty_take_back: ['Ne plus la proposer', 'Withdraw the offer'],
  duty_nobody: ['personne', 'nobody'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** The limit of the command `take_duty`. */
const seenMax = 1000;

export function holderText(view: DutyView) {
  const {duty, heads} = view;
  if (!duty.head_id) return tr('duty_guard_none');
  if (isOfferedDuty(view)) return tr('duty_guard_offered_you', duty.head);
  return heads ? tr('duty_guard_mine') : tr('duty_guard_of', duty.head);
}

/** Who has the duty, and what the user can do about it. */
export function DutyHolder({view}: ViewProps) {
  const [state, run] = useAction();
  const {duty, heads, now} = view;
  const isOtherHead = view.role === 'duty_head' && !heads;
  const succession = untilSuccession(view);
  const withdrawOffer = () => run(() => view.send('offer_duty', {number: duty.number, to: '0'}));
  if (isOtherHead && !duty.head_id) return null; // the decisions offer the duty
  return (
    <section className="panel duty-holder" aria-label={tr('duty_guard')}>
      <div className="duty-line" role="status">
        <b className={!duty.head_id || isOfferedDuty(view) ? 'warn' : undefined}>
          <Icon name="user" /> {holderText(view)}
        </b>
        {duty.since && <span className="soft">{tr('since', dayAndTime(duty.since))}</span>}
        {duty.deputy && <span className="soft">{tr('duty_guard_deputy', duty.deputy)}</span>}
        {heads && !duty.deputy && <span className="warn">{tr('duty_guard_no_deputy')}</span>}
        {duty.offered_to && !isOfferedDuty(view) && (
          <span className="warn">{tr('duty_guard_offered', duty.offered_to)}</span>
        )}
        {duty.lost_since && (
          <b className="bad">{tr('duty_guard_lost', durationText(now - Date.parse(duty.lost_since)))}</b>
        )}
        {isOtherHead && duty.lost_since && succession > 0 && (
          <span>{tr('duty_guard_soon', durationText(succession))}</span>
        )}
        {isOtherHead && <span className="soft">{tr('duty_guard_look')}</span>}
      </div>
      {heads && (
        <div className="actions">
          <Button label={tr('duty_pass')} hint="g" isSmall onClick={() => openHandover(view)} />
          <Button label={tr('duty_deputy')} isSmall onClick={() => openDeputy(view)} />
          {duty.offered_to && (
            <Button label={tr('duty_take_back')} isSmall disabled={state.isBusy} onClick={withdrawOffer} />
          )}
        </div>
      )}
      {state.text && <Trouble text={state.text} />}
    </section>
  );
}

/** The other duty heads, as [id, name]. */
function otherHeads({directory, me}: DutyView): [string, string][] {
  return (directory?.people ?? [])
    .filter((one) => hasRole(one, 'duty_head') && String(one.id) !== me.person)
    .map((one) => [String(one.id), one.name]);
}

const nameOf = (view: DutyView, id: string) =>
  otherHeads(view).find(([one]) => one === id)?.[1] ?? tr('duty_nobody');

function personField(key: string, options: [string, string][]): FormField {
  return {key, label: tr('person'), value: options[0]?.[0], options};
}

/** Takes the duty if the user may, or else hands it over. */
export function openHandover(view: DutyView) {
  if (mayTakeDuty(view)) return openTaking(view);
  if (!view.heads) return undefined;
  return openAsk(view, (now) => ({
    title: tr('duty_pass'),
    text: tr('duty_pass_how'),
    fields: [personField('to', otherHeads(now))],
    confirm: tr('duty_pass'),
    isWide: true,
    children: <OpenExams view={now} />,
    run: ({to}) => now.send('offer_duty', {number: now.duty.number, to}),
    done: ({to}) => tr('duty_passed', nameOf(now, to)),
  }));
}

function openDeputy(view: DutyView) {
  openAsk(view, (now) => ({
    title: tr('duty_deputy'),
    text: tr('duty_deputy_how'),
    fields: [personField('deputy', [...otherHeads(now), ['0', tr('duty_nobody')]])],
    confirm: tr('duty_deputy'),
    run: ({deputy}) => now.send('take_duty', {number: now.duty.number, deputy}),
    done: ({deputy}) => tr('duty_deputy_named', nameOf(now, deputy)),
  }));
}

/** The listed exams count as seen. One that arrives meanwhile is added to the list, and taken with it. */
function openTaking(view: DutyView) {
  openAsk(view, (now) => ({
    title: tr('duty_take'),
    isWide: true,
    children: (
      <>
        <p>{tr(now.duty.head ? 'duty_take_how' : 'duty_take_free', now.duty.head)}</p>
        <OpenExams view={now} />
        <p className="warn">{tr('duty_take_also')}</p>
      </>
    ),
    confirm: tr('duty_take_seen'),
    run: () =>
      now.send('take_duty', {
        number: now.duty.number,
        seen: now.room.rows.slice(0, seenMax).map((row) => row.exam),
      }),
    done: () => tr('duty_guard_mine'),
  }));
}
