// The dialog that asks for one text, and the status line of a draft.

import {Button, Dialog, excessBytes, Field, h, Trouble, useAction} from './controls.js';
import {valueOf} from './draft_versions.js';
import {useDraft} from './drafts.js';
import {tr} from './labels.js';

/**
 * @typedef {object} AskTextProps
 * @property {string} title
 * @property {string} label
 * @property {string} confirm
 * @property {string} [text] what will happen
 * @property {string} [exam]
 * @property {string} [purpose]
 * @property {string} [patient] shown at the top, and in the list of drafts
 * @property {boolean} [isLong]
 * @property {number} [maxBytes]
 * @property {'main' | 'danger'} [kind]
 * @property {string[]} [choices]
 * @property {any} [children]
 * @property {(text: string) => Promise<any>} onConfirm
 * @property {(answer?: any) => void} onClose
 */

/**
 * Asks for a text: a reason, a question. With `purpose` the text is a draft for `exam`; without, it
 * ends with the dialog.
 * @param {AskTextProps} props
 */
export function AskText(props) {
  const key = `${props.exam} ${props.purpose} ${props.title}`;
  return h(props.purpose ? AskDraft : AskOnce, Object.assign({key}, props));
}

/** @param {AskTextProps} props */
function AskDraft(props) {
  const draft = useDraft(props.exam || '', props.purpose || '', '', {about: props.patient});
  const status = h(DraftStatus, {draft});
  return h(
      TextDialog, {props, value: draft.value, onChange: draft.set, onSent: draft.clear, status});
}

/** @param {AskTextProps} props */
function AskOnce(props) {
  const [value, onChange] = React.useState('');
  return h(TextDialog, {props, value, onChange, onSent: () => {}});
}

/**
 * @param {{props: AskTextProps, value: string, onChange: (text: string) => void, onSent: () =>
 *     void, status?: any}} parts
 */
function TextDialog({props, value, onChange, onSent, status}) {
  const [state, run] = useAction();
  const text = value.trim();
  const isReady = !!text && !state.isBusy && !excessBytes(text, props.maxBytes);
  const send = () => isReady && run(async () => {
                       const answer = await props.onConfirm(text);
                       onSent();
                       props.onClose(answer);
                     });
  const onSubmit = (/** @type {any} */ event) => {
    event.preventDefault();
    event.stopPropagation();
    send();
  };
  const {title, exam, label, isLong, maxBytes, purpose} = props;
  const actions =
      h(Button,
        {label: props.confirm, kind: props.kind || 'main', disabled: !isReady, onClick: send});
  return h(
      Dialog, {title, exam, onClose: props.onClose, actions},
      props.patient && h('p', {className: 'patient'}, props.patient), props.children,
      props.text && h('p', null, props.text), h('form', {onSubmit}, h(Field, {
                                                  label,
                                                  value,
                                                  onChange,
                                                  isLong,
                                                  maxBytes,
                                                  purpose,
                                                  isFirst: true,
                                                  isReadOnly: state.isBusy,
                                                  list: props.choices
                                                })),
      status, h(Trouble, {text: state.text}));
}

/**
 * Whether a draft is saved, and the versions that other tabs have written.
 * @param {{draft: import('./drafts.js').DraftHandle<any>, describe?: (value: any) => string}} props
 */
export function DraftStatus({draft, describe}) {
  const {source} = draft;
  const at = source.savedAt && new Date(source.savedAt).toLocaleTimeString('fr-FR');
  let [state, text] = source.content ? ['saved', tr('saved', at)] : ['empty', ''];
  if (source.content && !source.isSaved()) {
    [state, text] = source.error ?
        ['unsaved', tr('unsaved', source.error.message || tr('unreachable'))] :
        ['saving', tr('saving')];
  }
  return h(
      React.Fragment, null,
      h('p', {
        className: 'draft-status ' + (state === 'unsaved' ? 'bad' : 'soft'),
        role: state === 'unsaved' ? 'alert' : undefined,
        'data-draft': source.purpose,
        'data-exam': source.exam || undefined,
        'data-state': state
      },
        text),
      ...((source.content && source.content.others) || [])
          .map((version) => h(OtherVersion, {draft, version, describe})));
}

/**
 * @param {any} value
 * @returns {string}
 */
function describeForm(value) {
  if (!value || typeof value !== 'object') return typeof value === 'string' ? value : '';
  return Object.keys(value)
      .filter((key) => key !== 'id')
      .map((key) => describeForm(value[key]))
      .filter(Boolean)
      .join(' · ');
}

/**
 * @param {{draft: import('./drafts.js').DraftHandle<any>, version:
 *     import('./draft_versions.js').Version, describe?: (value: any) => string}} props
 */
function OtherVersion({draft, version, describe}) {
  const append = () => {
    draft.set([draft.value, version.text].filter(Boolean).join('\n'));
    draft.source.dismiss(version);
  };
  return h(
      'div', {className: 'callout', 'data-region': 'other-version'},
      h('p', {className: 'warn', role: 'alert'}, tr('other_version')),
      h('pre', {className: 'report'}, (describe || describeForm)(valueOf(version))),
      h('div', {className: 'actions'},
        version.text !== undefined && h(Button, {label: tr('other_append'), onClick: append}),
        h(Button, {label: tr('other_swap'), onClick: () => draft.source.swap(version)}),
        h(Button, {label: tr('other_dismiss'), onClick: () => draft.source.dismiss(version)})));
}
