// What is addressed to a hospital: what a caller reads out, and how each instruction was received.

import './waits.css';

import {actionOf, commandFields, commandOf} from '../actions/actions';
import type {CallItem, Instruction} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {isOneOf} from '../common/states';
import {dayAndTime} from '../common/time';
import type {Exam, Row} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {Icon} from '../design/icons';
import {PhoneLink} from '../worklist/columns';
import {joined} from '../worklist/text';
import {changesInjection, mayBeInjected, newestInstruction, pendingInstructions} from './causes';
import {CriticalLine} from './critical_line';

const texts = addTexts({
  say_title: ['À dire au téléphone', 'To say on the phone'],
  say_newer: [
    'Une nouvelle consigne est arrivée. Elle n’est pas dans cet appel, et restera à transmettre.',
    'A new instruction has arrived. It is not part of this call, and will still have to be passed on.',
  ],
  say_lifted: [
    'L’ATTENTE A ÉTÉ LEVÉE depuis : ne transmettez pas cette mise en attente.',
    'THE HOLD HAS BEEN LIFTED since: do not pass this hold on.',
  ],
  say_injection: ['INJECTION RETIRÉE OU MODIFIÉE', 'INJECTION WITHDRAWN OR CHANGED'],
  say_injected: [
    'Le patient a peut-être été injecté : l’examen a été réalisé sans que le changement d’injection soit confirmé.',
    'The patient may have been injected: the scan was done before the change of injection was confirmed.',
  ],
  say_instructions: ['Consignes à l’hôpital', 'Instructions to the hospital'],
  say_told: ['à {0}', 'to {0}'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export function ItemText({item}: {item: CallItem}) {
  const {kind, text, needs_person} = item;
  return (
    <p className="call-item">
      <b className={needs_person || kind === 'finding' ? 'bad' : undefined}>
        {tr(changesInjection(item) ? 'say_injection' : `instruction_${kind}`)}
      </b>{' '}
      {text && tr('brief_quote', text)}
    </p>
  );
}

export function InjectionWarning({row}: {row: Row}) {
  if (!mayBeInjected(row)) return null;
  return (
    <p className="callout bad" role="alert">
      {tr('say_injected')}
    </p>
  );
}

export function CallScript({row, say = [], phone}: {row: Row; say?: CallItem[]; phone?: string}) {
  if (say.length === 0) return null;
  const overtaken = say.some(({to, kind}) => to === 'technologist' && kind !== 'message') && row.call_warning;
  return (
    <div className="call-script" data-region="say">
      <p className="soft">
        <Icon name="phone" /> {joined(tr('say_title'), ...new Set(say.map(({to}) => tr(`role_${to}`))))}{' '}
        <PhoneLink phone={phone} />
      </p>
      {say.map((item, index) => (
        <ItemText key={index} item={item} />
      ))}
      {overtaken && <p className="warn">{tr(`code_${overtaken}`)}</p>}
    </div>
  );
}

/** @param props row: as it was when the call began, which is all that the call records. */
export function InstructionCall({row, newest = row}: {row: Row; newest?: Row}) {
  const task = row.tasks.find((one) => one.task === 'call_technologist');
  const say: CallItem[] = task?.say ?? pendingInstructions(row);
  const isHold = ({kind}: CallItem) => kind === 'hold';
  const isLifted =
    say.some(isHold) &&
    !isOneOf(newest.state, ['HELD', 'CANCELLED', 'REFUSED']) &&
    !newest.to_hospital?.some(isHold);
  return (
    <>
      <CallScript row={newest} say={say} phone={task?.phone ?? row.phone} />
      {isLifted && (
        <p className="callout bad" role="alert">
          {tr('say_lifted')}
        </p>
      )}
      {newestInstruction(newest) > newestInstruction(row) && (
        <p className="bad" role="alert">
          {tr('say_newer')}
        </p>
      )}
    </>
  );
}

export const resultCallOf = (row: Row) =>
  row.tasks.find((one) => one.say && one.task !== 'call_technologist');

export function ResultCall({exam}: {exam: Row & Partial<Exam>}) {
  const task = resultCallOf(exam);
  return (
    <>
      <CriticalLine exam={exam} isNamed={false} isFolded={!!task} />
      {task && <CallScript row={exam} say={task.say} phone={task.phone} />}
      {!task && !exam.critical_result && <PhoneLink phone={exam.callback_phone || exam.phone} />}
    </>
  );
}

/**
 * Acknowledges the instructions that this copy of the exam has for the user's role.
 * @param isOnlyOpened The user has opened the exam, and has confirmed nothing.
 */
export async function ackInstructions({role}: Link, exam: Row, isOnlyOpened = false) {
  const action = actionOf(exam, 'ack_instructions');
  if (!action || !pendingInstructions(exam, role).some((one) => !isOnlyOpened || !one.needs_person)) return;
  await command(commandOf(action), role, {...commandFields(action, exam.exam), only_opened: isOnlyOpened});
}

/** If this fails, the regulators phone the instructions. */
export function ackOpened(link: Link, exam: Row) {
  ackInstructions(link, exam, true).catch(() => undefined);
}

/** If this fails, the regulators phone the result. */
export function ackReport({exam, unopened, reports = []}: Row & Partial<Exam>) {
  const version = Math.max(0, ...reports.map((one) => one.version));
  if (unopened) command('ack_report', 'requester', {exam, version}).catch(() => undefined);
}

function receiptText({receipt, told, received_by, received_at}: Instruction) {
  const parts = [tr(`receipt_${receipt}`), told && tr('say_told', told), received_by && `(${received_by})`];
  return joined(parts.filter(Boolean).join(' '), dayAndTime(received_at));
}

/** Every instruction with its receipt, for the exam's record. */
export function Instructions({link, exam, onDone}: {link: Link; exam: Row; onDone: () => void}) {
  const [state, run] = useAction();
  if (!exam.to_hospital?.length) return null;
  const confirm = () => run(() => ackInstructions(link, exam).then(onDone));
  return (
    <div className="part" data-region="to-hospital">
      <h2>{tr('say_instructions')}</h2>
      {exam.to_hospital.map((one) => (
        <div key={one.number} className="call-script">
          <ItemText item={one} />
          <small>{joined(`${one.by} → ${tr(`role_${one.to}`)}`, dayAndTime(one.at))}</small>{' '}
          <span className={one.receipt === 'pending' ? 'warn' : 'good'}>{receiptText(one)}</span>
        </div>
      ))}
      {actionOf(exam, 'ack_instructions') && (
        <Button label={tr('action_ack_instructions')} kind="main" disabled={state.isBusy} onClick={confirm} />
      )}
      {state.text && <Trouble text={state.text} />}
    </div>
  );
}
