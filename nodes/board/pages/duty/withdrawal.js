// The new reading that follows a withdrawn report, as the duty head follows it.

import {addTexts, tr} from '../common/labels.js';
import {Button, h} from '../common/ui.js';

import {openExam, openTask, StepButton} from './exam_actions.js';



/** @typedef {import('../common/types').Row} Row */
/** @typedef {import('./data.js').Desk} Desk */

addTexts({
  duty_replacement: ['Nouvelle lecture {0} : {1}', 'New reading {0}: {1}'],
  duty_replacement_see: ['Voir la nouvelle lecture', 'View the new reading'],
  duty_replacement_none: ['AUCUNE NOUVELLE LECTURE EN COURS', 'NO NEW READING IS IN PROGRESS'],
  duty_replacement_unlisted: [
    'La nouvelle lecture n’est pas dans la liste affichée.',
    'The new reading is not in the list shown.'
  ],
});

/**
 * The task can be closed by hand only when no reading is under way.
 * @param {{desk: Desk, row: Row, task: import('../common/types').Task}} props row: of the withdrawn
 *     report
 */
export function Replacement({desk, row, task}) {
  const children = desk.rows.filter((one) => one.parent === row.exam);
  const child = children.find((one) => one.purpose === 'replacement') || children[0];
  if (child) return h(UnderWay, {desk, child});
  if (desk.room.isCut) return h('p', {className: 'warn'}, tr('duty_replacement_unlisted'));
  return h(
      'div', {className: 'duty-replacement'},
      h('p', {className: 'bad'}, tr('duty_replacement_none')),
      h('div', {className: 'actions'}, h(StepButton, {desk, row, name: 'read', kind: 'main'}),
        desk.heads &&
            h(Button,
              {label: tr('duty_no_new_report'), onClick: () => openTask(desk, row, task)})));
}

/** @param {{desk: Desk, child: Row}} props */
function UnderWay({desk, child}) {
  const state = [tr('state_' + child.state), child.reader].filter(Boolean).join(' · ');
  return h(
      'div', {className: 'duty-replacement'},
      h('p', {className: 'warn'}, tr('duty_replacement', child.exam, state)),
      h('div', {className: 'actions'},
        h(StepButton, {desk, row: child, name: 'direct', kind: 'main'}),
        h(Button, {label: tr('duty_replacement_see'), onClick: () => openExam(desk, child.exam)})));
}
