// Short views of an exam for list rows and confirmation dialogs.

import {Changes, criticalText, ExamNotes, examText, Side} from './exam.js';
import {addTexts, hasText, modalityText, placeName, tr} from './labels.js';
import {h, moment, patientAge, patientName, useExam} from './ui.js';



/** @typedef {import('./types').Exam} Exam */
/** @typedef {import('./types').Report} Report */
/** @typedef {import('./types').Row} Row */
/** @typedef {import('./link.js').Link} Link */

addTexts({
  brief_phoned: ['Déjà dit au téléphone', 'Already given by phone'],
  brief_quote: ['« {0} »', '“{0}”'],
});

/**
 * "TDM membre".
 * @param {{modality: string, region?: string}} exam
 */
export function kindText({modality, region}) {
  const isKnown = region !== 'unknown' && hasText('region_' + region);
  return [modalityText(modality), isKnown && tr('region_' + region)].filter(Boolean).join(' ');
}

/**
 * The notes of one kind of event, oldest first. Support sees no notes.
 * @param {Exam} exam
 * @param {string} event
 */
export const notesOf = (exam, event) => (exam.notes || []).filter((one) => one.event === event);

/**
 * The texts that make up the current report: the last whole one and its addenda, oldest first. A
 * withdrawal stands alone.
 * @param {Exam} exam
 */
export function reportsInForce(exam) {
  const sent = (exam.reports || []).filter((one) => one.kind !== 'late');
  const lastWhole = sent.map((one) => one.kind !== 'addendum').lastIndexOf(true);
  return sent.slice(Math.max(lastWhole, 0));
}

/**
 * Each text in full, under its kind and author.
 * @param {{reports: Report[]}} props
 */
export function ReportTexts({reports}) {
  return h(
      React.Fragment, null,
      ...reports.map(
          (one) => h(
              'div', {key: one.report},
              h('p', {className: 'soft'},
                [tr('report_' + one.kind), one.author, moment(one.at)].filter(Boolean).join(' · '),
                one.critical && h('span', {className: 'bad'}, ' ' + criticalText(one.critical))),
              one.text && h('pre', {className: 'report'}, one.text))));
}

/**
 * A note with its author and time.
 * @param {{note: Exam['notes'][0]}} props
 */
function Quote({note}) {
  return h(
      'p', null, h('b', null, tr('brief_quote', note.text)), ' ',
      h('span', {className: 'soft'}, `${note.by} ${moment(note.at)}`));
}

/** @param {{exam: Exam}} props */
export function PhonedResults({exam}) {
  const told = notesOf(exam, 'ResultTold');
  if (!told.length) return null;
  return h(
      'section', null, h('h3', {className: 'warn'}, tr('brief_phoned')),
      ...told.map((note, i) => h(Quote, {key: i, note})));
}

/**
 * Patient, examination, side and hospital in one line.
 * @param {{exam: Row | Exam | import('./types').Card}} props
 */
export function ExamLine({exam}) {
  const {sealed} = /** @type {Exam} */ (exam);
  return h(
      'p', null, h('b', null, patientName(sealed)), ' ',
      [patientAge(sealed), kindText(exam), placeName(exam.establishment)].filter(Boolean).join(
          ' · '),
      ' ', h(Side, {exam}));
}

/**
 * Says in a dialog which patient it is about.
 * @param {{link: Link, row: Row, more?: (props: {exam: Exam}) => any}} props more: drawn below,
 *     once the details are loaded
 */
export function ExamBrief({link, row, more}) {
  const [exam] = useExam(link, row.exam);
  return h(React.Fragment, null, h(ExamLine, {exam: exam || row}), exam && more && h(more, {exam}));
}

/**
 * Old and new values. The room notes those that changed after the protocol, whatever the source.
 * @param {{exam: Exam}} props
 */
export function ChangedValues({exam}) {
  const notes = notesOf(exam, 'ProcedureChanged');
  if (!notes.length) return h(Changes, {exam});
  return h(
      'div', {className: 'callout changed-values', 'data-region': 'changes'},
      h('b', null, examText(exam)), h(ExamNotes, {exam: Object.assign({}, exam, {notes})}));
}

/**
 * Why a task was opened: the hospital's reason, what it changed, or why a report was withdrawn.
 * @type {{[task: string]: (props: {exam: Exam}) => any}}
 */
const reasons = {
  urgency_asked: ({exam}) =>
      notesOf(exam, 'UrgencySet').slice(-1).map((note) => h(Quote, {key: 0, note})),
  review_change: ChangedValues,
  ack_change: ChangedValues,
  phone_hospital: ({exam}) => h('p', null, exam.protocol),
  new_report: ({exam}) => h(ReportTexts, {reports: reportsInForce(exam)}),
  critical_result: ({exam}) =>
      exam.critical ? h('p', {className: 'bad'}, criticalText(exam.critical)) : null,
};

/**
 * The patient and the reason of a task; nothing for a task whose name says it all.
 * @param {{link: Link, row: Row, task: string}} props
 */
export function TaskReason({link, row, task}) {
  const [exam] = useExam(link, reasons[task] ? row.exam : '');
  if (!exam || !exam.sealed) return null;
  return h(
      'div', {className: 'task-reason'},
      h('p', null, h('b', null, patientName(exam.sealed)), ' ', patientAge(exam.sealed)),
      h(reasons[task], {exam}));
}
