// The dialogs of a claimed request: question, refusal, hold, and the confirmation of a protocol.

import {useEffect, type FormEvent} from 'react';

import type {Protocol} from '../common/api_types';
import {tr, trCount} from '../common/labels';
import type {Card} from '../common/types';
import {Button, Dialog, Field, Trouble, useAction} from '../design/controls';
import {AskText, DraftStatus} from '../drafts/ask_text';
import {useDraft} from '../drafts/drafts';
import {ExamLine, kindText} from '../exam/brief';
import {Changes} from '../exam/facts';
import {isDoubtful} from './protocols';
import {RiskList} from './risk_list';
import type {Risk} from './risks';

export const reasonBytes = 128;
const usualQuestions = ['creatinine', 'pregnancy', 'since', 'side', 'allergy'];
const usualRefusals = ['other', 'clinic', 'done', 'later'];

interface TextDialogProps {
  card: Card;
  onClose: () => void;
  onConfirm: (text: string) => Promise<void>;
}

/** A question is short, since it is read out on the phone and on small screens. */
export function QuestionDialog({card, onClose, onConfirm}: TextDialogProps) {
  const draft = useDraft(card.exam, 'ask_info', '');
  const [state, run] = useAction();
  const text = draft.value.trim();
  const left = reasonBytes - new TextEncoder().encode(text).length;
  const isReady = !!text && left >= 0 && !state.isBusy;
  const send = () => isReady && run(() => onConfirm(text).then(draft.clear));
  const submit = (event: FormEvent) => {
    event.preventDefault();
    send();
  };
  const append = (more: string) => draft.set((before) => `${before} ${more}`.trim());
  return (
    <Dialog
      title={`${tr('reg_ask')} · ${card.exam}`}
      exam={card.exam}
      onClose={onClose}
      actions={<Button label={tr('reg_ask')} kind="main" disabled={!isReady} onClick={send} />}>
      <ExamLine exam={card} />
      <p className="soft">{tr('reg_ask_how')}</p>
      <form onSubmit={submit}>
        <Field
          label={tr('reg_question')}
          value={draft.value}
          onChange={draft.set}
          isFirst
          hint={left < 0 ? trCount('reg_ask_long', -left) : trCount('reg_ask_left', left)}
        />
      </form>
      <div className="actions">
        {usualQuestions.map((one) => {
          const label = tr('reg_ask_' + one);
          return <Button key={one} label={label} isSmall onClick={() => append(label)} />;
        })}
      </div>
      <DraftStatus draft={draft} />
      <Trouble text={state.text} />
    </Dialog>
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
      title={`${tr('reg_act_hold')} ${card.exam}`}
      text={tr('reg_hold_how')}
      label={tr('reason')}
      confirm={tr('reg_act_hold')}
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
  risks: Risk[];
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
      <RiskList protocol={protocol} risks={risks} />
      {isDoubtful(protocol, card) && (
        <p>{tr('reg_doubt', protocol.name, kindText(protocol), kindText(card))}</p>
      )}
    </Dialog>
  );
}
