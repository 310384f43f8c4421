// The task table's question about a call that merely resembles other requests.

import {taskClosing} from '../actions/actions';
import {AskText, reasonBytes} from '../actions/form_dialog';
import {tr} from '../common/labels';
import {command} from '../common/link';
import type {Row} from '../common/types';
import {Button} from '../design/controls';
import {Named} from '../design/named';
import {ExamBrief, Twins} from '../exam/brief';
import type {Screen} from './context';
import {MergeButton} from './merge';
import {taskText} from './notices';

const task = 'phoned_before';

interface ResemblanceProps {
  screen: Screen;
  /** Each has the task. */
  rows: Row[];
  onDone: () => void;
}

export function Resemblance({screen, rows, onDone}: ResemblanceProps) {
  return (
    <>
      {rows.map((row) => (
        <div key={row.exam}>
          <Named text={row.exam} /> <MergeButton screen={screen} exam={row} isSmall onDone={onDone} />
        </div>
      ))}
      <Twins rows={rows} />
    </>
  );
}

/** One answer closes the task of each exam that the dialog lists. */
export function DismissResemblance({screen, rows, onDone}: ResemblanceProps) {
  const label = tr('reg_other_exam');
  const dismiss = async (reason: string) => {
    for (const row of rows) await command('close_task', screen.link.role, taskClosing(row, task, reason));
    onDone();
  };
  const dialog = () => (
    <AskText
      exam={rows[0].exam}
      purpose={'close_' + task}
      title={taskText(task)}
      label={tr('reason')}
      maxBytes={reasonBytes}
      confirm={label}
      onClose={screen.closeDialog}
      onConfirm={dismiss}>
      {rows.map((row) => (
        <div key={row.exam} data-exam={row.exam}>
          <ExamBrief link={screen.link} row={row} />
        </div>
      ))}
      <Twins rows={rows} />
    </AskText>
  );
  return <Button label={label} isSmall onClick={() => screen.openDialog(dialog)} />;
}
