// The exam that the reader has open: its whole file beside the editor. It stays open when the
// assignment is lost, since its text can still be signed.

import {useAlarm} from '../common/alarms.js';
import {OpenImages} from '../common/exam.js';
import {ExamFacts, ExamHead, highlightedNotes, NoteLines, patientLine} from '../common/exam_facts.js';
import {AckChange, ExamNotes, Opinions, owesAck, Question} from '../common/exam_history.js';
import {Texts} from '../common/exam_reports.js';
import {tr} from '../common/labels.js';
import {command} from '../common/link.js';
import {age, AskText, Button, h, Trouble, useAction, useExam, usePolling, useTicks} from '../common/ui.js';
import {Priors} from '../search/priors.js';

import {Editor} from './report.js';



/** @typedef {import('../common/types').Card} Card */
/** @typedef {import('../common/types').Exam} Exam */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {{exam: string, epoch: import('../common/types').Epoch, card: Card | null}} Opened */

const reasonBytes = 128;

/**
 * @typedef {object} ReadingProps
 * @property {Link} link
 * @property {Opened} opened
 * @property {import('../common/types').Directory | null} directory
 * @property {boolean} isAssigned
 * @property {boolean} isAsked the user has asked for this exam
 * @property {(text: string) => void} tell
 * @property {() => void} onBack
 * @property {() => void} onSigned
 */

/** @param {ReadingProps} props */
export function Reading({link, opened, directory, isAssigned, isAsked, tell, onBack, onSigned}) {
  const [details, again] = useExam(link, opened.exam);
  usePolling(again);
  useAlarm(owesAck(details) ? tr('reader_change_alarm') : '', 'once', opened.exam);
  // Without a centre there are no details, and a draft can still be written.
  const unknown = {exam: opened.exam, state: '', urgency: '', modality: '', flags: [], images: 0};
  const known = details || opened.card;
  const exam = known || unknown;
  const {epoch} = opened;
  const patient = details?.sealed?.patient?.number || '';
  return h(
      'div', {
        className: 'columns',
        'data-exam': opened.exam,
        'data-region': isAssigned ? 'reading' : 'late'
      },
      h('section', {className: 'panel', 'aria-label': opened.exam},
        known ? h(ExamHead, {exam}, isAssigned && h(Elapsed)) : h('p', null, tr('loading')),
        h(Reservation, {link, details, isAssigned}), h(Question, {exam: details}),
        h(AckChange, {exam: details, link, onDone: again}), known && h(ExamFacts, {exam}),
        h('div', {className: 'actions'}, h(OpenImages, {exam: details, hint: 'I'})),
        details && h(Colleagues, {link, exam: details, isAssigned, again}),
        h(Steps, {link, opened, exam, details, isAssigned, tell, again}),
        details && !details.archived && h(Priors, {link, number: opened.exam, patient}),
        !isAssigned &&
            h('div', {className: 'actions'}, h(Button, {label: tr('back'), onClick: onBack}))),
      h(Editor,
        {exam, details, epoch, link, directory, isLate: !isAssigned, isAsked, tell, onSigned}));
}

function Elapsed() {
  useTicks();
  const begun = React.useRef(performance.now()).current;
  return h('span', {className: 'number soft'}, age(performance.now() - begun));
}

/** @param {{link: Link, details: Exam | null, isAssigned: boolean}} props */
function Reservation({link, details, isAssigned}) {
  useTicks();
  if (!isAssigned) {
    const state = details ? tr('state_' + details.state) : '…';
    return h('p', {className: 'warn', role: 'alert'}, tr('reader_not_assigned', state));
  }
  const isHeld = link.state.heldUntil > performance.now();
  return h('p', {className: isHeld ? 'soft' : 'warn'}, tr(isHeld ? 'yours' : 'not_yours'));
}

/**
 * What others have written or said of this exam, and of its parent.
 * @param {{link: Link, exam: Exam, isAssigned: boolean, again: () => void}} props
 */
function Colleagues({link, exam, isAssigned, again}) {
  const [parent, parentAgain] = useExam(link, exam.parent);
  usePolling(parentAgain);
  const hasTold = !!parent && parent.notes.some((note) => highlightedNotes.includes(note.event));
  return h(
      React.Fragment, null,
      exam.reports.length > 0 &&
          h('div', {className: 'part', 'data-region': 'earlier'},
            h('h2', null, tr('reader_earlier')),
            h(Texts, {exam, link, onDone: again, isReadOnly: !isAssigned})),
      parent && (parent.reports.length > 0 || hasTold) &&
          h('div', {className: 'part', 'data-exam': parent.exam},
            h('h2', null, tr('reader_original', parent.exam)),
            h('dl', null,
              h(NoteLines,
                {notes: parent.notes, event: 'UrgencySet', label: tr('exam_urgency_reason')}),
              h(NoteLines, {notes: parent.notes, event: 'ResultTold', label: tr('exam_phoned')})),
            h(Texts, {exam: parent, link, onDone: parentAgain, isReadOnly: true})),
      h(Opinions, {exam}), h(ExamNotes, {exam, without: [...highlightedNotes, 'ReadAsked']}));
}

