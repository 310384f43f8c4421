// The items that need action at the hospital: critical results, questions, refusals, cancellations
// and new reports. They stand at the top of its screen.

import {useDraft} from '../common/drafts.js';
import {criticalCode, Side} from '../common/exam.js';
import {kindText} from '../common/exam_brief.js';
import {addTexts, tr, trCount} from '../common/labels.js';
import {command} from '../common/link.js';
import {Button, clock, DraftStatus, Field, h, patientAge, procedureText, Trouble, Urgency, useAction} from '../common/ui.js';

import {because, isGiven, isSigned, isWithdrawn, nameOf, questionOf, reportsOf, since} from './exams.js';
import {Critical, NewText, Withdrawn} from './results.js';



/** @typedef {import('./exams.js').HospitalExam} HospitalExam */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {import('../common/types').Report} Report */
/**
 * @typedef {'critical' | 'withdrawn' | 'question' | 'refused' | 'cancelled' | 'replaced' |
 * 'second' | 'report'} NeedKind
 */
/**
 * @typedef {{kind: NeedKind, key: string, exam: HospitalExam, isNoted?: boolean, replacement?:
 * HospitalExam}} Need key: of having been seen; isNoted: a withdrawal was noted, or a question
 * answered; replacement: of a withdrawal
 */

addTexts({
  hospital_need_critical: ['RÉSULTAT CRITIQUE', 'CRITICAL RESULT'],
  hospital_need_withdrawn: ['COMPTE RENDU RETIRÉ', 'REPORT WITHDRAWN'],
  hospital_need_replaced: ['COMPTE RENDU MODIFIÉ', 'REPORT CHANGED'],
  hospital_need_second: ['Réponse à la seconde lecture', 'Result of the second reading'],
  hospital_need_question: ['LE RÉGULATEUR DEMANDE', 'QUESTION FROM THE REGULATOR'],
  hospital_need_refused: ['EXAMEN REFUSÉ', 'EXAM REFUSED'],
  hospital_need_cancelled: ['EXAMEN ANNULÉ', 'EXAM CANCELLED'],
  hospital_need_report: ['Comptes rendus arrivés', 'New reports'],
  hospital_refused_ultrasound: [
    'Une échographie ne se lit pas à distance. À adresser à :',
    'An ultrasound cannot be read remotely. Refer the patient to:'
  ],
  hospital_need_given: ['Lu par votre service de jour', 'Read by your day service'],
  hospital_answer: ['Votre réponse', 'Your answer'],
  hospital_answer_send: ['Répondre', 'Answer'],
  hospital_answer_how: ['L’examen attend cette réponse.', 'The exam is waiting for this answer.'],
  hospital_answered:
      ['Cette question n’attend plus de réponse.', 'This question no longer needs an answer.'],
  hospital_put_away: ['Vu', 'Dismiss'],
  hospital_whole: ['Tout l’examen', 'Full record'],
  hospital_need_more: ['et {0} autres, plus bas', 'and {0} more, below'],
  hospital_need_more_one: ['et un autre, plus bas', 'and one more, below'],
  hospital_all_seen: ['Tout marquer comme lu', 'Mark all as read'],
  hospital_call: ['Une question ? La garde : {0}', 'Questions? On-call service: {0}'],
});

/** @type {{[state: string]: NeedKind}} */
const ends = {
  REFUSED: 'refused',
  CANCELLED: 'cancelled'
};

/**
 * What an exam wants of its hospital now.
 * @param {HospitalExam} exam
 * @param {(what: string) => boolean} isSeen
 * @param {string} me who cancelled knows that
 * @returns {Need | null}
 */
function needOf(exam, isSeen, me) {
  if (!exam.timeline) return null;  // its details are on their way
  const need = (/** @type {NeedKind} */ kind, /** @type {string} */ about) =>
      ({kind, key: `${exam.exam} ${kind} ${about}`, exam});
  const last = reportsOf(exam)[0];
  if (isWithdrawn(exam)) {
    const withdrawn = need('withdrawn', last.report);
    return Object.assign(withdrawn, {isNoted: isSeen(withdrawn.key)});
  }
  if (exam.flags.includes('critical')) return need('critical', last ? last.report : '');
  const question = questionOf(exam);
  if (question) return need('question', String((exam.answers || []).length));
  const isOwnDoing = exam.timeline.some((one) => one.event === 'ExamCancelled' && one.by === me);
  const end = isOwnDoing ? undefined : ends[exam.state];
  const found = end ? need(end, since(exam)) :
      last && hasNews(exam, last) ?
                      Object.assign(need('report', last.report), {kind: newsOf(exam, last)}) :
                      null;
  return found && !isSeen(found.key) ? found : null;
}

