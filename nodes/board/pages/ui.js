// What all screens are made of: buttons with keys, dialogs, ages, urgencies, an exam's patient and
// context. React as it ships, without a compiler: h(type, props, ...children).

import {useAlarmTitles} from './alarms.js';
import {valueOf} from './draft_versions.js';
import {useDraft} from './drafts.js';
import {useKeys} from './keys.js';
import {call} from './link.js';
import {knows, say, sayCount} from './words.js';

export {useKeys};

/** @typedef {import('./types').Json} Json */
/** @typedef {import('./link.js').Link} Link */
/** @typedef {import('./types').Event} Event */
/** @typedef {import('./types').Exam} Exam */
/** @typedef {import('./types').Row} Row */
/** @typedef {import('./types').Sealed} Sealed */
/** @typedef {import('./types').Directory} Directory */
/** @typedef {import('./types').Message} Message */
/** @typedef {import('./keys.js').Shortcut} Shortcut */

export const h = React.createElement;

// Time.

/**
 * "0:48", "12 min", "3 h 05".
 * @param {number} ms
 */
export function age(ms) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const two = (/** @type {number} */ n) => String(n).padStart(2, '0');
  if (seconds < 600) return `${Math.floor(seconds / 60)}:${two(seconds % 60)}`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 86400)
    return `${Math.floor(seconds / 3600)} h ${two(Math.floor(seconds / 60) % 60)}`;
  return `${Math.floor(seconds / 86400)} j ${Math.floor(seconds / 3600) % 24} h`;
}

/**
 * "21:14", on this machine's clock.
 * @param {string | number} at
 */
export function clock(at) {
  return at ? new Date(at).toLocaleTimeString('fr-FR', {hour: '2-digit', minute: '2-digit'}) : '';
}

/**
 * "25/12 21:14", without the day when it is today's.
 * @param {string | number} at
 */
export function moment(at) {
  if (!at) return '';
  const day = new Date(at);
  const is_today = day.toDateString() === new Date().toDateString();
  return (is_today ? '' :
                     `${String(day.getDate()).padStart(2, '0')}/${
                         String(day.getMonth() + 1).padStart(2, '0')} `) +
      clock(at);
}

/**
 * Draws its component again every so often.
 * @param {number} [ms]
 */
export function useTicks(ms = 1000) {
  const [, set] = React.useState(0);
  React.useEffect(() => {
    const timer = setInterval(() => set((n) => n + 1), ms);
    return () => clearInterval(timer);
  }, [ms]);
}

/**
 * Like useState, but the value belongs to one exam: for another it is `initial` again.
 * @template T
 * @param {string} exam
 * @param {T} initial
 * @returns {[T, (value: T) => void]}
 */
export function useExamState(exam, initial) {
  const [state, set] = React.useState({exam, value: initial});
  return [state.exam === exam ? state.value : initial, (value) => set({exam, value})];
}

// Parts.

let nextId = 1;  // names fields and titles for who reads by ear

/**
 * @param {{label: string, onClick: () => void, hint?: string, kind?: 'main' | 'danger' | 'plain',
 *          disabled?: boolean, isPressed?: boolean, title?: string}} props hint: its key
 */
export function Button(props) {
  return h(
      'button', {
        type: 'button',
        className: 'button ' + (props.kind || 'plain'),
        onClick: props.onClick,
        disabled: props.disabled,
        'aria-pressed': props.isPressed,
        title: props.title,
        'aria-keyshortcuts': props.hint && `Alt+${props.hint.toUpperCase()}`,
      },
      props.label, props.hint && h('kbd', {'aria-hidden': true}, props.hint.toUpperCase()));
}

/**
 * A modal dialog. It opens at its top; Escape closes it, and the focus returns to where it was. It
 * covers the screen, so it repeats the active alarms.
 * @param {{title: string, onClose: () => void, children?: any, actions?: any, isWide?: boolean,
 *     exam?: string, region?: string}} props
 */
