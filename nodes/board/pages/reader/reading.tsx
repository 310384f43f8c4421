// The reader's workplace: the request, the editor and the rest of the file, side by side under the patient
// banner. It stays open when the assignment is lost, since its text can still be signed.

import {useState, type ReactNode} from 'react';

import type {ActionHost} from '../actions/action_dialog';
import {useAlarm} from '../common/alarms';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {useExam, usePolling, useTicks} from '../common/queries';
import {clock} from '../common/time';
import type {Card, Epoch, Exam, Me} from '../common/types';
import {Button} from '../design/controls';
import {ReportTexts} from '../exam/brief';
import {ExamFacts, Flags, highlightedNotes, NoteLines} from '../exam/facts';
import {FileTabs} from '../exam/file_tabs';
import {AckChange, ExamNotes, LateResult, needsAck, Question, UnconfirmedSide} from '../exam/history';
import {OpenImages, useViewerUrl} from '../exam/images';
import {NewAnswers, Opinions} from '../exam/opinions';
import {OutdatedReport} from '../exam/outdated_report';
import {PatientBanner} from '../exam/patient_banner';
import {Texts} from '../exam/reports';
import {Deadline} from '../exam/timeline';
import {imageChange, localStartOf, type ImageChange} from '../exam/viewer';
import {useFollowingViewer, useOtherViewed} from '../exam/viewer_windows';
import {FurtherReadingWarning, PreliminaryWarning} from '../local/reports';
import {causesOf, deferralsOf} from '../waits/causes';
import {CriticalLine} from '../waits/critical_line';
import {InjectionWarning, Instructions} from '../waits/instructions';
import {CauseLine, DeferButton, Deferrals} from '../waits/lines';
import type {CriticalSigning} from './calls';
import type {PhraseStore} from './phrases';
import {usePriorsTab} from './priors';
import {Editor} from './report';
import {CancelRequest, Steps, useReaderHost} from './steps';
import {Returned} from './submitted';

export type Opened = {exam: string; epoch: Epoch; card: Card | null};

interface ReadingProps {
  me: Me;
  link: Link;
  opened: Opened;
  phrases: PhraseStore;
  isAssigned: boolean;
  /** The user has asked for this exam. */
  isAsked: boolean;
  isPausing: boolean;
  /** Confirms an action of the user. */
  confirm: (text: string) => void;
  onBack: () => void;
  signCritical: CriticalSigning;
  onSigned: () => void;
  onHistory: () => void;
  /** What concerns other exams. It waits in a corner. */
  children: ReactNode;
}

/** Without a centre there are no details, and a draft can still be written. */
const unknownCard = (exam: string): Card => ({exam, state: '', urgency: 'p2', flags: [], images: 0});

/** A reading that has moved from a local room keeps its text, even if the exam now has another number. */
function draftExamOf(opened: Opened, details: Exam | null) {
  return details?.local_exam && localStartOf(details.timeline) >= 0 ? details.local_exam : opened.exam;
}

