// Derives the reader's current assignment, and the sounds of events.

import {eventLabel, hasText, tr} from '../common/labels';
import type {Notice} from '../common/notice_list';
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
 * Null for most events: the workplace shows the state of the open exam, and the list "to review" that of
 * the others. An event that puts a signed report in doubt, and is in neither, is a warning.
 */
export function announcementOf(before: Assignment | null, event: Event): Notice | null {
  const {exam = '', kind} = event;
  const key = 'announcement ' + exam;
  const isHeld = before?.exam === exam;
  if (kind === 'ChildRead' && event.text === 'supervision')
    return {key: `${key} ${kind}`, text: `${exam} : ${tr('reader_reviewed')}`, tone: 'info'};
  if (kind === 'ReadReleased' && event.text === 'moved')
    return {key, text: tr('taken_away', exam, tr('code_moved')), tone: 'info'};
  const isShown = kind === 'ReadTwice' ? event.state !== 'CLOSED' : isHeld && kind.startsWith('Study');
  if (hasText('notice_' + kind) && !isShown) {
    const tone = isHeld || ['CriticalAcked', 'ReportRevised'].includes(kind) ? 'info' : 'warn';
    return {key: `${key} ${kind}`, text: `${exam} : ${tr('notice_' + kind)}`, tone};
  }
  const isOfferLost = isHeld && !before.isAccepted && endedByOthers.has(kind) && kind !== 'OfferExpired';
  return isOfferLost ? {key, text: tr('taken_away', exam, eventLabel(event)), tone: 'info'} : null;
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