export function Dialog(props) {
  const box = React.useRef(/** @type {HTMLDialogElement | null} */ (null));
  const title = React.useRef('dialog-' + nextId++).current;
  const alarms = useAlarmTitles();
  useKeys([], true);
  React.useEffect(() => {
    const before = /** @type {HTMLElement | null} */ (document.activeElement);
    const dialog = /** @type {HTMLDialogElement} */ (box.current);
    dialog.showModal();
    const first = /** @type {HTMLElement | null} */ (dialog.querySelector('[data-first]'));
    if (first) first.focus({preventScroll: true});
    /** @type {Element} */ (dialog.querySelector('.dialog-body')).scrollTop = 0;
    dispatchEvent(new CustomEvent('vigie-dialog'));
    return () => {
      if (before && before.isConnected) before.focus();
    };
  }, []);
  return h(
      'dialog', {
        ref: box,
        className: props.isWide ? 'wide' : '',
        'aria-labelledby': title,
        'data-exam': props.exam || undefined,
        'data-region': props.region,
        onCancel: (/** @type {any} */ event) => {
          event.preventDefault();
          event.stopPropagation();  // a dialog below this one stays open
          props.onClose();
        },
      },
      h('p', {className: 'dialog-alarm', role: 'status'}, alarms.join(' · ')),
      h('h2', {id: title}, props.title), h('div', {className: 'dialog-body'}, props.children),
      h('div', {className: 'actions'}, props.actions,
        h(Button, {label: say(props.actions ? 'back' : 'close'), onClick: () => props.onClose()})));
}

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
  let [state, text] = source.content ? ['saved', say('saved', at)] : ['empty', ''];
  if (source.content && !source.isSaved()) {
    [state, text] = source.error ?
        ['unsaved', say('unsaved', source.error.message || say('unreachable'))] :
        ['saving', say('saving')];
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
      h('p', {className: 'warn', role: 'alert'}, say('other_version')),
      h('pre', {className: 'report'}, (describe || describeForm)(valueOf(version))),
      h('div', {className: 'actions'},
        version.text !== undefined && h(Button, {label: say('other_append'), onClick: append}),
        h(Button, {label: say('other_swap'), onClick: () => draft.source.swap(version)}),
        h(Button, {label: say('other_dismiss'), onClick: () => draft.source.dismiss(version)})));
}

/**
 * By how many bytes of UTF-8 a text exceeds its limit.
 * @param {string} text
 * @param {number} [maxBytes]
 */
export function excessBytes(text, maxBytes) {
  return maxBytes ? Math.max(0, new TextEncoder().encode(text).length - maxBytes) : 0;
}

/**
 * @param {{label: string, value: string, onChange: (value: string) => void, type?: string, isLong?:
 *     boolean, isFirst?: boolean, list?: string[], options?: [string, string][], hint?: string,
 *     rows?: number, isWanted?: boolean, isReadOnly?: boolean, autoComplete?: string, maxBytes?:
 *     number, purpose?: string}} props options: [value, text] to choose from
 */
export function Field(props) {
  const id = React.useRef('field-' + nextId++).current;
  const common = {
    id,
    value: props.value,
    autoFocus: props.isFirst,
    'data-first': props.isFirst,
    'data-purpose': props.purpose,
    required: props.isWanted,
    readOnly: props.isReadOnly,
    autoComplete: props.autoComplete || 'off',
    onChange: (/** @type {any} */ event) => props.onChange(event.target.value),
  };
  /** @type {any} */
  let input;
  if (props.options) {
    input =
        h('select', common,
          ...props.options.map(([value, text]) => h('option', {key: value, value}, text)));
  } else if (props.isLong) {
    input = h('textarea', Object.assign({rows: props.rows || 4}, common));
  } else {
    input =
        h('input',
          Object.assign({type: props.type || 'text', list: props.list && id + '-list'}, common));
  }
  const excess = excessBytes(props.value, props.maxBytes);
  return h(
      'div', {className: 'field'}, h('label', {htmlFor: id}, props.label), input,
      // A printed text area shows only the lines that fit in it.
      props.isLong && h('pre', {className: 'print-only'}, props.value),
      props.hint && h('small', null, props.hint),
      excess > 0 && h(Trouble, {text: sayCount('too_long', excess)}),
      props.list &&
          h('datalist', {id: id + '-list'},
            ...props.list.map((one) => h('option', {key: one, value: one}))));
}

/**
 * What went wrong, read out at once.
 * @param {{text: string}} props
 */
