// Results that a hospital must not miss: a critical one, a withdrawn report, a second reading.

import {notesOf, reportsInForce, ReportTexts} from '../common/exam_brief.js';
import {addTexts, tr} from '../common/labels.js';
import {command} from '../common/link.js';
import {Button, h, Trouble, useAction} from '../common/ui.js';


/** @typedef {import('./exams.js').HospitalExam} HospitalExam */
/** @typedef {import('../common/link.js').Link} Link */

addTexts({
  hospital_ack:
      ['J’ai lu ce résultat, je m’en occupe', 'I have read this result and will act on it'],
  hospital_ack_how: [
    'Le radiologue et la garde voient que vous le savez. Sans cela, ils vous appellent.',
    'The radiologist and the on-call service see your acknowledgement. Without it, they will call you.'
  ],
  hospital_withdrawn_how: [
    'N’utilisez plus le compte rendu reçu pour ce patient. Revoyez toute décision prise d’après lui.',
    'Do not use the report that you received for this patient. Review every decision based on it.'
  ],
  hospital_replacement: ['Nouvelle lecture', 'New reading'],
  hospital_replacement_none: [
    'Aucune nouvelle lecture n’est en cours : appelez la garde. {0}',
    'No new reading is in progress: call the on-call service. {0}'
  ],
  hospital_withdrawn_seen: ['J’ai pris connaissance du retrait', 'I have noted the withdrawal'],
  hospital_second_question: ['Votre question : {0}', 'Your question: {0}'],
});

/** More lines than fit in one column of a laptop's screen. */
const longLines = 14;

/**
 * The whole current report, never in a box that scrolls.
 * @param {{exam: HospitalExam}} props
 */
function WholeReport({exam}) {
  const reports = reportsInForce(exam);
  const lines = reports.reduce((sum, one) => sum + 1 + (one.text || '').split('\n').length, 0);
  // The newest first: an addendum is what raised the alarm.
  return h(
      'div', {className: 'hospital-report' + (lines > longLines ? ' long' : '')},
      h(ReportTexts, {reports: reports.reverse()}));
}

/**
 * @param {{link: Link, exam: HospitalExam, onRead: () => void, children?: any}} props children:
 *     other actions
 */
export function Critical({link, exam, onRead, children}) {
  const [state, run] = useAction();
  const acknowledge = () =>
      run(() => command('ack_critical', link.role, {exam: exam.exam}).then(onRead));
  return h(
      React.Fragment, null, h(SecondQuestion, {exam}), h(WholeReport, {exam}),
      h('div', {className: 'actions'},
        h(Button,
          {label: tr('hospital_ack'), kind: 'main', onClick: acknowledge, disabled: state.isBusy}),
        children, h('small', null, tr('hospital_ack_how'))),
      h(Trouble, {text: state.text}));
}

/**
 * Stays until the new report arrives; noting it only ends the alarm.
 * @param {{exam: HospitalExam, replacement?: HospitalExam, phone: string, onSeen?: () => void,
 *     children?: any}} props
 */
export function Withdrawn({exam, replacement, phone, onSeen, children}) {
  const stage = replacement && [tr('progress_' + replacement.state), replacement.reader];
  return h(
      React.Fragment, null, h('p', {className: 'hospital-question'}, tr('hospital_withdrawn_how')),
      h(WholeReport, {exam}),
      h('p', {className: 'warn'},
        stage ? `${tr('hospital_replacement')} : ${stage.filter(Boolean).join(' · ')}` :
                tr('hospital_replacement_none', phone)),
      h('div', {className: 'actions'},
        onSeen && h(Button, {label: tr('hospital_withdrawn_seen'), kind: 'main', onClick: onSeen}),
        children));
}

/**
 * The question of a second reading; nothing for another exam.
 * @param {{exam: HospitalExam}} props
 */
export function SecondQuestion({exam}) {
  const [asked] = exam.purpose === 'second_opinion' ? notesOf(exam, 'ReadAsked') : [];
  if (!asked) return null;
  return h(
      'span', {className: 'hospital-stand hospital-asked'},
      tr('hospital_second_question', asked.text));
}

/**
 * A second reading's answer, or a report that replaces an earlier one.
 * @param {{exam: HospitalExam, onSeen: () => void, children?: any}} props
 */
export function NewText({exam, onSeen, children}) {
  return h(
      React.Fragment, null, h(SecondQuestion, {exam}), h(WholeReport, {exam}),
      h('div', {className: 'actions'}, h(Button, {label: tr('hospital_put_away'), onClick: onSeen}),
        children));
}
