// An exam's full record, with the regulator's actions on it.

import {useExam} from '../common/queries';
import {ExamDialog} from '../exam/dialog';
import {ExamActions} from './actions';
import type {Screen} from './context';
import {withCurrentFlags} from './requests';
import {LinkedStudiesButton} from './study_dialogs';

interface RecordDialogProps {
  screen: Screen;
  number: string;
  onClaimed: () => void;
}

export function RecordDialog({screen, number, onClaimed}: RecordDialogProps) {
  const [exam, reload] = useExam(screen.link, number);
  return (
    <ExamDialog number={number} link={screen.link} onClose={screen.closeDialog}>
      {exam && (
        <ExamActions
          screen={screen}
          exam={withCurrentFlags(exam)}
          onDone={(action) => (action === 'claim' ? onClaimed() : reload())}>
          <LinkedStudiesButton screen={screen} exam={exam} />
        </ExamActions>
      )}
    </ExamDialog>
  );
}
