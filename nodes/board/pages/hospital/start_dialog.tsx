// The hospital's new text, which the technologist acknowledges as the exam starts.

import {useState} from 'react';

import {actionOf, commandFields, commandOf} from '../actions/actions';
import {addTexts, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {NewTexts} from '../exam/history';
import {nameOf, type HospitalExam} from './exam_state';

const texts = addTexts({
  start_open: ['Lire la nouvelle information', 'Read the new information'],
  start_read: ['J’ai lu', 'I have read it'],
  start_read_begin: ['J’ai lu, commencer', 'I have read it, start'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** Text that arrives while it is open makes the room refuse the acknowledgement, and is shown then. */
export function StartDialog({link, exam, onClose}: {link: Link; exam: HospitalExam; onClose: () => void}) {
  const [shown, setShown] = useState(exam);
  const [state, run] = useAction();
  const starts = exam.state === 'PROTOCOLLED' && exam.protocol_version === shown.protocol_version;
  const confirm = async () => {
    const ack = actionOf(shown, 'ack_change');
    if (exam.only_new_text) setShown({...exam, protocol_version: shown.protocol_version});
    if (ack) await command(commandOf(ack), link.role, commandFields(ack, exam.exam));
    if (starts) await command('acquisition_started', link.role, {exam: exam.exam});
    onClose();
  };
  const label = tr(starts ? 'start_read_begin' : 'start_read');
  return (
    <Dialog
      title={nameOf(exam)}
      exam={exam.exam}
      onClose={onClose}
      actions={<Button label={label} kind="main" disabled={state.isBusy} onClick={() => run(confirm)} />}>
      <NewTexts exam={shown} />
      <Trouble text={state.text} />
    </Dialog>
  );
}
