// The words in which the duty screen announces an event.

import {eventLabel, hasText, placeName, tr} from '../common/labels';
import type {Event} from '../common/types';

const decisionEvents = [
  'ExamWithoutReader',
  'TaskOpened',
  'TaskOverdue',
  'ReportLate',
  'CancelAsked',
  'SiteUnreachable',
  'ShiftMissed',
];

/** The list of decisions shows what such an event reports, so it needs no notice. */
export const isAmongDecisions = (event: Event) => decisionEvents.includes(event.kind);

/** It names no patient, and may be a tab's title. */
export function titleOf(event: Event) {
  if (event.kind === 'UrgencySet') return tr('task_urgency_asked');
  if (event.kind === 'ExamWithoutReader' && event.urgency === 'p0') return tr('duty_kind_p0');
  return event.kind === 'TaskOpened' ? tr('task_' + event.text) : eventLabel(event);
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
