// Derives the reader's current assignment and notices from events.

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

export type Notice = {text: string; exam?: string; isLasting?: boolean};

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
/** Events whose text is a person's words or a figure, and not a code. */
const withText = new Set(['CancelAsked', 'ImagesAdded', 'UrgencySet', 'AiResultReceived', 'OrderLinked']);

export function assignmentAfter(before: Assignment | null, event: Event): Assignment | null {
  const same = before && before.exam === event.exam ? before : null;
  if (event.kind === 'ReadOffered' || event.kind === 'ReadAccepted') {
    const card = event.card || (same && same.card);
    const until =
      card && card.offered_until
        ? performance.now() + Date.parse(card.offered_until) - Date.parse(event.at)
        : 0;
    const isAccepted = event.kind === 'ReadAccepted';
    return {exam: event.exam || '', epoch: event.epoch || {}, card, isAccepted, until};
  }
  if (!same) return before;
  if (endedByReader.has(event.kind) || endedByOthers.has(event.kind)) return null;
  return event.card ? Object.assign({}, same, {card: event.card}) : same;
}

export function noticeOf(before: Assignment | null, event: Event): Notice | null {
  const {exam, kind} = event;
  if (!exam) return null;
  if (hasText('notice_' + kind)) {
    return {text: `${exam} : ${tr('notice_' + kind)}`, exam, isLasting: event.alert !== 'notice'};
  }
  if (!before || before.exam !== exam || endedByReader.has(kind)) return null;
  if (endedByOthers.has(kind)) return {text: tr('taken_away', exam, eventLabel(event))};
  if (kind.startsWith('Read') || kind === 'SetAsideAsked' || kind === 'ChangeAcked') return null;
  return {
    text: `${exam} : ${eventLabel(event)} ${(withText.has(kind) && event.text) || ''}`,
    exam,
    isLasting: event.alert === 'alarm',
  };
}

/** Names one assignment of an exam. */
export function assignmentKey({exam, epoch}: {exam?: string; epoch?: Epoch}) {
  return `${exam} ${(epoch && epoch.index) || 0}`;
}
