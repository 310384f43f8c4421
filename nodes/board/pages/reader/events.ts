// Derives the reader's current assignment, and the sounds of events.

import {eventLabel, hasText, tr} from '../common/labels';
import type {Card, Epoch, Event} from '../common/types';

export interface Assignment {
  exam: string;
  epoch: Epoch;
  card: Card | null;
  isAccepted: boolean;
  /** when an offer ends, by performance.now() */
  until: number;
}

/** The reader's own command has ended the assignment. */
export const endedByReader = new Set([
  'ReadDeclined',
  'ReportValidated',
  'ReadReleased',
  'ReadSuspended',
  'ImagesWanted',
]);
const endedByOthers = new Set([
  'OfferExpired',
  'OfferWithdrawn',
  'LeaseExpired',
  'ExamCancelled',
  'ExamHeld',
  'ReadTakenOver',
  'SessionEnded',
]);

export function assignmentAfter(before: Assignment | null, event: Event): Assignment | null {
  const same = before?.exam === event.exam ? before : null;
  if (event.kind === 'ReadOffered' || event.kind === 'ReadAccepted') {
    const card = event.card ?? same?.card ?? null;
    const until = card?.offered_until
      ? performance.now() + Date.parse(card.offered_until) - Date.parse(event.at)
      : 0;
    const isAccepted = event.kind === 'ReadAccepted';
    return {exam: event.exam || '', epoch: event.epoch || {}, card, isAccepted, until};
  }
  if (!same) return before;
  if (endedByReader.has(event.kind) || endedByOthers.has(event.kind)) return null;
  return event.card ? {...same, card: event.card} : same;
}

/**
 * A brief announcement; empty for most events. What needs an action comes from the state instead: the
 * workplace shows that of the open exam, and the list "to review" that of the others.
 */
export function announcementOf(before: Assignment | null, event: Event) {
  const {exam = '', kind} = event;
  if (hasText('notice_' + kind)) return `${exam} : ${tr('notice_' + kind)}`;
  const isOfferLost = before?.exam === exam && !before.isAccepted && endedByOthers.has(kind);
  return isOfferLost && kind !== 'OfferExpired' ? tr('taken_away', exam, eventLabel(event)) : '';
}

/**
 * The sound of an event; empty: none. While an exam is open, news of any other is silent.
 * @param openExam empty: none
 */
export function soundOf({exam, alert, kind}: Event, openExam: string) {
  if (openExam && exam !== openExam) return '';
  const hasOwnAlarm =
    /^(ReadOffered|ReadAccepted|SetAsideAsked|Message)/.test(kind) ||
    (exam === openExam && /^(ProcedureChanged|Study|ImagesAdded)/.test(kind));
  if (hasOwnAlarm) return '';
  return alert === 'alarm' ? 'p0' : alert === 'chime' ? 'once' : '';
}

/** Names one assignment of an exam. */
export function assignmentKey({exam, epoch}: {exam?: string; epoch?: Epoch}) {
  return `${exam} ${epoch?.index || 0}`;
}
