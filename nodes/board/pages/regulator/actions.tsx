// The regulator's actions on an exam: beside a row, and in the exam's full record.

import {useState} from 'react';

import {ActionButton, type ActionHost, type Target} from '../actions/action_dialog';
import {actionLabel, actionsOf, offers} from '../actions/actions';
import type {ActionName} from '../common/api_types';
import {tr} from '../common/labels';
import {useExam} from '../common/queries';
import {Button} from '../design/controls';
import {ExamDialog} from '../exam/dialog';
import {deferrable} from '../waits/causes';
import {DeferButton} from '../waits/lines';
import type {Screen} from './context';
import {MergeButton} from './merge';
import {LinkedStudiesButton} from './study_dialogs';

interface ExamActionsProps {
  screen: Screen;
  exam: Target;
  /** Those that the board offers get a button. */
  names: ActionName[];
  kind?: 'main';
  isSmall?: boolean;
  onDone: (name: ActionName) => void;
}

export function hostOf(screen: Screen, exam: Target, onDone: (name: ActionName) => void): ActionHost {
  return {
    screen: 'regulator',
    link: screen.link,
    open: screen.openDialog,
    onDone: (name) => {
      const text = name === 'ask_cancel' ? 'cancel_pending' : 'reg_action_done';
      screen.confirm(tr(text, exam.exam, actionLabel('regulator', name)));
      if (name === 'claim') screen.showClaimed(exam.exam);
      onDone(name);
    },
  };
}

export function ExamActions({screen, exam, names, onDone, ...appearance}: ExamActionsProps) {
  const host = hostOf(screen, exam, onDone);
  return (
    <>
      {actionsOf(exam, names).map((action) => (
        <ActionButton key={action.name} host={host} exam={exam} action={action} {...appearance} />
      ))}
    </>
  );
}

const main: ActionName[] = ['claim', 'resume'];
const common: ActionName[] = [
  'record_call',
  'same_patient',
  'provide_info',
  'ack_critical',
  'grant_cancel',
  'refuse_cancel',
  'set_urgency',
  'revise_protocol',
  'ack_change',
];
const rare: ActionName[] = [
  'ack_protocol',
  'acquisition_started',
  'acquisition_complete',
  'acquisition_partial',
  'hold',
  'tell_result',
  'ask_read',
  'keep',
  'give',
  'cancel',
  'ask_cancel',
];
const buttonsMax = 4;

interface RecordDialogProps {
  screen: Screen;
  number: string;
}

export function RecordDialog({screen, number}: RecordDialogProps) {
  const [exam, reload] = useExam(screen.link, number);
  const [isExpanded, setIsExpanded] = useState(false);
  const isFolded = !isExpanded && actionsOf(exam, [...main, ...common, ...rare]).length > buttonsMax;
  const onDone = (name: ActionName) => (name === 'claim' ? screen.closeDialog() : reload());
  return (
    <ExamDialog number={number} link={screen.link} onClose={screen.closeDialog}>
      {exam && (
        <>
          <ExamActions screen={screen} exam={exam} names={main} kind="main" onDone={onDone} />
          <ExamActions screen={screen} exam={exam} names={common} onDone={onDone} />
          <LinkedStudiesButton screen={screen} exam={exam} />
          {offers(exam, 'link_order') && <MergeButton screen={screen} exam={exam} onDone={reload} />}
          {isFolded ? (
            <Button
              label={tr('reg_more_actions')}
              kind="quiet"
              icon="down"
              onClick={() => setIsExpanded(true)}
            />
          ) : (
            <>
              <ExamActions screen={screen} exam={exam} names={rare} onDone={onDone} />
              <DeferButton host={hostOf(screen, exam, onDone)} row={exam} causes={deferrable(exam)} />
            </>
          )}
        </>
      )}
    </ExamDialog>
  );
}
