// The hand-over sheet: all open exams, most urgent first, with the counts of the whole room.

import {Side} from '../common/exam.js';
import {kindText} from '../common/exam_brief.js';
import {countOf, CutNote} from '../common/exam_lists.js';
import {addTexts, placeName, tr, trCount} from '../common/labels.js';
import {age, Button, Dialog, h, Urgency} from '../common/ui.js';

import {openAsk} from './confirm_dialog.js';
import {classes} from './data.js';
import {openExam} from './exam_actions.js';



/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('./data.js').Desk} Desk */

addTexts({
  duty_open: ['{0} examens ouverts', '{0} open exams'],
  duty_open_one: ['{0} examen ouvert', '{0} open exam'],
  duty_open_none: ['Rien n’est ouvert.', 'No exam is open.'],
  duty_not_listed: ['dont {0} non affichés', '{0} of them not shown'],
  duty_not_listed_one: ['dont {0} non affiché', '{0} of them not shown'],
  duty_keep_all: [
    'Garder les {0} dont la garde est finie', 'Keep the {0} exams whose on-call period has ended'
  ],
  duty_keep_all_one:
      ['Garder l’examen dont la garde est finie', 'Keep the exam whose on-call period has ended'],
  duty_keep_all_how: [
    'La garde de leur hôpital est finie et personne ne les a lus : ils sont lus ici quand même.',
    'Their hospital’s on-call period has ended and they are unread. They will still be read here.'
  ],
  duty_keep_why: ['lus par la garde', 'read by the on-call service'],
});

/** @param {Desk} desk */
export function openSheet(desk) {
  desk.open(
      (now) =>
          h(Dialog, {title: tr('duty_sheet'), isWide: true, onClose: () => now.open(null)},
            h(OpenExams, {desk: now})));
}

/** @param {{desk: Desk}} props */
export function OpenExams({desk}) {
  const total = countOf(desk.room, {});
  if (total === 0) return h('p', {className: 'soft'}, tr('duty_open_none'));
  const counts =
      classes.map((urgency) => `${urgency.toUpperCase()} ${countOf(desk.room, {urgency})}`);
  return h(
      React.Fragment, null, h('p', null, [trCount('duty_open', total), ...counts].join(' · ')),
      h(CutNote, {lists: [desk.room]}), h(KeepAll, {desk}),
      h('div',
        {className: 'duty-sheet', tabIndex: 0, role: 'region', 'aria-label': tr('duty_sheet')},
        ...classes.map((urgency) => h(OfUrgency, {key: urgency, desk, urgency}))));
}

/**
 * Within an urgency a hospital's exams stay together.
 * @param {{desk: Desk, urgency: string}} props
 */
function OfUrgency({desk, urgency}) {
  const count = countOf(desk.room, {urgency});
  if (count === 0) return null;
  const rows = desk.rows.filter((row) => row.urgency === urgency)
                   .sort((a, b) => a.establishment.localeCompare(b.establishment));
  return h(
      'section', null,
      h('h3', null, h(Urgency, {value: urgency}), ` ${count} `,
        count > rows.length &&
            h('span', {className: 'warn'}, trCount('duty_not_listed', count - rows.length))),
      h('ul', {className: 'duty-list'},
        ...rows.map((row) => h(OpenRow, {key: row.exam, desk, row}))));
}

/** @param {{desk: Desk, row: Row}} props */
function OpenRow({desk, row}) {
  const since = Date.parse(row.ready_at || row.received_at);
  const isWithdrawn = row.tasks.some((task) => task.task === 'new_report');
  return h(
      'li', {'data-exam': row.exam},
      h(Button, {label: row.exam, onClick: () => openExam(desk, row.exam)}),
      h('b', null, placeName(row.establishment)), h('span', null, kindText(row)),
      h(Side, {exam: row}),
      isWithdrawn ? h('span', {className: 'bad'}, tr('task_new_report')) :
                    h('span', null, tr('state_' + row.state)),
      row.reader && h('span', {className: 'soft'}, row.reader),
      h('span', {className: 'number soft'}, age(desk.now - since)));
}

/**
 * Keeps in one go the exams that hospitals leave at the end of their guard.
 * @param {{desk: Desk}} props
 */
function KeepAll({desk}) {
  const left = desk.rows.filter((row) => row.tasks.some((task) => task.task === 'hand_over'));
  if (!desk.heads || left.length === 0) return null;
  const label = trCount('duty_keep_all', left.length);
  const ask = () => ({
    title: label,
    text: tr('duty_keep_all_how'),
    fields: [{key: 'reason', label: tr('reason'), value: tr('duty_keep_why')}],
    confirm: label,
    run: async (/** @type {import('./confirm_dialog.js').Values} */ {reason}) => {
      for (const {exam} of left) await desk.send('hand_over', {exam, kept: true, reason});
    },
    done: () => label
  });
  return h(Button, {label, onClick: () => openAsk(desk, ask)});
}