export function Reading(props: ReadingProps) {
  const {link, opened, isAssigned, confirm} = props;
  const [details, again] = useExam(link, opened.exam);
  usePolling(again);
  useFollowingViewer(opened.exam, useViewerUrl(details));
  const [seenIndex, setSeenIndex] = useState(0);
  const change = details && imageChange(details.timeline, seenIndex);
  const markSeen = () => change && setSeenIndex(change.index);
  useAlarm(needsAck(details) ? tr('reader_change_alarm') : '', 'once', opened.exam, opened);
  useAlarm(change ? tr('reader_images_alarm') : '', 'once', opened.exam, opened);
  const known = details ?? opened.card;
  const exam = known ?? unknownCard(opened.exam);
  const [parent, parentAgain] = useExam(link, exam.parent ?? '');
  usePolling(parentAgain);
  const isSubmitted = !!details?.submitted && details.reader === props.me.name;
  const onDone = (text: string) => {
    confirm(text);
    again();
  };
  const [host, dialog] = useReaderHost(link, opened.exam, onDone, opened.epoch);
  const title = tr('exam_request', opened.exam);
  return (
    <div className="workplace" data-exam={opened.exam} data-region={isAssigned ? 'reading' : 'late'}>
      {known && (
        <PatientBanner exam={exam}>
          {isAssigned && <Deadline exam={exam} link={link} />}
          <OpenImages exam={details} hint="I" onOpen={markSeen} />
        </PatientBanner>
      )}
      <div className="workplace-columns">
        <section className="panel request" aria-label={title} tabIndex={0}>
          <h2>{title}</h2>
          <EscapedViewer exam={opened.exam} />
          {isSubmitted ? (
            <p className="callout calm">{tr('reader_submitted_how')}</p>
          ) : (
            <Reservation link={link} details={details} isAssigned={isAssigned} />
          )}
          {isAssigned && <Returned exam={details} />}
          {known && !exam.parent && <PreliminaryWarning exam={exam} link={link} />}
          {details && isAssigned && <FurtherReadingWarning exam={details} link={link} />}
          {exam.flags.includes('undelivered') && (
            <p className="callout" role="alert">
              {tr('reader_undelivered')}
            </p>
          )}
          {details && <CriticalLine exam={parent?.critical_result ? parent : details} />}
          {details && <InjectionWarning row={details} />}
          {details && isAssigned && <Overdue host={host} exam={details} />}
          {change && <ImagesChanged exam={details} change={change} onSeen={markSeen} />}
          <LateResult exam={details} link={link} onDone={again} />
          <UnconfirmedSide exam={details} link={link} onDone={again} />
          <AckChange exam={known} link={link} onDone={again} />
          {details && <OutdatedReport exam={details} link={link} onDone={again} />}
          {details && isAssigned && <CancelRequest host={host} exam={details} />}
          {details && <NewAnswers exam={details} link={link} onDone={again} />}
          <Question exam={details} />
          {details?.under_review && (
            <div className="part" data-region="under-review">
              <h2>{tr('under_review')}</h2>
              <ReportTexts reports={details.under_review} />
            </div>
          )}
          <div className="standing row">
            <Flags exam={exam} />
          </div>
          {known ? <ExamFacts exam={exam} hasBanner /> : <p className="soft">{tr('loading')}</p>}
          {details && (
            <Colleagues link={link} parent={parent} exam={details} isAssigned={isAssigned} again={again} />
          )}
        </section>
        <Editor
          me={props.me}
          exam={exam}
          details={details}
          draftExam={draftExamOf(opened, details)}
          epoch={opened.epoch}
          link={link}
          phrases={props.phrases}
          isLate={!isAssigned && !isSubmitted}
          isAsked={props.isAsked}
          hasImageChange={!!change}
          confirm={confirm}
          signCritical={props.signCritical}
          onSigned={props.onSigned}
        />
        <div className="panel file">
          {details && <ReaderTabs exam={details} link={link} me={props.me} again={again} />}
          <div className="elsewhere">{props.children}</div>
        </div>
      </div>
      <div className="workplace-steps row">
        {!isAssigned && <Button label={tr('back')} icon="left" isSmall onClick={props.onBack} />}
        <Steps host={host} exam={details} isAssigned={isAssigned} isPausing={props.isPausing} />
        {dialog}
        <div className="page-actions">
          {isAssigned && <Reserved link={link} />}
          <Button
            label={tr('history_title')}
            icon="document"
            kind="quiet"
            isSmall
            onClick={props.onHistory}
          />
        </div>
      </div>
    </div>
  );
}

/** It makes no sound, which would interrupt the reading that is late. */
function Overdue({host, exam}: {host: ActionHost; exam: Exam}) {
  const causes = causesOf(exam).filter(({task}) => !task);
  if (causes.length + deferralsOf(exam).length === 0) return null;
  return (
    <div className="callout calm" data-region="overdue">
      {causes.map((cause) => (
        <CauseLine key={cause.name} cause={cause} now={host.link.now()} />
      ))}
      <Deferrals row={exam} />
      <DeferButton host={host} row={exam} causes={causes} />
    </div>
  );
}