export function Trouble(props) {
  const box = React.useRef(/** @type {HTMLElement | null} */ (null));
  React.useEffect(() => {  // a dialog's buttons are in sight even when its end is not
    if (props.text && box.current && box.current.closest('dialog'))
      box.current.scrollIntoView({block: 'nearest'});
  }, [props.text]);
  return h('p', {className: 'trouble', role: 'alert', ref: box}, props.text);
}

/**
 * Class of an exam: never by colour alone.
 * @param {{value: string}} props
 */
export function Urgency(props) {
  return h(
      'span', {className: 'urgency ' + props.value}, h('b', null, props.value.toUpperCase()), ' ',
      say(props.value));
}

// Asking the board.

const transientCodes = new Set(['unreachable', 'locked', 'no_leader', 'timeout', 'busy']);

/**
 * Runs one thing at a time, and has what was refused in words.
 * @returns {[{isBusy: boolean, text: string}, (what: () => Promise<any>) => Promise<boolean>]}
 */
export function useAction() {
  const [state, setState] = React.useState({isBusy: false, text: ''});
  const isThere = React.useRef(true);
  React.useEffect(() => {
    isThere.current = true;
    return () => { isThere.current = false; };
  }, []);
  /**
   * @param {() => Promise<any>} what
   * @returns {Promise<boolean>}
   */
  const run = async (what) => {
    setState({isBusy: true, text: ''});
    try {
      await what();
      if (isThere.current) setState({isBusy: false, text: ''});
      return true;
    } catch (error) {
      const refused = /** @type {import('./link.js').Refused} */ (error);
      const text =
          refused.code === 'unreachable' ? say('unreachable') : refused.message || refused.code;
      if (isThere.current) setState({isBusy: false, text});
      return false;
    }
  };
  return [state, run];
}

/**
 * Calls `hear` with each message of the link.
 * @param {Link} link
 * @param {(message: Message) => void} hear
 */
export function useMessages(link, hear) {
  const latest = React.useRef(hear);
  latest.current = hear;
  React.useEffect(() => link.listen((message) => latest.current(message)), [link]);
}

/**
 * The board's reply to a question; asked again at most once a second when `concerns` says that
 * something of it has happened, and after each view.
 * @param {Link} link
 * @param {string} path empty: nothing is asked
 * @param {(event: Event) => boolean} [concerns]
 * @returns {[Json | null, () => void]} null: not there yet; and what asks again
 */
export function useReply(link, path, concerns) {
  const [reply, setReply] = React.useState(/** @type {{path: string, json: Json} | null} */ (null));
  const work = React.useRef({timer: 0, last: 0, asked: 0, shown: 0, path});
  work.current.path = path;
  /** @type {() => void} */
  const ask = React.useCallback(() => {
    const wanted = work.current.path;
    const number = ++work.current.asked;
    work.current.last = performance.now();
    clearTimeout(work.current.timer);
    work.current.timer = 0;
    if (!wanted) return;
    call(wanted).then(
        (json) => {
          if (work.current.path !== wanted || number < work.current.shown) return;
          work.current.shown = number;
          setReply({path: wanted, json});
        },
        (error) => {
          const mayRetry = transientCodes.has(error.code) && number === work.current.asked;
          if (mayRetry && !work.current.timer) work.current.timer = window.setTimeout(ask, 1000);
        });
  }, []);
  const soon = React.useCallback(() => {
    if (work.current.timer) return;
    const wait = Math.max(50, work.current.last + 1000 - performance.now());
    work.current.timer = window.setTimeout(ask, wait);
  }, [ask]);
  React.useEffect(() => {
    ask();
    return () => {
      clearTimeout(work.current.timer);
      work.current.asked++;
    };
  }, [path, ask]);
  useMessages(link, (message) => {
    if (message.op === 'view' || message.op === 'attached') soon();
    if (message.op === 'events' && message.events.some(concerns || (() => true))) soon();
  });
  return [reply && reply.path === path ? reply.json : null, soon];
}

/**
 * Asks again every few seconds, for what changes without an event for this role.
 * @param {() => void} again
 */
