// What an exam's view and a report's editor say because of a cut.

import {useEffect, useState} from 'react';

import {useAlarm} from '../common/alarms';
import type {KeptReports} from '../common/api_types';
import {tr, type LabelKey} from '../common/labels';
import {call, withReason, type Link} from '../common/link';
import {useDirectory, useLinkState, usePolling, useReply} from '../common/queries';
import {dayAndTime} from '../common/time';
import type {Card, Exam, Json, Report} from '../common/types';
import {ReportTexts} from '../exam/brief';
import {warnUnsent} from '../exam/unsent_notices';
import {WithPhones} from '../worklist/columns';
import {delaysFurtherReading, isFromSharedCopy, phonePrompt, preliminaryWarning, worksAlone} from './mode';
import {StoredMessages} from './stored_changes';

export function useCallbackPhone(exam: Card | Exam) {
  const hospital = useDirectory()?.establishments.find((one) => one.name === exam.establishment);
  return exam.callback_phone || hospital?.phone;
}

/** Draws nothing if the report will go out as final. */
export function PreliminaryWarning({exam, link}: {exam: Card | Exam; link: Link}) {
  const warning = preliminaryWarning(useLinkState(link), exam);
  const phone = useCallbackPhone(exam);
  if (!warning) return null;
  return (
    <>
      <p className="callout" data-region="preliminary">
        <b>{tr(warning)}</b> <WithPhones text={phonePrompt(phone)} />
      </p>
      <StoredMessages exam={exam} />
    </>
  );
}

/** Such an exam usually moves at once, which needs no warning. */
const moveWaitMs = 5000;

export function FurtherReadingWarning({exam, link}: {exam: Exam; link: Link}) {
  const isWaiting = delaysFurtherReading(useLinkState(link), exam);
  const [isDelayed, setIsDelayed] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setIsDelayed(isWaiting), isWaiting ? moveWaitMs : 0);
    return () => clearTimeout(timer);
  }, [isWaiting]);
  useAlarm(isDelayed ? tr('local_further_reading') : '', 'once', exam.exam, exam);
  if (!isDelayed) return null;
  return (
    <p className="callout" role="alert" data-region="further-reading">
      <b>{tr('local_further_reading')}.</b> {tr('local_further_reading_how')}
    </p>
  );
}

/**
 * @returns a function that takes the board's answer to a signature. If the report went out as
 *   preliminary, it adds a notice that asks the reader to phone, and returns true.
 */
export function usePhonePrompt(exam: Card | Exam, link: Link) {
  const phone = useCallbackPhone(exam);
  return (answer: Json) => {
    const isStoredLocally = answer.code === 'kept' && worksAlone(link.state);
    if (!isStoredLocally && answer.why !== 'sent_preliminary') return false;
    const hasEnded = (now: Exam) =>
      (!isStoredLocally || (!link.state.local && now.state === 'DELIVERED')) &&
      !now.tasks.some(({task}) => task === 'phone_preliminary');
    const warn = (key: LabelKey) =>
      warnUnsent({
        exam: exam.exam,
        text: `${tr(key, exam.exam)} ${phonePrompt(phone)}`,
        tone: 'bad',
        hasEnded,
      });
    const isSent = ({kept}: KeptReports) => !kept.filter((one) => one.exam === exam.exam).pop()?.withheld;
    if (isStoredLocally) {
      call('kept')
        .then(isSent, () => false)
        .then((sent) => warn(sent ? 'local_preliminary_kept' : 'local_withheld'));
    } else {
      warn('local_preliminary_sent');
    }
    return true;
  };
}

export const asStored = (report: Report): Report => ({...report, standing: 'stored_' + report.kind});

type CutNotesProps = {exam: Exam; link: Link; reason?: string};

function StoredReports({exam, link, reason}: CutNotesProps) {
  const [stored, again] = useReply(link, withReason(`stored-reports?exam=${exam.exam}`, reason));
  usePolling(again);
  if (!stored?.exams.length) return null;
  return (
    <div className="part" data-region="stored-reports">
      <p className="warn">{tr('local_stored_how')}</p>
      <ReportTexts reports={stored.exams[0].reports.map(asStored).reverse()} />
    </div>
  );
}

export function CutNotes({exam, link, reason}: CutNotesProps) {
  const state = useLinkState(link);
  const isRenamed = !!exam.local_exam && exam.local_exam !== exam.exam;
  return (
    <>
      {isFromSharedCopy(state, exam) && (
        <p className="callout">{tr('local_shared_exam', dayAndTime(state.local?.shared_as_of ?? 0))}</p>
      )}
      <StoredMessages exam={exam} />
      {!state.majority && <StoredReports exam={exam} link={link} reason={reason} />}
      {exam.flags.includes('read_twice') && (
        <p className="callout" data-region="read-twice">
          <b>{tr('local_read_twice')}</b>
        </p>
      )}
      {isRenamed && <p className="soft">{tr('local_number', exam.local_exam ?? '')}</p>}
      {exam.shared_exam && <p className="soft">{tr('local_copy_of', exam.shared_exam)}</p>}
    </>
  );
}