function ReaderTabs({exam, link, me, again}: {exam: Exam; link: Link; me: Me; again: () => void}) {
  const priors = usePriorsTab(exam, link);
  return (
    <FileTabs
      exam={exam}
      link={link}
      again={again}
      priors={exam.archived ? undefined : priors}
      viewer={me.name}
    />
  );
}

function useIsHeld(link: Link) {
  useTicks();
  return link.state.heldUntil > performance.now();
}

function Reserved({link}: {link: Link}) {
  return useIsHeld(link) ? <small>{tr('yours')}</small> : null;
}

/** Warns when another reader has the exam, or may get it. */
function Reservation({link, details, isAssigned}: {link: Link; details: Exam | null; isAssigned: boolean}) {
  const isHeld = useIsHeld(link);
  if (isAssigned) return isHeld ? null : <p className="callout">{tr('not_yours')}</p>;
  return (
    <p className="callout" role="alert">
      {tr('reader_not_assigned', details ? tr(`state_${details.state}`) : '…')}
    </p>
  );
}

function EscapedViewer({exam}: {exam: string}) {
  const {escaped, dismiss} = useOtherViewed(exam);
  if (!escaped) return null;
  return (
    <div className="callout alert" role="alert" data-region="other-viewer">
      <p className="bad">{tr('viewer_other', escaped)}</p>
      <Button label={tr('viewer_closed')} isSmall onClick={dismiss} />
    </div>
  );
}

/** A viewer that is already open shows neither a late series nor a deletion. */
function ImagesChanged({exam, change, onSeen}: {exam: Exam | null; change: ImageChange; onSeen: () => void}) {
  return (
    <div className="callout alert" role="alert" data-region="images-changed">
      {change.hasRemoved && <p className="bad">{tr('reader_images_removed', clock(change.at))}</p>}
      {change.hasAdded && (
        <p className="bad">{tr('reader_images_added', clock(change.at), exam?.images ?? 0)}</p>
      )}
      <p>{tr('reader_images_reload_how')}</p>
      <div className="actions">
        <OpenImages exam={exam} label={tr('reader_images_reload')} isSmall onOpen={onSeen} />
        <Button label={tr('reader_images_seen')} isSmall onClick={onSeen} />
      </div>
    </div>
  );
}

interface ColleaguesProps {
  link: Link;
  exam: Exam;
  parent: Exam | null;
  isAssigned: boolean;
  again: () => void;
}

/** What others have written or said of this exam, and of its parent. */
function Colleagues({link, exam, parent, isAssigned, again}: ColleaguesProps) {
  const hasNotes = parent?.notes?.some((note) => ['UrgencySet', 'ResultTold'].includes(note.event));
  return (
    <>
      {exam.reports.length > 0 && (
        <div className="part" data-region="earlier">
          <h2>{tr('reader_earlier')}</h2>
          <Texts exam={exam} link={link} onDone={again} isReadOnly={!isAssigned} />
        </div>
      )}
      {parent && (parent.reports.length > 0 || hasNotes) && (
        <div className="part" data-exam={parent.exam}>
          <h2>{tr('reader_original', parent.exam)}</h2>
          <dl>
            <NoteLines notes={parent.notes} event="UrgencySet" label={tr('exam_urgency_reason')} />
            <NoteLines notes={parent.notes} event="ResultTold" label={tr('exam_phoned')} />
          </dl>
          <Texts exam={parent} link={link} onDone={again} isReadOnly />
        </div>
      )}
      <Instructions link={link} exam={exam} onDone={again} />
      <Opinions exam={exam} link={link} />
      <ExamNotes exam={exam} without={[...highlightedNotes, 'ReadAsked']} />
    </>
  );
}