export function usePolling(again) {
  React.useEffect(() => {
    const timer = setInterval(again, 5000);
    return () => clearInterval(timer);
  }, [again]);
}

/**
 * One exam as it is now.
 * @param {Link} link
 * @param {string} number empty: none
 * @returns {[Exam | null, () => void]}
 */
export function useExam(link, number) {
  const path = number && `exams/${number}?role=${link.role}`;
  const [reply, again] = useReply(link, path, (event) => event.exam === number);
  return [/** @type {Exam | null} */ (reply), again];
}

/** @type {Promise<Json> | null} */
let directory = null;
/** @returns {Directory | null} */
export function useDirectory() {
  const [known, setKnown] = React.useState(/** @type {Directory | null} */ (null));
  React.useEffect(() => {
    if (!directory) directory = call('directory');
    directory.then((json) => setKnown(/** @type {any} */ (json)), () => { directory = null; });
  }, []);
  return known;
}

// An exam in words.

/**
 * "code^text^scheme" as people read it.
 * @param {string | undefined} procedure
 */
export function procedureText(procedure) {
  const parts = (procedure || '').split('^');
  return parts[1] || parts[0] || '';
}

/**
 * "DUPONT née MARTIN Éléonore".
 * @param {Sealed | undefined} sealed
 */
export function patientName(sealed) {
  const who = (sealed && sealed.patient) || {};
  const family = who.usual_name || who.birth_name || '';
  const born = who.usual_name && who.birth_name && who.usual_name !== who.birth_name ?
      ` (${who.birth_name})` :
      '';
  return `${family}${born} ${who.given || ''}`.trim();
}

/**
 * "F 67 ans · 03/04/1959".
 * @param {Sealed | undefined} sealed
 */
export function patientAge(sealed) {
  const who = (sealed && sealed.patient) || {};
  const date = /^(\d{4})(\d\d)?(\d\d)?/.exec(who.birth_date || '');
  const sex = who.sex && knows('sex_' + who.sex) ? say('sex_' + who.sex) : who.sex || '';
  if (!date) return sex;
  const now = new Date();
  const months = (now.getFullYear() - Number(date[1])) * 12 + now.getMonth() -
      (Number(date[2] || 1) - 1) - (now.getDate() < Number(date[3] || 1) ? 1 : 0);
  const old = months < 36 ? say('months', months) : say('years', Math.floor(months / 12));
  return [sex, old, date[3] ? `· ${date[3]}/${date[2]}/${date[1]}` : ''].join(' ').trim();
}

const warningCodes = ['cut', 'hold', 'identity'];

/**
 * What the hospital sent, a row per item whatever its code: warnings and the question first, the
 * fields that have no place of their own last.
 * @param {{sealed?: Sealed, answers?: string[], without?: string[]}} props
 */
export function Context(props) {
  const items = ((props.sealed && props.sealed.context) ||
                 []).filter((one) => !(props.without || []).includes(one.code));
  const isBareCode = (/** @type {{code: string, text: string}} */ one) =>
      one.code === 'region' && /^\d+$/.test(one.text);
  const others = items.filter((one) => one.code === 'other' || isBareCode(one));
  const rows = items.filter((one) => !others.includes(one));
  const rank = (/** @type {string} */ code) => warningCodes.includes(code) ? 0 :
      code === 'question'                                                  ? 1 :
                                                                             2;
  rows.sort((a, b) => rank(a.code) - rank(b.code));
  const answers = (props.answers || []).map((text) => ({code: 'answer', text}));
  const labelled = (/** @type {{code: string, text: string}} */ one) =>
      one.code === 'other' ? one.text : `${say('context_' + one.code)} : ${one.text}`;
  return h(
      React.Fragment, null,
      ...rows.concat(answers).map(
          (one) =>
              h(Line, {label: say('context_' + one.code)},
                warningCodes.includes(one.code) ? h('span', {className: 'warn'}, one.text) :
                                                  one.text)),
      others.length > 0 && h(Line, {label: say('context_other')}, others.map(labelled).join('\n')));
}

/**
 * A label and what it is of, in a description list.
 * @param {{label: string, children?: any}} props
 */
export function Line(props) {
  return h('div', {className: 'line'}, h('dt', null, props.label), h('dd', null, props.children));
}
