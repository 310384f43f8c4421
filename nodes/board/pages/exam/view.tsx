// The view of one exam that all roles share, in a dialog or on its own page.
// An exam with `withheld` has no patient, side, notes, studies or texts.

import {useEffect, useState, type ReactNode} from 'react';

import {tr, type LabelKey} from '../common/labels';
import type {Link} from '../common/link';
import {useExam, usePolling} from '../common/queries';
import {isOneOf} from '../common/states';
import {dateText} from '../common/time';
import type {Exam} from '../common/types';
import {Badge} from '../design/layout';
import {CutNotes} from '../local/reports';
import {pendingInstructions} from '../waits/causes';
import {CriticalLine} from '../waits/critical_line';
import {ackOpened, ackReport, InjectionWarning, Instructions} from '../waits/instructions';
import {DueWaits} from '../waits/lines';
import {ExamFacts, Flags, highlightedNotes} from './facts';
import {FileTabs} from './file_tabs';
import {AckChange, ExamNotes, LateImages, LateResult, Question, reasonText, UnconfirmedSide} from './history';
import {OpenImages} from './images';
import {NewAnswers, Opinions} from './opinions';
import {PatientBanner} from './patient_banner';
import {stateLabel} from './progress';
import {Reports} from './reports';
import {Deadline} from './timeline';
import {useViewerClosing} from './viewer_windows';

const refusalTexts: Record<string, LabelKey> = {erased: 'exam_erased', unknown_exam: 'exam_unknown'};

type ExamAccess = ReturnType<typeof useExamAccess>;

/**
 * Loads an exam and keeps it up to date.
 * @param givenReason already stated for this access
 */
export function useExamAccess(link: Link, number: string, givenReason?: string) {
  const [stated, setStated] = useState({number: '', reason: ''});
  const reason = stated.number === number ? stated.reason : givenReason;
  const [exam, again, refused] = useExam(link, number, reason);
  const code = refused?.code ?? '';
  const isSettled = ['reason_required', 'erased'].includes(code) || !!exam?.archived;
  usePolling(() => isSettled || again());
  return {
    exam: code === 'erased' ? null : exam,
    again,
    reason,
    needsReason: code === 'reason_required',
    stateReason: (text: string) => setStated({number, reason: text}),
    refusal: code in refusalTexts ? tr(refusalTexts[code]) : (refused?.message ?? ''),
  };
}

function Standing({exam}: {exam: Exam}) {
  const hasReason = isOneOf(exam.state, ['REFUSED', 'CANCELLED', 'HELD', 'NEEDS_INFO']);
  const state = stateLabel(exam);
  return (
    <div className="standing row">
      <b>{state.charAt(0).toUpperCase() + state.slice(1)}</b>
      <span className="soft">{[exam.reader, hasReason && reasonText(exam)].filter(Boolean).join(' · ')}</span>
      <Flags exam={exam} />
      {exam.tasks.map(({task}) => (
        <Badge key={task} tone="warn">{`${tr('exam_tasks')} : ${tr(`task_${task}`)}`}</Badge>
      ))}
    </div>
  );
}

/** Dates an exam that is only consulted, so that a prior is not taken for today's. */
function ReadOnlyNotice({exam}: {exam: Exam}) {
  const day = dateText(exam.received_at);
  return (
    <p className="callout calm" data-region="read-only">
      <b>{tr(exam.archived ? 'exam_archived' : 'exam_read_only', day)}</b>
    </p>
  );
}

interface ExamViewProps {
  exam: Exam;
  access: ExamAccess;
  link: Link;
  /** The kind of revision to open at once. */
  revision?: string;
  isReadOnly?: boolean;
  /** Links at the end of the banner. */
  children?: ReactNode;
  /** A role's actions, under the banner. */
  actions?: ReactNode;
}

export function ExamView({exam, access, link, children, actions, ...mode}: ExamViewProps) {
  const {again, reason} = access;
  useViewerClosing(exam.exam);
  const shown = mode.isReadOnly ? {...exam, actions: []} : exam;
  useEffect(() => {
    // Only what is on screen when a person opens the exam counts as received.
    ackOpened(link, shown);
    if (link.role === 'requester' && !mode.isReadOnly) ackReport(exam);
  }, [exam.exam]);
  const [hadPending] = useState(pendingInstructions(exam).length > 0);
  const instructions = <Instructions link={link} exam={shown} onDone={again} />;
  return (
    <div className="exam-view">
      <PatientBanner exam={exam}>
        <Deadline exam={exam} link={link} />
        <OpenImages exam={exam} />
        {children}
      </PatientBanner>
      {(mode.isReadOnly || exam.archived) && exam.received_at && <ReadOnlyNotice exam={exam} />}
      <CutNotes exam={exam} link={link} reason={reason} />
      <Standing exam={exam} />
      <CriticalLine exam={exam} hasPhone={!['requester', 'technologist'].includes(link.role)} />
      <InjectionWarning row={exam} />
      <DueWaits row={exam} now={link.now()} />
      {actions}
      <div className="exam-columns">
        <div className="exam-main">
          <Question exam={exam} />
          <LateResult exam={shown} link={link} onDone={again} />
          <LateImages exam={shown} link={link} onDone={again} />
          <UnconfirmedSide exam={shown} link={link} onDone={again} />
          <AckChange exam={shown} link={link} onDone={again} />
          <NewAnswers exam={shown} link={link} onDone={again} />
          {hadPending && instructions}
          <Reports exam={shown} link={link} reason={reason} onDone={again} {...mode} />
          {!hadPending && instructions}
          <Opinions exam={exam} link={link} />
          <div className="part">
            <h2>{tr('exam_request', exam.exam)}</h2>
            <ExamFacts exam={exam} hasBanner />
          </div>
          <ExamNotes exam={exam} without={highlightedNotes} />
        </div>
        <FileTabs exam={shown} link={link} again={again} reason={reason} />
      </div>
    </div>
  );
}
