// Derives the reader's current assignment and notices from events.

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

type ExamNotice = Pick<Notice, 'key' | 'text' | 'tone'> & {exam: string};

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
const withText = new Set(['CancelAsked', 'UrgencySet', 'OrderLinked']);
/** The workplace shows these by itself, and the shell makes the notices of messages. */
const shownElsewhere = /^(Read|Message|Study|ImagesAdded|SetAsideAsked|ChangeAcked)/;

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

export function noticeOf(before: Assignment | null, event: Event): ExamNotice | null {
  const {exam, kind} = event;
  if (!exam) return null;
  // The red box shows a change that stops the open exam.
  const isStop =
    kind === 'ProcedureChanged' ||
    (kind === 'RequestAmended' && event.card?.flags.includes('unacked_change'));
  if (kind === 'OrderUpdated' || (isStop && before?.exam === exam)) return null;
  const notice = (text: string, tone: Notice['tone']) => ({key: `${exam} ${kind}`, text, tone, exam});
  if (hasText('notice_' + kind)) {
    const isWarning = ['ProcedureChanged', 'ReportLate', 'ReadTwice', 'DeliveryFailed'].includes(kind);
    return notice(`${exam} : ${tr('notice_' + kind)}`, isWarning ? 'warn' : 'info');
  }
  if (before?.exam !== exam) {
    // The images of a signed report have changed.
    const isOfImages = kind === 'ImagesAdded' || kind === 'StudyGone' || kind === 'StudyUnlinked';
    return isOfImages ? notice(tr('reader_images_after', exam), 'warn') : null;
  }
  if (endedByReader.has(kind)) return null;
  if (endedByOthers.has(kind)) return notice(tr('taken_away', exam, eventLabel(event)), 'info');
  if (shownElsewhere.test(kind)) return null;
  const text = [`${exam} : ${eventLabel(event)}`, withText.has(kind) && event.text]
    .filter(Boolean)
    .join(' · ');
  return notice(text, event.alert === 'alarm' ? 'bad' : 'info');
}

/**
 * The sound of an event's notice; empty: none. While an exam is open, news of any other is silent.
 * @param openExam empty: none
 */
export function soundOf({exam, alert}: Event, openExam: string) {
  if (openExam && exam !== openExam) return '';
  return alert === 'alarm' ? 'p0' : alert === 'chime' ? 'once' : '';
}

/** Names one assignment of an exam. */
export function assignmentKey({exam, epoch}: {exam?: string; epoch?: Epoch}) {
  return `${exam} ${epoch?.index || 0}`;
}