/**
 * The steps that need a text, by the purpose of their draft.
 * @type {{[purpose: string]: {command: string, label: string, how?: string, fields: (text: string,
 *     epoch?: object) => object}}}
 */
const steps = {
  give_back: {
    command: 'release',
    label: 'reason',
    how: 'give_back_how',
    fields: (reason, epoch) => ({reason, epoch})
  },
  more_images: {
    command: 'want_images',
    label: 'reason',
    how: 'more_images_how',
    fields: (reason, epoch) => ({reason, epoch})
  },
  told: {command: 'tell_result', label: 'told_to', fields: phonedResult},
  opinion: {
    command: 'ask_read',
    label: 'context_question',
    how: 'opinion_how',
    fields: (question) => ({purpose: 'opinion', question})
  },
};

/**
 * "Dr Roux : hématome" starts with the person who was told.
 * @param {string} text
 */
function phonedResult(text) { return {to: text.split(/[,:]/)[0].trim() || text, text}; }

/**
 * @param {{purpose: string, number: string, about: string, epoch?: object, onDone: (text: string)
 *     => void, onClose: () => void}} props about: the patient
 */
export function StepDialog({purpose, number, about, epoch, onDone, onClose}) {
  const step = steps[purpose];
  const onConfirm = async (/** @type {string} */ text) => {
    await command(step.command, 'reader', Object.assign({exam: number}, step.fields(text, epoch)));
    onDone(`${number} : ${tr(purpose)}, ${tr('done')}`);
  };
  return h(AskText, {
    title: `${tr(purpose)} · ${number}`,
    confirm: tr(purpose),
    label: tr(step.label),
    text: step.how && tr(step.how),
    exam: number,
    purpose,
    maxBytes: reasonBytes,
    onConfirm,
    patient: about,
    onClose
  });
}

/**
 * What else may be done with the open exam.
 * @param {{link: Link, opened: Opened, exam: Card | Exam, details: Exam | null, isAssigned:
 *     boolean, tell: (text: string) => void, again: () => void}} props
 */
function Steps({link, opened, exam, details, isAssigned, tell, again}) {
  const [purpose, setPurpose] = React.useState('');
  const [state, run] = useAction();
  const base = {exam: opened.exam, epoch: opened.epoch};
  const onDone = (/** @type {string} */ text) => {
    tell(text);
    again();
  };
  /** @type {(word: string, name: string, fields: object, kind?: string) => any} */
  const button = (word, name, fields, kind) => h(Button, {
    label: tr(word),
    kind,
    onClick: () =>
        run(() => command(name, link.role, fields)
                      .then(() => onDone(`${base.exam} : ${tr(word)}, ${tr('done')}`)))
  });
  const answer = (/** @type {boolean} */ granted) =>
      ({exam: base.exam, granted, reason: tr(granted ? 'grant' : 'refuse')});
  const isCancelAsked = isAssigned && !!details && details.flags.includes('cancel_asked');
  const maySuspend = isAssigned && !!details && details.allows.includes('suspend') &&
      (details.urgency === 'p2' || details.urgency === 'p3');
  const offered =
      isAssigned ? Object.keys(steps).filter((one) => one !== 'opinion' || !exam.parent) : ['told'];
  return h(
      React.Fragment, null,
      isCancelAsked &&
          h('div', {className: 'actions'}, button('grant', 'answer_cancel', answer(true), 'danger'),
            button('refuse', 'answer_cancel', answer(false))),
      h('div', {className: 'actions'},
        ...offered.map(
            (one) => h(Button, {key: one, label: tr(one), onClick: () => setPurpose(one)})),
        isAssigned && button('pause_after', 'set_reader', {mode: 'away'}),
        maySuspend && button('aside', 'suspend', base)),
      h(Trouble, {text: state.text}), purpose && h(StepDialog, {
                                        purpose,
                                        number: base.exam,
                                        about: patientLine(exam),
                                        epoch: base.epoch,
                                        onDone,
                                        onClose: () => setPurpose('')
                                      }));
}
