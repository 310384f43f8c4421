// The dialogs of a claimed request: question, refusal, hold, and the confirmation of a protocol.
// They need only the card of the claim's event. If they waited for the exam's details and its actions, a text
// typed right after the shortcut would be taken for more shortcuts.

import {useEffect} from 'react';

import {AskText, reasonBytes} from '../actions/form_dialog';
import {isDoubtful, RiskList, type Risks} from '../actions/protocols';
import type {Protocol} from '../common/api_types';
import {tr} from '../common/labels';
import type {Card} from '../common/types';
import {Button, Dialog} from '../design/controls';
import {ExamLine, kindText} from '../exam/brief';
import {Changes} from '../exam/facts';

const usualQuestions = ['creatinine', 'pregnancy', 'since', 'side', 'allergy'];
const usualRefusals = ['other', 'clinic', 'done', 'later'];

interface TextDialogProps {
  card: Card;
  onClose: () => void;
  onConfirm: (text: string) => Promise<void>;
}

/** A question is short, since it is read out on the phone and on small screens. */
export function QuestionDialog({card, ...handlers}: TextDialogProps) {
  return (
    <AskText
      exam={card.exam}
      purpose="ask_info"
      maxBytes={reasonBytes}
      title={`${tr('reg_ask')} · ${card.exam}`}
      text={tr('reg_ask_how')}
      label={tr('reg_question')}
      confirm={tr('reg_ask')}
      phrases={usualQuestions.map((one) => tr('reg_ask_' + one))}
      {...handlers}>
      <ExamLine exam={card} />
    </AskText>
  );
}

export function RefuseDialog({card, ...handlers}: TextDialogProps) {
  return (
    <AskText
      exam={card.exam}
      purpose="refuse"
      maxBytes={reasonBytes}
      title={`${tr('reg_refuse')} ${card.exam}`}
      text={tr('reg_refuse_how', card.callback_phone || card.sealed?.callback_phone || '?')}
      label={tr('reason')}
      confirm={tr('reg_refuse_now')}
      kind="danger"
      choices={usualRefusals.map((one) => tr('reg_why_' + one))}
      {...handlers}>
      <ExamLine exam={card} />
    </AskText>
  );
}

export function HoldDialog({card, ...handlers}: TextDialogProps) {
  return (
    <AskText
      exam={card.exam}
      purpose="hold"
      maxBytes={reasonBytes}
      title={`${tr('action_hold')} ${card.exam}`}
      text={tr('reg_hold_how')}
      label={tr('reason')}
      confirm={tr('action_hold')}
      {...handlers}>
      <ExamLine exam={card} />
    </AskText>
  );
}

/** Puts the focus on the open dialog's Back button, so that one Enter too many confirms nothing. */
export function useFocusOnBack() {
  useEffect(() => document.querySelector<HTMLElement>('dialog[open] > .actions > :last-child')?.focus(), []);
}

interface DoubtDialogProps {
  protocol: Protocol;
  card: Card;
  risks: Risks;
  isChanged: boolean;
  onClose: () => void;
  onConfirm: () => void;
}

/** Asks before a protocol that does not fit the request, or carries a risk. */
export function DoubtDialog({protocol, card, risks, isChanged, onClose, onConfirm}: DoubtDialogProps) {
  useFocusOnBack();
  return (
    <Dialog
      title={tr('reg_doubt_title', protocol.name)}
      exam={card.exam}
      onClose={onClose}
      actions={<Button label={tr('reg_anyway')} kind="danger" onClick={onConfirm} />}>
      <ExamLine exam={card} />
      {isChanged && <p className="warn">{tr('reg_changed_meanwhile')}</p>}
      {isChanged && <Changes sealed={card.sealed} />}
      <RiskList risks={risks} />
      {isDoubtful(protocol, card) && (
        <p>{tr('reg_doubt', protocol.name, kindText(protocol), kindText(card))}</p>
      )}
    </Dialog>
  );
}
