// The duty head's actions on an exam: their buttons, keys and confirmations.

import {useState} from 'react';

import {openAction, type ActionHost, type Target} from '../actions/action_dialog';
import {actionLabel, actionOf, leftOpen, taskClosing} from '../actions/actions';
import {reasonField} from '../actions/form_dialog';
import type {Action, ActionName} from '../common/api_types';
import {useKeys} from '../common/keys';
import {addTexts, tr, trCount, type LabelKey} from '../common/labels';
import type {Row, Task} from '../common/types';
import {Button} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {ExamBrief} from '../exam/brief';
import {hasImages} from '../exam/progress';
import {deferrable} from '../waits/causes';
import {DeferButton} from '../waits/lines';
import {openAssignment} from './reader_dialogs';
import {openAsk, useSharedView, type DutyView, type ViewProps} from './view';

const texts = addTexts({
  duty_resend_all: ['Renvoyer les {0} examens', 'Send the {0} exams again'],
  duty_resend_all_one: ['Renvoyer à l’hôpital', 'Send to the hospital again'],
  duty_resend_asked: ['Renvoi demandé, pas encore remis : {0}', 'Queued again, not delivered yet: {0}'],
  duty_step_done: ['C’est fait', 'Done'],
  duty_how_done: [
    'La tâche disparaît pour tous. Dites comment elle a été faite.',
    'The task is closed for all users. Describe how it was done.',
  ],
  duty_close_undelivered: ['Clore sans remise', 'Close as undelivered'],
  duty_how_undelivered: [
    'Un envoi que l’hôpital refuse NE SERA PLUS RETENTÉ. Dites comment l’hôpital a été informé.',
    'A message that the hospital refuses WILL NOT BE RETRIED. Describe how the hospital was informed.',
  ],
  duty_restart: ['Relancer la nouvelle lecture', 'Restart the new reading'],
  duty_how_restart: [
    'Ce patient n’a aucun compte rendu valable. Ses images seront proposées à un autre radiologue.',
    'This patient has no valid report. The images will be offered to another radiologist.',
  ],
  duty_not_restarted: [
    'La tâche est close, mais AUCUNE LECTURE N’EST RELANCÉE : demandez une seconde lecture.',
    'The task is closed, but NO READING WAS RESTARTED: ask for a second reading.',
  ],
  duty_done: ['{0} : {1}, c’est fait', '{0}: {1}, done'],
  duty_actions: ['Actions du chef de garde', 'Duty head’s actions'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** The actions on an exam's page, in order, with their keys. */
const keys = new Map<ActionName, string>([
  ['direct', 'c'],
  ['resume', 'r'],
  ['take_over', 'r'],
  ['grant_cancel', 'y'],
  ['refuse_cancel', 'n'],
  ['bypass', 's'],
  ['set_urgency', 'u'],
  ['pin', 'e'],
  ['unpin', 'e'],
  ['hold', 'a'],
  ['keep', 'g'],
  ['give', 'j'],
  ['tell_result', 't'],
  ['record_call', 'p'],
  ['ask_read', 'v'],
  ['resend_report', 'z'],
  ['reopen', 'o'],
  ['cancel', 'x'],
  ['ask_cancel', 'x'],
]);

function doneText(exam: string, name: ActionName) {
  if (name === 'resend_report') return tr('duty_resend_asked', exam);
  return name === 'ask_cancel'
    ? tr('cancel_pending', exam)
    : tr('duty_done', exam, actionLabel('duty', name));
}

/** The list of readers also opens when none is eligible, because it says why and whom to call. */
export function stepOf({heads}: DutyView, row: Target, name: ActionName): Action | undefined {
  if (name === 'bypass' && !row.ready_at && !hasImages(row)) return undefined;
  if (name !== 'direct') return actionOf(row, name);
  return heads && row.allows.includes(name) ? {name, command: name, fields: []} : undefined;
}

function openStep(view: DutyView, row: Row, action: Action) {
  if (action.name === 'direct') return openAssignment(view, row);
  return openAction(hostOf(view, row), row, action);
}

export function hostOf(view: DutyView, {exam}: Row): ActionHost {
  return {...view, screen: 'duty', onDone: (name) => view.confirm(doneText(exam, name))};
}

/** Resends all that one hospital has not received. */
export function ResendAll({view, exams}: ViewProps & {exams: string[]}) {
  if (exams.length === 0 || (!view.heads && view.role !== 'support')) return null;
  const label = trCount('duty_resend_all', exams.length);
  const ask = () =>
    openAsk(view, (now) => ({
      title: label,
      text: `${exams.join(', ')}. ${tr('effect_duty_resend_report')}`,
      fields: [reasonField()],
      confirm: label,
      run: async ({reason}) => {
        for (const exam of exams) await now.send('resend_report', {exam, reason});
      },
      done: () => tr('duty_resend_asked', exams.join(', ')),
    }));
  return <Button label={label} kind="main" isSmall onClick={ask} />;
}

/** The button's label and its explanation, where closing a task does not mean that it is done. */
const closings: Record<string, LabelKey[]> = {
  new_report: ['duty_restart', 'duty_how_restart'],
  undelivered: ['duty_close_undelivered', 'duty_how_undelivered'],
  unsent_revision: ['unsent_drop', 'unsent_drop_how'],
};
export const closingOf = (task: string) =>
  (closings[task] ?? ['duty_step_done', 'duty_how_done']).map((key) => tr(key));

export function openTaskClosing(view: DutyView, row: Row, {task}: Task) {
  const [confirm, text] = closingOf(task);
  openAsk(view, (now) => ({
    title: `${tr(`task_${task}`)} · ${row.exam}`,
    exam: row.exam,
    purpose: 'close_' + task,
    text,
    children: <ExamBrief link={now.link} row={row} />,
    fields: [reasonField()],
    confirm,
    run: async ({reason}) => {
      const {why, isRecovered} = await now.send('close_task', taskClosing(row, task, reason));
      if (leftOpen({why})) throw new Error(leftOpen({why}));
      // The room only closes the task if the exam can have no further reading.
      const isRestarted = isRecovered || why === 'reading_continues'; // a recovered answer has no reason
      if (task === 'new_report' && !isRestarted) throw new Error(tr('duty_not_restarted'));
    },
    done: () => tr('duty_done', row.exam, task in closings ? confirm : tr(`task_${task}`)),
  }));
}

interface StepButtonProps extends ViewProps {
  row: Row;
  name: ActionName;
  isMain?: boolean;
  hasHint?: boolean;
}

/** Nothing, unless the board offers the action to this user now. */
export function StepButton({view, row, name, isMain, hasHint}: StepButtonProps) {
  const action = stepOf(view, row, name);
  if (!action) return null;
  return (
    <Button
      label={actionLabel('duty', name)}
      kind={isMain ? 'main' : 'plain'}
      hint={hasHint ? keys.get(name) : undefined}
      isSmall
      onClick={() => openStep(view, row, action)}
    />
  );
}

/** Every step that an exam offers, for its page. Nothing for a user who may take none. */
export function DutyActions({exam}: {exam: Row}) {
  const shared = useSharedView();
  // The key keeps a dialog or a confirmation from passing to the next exam.
  return shared && <ExamSteps key={exam.exam} shared={shared} row={exam} />;
}

function ExamSteps({shared, row}: {shared: DutyView; row: Row}) {
  const [renderDialog, open] = useDialogStack<DutyView>();
  const [confirmation, confirm] = useState('');
  const view = {...shared, open, confirm};
  const actions = [...keys.keys()].flatMap((name) => stepOf(view, row, name) ?? []);
  useKeys(
    actions.map((action) => ({
      key: keys.get(action.name) ?? '',
      label: actionLabel('duty', action.name),
      run: () => openStep(view, row, action),
    })),
  );
  return (
    <>
      {(actions.length > 0 || confirmation) && (
        <div
          className="duty-steps row"
          role="group"
          aria-label={tr('duty_actions')}
          data-region="duty-actions">
          {actions.map(({name}) => (
            <StepButton key={name} view={view} row={row} name={name} isMain={name === 'direct'} hasHint />
          ))}
          <DeferButton host={hostOf(view, row)} row={row} causes={deferrable(row)} />
          <span className="good" role="status">
            {confirmation}
          </span>
        </div>
      )}
      {renderDialog(view)}
    </>
  );
}
