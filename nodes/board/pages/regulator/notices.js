// What happened that the regulation has to hear of while it does something else.

import {eventLabel, hasText, tr} from '../common/labels.js';

import {isVital} from './worklist.js';

/** @typedef {import('../common/types').Event} Event */
/** @typedef {import('./worklist.js').Item} Item */

/** Support's and readers' own are theirs. */
const ours = [
  'call_technologist', 'find_patient', 'call_reader', 'critical_result', 'call_hospital',
  'identity', 'urgency_asked', 'review_change'
];
const read = ['READING', 'PRELIMINARY', 'SUSPENDED'];

/** @param {string} task */
export function taskText(task) {
  return tr((hasText('reg_task_' + task) ? 'reg_task_' : 'task_') + task);
}

/**
 * In words; empty: nobody here has to know.
 * @param {Event} event
 * @param {Item | undefined} item
 */
export function newsOf(event, item) {
  const text = event.text || '';
  const about = (/** @type {string} */ what) => tr('reg_rings', event.exam || '', what);
  if (event.kind === 'TaskOpened' || event.kind === 'TaskOverdue') {
    const late = event.kind === 'TaskOverdue' ? ` (${tr('reg_late')})` : '';
    return ours.includes(text) ? about(taskText(text) + late) : '';
  }
  if (event.kind === 'InfoProvided') {
    const answers = (item && item.card.answers) || [];
    return about(`${tr('reg_answered')} ${answers[answers.length - 1] || ''}`);
  }
  if (event.kind === 'CancelAsked') {
    return read.includes(event.state || '') ? '' : about(tr('reg_cancels'));
  }
  if (event.kind === 'UrgencySet' && item && isVital(item)) return about(tr('reg_vital'));
  if (event.kind === 'RequestAmended' && item) return about(eventLabel(event));
  if (event.kind === 'InfoOverdue') return about(tr('reg_no_answer'));
  return event.kind === 'ImagesStalled' ? about(eventLabel(event)) : '';
}
