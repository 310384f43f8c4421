// The one-line notices of the regulation screen. The board decides which events have an alert.
import {eventLabel, hasText, tr} from '../common/labels';
import type {Event} from '../common/types';
import type {Item} from './worklist';

export function taskText(task: string) {
  return tr('task_' + task);
}

function describe(event: Event, item: Item | undefined) {
  const text = event.text || '';
  const answers = (item && item.card.answers) || [];
  switch (event.kind) {
    case 'TaskOpened':
      return taskText(text);
    case 'TaskOverdue':
      return `${taskText(text)} (${tr('reg_late')})`;
    case 'TaskClosed':
      return `${eventLabel(event)} (${taskText(text)})`;
    case 'InfoProvided':
      return `${tr('reg_answered')} ${answers[answers.length - 1] || ''}`;
    case 'UrgencySet':
      return tr('flag_asked_stat');
    default:
      return eventLabel(event) + (hasText('code_' + text) ? ` (${tr('code_' + text)})` : '');
  }
}

/** The notice of an event; empty if it has no alert. */
export function newsOf(event: Event, item: Item | undefined) {
  return event.alert ? tr('reg_rings', event.exam || '', describe(event, item)) : '';
}
