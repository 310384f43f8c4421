// A question to the hospital: short, since it is read out on the phone and on small screens.

import {tr, trCount} from '../common/labels';
import {Button, Dialog, Field, Trouble, useAction} from '../design/controls';
import {DraftStatus} from '../drafts/ask_text';
import {useDraft} from '../drafts/drafts';

const bytesMax = 128;
const usual = ['creatinine', 'pregnancy', 'since', 'side', 'allergy'];

export function Question({
  exam,
  onClose,
  onConfirm,
}: {
  exam: string;
  onClose: () => void;
  onConfirm: (text: string) => Promise<any>;
}) {
  const draft = useDraft(exam, 'ask_info', '');
  const {value: text, set: setText} = draft;
  const [state, run] = useAction();
  const left = bytesMax - new TextEncoder().encode(text.trim()).length;
  const isReady = !!text.trim() && left >= 0 && !state.isBusy;
  const send = () => {
    if (isReady) run(() => onConfirm(text.trim()).then(() => draft.clear()));
  };
  const add = (more: string) => setText((before: string) => `${before} ${more}`.trim());
  return (
    <Dialog
      title={`${tr('reg_ask')} · ${exam}`}
      exam={exam}
      onClose={onClose}
      actions={<Button label={tr('reg_ask')} kind="main" disabled={!isReady} onClick={send} />}>
      <p>{tr('reg_ask_how')}</p>
      <form
        onSubmit={(event: any) => {
          event.preventDefault();
          send();
        }}>
        <Field
          label={tr('reg_question')}
          value={text}
          onChange={setText}
          isFirst
          hint={left < 0 ? trCount('reg_ask_long', -left) : trCount('reg_ask_left', left)}
        />
      </form>
      <div className="actions">
        {usual.map((one) => {
          const label = tr('reg_ask_' + one);
          return <Button key={one} label={label} onClick={() => add(label)} />;
        })}
      </div>
      <DraftStatus draft={draft} />
      <Trouble text={state.text} />
    </Dialog>
  );
}
