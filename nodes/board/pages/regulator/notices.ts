// The notices of the regulation screen. The board decides which events have an alert.

import {eventLabel, hasText, placeName, tr} from '../common/labels';
import type {Notice} from '../common/notice_list';
import type {Event} from '../common/types';
import type {Item} from './requests';

export function taskText(task: string) {
  return tr('task_' + task);
}

function describe(event: Event, item: Item | undefined) {
  const {text = ''} = event;
  switch (event.kind) {
    case 'TaskOpened':
      return taskText(text);
    case 'TaskOverdue':
      return `${taskText(text)} (${tr('reg_late')})`;
    case 'InfoProvided':
      return `${tr('reg_answered')} ${item?.card.answers?.slice(-1)[0] ?? ''}`;
    case 'ImagesUnrequested':
      return `${tr('reg_study_unrequested')} · ${placeName(text)}`;
    case 'UrgencySet':
      return tr('flag_asked_stat');
    default:
      return eventLabel(event) + (hasText('code_' + text) ? ` (${tr('code_' + text)})` : '');
  }
}

/** The events of one task share a key, so that its closing removes its notice. */
export function noticeKey({exam = '', kind, text}: Event) {
  return kind.startsWith('Task') ? `${exam} task ${text}` : `${exam || text} ${kind}`;
}

/** New requests show in the queue, and the shell announces messages. */
const shownElsewhere = ['RequestSubmitted', 'TaskClosed', 'MessagePosted', 'OrderRefused'];

export function noticeOf(event: Event, item: Item | undefined): Pick<Notice, 'key' | 'text' | 'tone'> | null {
  if (!event.alert || shownElsewhere.includes(event.kind)) return null;
  const what = describe(event, item);
  return {
    key: noticeKey(event),
    text: event.exam ? tr('reg_notice', event.exam, what) : what,
    tone: event.alert === 'alarm' ? 'bad' : event.alert === 'notice' ? 'info' : 'warn',
  };
}
