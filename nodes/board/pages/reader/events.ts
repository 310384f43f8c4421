// The notices and sounds of a reader's events, which can come before or after the state that shows their effect.

import {eventLabel, hasText, tr} from '../common/labels';
import type {Notice} from '../common/notice_list';
import type {Event} from '../common/types';

/** The exam has left a local room before its reader had finished. The shared room gives it back to them. */
const isMove = ({kind, text}: Event) => kind === 'ReadReleased' && text === 'moved';
const endedByReader = new Set(['ReportValidated', 'ReadReleased', 'ReadSuspended', 'ImagesWanted']);
/** The reader's own command has ended the reading. */
export const isEndedByReader = (event: Event) => endedByReader.has(event.kind) && !isMove(event);
const endedByOthers = new Set([
  'OfferWithdrawn',
  'LeaseExpired',
  'ExamCancelled',
  'ExamHeld',
  'ReadTakenOver',
]);
const needsReader = new Set(['TaskOpened', 'ReportReturned', 'ReportOutdated', 'CriticalRaised']);

/**
 * Null for most events: the workplace shows the state of the open exam, and the list "to review" that of
 * the others. An event that puts a signed report in doubt, and is in neither, is a warning.
 * @param assigned the offered or held exam
 */
export function announcementOf(event: Event, assigned: string, openExam: string): Notice | null {
  const {exam = '', kind} = event;
  const key = 'announcement ' + exam;
  const isHeld = assigned === exam;
  if (kind === 'ChildRead' && event.text === 'supervision')
    return {key: `${key} ${kind}`, text: `${exam} : ${tr('reader_reviewed')}`, tone: 'info'};
  if (kind === 'ChildRead' && event.text === 'region')
    return {key: `${key} ${kind}`, text: `${exam} : ${tr('reader_region_read')}`, tone: 'info'};
  if (kind === 'ReportReturned' && event.state === 'READY' && !isHeld)
    return {key, text: `${exam} : ${tr('reader_will_return')}`, tone: 'info'};
  if (isMove(event)) return {key, text: `${exam} : ${tr('code_moved')}`, tone: 'info'};
  const isShown = kind === 'ReadTwice' ? event.state !== 'CLOSED' : isHeld && kind.startsWith('Study');
  const notice = 'notice_' + kind;
  if (hasText(notice) && !isShown) {
    const tone = isHeld || ['CriticalAcked', 'ReportRevised'].includes(kind) ? 'info' : 'warn';
    return {key: `${key} ${kind}`, text: `${exam} : ${tr(notice)}`, tone};
  }
  const isTakenAway = endedByOthers.has(kind) && exam !== openExam;
  return isTakenAway ? {key, text: tr('taken_away', exam, eventLabel(event)), tone: 'info'} : null;
}

/**
 * The sound of an event; empty: none. While an exam is open, another one sounds only if it needs the reader.
 * @param openExam empty: none
 */
export function soundOf({exam, alert, kind}: Event, openExam: string) {
  if (openExam && exam !== openExam && !needsReader.has(kind)) return '';
  const hasOwnAlarm =
    /^(ReadOffered|ReadAccepted|SetAsideAsked|Message)/.test(kind) ||
    (exam === openExam && /^(ProcedureChanged|Study|ImagesAdded)/.test(kind));
  if (hasOwnAlarm) return '';
  return alert === 'alarm' ? 'p0' : alert === 'chime' ? 'once' : '';
}