/**
 * @param {HospitalExam} exam
 * @param {Report} last
 */
function hasNews(exam, last) { return isSigned(exam) || last.kind === 'preliminary'; }

/**
 * A text that changes what the hospital has read is no ordinary arrival.
 * @param {HospitalExam} exam
 * @param {Report} last
 * @returns {NeedKind}
 */
function newsOf(exam, last) {
  if (exam.parent) return 'second';
  return last.kind === 'correction' ? 'replaced' : 'report';
}

/** @type {NeedKind[]} */
const order =
    ['critical', 'withdrawn', 'question', 'replaced', 'refused', 'cancelled', 'second', 'report'];

/**
 * The most pressing first.
 * @param {HospitalExam[]} exams
 * @param {(what: string) => boolean} isSeen
 * @param {string} me
 * @returns {Need[]}
 */
export function needsOf(exams, isSeen, me) {
  const all = /** @type {Need[]} */ (exams.map((exam) => needOf(exam, isSeen, me)).filter(Boolean));
  for (const need of all.filter((one) => one.kind === 'withdrawn')) {
    need.replacement =
        exams.find((one) => one.parent === need.exam.exam && one.purpose === 'replacement');
  }
  return all.sort(
      (a, b) => order.indexOf(a.kind) - order.indexOf(b.kind) ||
          since(b.exam).localeCompare(since(a.exam)));
}

/**
 * Texts with the phone numbers in them to be called.
 * @param {{text: string}} props
 */
export function WithPhones({text}) {
  const parts = text.split(/(\+?\d[\d .]{8,}\d)/);
  return h(
      React.Fragment, null,
      ...parts.map(
          (part, i) => i % 2 ?
              h('a', {key: i, className: 'number', href: 'tel:' + part.replace(/[^+\d]/g, '')},
                part) :
              part));
}

/**
 * What is examined, as its hospital calls it.
 * @param {HospitalExam} exam
 */
export function whatOf(exam) {
  const text = procedureText(exam.procedure) || kindText(exam);
  if (!exam.parent) return text;
  return `${tr(exam.purpose === 'replacement' ? 'hospital_replacement' : 'hospital_second')} · ${
      text}`;
}

/**
 * Whose it is, in a line: name, age, examination.
 * @param {{exam: HospitalExam}} props
 */
export function Who({exam}) {
  return h(
      'span', {className: 'hospital-who'}, h('b', null, nameOf(exam)), ' ',
      h('span', {className: 'soft'},
        [patientAge(exam.sealed), whatOf(exam)].filter(Boolean).join(' · ')),
      ' ', h(Side, {exam}));
}

/** @param {{link: Link, exam: HospitalExam, onSeen?: () => void, children?: any}} props */
function Question({link, exam, onSeen, children}) {
  const draft = useDraft(exam.exam, 'answer_' + (exam.answers || []).length, '');
  const {value: text, set: setText} = draft;
  const [state, run] = useAction();
  const send = (/** @type {any} */ event) => {
    event.preventDefault();
    if (!text.trim() || state.isBusy) return;
    const field = event.currentTarget.querySelector('input');
    run(async () => {
      await command('provide_info', link.role, {exam: exam.exam, text: text.trim()});
      field.blur();
      draft.clear();
    });
  };
  return h(
      'form', {onSubmit: send}, h('p', {className: 'hospital-question'}, questionOf(exam)),
      h(Field, {
        label: tr('hospital_answer'),
        value: text,
        onChange: setText,
        purpose: 'answer',
        hint: !onSeen                   ? tr('hospital_answered') :
            exam.state === 'NEEDS_INFO' ? tr('hospital_answer_how') :
                                          ''
      }),
      h('div', {className: 'actions'},
        h('button',
          {type: 'submit', className: 'button main', disabled: !text.trim() || state.isBusy},
          tr('hospital_answer_send')),
        children),
      h(DraftStatus, {draft}), h(Trouble, {text: state.text}));
}

/**
 * Why it will not be made or read here, and where to go instead.
 * @param {{exam: HospitalExam, phone: string, onSeen: () => void, children?: any}} props
 */
