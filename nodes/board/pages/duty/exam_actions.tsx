// The buttons and dialogs of the duty head's actions on an exam. Each states its effect and asks for a reason.

import {useState} from 'react';

import {useKeys} from '../common/keys';
import {tr, trCount} from '../common/labels';
import type {Row, Task} from '../common/types';
import {Button} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {ExamBrief, PhonedResults} from '../exam/brief';
import {openAsk} from './confirm_dialog';
import {openAssignment} from './reader_dialogs';
import {commandFields, isOffered, mayUse, offeredSteps, reasonField, steps, type StepName} from './steps';
import {useSharedView, type DutyView, type ViewProps} from './view';

function openStep(view: DutyView, row: Row, name: StepName) {
  if (name === 'direct') return openAssignment(view, row);
  const {command, asks, isDangerous} = steps[name];
  const label = tr('duty_step_' + name);
  return openAsk(view, (now) => ({
    title: `${label} · ${row.exam}`,
    exam: row.exam,
    purpose: 'duty_' + name,
    text: tr('duty_how_' + name, name === 'urgency' ? row.asked_urgency.toUpperCase() : row.reader),
    children: <ExamBrief link={now.link} row={row} more={name === 'take_over' ? PhonedResults : undefined} />,
    fields: asks?.(row, now) ?? [reasonField()],
    confirm: label,
    kind: isDangerous ? 'danger' : 'main',
    run: (values) => now.send(command, commandFields(name, row, values)),
    done: () => (name === 'resend' ? tr('duty_resend_asked', row.exam) : tr('duty_done', row.exam, label)),
  }));
}

/** Resends all that one hospital has not received. */
export function ResendAll({view, exams}: ViewProps & {exams: string[]}) {
  if (!mayUse(view, 'resend')) return null;
  const label = trCount('duty_resend_all', exams.length);
  const ask = () =>
    openAsk(view, (now) => ({
      title: label,
      text: `${exams.join(', ')}. ${tr('duty_how_resend')}`,
      fields: [reasonField()],
      confirm: label,
      run: async ({reason}) => {
        for (const exam of exams) await now.send('resend_report', {exam, reason});
      },
      done: () => tr('duty_resend_asked', exams.join(', ')),
    }));
  return <Button label={label} kind="main" isSmall onClick={ask} />;
}

export function openTaskClosing(view: DutyView, row: Row, {task}: Task) {
  openAsk(view, (now) => ({
    title: `${tr('task_' + task)} · ${row.exam}`,
    exam: row.exam,
    purpose: 'close_' + task,
    text: tr(task === 'new_report' ? 'duty_how_no_new_report' : 'duty_how_done'),
    children: <ExamBrief link={now.link} row={row} />,
    fields: [reasonField()],
    confirm: tr(task === 'new_report' ? 'duty_no_new_report' : 'duty_step_done'),
    run: ({reason}) => now.send('close_task', {exam: row.exam, task, reason}),
    done: () => tr('duty_done', row.exam, tr('task_' + task)),
  }));
}

interface StepButtonProps extends ViewProps {
  row: Row;
  name: StepName;
  isMain?: boolean;
  hasHint?: boolean;
}

/** Nothing, unless the exam allows the step now and the user may take it. */
export function StepButton({view, row, name, isMain, hasHint}: StepButtonProps) {
  if (!isOffered(view, row, name)) return null;
  return (
    <Button
      label={tr('duty_step_' + name)}
      kind={isMain ? 'main' : 'plain'}
      hint={hasHint ? steps[name].key : undefined}
      isSmall
      onClick={() => openStep(view, row, name)}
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
  const [drawDialog, open] = useDialogStack<DutyView>();
  const [confirmation, confirm] = useState('');
  const view = {...shared, open, confirm};
  const names = offeredSteps(view, row);
  useKeys(
    names.map((name) => ({
      key: steps[name].key,
      label: tr('duty_step_' + name),
      run: () => openStep(view, row, name),
    })),
  );
  return (
    <>
      {(names.length > 0 || confirmation) && (
        <div className="duty-steps" role="group" aria-label={tr('duty_actions')} data-region="duty-actions">
          {names.map((name) => (
            <StepButton key={name} view={view} row={row} name={name} isMain={name === 'direct'} hasHint />
          ))}
          <span className="good" role="status">
            {confirmation}
          </span>
        </div>
      )}
      {drawDialog(view)}
    </>
  );
}
