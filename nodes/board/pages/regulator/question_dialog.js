// A question to the hospital: short, since it is read out on the phone and on small screens.

import {useDraft} from '../common/drafts.js';
import {tr, trCount} from '../common/labels.js';
import {Button, Dialog, DraftStatus, Field, h, Trouble, useAction} from '../common/ui.js';

const bytesMax = 128;
const usual = ['creatinine', 'pregnancy', 'since', 'side', 'allergy'];

/**
 * @param {{exam: string, onClose: () => void, onConfirm: (text: string) => Promise<any>}} props
 */
export function Question({exam, onClose, onConfirm}) {
  const draft = useDraft(exam, 'ask_info', '');
  const {value: text, set: setText} = draft;
  const [state, run] = useAction();
  const left = bytesMax - new TextEncoder().encode(text.trim()).length;
  const isReady = !!text.trim() && left >= 0 && !state.isBusy;
  const send = () => {
    if (isReady) run(() => onConfirm(text.trim()).then(() => draft.clear()));
  };
  const add = (/** @type {string} */ more) =>
      setText((/** @type {string} */ before) => `${before} ${more}`.trim());
  return h(
      Dialog, {
        title: `${tr('reg_ask')} · ${exam}`,
        exam,
        onClose,
        actions: h(Button, {label: tr('reg_ask'), kind: 'main', disabled: !isReady, onClick: send})
      },
      h('p', null, tr('reg_ask_how')),
      h('form', {
        onSubmit: (/** @type {any} */ event) => {
          event.preventDefault();
          send();
        }
      },
        h(Field, {
          label: tr('reg_question'),
          value: text,
          onChange: setText,
          isFirst: true,
          hint: left < 0 ? trCount('reg_ask_long', -left) : trCount('reg_ask_left', left)
        })),
      h('div', {className: 'actions'}, ...usual.map((one) => {
        const label = tr('reg_ask_' + one);
        return h(Button, {key: one, label, onClick: () => add(label)});
      })),
      h(DraftStatus, {draft}), h(Trouble, {text: state.text}));
}
