// The duty screen's notices, and the words in which it announces an event.

import {eventLabel, hasText, placeName, tr} from '../common/labels';
import type {Notice} from '../common/notice_list';
import type {Event, Row} from '../common/types';

const announced = /^(Overflow|SiteSet|ShiftSet|ExamReopened|ExamCopied|ChildRead)/;

/**
 * The key of an event's brief announcement; a later event on the same subject replaces it. Empty if the
 * screen shows the event's outcome by itself.
 */
export function announcementKey({kind, exam, site}: Event) {
  const subject = announced.exec(kind)?.[0];
  return subject ? `announcement ${subject} ${exam || site}` : '';
}

/** What the duty head should know of these exams, and need not decide. */
export function noticesOf(rows: Row[]): Notice[] {
  return rows.flatMap(({exam, state, flags, urgency, establishment}) => {
    const causes = [
      state === 'HELD' && !flags.includes('announced') ? 'state_HELD' : '',
      state === 'READY' && flags.includes('bypassed') ? 'flag_bypassed' : '',
      flags.includes('read_twice') ? 'flag_read_twice' : '',
    ] as const;
    return causes
      .filter((cause) => cause !== '')
      .map((cause) => ({
        key: `${cause} ${exam}`,
        text: [exam, urgency.toUpperCase(), placeName(establishment), tr(cause)].join(' · '),
        tone: urgency <= 'p1' ? ('warn' as const) : ('info' as const),
        exam,
      }));
  });
}

function titleOf(event: Event) {
  if (event.kind === 'UrgencySet') return tr('task_urgency_asked');
  if (event.kind === 'ExamWithoutReader' && event.urgency === 'p0') return tr('duty_kind_p0');
  return event.kind === 'TaskOpened' ? tr(`task_${event.text}`) : eventLabel(event);
}

/** A code is shown by its label and a person's text as it is. A number or an unknown code is left out. */
function noteOf({kind, text = ''}: Event) {
  if (kind === 'TaskOpened') return '';
  const key = ['code_', 'task_', 'purpose_'].map((group) => group + text).find(hasText);
  return key ? tr(key) : text.replace(/^(\d+|p[0-3]|[a-z]+(_[a-z]+)+)$/, '');
}

export function textOf(event: Event) {
  const subject = event.exam
    ? [event.exam, event.urgency.toUpperCase(), placeName(event.card?.establishment)]
    : [placeName(event.site), event.by];
  return [titleOf(event), ...subject, noteOf(event)].filter(Boolean).join(' · ');
}
