// The duty screen's confirmation dialog: it states the effect, and asks for a reason and other
// fields.

import {useDraft} from '../common/drafts.js';
import {tr} from '../common/labels.js';
import {Dialog, DraftStatus, Field, h, Trouble, useAction} from '../common/ui.js';


/** @typedef {import('../common/types').Json} Json */
/**
 * @typedef {{key: string, label: string, value?: string, type?: string, options?: [string,
 *     string][], list?: string[], isOptional?: boolean, isLong?: boolean, hint?: string}} Wanted
 */

/** @typedef {{[key: string]: string}} Values By the fields' keys. */
/**
 * @typedef {{title: string, text?: any, fields: Wanted[], confirm: string, kind?: 'main' |
 * 'danger', isWide?: boolean, children?: any, exam?: string, purpose?: string}} Question
 * text: what will happen; purpose: what is typed is saved as a draft of the exam under this name
 */
/** @typedef {import('./data.js').Desk} Desk */

let nextForm = 1;

/**
 * @typedef {Question & {onClose: () => void, onConfirm: (values: Values) => Promise<any>}}
 * AskProps
 */

/**
 * The keyboard begins in the first field, and Enter confirms.
 * @param {AskProps} props onConfirm: closes by itself
 */
export function Ask(props) { return h(props.purpose ? SavedAsk : AskForm, props); }

/** @param {AskProps} props */
function SavedAsk(props) {
  const draft = useDraft(props.exam || '', props.purpose || '', /** @type {Values} */ ({}));
  const onConfirm = (/** @type {Values} */ values) =>
      props.onConfirm(values).then(() => draft.clear());
  return h(AskForm, Object.assign({}, props, {draft, onConfirm}));
}

/**
 * Only typed fields go into the draft: a choice that was saved may no longer be offered.
 * @param {AskProps & {draft?: import('../common/drafts.js').DraftHandle<Values>}} props
 */
function AskForm(props) {
  const {draft} = props;
  const [local, setLocal] = React.useState(
      () => /** @type {Values} */ (
          Object.fromEntries(props.fields.map((one) => [one.key, one.value || '']))));
  const saved = draft ? draft.value : {};
  const values = Object.fromEntries(
      props.fields.map((one) => [one.key, (one.key in saved ? saved : local)[one.key] || '']));
  const set = (/** @type {Wanted} */ field, /** @type {string} */ value) => {
    const change = (/** @type {Values} */ all) => Object.assign({}, all, {[field.key]: value});
    return draft && !field.options ? draft.set(change) : setLocal(change);
  };
  const [state, run] = useAction();
  const id = React.useRef('ask-' + nextForm++).current;
  const isWhole = props.fields.every((one) => one.isOptional || values[one.key].trim());
  const send = (/** @type {any} */ event) => {
    event.preventDefault();
    if (isWhole && !state.isBusy) run(() => props.onConfirm(values));
  };
  const confirm =
      h('button', {
        type: 'submit',
        form: id,
        className: 'button ' + (props.kind || 'main'),
        disabled: !isWhole || state.isBusy
      },
        props.confirm);
  return h(
      Dialog, {
        title: props.title,
        onClose: props.onClose,
        actions: confirm,
        isWide: props.isWide,
        exam: props.exam
      },
      props.text && h('p', null, props.text),
      h('form', {id, onSubmit: send}, props.children,
        ...props.fields.map(
            (one, i) => h(Field, {
              key: one.key,
              label: one.label + (one.isOptional ? ` (${tr('duty_optional')})` : ''),
              value: values[one.key],
              type: one.type,
              options: one.options,
              list: one.list,
              isLong: one.isLong,
              hint: one.hint,
              isFirst: i === 0,
              onChange: (/** @type {string} */ value) => set(one, value)
            }))),
      draft && h(DraftStatus, {draft}), h(Trouble, {text: state.text}));
}

/**
 * Asks, does it, says so, and closes.
 * @param {Desk} desk
 * @param {(now: Desk) => Question & {run: (values: Values) => Promise<any>, done: (values: Values)
 *     => string}} make of the desk as it is while the dialog is open
 */
export function openAsk(desk, make) {
  desk.open((now) => {
    const question = make(now);
    const onConfirm = (/** @type {Values} */ values) => question.run(values).then(() => {
      now.tell(question.done(values));
      now.open(null);
    });
    return h(Ask, Object.assign({onConfirm, onClose: () => now.open(null)}, question));
  });
}
