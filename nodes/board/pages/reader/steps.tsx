// What a reader can do with an exam, other than signing it.

import {ActionButton, type ActionHost} from '../actions/action_dialog';
import {actionLabel, actionOf, answered, type Values} from '../actions/actions';
import type {ActionName} from '../common/api_types';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import type {Epoch, Exam} from '../common/types';
import {Button, Trouble, useAction} from '../design/controls';
import {useDialogStack} from '../design/dialog_stack';
import {chooseMode} from './state';

/** A reader types one text at most. These are the other fields. */
function answersFor(name: ActionName): Values {
  if (name === 'tell_result') return {to: ''};
  if (name === 'ask_read') return {purpose: 'opinion', reader: ''};
  return name === 'grant_cancel' || name === 'refuse_cancel' ? {reason: actionLabel('reader', name)} : {};
}

export const readerAction = (exam: Exam | null, name: ActionName) =>
  answered(actionOf(exam, name), answersFor(name));

/** "Dr Roux : hématome" starts with the person who was called. */
const calledPerson = (text: string) => text.split(/[,:]/)[0].trim() || text;

/**
 * @param epoch of the reading on this screen, so that the room refuses to end a later one
 * @returns the host of the exam's actions, and their dialog
 */
export function useReaderHost(link: Link, exam: string, confirm: (text: string) => void, epoch?: Epoch) {
  const [renderDialog, open] = useDialogStack();
  const host: ActionHost = {
    screen: 'reader',
    link,
    open,
    send: (name, fields) =>
      command(name, link.role, {
        ...fields,
        ...(name === 'tell_result' && {to: calledPerson(String(fields.text))}),
        ...(['want_images', 'release', 'suspend'].includes(name) && {epoch}),
      }),
    onDone: (name) => confirm(`${exam} : ${actionLabel('reader', name)}, ${tr('done')}`),
  };
  return [host, renderDialog(null)] as const;
}

export function CancelRequest({host, exam}: {host: ActionHost; exam: Exam}) {
  if (!exam.flags.includes('cancel_asked')) return null;
  const button = (name: ActionName, kind?: 'danger') => {
    const action = readerAction(exam, name);
    return action && <ActionButton host={host} exam={exam} action={action} kind={kind} />;
  };
  return (
    <div className="callout" role="alert">
      <b>{tr('reader_cancel_asked')}</b>
      <div className="actions">
        {button('grant_cancel', 'danger')}
        {button('refuse_cancel')}
      </div>
    </div>
  );
}

const readingSteps: ActionName[] = [
  'tell_result',
  'record_call',
  'ask_read',
  'want_images',
  'release',
  'suspend',
];

interface StepsProps {
  host: ActionHost;
  exam: Exam | null;
  isAssigned: boolean;
  /** The reader gets no offer after this exam. */
  isPausing: boolean;
}

export function Steps({host, exam, isAssigned, isPausing}: StepsProps) {
  const [state, run] = useAction();
  const togglePause = () => run(() => chooseMode(isPausing ? 'free' : 'away'));
  const names: ActionName[] = isAssigned ? readingSteps : ['tell_result'];
  const actions = names.flatMap((name) => readerAction(exam, name) ?? []);
  const split = isAssigned && answered(actionOf(exam, 'ask_read'), {purpose: 'region', reader: ''});
  return (
    <>
      {exam &&
        actions.map((action) => (
          <ActionButton
            key={action.name}
            host={host}
            exam={exam}
            action={action}
            icon={action.name === 'tell_result' ? 'phone' : undefined}
            kind="quiet"
            isSmall
          />
        ))}
      {exam && split && (
        <ActionButton
          host={host}
          exam={exam}
          action={split}
          wording={{title: tr('reader_split'), text: tr('reader_split_how')}}
          kind="quiet"
          isSmall
        />
      )}
      {isAssigned && (
        <Button label={tr('pause_after')} kind="quiet" isSmall isPressed={isPausing} onClick={togglePause} />
      )}
      {state.text && <Trouble text={state.text} />}
    </>
  );
}
