// What the on-call service can do with an outdated text: confirm it for the current order, correct it, withdraw
// it or, for a colleague's region, leave it out.

import {useState} from 'react';

import {ActionButton, type ActionHost} from '../actions/action_dialog';
import {actionOf, answered, offers, taskClosing} from '../actions/actions';
import {AskText, reasonBytes} from '../actions/form_dialog';
import {addTexts, tr, type LabelKey} from '../common/labels';
import {command} from '../common/link';
import {Button} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {OutdatedTexts} from './outdated_texts';
import {ReadBack, type Confirmed} from './read_back';
import {outdatedTextsOf} from './reports_in_force';
import {revisionKinds, type ExamProps} from './revision';

const texts = addTexts({
  outdated_confirm: ['Confirmer pour la demande actuelle', 'Confirm for the current order'],
  outdated_withdraw: ['Retirer', 'Withdraw'],
  outdated_not_yours: [
    'Un radiologue senior doit confirmer ce texte. Un régulateur ne le peut que si seul le patient a changé.',
    'An autonomous radiologist must confirm this text. A regulator can only if nothing but the patient has changed.',
  ],
  outdated_discard: ['Écarter cette région', 'Leave this region out'],
  outdated_discard_how: [
    'Le compte rendu restera SANS ce texte. Si la région est à lire, faites-la lire de nouveau.',
    'The report will stay WITHOUT this text. If the region must be read, have it read again.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** The read-back compares the text with the current side, as for a signature. */
function ReaderConfirmation({exam, link, onDone}: ExamProps) {
  const [text, setText] = useState('');
  const start = () =>
    setText(
      outdatedTextsOf(exam)
        .map((one) => one.text)
        .join('\n\n'),
    );
  const close = () => setText('');
  const send = async ({revision}: Confirmed) => {
    await command('confirm_report', link.role, {exam: exam.exam, revision});
    close();
    onDone();
  };
  return (
    <>
      <Button label={tr('outdated_confirm')} onClick={start} />
      {text && (
        <ReadBack
          exam={exam}
          link={link}
          kind="confirmation"
          text={text}
          isSigned
          onSend={send}
          onClose={close}
        />
      )}
    </>
  );
}

function Confirmation(props: ExamProps) {
  const {exam, link, onDone} = props;
  const [renderDialog, open] = useDialogStack();
  const action = actionOf(exam, 'confirm_report');
  if (!action) return null;
  if (link.role === 'reader') return <ReaderConfirmation {...props} />;
  const host: ActionHost = {screen: link.role === 'regulator' ? 'regulator' : 'duty', link, open, onDone};
  return (
    <>
      <ActionButton host={host} exam={exam} action={action} />
      {renderDialog(null)}
    </>
  );
}

function RegionDiscarding({exam, link, onDone}: ExamProps) {
  const [isAsking, setAsking] = useState(false);
  const task = 'ack_change';
  if (exam.outdated_report || !answered(actionOf(exam, 'close_task'), {task})) return null;
  const label = tr('outdated_discard');
  return (
    <>
      <Button label={label} kind="quiet" onClick={() => setAsking(true)} />
      {isAsking && (
        <AskText
          title={label}
          label={tr('reason')}
          text={tr('outdated_discard_how')}
          exam={exam.exam}
          purpose={'close_' + task}
          maxBytes={reasonBytes}
          confirm={label}
          kind="danger"
          onConfirm={(reason) =>
            command('close_task', link.role, taskClosing(exam, task, reason)).then(onDone)
          }
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}

/** @param props onRevise: opens a correction or a withdrawal */
export function OutdatedReport({onRevise, ...props}: ExamProps & {onRevise?: (kind: string) => void}) {
  const {exam, link} = props;
  const isHospital = ['requester', 'technologist'].includes(link.role);
  if (isHospital || outdatedTextsOf(exam).length === 0) return null;
  const revision = (kind: string, label: LabelKey) =>
    onRevise &&
    revisionKinds(exam).includes(kind) && <Button label={tr(label)} onClick={() => onRevise(kind)} />;
  return (
    <div className="callout" role="alert" data-region="outdated-report">
      <OutdatedTexts exam={exam} />
      {!offers(exam, 'confirm_report') && exam.signed_at && <p>{tr('outdated_not_yours')}</p>}
      <div className="actions">
        <Confirmation {...props} />
        {revision('correction', 'add_correction')}
        {exam.outdated_report && revision('withdrawal', 'outdated_withdraw')}
        <RegionDiscarding {...props} />
      </div>
    </div>
  );
}