function Ended({exam, phone, onSeen, children}) {
  const reason = because(exam.reason);
  return h(
      React.Fragment, null,
      exam.modality === 'US' && h('p', null, tr('hospital_refused_ultrasound')),
      h('p', {className: 'hospital-question'}, h(WithPhones, {text: reason})),
      exam.given_to && exam.given_to !== reason && h('p', null, exam.given_to),
      phone && !reason.includes(phone) &&
          h('p', null, h(WithPhones, {text: tr('hospital_call', phone)})),
      h('div', {className: 'actions'}, h(Button, {label: tr('hospital_put_away'), onClick: onSeen}),
        children));
}

/** @type {{[kind: string]: any}} */
const bodies = {
  critical: Critical,
  withdrawn: Withdrawn,
  question: Question,
  refused: Ended,
  cancelled: Ended,
  replaced: NewText,
  second: NewText
};

/**
 * @param {{link: Link, need: Need, phone: string, onSeen: (key: string) => void, onOpen: () =>
 *     void}} props phone: the guard's
 */
function NeedCard({link, need, phone, onSeen, onOpen}) {
  const {exam, kind} = need;
  const open = h(Button, {label: tr('hospital_whole'), onClick: onOpen});
  const last = reportsOf(exam)[0];
  const onRead = () => onSeen(last ? `${exam.exam} report ${last.report}` : need.key);
  const isNamed = kind === 'critical' && exam.critical && exam.critical !== criticalCode;
  const code = isNamed ? ' · ' + exam.critical : '';
  return h(
      'article',
      {className: 'panel hospital-need ' + kind, 'data-exam': exam.exam, 'data-region': kind},
      h('header', null,
        h('h2', null, tr('hospital_need_' + (isGiven(exam) ? 'given' : kind)) + code),
        h(Urgency, {value: exam.urgency}), h('span', {className: 'soft'}, clock(since(exam))),
        h(Who, {exam})),
      h(bodies[kind], {
        link,
        exam,
        phone,
        onRead,
        replacement: need.replacement,
        onSeen: need.isNoted ? undefined : () => onSeen(need.key)
      },
        open));
}

const newMost = 5;

/**
 * Reports that nobody has opened here, a row each.
 * @param {{needs: Need[], onOpen: (need: Need) => void, onSeen: (...keys: string[]) => void}} props
 */
function NewReports({needs, onOpen, onSeen}) {
  const more = needs.length - newMost;
  return h(
      'section', {className: 'panel hospital-need report'},
      h('header', null, h('h2', null, `${tr('hospital_need_report')} · ${needs.length}`)),
      h('ul', {className: 'hospital-list'},
        ...needs.slice(0, newMost)
            .map(
                (need) =>
                    h('li', {key: need.key, 'data-exam': need.exam.exam},
                      h('button',
                        {type: 'button', className: 'hospital-row', onClick: () => onOpen(need)},
                        h(Who, {exam: need.exam}),
                        h('span', {className: 'soft'}, clock(since(need.exam))))))),
      more > 0 && h('p', {className: 'soft'}, trCount('hospital_need_more', more)),
      needs.length > 1 && h('div', {className: 'actions'}, h(Button, {
                              label: tr('hospital_all_seen'),
                              onClick: () => onSeen(...needs.map((need) => need.key))
                            })));
}

/**
 * A question that another user answers stays on screen while its field has the focus.
 * @param {Need[]} needs
 */
function useKeptWhileTyping(needs) {
  const shown = React.useRef(/** @type {Need[]} */ ([]));
  const card = document.activeElement &&
      document.activeElement.closest('[data-region=question]:has(input:focus)');
  const at = shown.current.findIndex(
      (one) =>
          one.kind === 'question' && !!card && one.exam.exam === card.getAttribute('data-exam'));
  const typed = /** @type {HTMLInputElement} */ (document.activeElement).value && shown.current[at];
  shown.current = needs.slice();
  if (typed && !needs.some((one) => one.key === typed.key))
    shown.current.splice(at, 0, Object.assign({}, typed, {isNoted: true}));
  return shown.current;
}

/**
 * @param {{link: Link, needs: Need[], phone: string, onSeen: (...keys: string[]) => void, onOpen:
 *     (need: Need) => void}} props
 */
export function Needs({link, needs, phone, onSeen, onOpen}) {
  const reports = needs.filter((need) => need.kind === 'report');
  const others = useKeptWhileTyping(needs.filter((need) => need.kind !== 'report'));
  return h(
      'div', {className: 'hospital-needs'},
      ...others.map(
          (need) =>
              h(NeedCard, {key: need.key, link, need, phone, onSeen, onOpen: () => onOpen(need)})),
      reports.length > 0 && h(NewReports, {key: 'reports', needs: reports, onOpen, onSeen}));
}
