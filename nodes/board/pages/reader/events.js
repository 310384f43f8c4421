// Derives the reader's current assignment and notices from events.

import {eventLabel, hasText, tr} from '../common/labels.js';

/** @typedef {import('../common/types').Event} Event */
/**
 * @typedef {object} Assignment
 * @property {string} exam
 * @property {import('../common/types').Epoch} epoch
 * @property {import('../common/types').Card | null} card
 * @property {boolean} isAccepted
 * @property {number} until when an offer ends, by performance.now()
 */
/** @typedef {{text: string, exam?: string, isLasting?: boolean}} Notice */

/** The reader's own command has ended the assignment. */
export const endedByReader =
    new Set(['ReadDeclined', 'ReportValidated', 'ReadReleased', 'ReadSuspended', 'ImagesWanted']);
const endedByOthers = new Set([
  'OfferExpired', 'OfferWithdrawn', 'LeaseExpired', 'ExamCancelled', 'ExamHeld', 'ReadTakenOver',
  'SessionEnded'
]);
/** Events whose text is a person's words or a figure, and not a code. */
const withText =
    new Set(['CancelAsked', 'ImagesAdded', 'UrgencySet', 'AiResultReceived', 'OrderLinked']);

/**
 * @param {Assignment | null} before
 * @param {Event} event
 * @returns {Assignment | null}
 */
export function assignmentAfter(before, event) {
  const same = before && before.exam === event.exam ? before : null;
  if (event.kind === 'ReadOffered' || event.kind === 'ReadAccepted') {
    const card = event.card || (same && same.card);
    const until = card && card.offered_until ?
        performance.now() + Date.parse(card.offered_until) - Date.parse(event.at) :
        0;
    const isAccepted = event.kind === 'ReadAccepted';
    return {exam: event.exam || '', epoch: event.epoch || {}, card, isAccepted, until};
  }
  if (!same) return before;
  if (endedByReader.has(event.kind) || endedByOthers.has(event.kind)) return null;
  return event.card ? Object.assign({}, same, {card: event.card}) : same;
}

/**
 * @param {Assignment | null} before
 * @param {Event} event
 * @returns {Notice | null}
 */
export function noticeOf(before, event) {
  const {exam, kind} = event;
  if (!exam) return null;
  if (hasText('notice_' + kind)) {
    return {text: `${exam} : ${tr('notice_' + kind)}`, exam, isLasting: event.alert !== 'notice'};
  }
  if (!before || before.exam !== exam || endedByReader.has(kind)) return null;
  if (endedByOthers.has(kind)) return {text: tr('taken_away', exam, eventLabel(event))};
  if (kind.startsWith('Read') || kind === 'SetAsideAsked' || kind === 'ChangeAcked') return null;
  return {
    text: `${exam} : ${eventLabel(event)} ${withText.has(kind) && event.text || ''}`,
    exam,
    isLasting: event.alert === 'alarm'
  };
}

/**
 * Names one assignment of an exam.
 * @param {{exam?: string, epoch?: import('../common/types').Epoch}} of
 */
export function assignmentKey({exam, epoch}) { return `${exam} ${(epoch && epoch.index) || 0}`; }
