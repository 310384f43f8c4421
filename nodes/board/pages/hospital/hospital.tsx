// The requester's screen: items that need action, exams in progress and reports.

import '../worklist/worklist.css';
import './hospital.css';
import './labels';

import {useEffect, useState} from 'react';

import {href} from '../common/address';
import {useKeys} from '../common/keys';
import {placeName, tr} from '../common/labels';
import {type Link} from '../common/link';
import {useTicks} from '../common/queries';
import type {ScreenProps} from '../common/screen';
import {clock, durationText, dayAndTime} from '../common/time';
import {Button} from '../design/controls';
import {Badge, Empty, Panel} from '../design/layout';
import {Notices} from '../design/notices';
import {ReportWarnings, ReportLabel} from '../exam/brief';
import {countUnfinished, CutNote, isFinished, type ExamList} from '../exam/lists';
import {ReportPdfButtons} from '../exam/pdf';
import {progressText} from '../exam/progress';
import {BeforeCutBadge} from '../local/before_cut';
import {UnreadBadge} from '../messages/thread';
import {PendingList} from '../shell/outage';
import {CriticalLine} from '../waits/critical_line';
import {ackReport} from '../waits/instructions';
import {HospitalDelay} from '../waits/lines';
import {column} from '../worklist/columns';
import {Confirmation, useConfirmation} from '../worklist/confirmation';
import {folded, joined} from '../worklist/text';
import {ExamRecord, useOpenedExam} from './actions';
import {AlarmBar, useAlarmSound, type Alarm} from './alarm';
import {ExamTable, OnCallPhone, useOnCallPhone} from './columns';
import {CutCard, useCutResults} from './cut_results';
import {
  isSigned,
  isWithdrawn,
  lastReport,
  nameOf,
  reportsOf,
  since,
  supersededReport,
  vitalRequestState,
  type HospitalExam,
} from './exam_state';
import {instructionAlarms, InstructionCards} from './instructions';
import {LockedNews} from './locked_news';
import {NeedCards, SecondQuestion} from './need_cards';
import {needsOf, reportKey, type IsSeen, type Need} from './needs';
import {RequestForm} from './request';
import {useParkedRequests, useRequestDraft} from './request_drafts';
import {useSeen} from './seen';
import {Technologist} from './technologist';
import {useExams, useSelectedExam} from './use_exams';

interface TableProps {
  exams: HospitalExam[];
  onOpen: (exam: HospitalExam) => void;
}

function Progress({exam, now, phone}: {exam: HospitalExam; now: number; phone: string}) {
  const vitalRequest = vitalRequestState(exam);
  return (
    <>
      {progressText(exam)} <UnreadBadge row={exam} /> <BeforeCutBadge exam={exam} />
      <small>
        {joined(
          exam.state === 'READING' && exam.reader,
          tr('lasting', durationText(now - Date.parse(since(exam)))),
        )}
      </small>
      <HospitalDelay row={exam} now={now} />
      {vitalRequest === 'pending' && <p className="warn">{tr('hospital_raised_p0', phone)}</p>}
      {vitalRequest === 'declined' && (
        <p className="warn">{tr('hospital_p0_declined', exam.urgency.toUpperCase())}</p>
      )}
      <CriticalLine exam={exam} isNamed={false} hasPhone={false} isFolded />
      <SecondQuestion exam={exam} />
    </>
  );
}

function Deadline({exam: {deadline_at}, now}: {exam: HospitalExam; now: number}) {
  if (!deadline_at) return <span className="soft">–</span>;
  if (Date.parse(deadline_at) >= now) return <>{tr('hospital_until', clock(deadline_at))}</>;
  return <Badge tone="warn">{tr('hospital_late', clock(deadline_at))}</Badge>;
}

function InProgress(props: TableProps & {link: Link; list: ExamList; phone: string}) {
  const {link, list, phone, onOpen} = props;
  useTicks(10000);
  const now = link.now();
  const exams = props.exams.filter((exam) => !isFinished(exam));
  const title = tr('hospital_under_way');
  const columns = [
    column<HospitalExam>('status', (exam) => <Progress exam={exam} now={now} phone={phone} />),
    column<HospitalExam>('time', (exam) => <Deadline exam={exam} now={now} />, tr('hospital_expected')),
  ];
  return (
    <Panel
      title={title}
      count={list.isCut ? countUnfinished(list) : exams.length}
      region="in-progress"
      isFlush>
      {exams.length > 0 ? (
        <ExamTable caption={title} exams={exams} columns={columns} onOpen={onOpen} />
      ) : (
        <Empty title={tr('hospital_none_under_way')} hint={tr('hospital_none_under_way_how')} />
      )}
    </Panel>
  );
}

function ReportStatus({exam, isNew}: {exam: HospitalExam; isNew: boolean}) {
  const report = lastReport(exam);
  const versions = reportsOf(exam).length;
  const isGone = isWithdrawn(exam);
  return (
    <div className="hospital-report-status">
      <div>
        {isGone ? (
          <Badge tone="bad">{tr('report_withdrawal')}</Badge>
        ) : (
          report && <ReportLabel report={report} />
        )}{' '}
        {supersededReport(exam) && <Badge tone="warn">{tr('hospital_supersedes')}</Badge>}{' '}
        {isNew && !isGone && (
          <Badge tone={exam.critical_result ? 'bad' : 'good'}>{tr('hospital_unread')}</Badge>
        )}{' '}
        <UnreadBadge row={exam} />
        <small>{joined(report?.author, versions > 1 && tr('hospital_version', versions))}</small>
        <CriticalLine exam={exam} isNamed={false} hasPhone={false} isFolded />
        <ReportWarnings report={report} />
        <SecondQuestion exam={exam} />
      </div>
      {report && !isGone && <ReportPdfButtons exam={exam.exam} isCompact onOpen={() => ackReport(exam)} />}
    </div>
  );
}

const signedAt = (exam: HospitalExam) => lastReport(exam)?.at ?? since(exam);

function reportColumns(isNew: (exam: HospitalExam) => boolean) {
  const status = (exam: HospitalExam) => <ReportStatus exam={exam} isNew={isNew(exam)} />;
  return [
    column('status', status, tr('hospital_report')),
    column<HospitalExam>('time', (exam) => dayAndTime(signedAt(exam)), tr('hospital_signed')),
  ];
}

/** The reports that the user has not opened yet. */
function NewReports({exams, onOpen, onAllSeen}: TableProps & {onAllSeen: () => void}) {
  if (exams.length === 0) return null;
  const title = tr('hospital_need_report');
  const allSeen = exams.length > 1 && (
    <Button label={tr('notices_dismiss_all')} kind="quiet" icon="check" isSmall onClick={onAllSeen} />
  );
  return (
    <Panel title={title} count={exams.length} actions={allSeen} region="new-reports" isFlush>
      <ExamTable
        caption={title}
        exams={exams}
        columns={reportColumns(() => true)}
        firstCount={5}
        onOpen={onOpen}
      />
    </Panel>
  );
}

const filterFromCount = 8;

/** @param props listed: the new reports, which have their own table. Only a search repeats them. */
function Reports({exams, listed, isSeen, onOpen}: TableProps & {listed: HospitalExam[]; isSeen: IsSeen}) {
  const [filter, setFilter] = useState('');
  const signed = exams.filter(isSigned).sort((a, b) => signedAt(b).localeCompare(signedAt(a)));
  const shown = signed.filter((exam) =>
    filter ? folded(`${nameOf(exam)} ${exam.exam}`).includes(folded(filter.trim())) : !listed.includes(exam),
  );
  const title = tr('reports');
  const columns = reportColumns((exam) => !!reportKey(exam) && !isSeen(reportKey(exam)));
  const search = (signed.length > filterFromCount || filter) && (
    <input
      type="search"
      aria-label={tr('hospital_find')}
      placeholder={tr('hospital_find')}
      value={filter}
      onChange={(event) => setFilter(event.target.value)}
    />
  );
  return (
    <Panel title={title} count={shown.length} actions={search} region="all-reports" isFlush>
      {shown.length > 0 && (
        <ExamTable caption={title} exams={shown} columns={columns} firstCount={20} onOpen={onOpen} />
      )}
      <p className="panel-note hospital-older">
        {shown.length === 0 && tr(filter ? 'hospital_no_match' : 'hospital_no_reports')}{' '}
        <a href={href('exams')}>{tr('hospital_older')}</a>
      </p>
    </Panel>
  );
}

export function Hospital(props: ScreenProps) {
  return props.link.role === 'technologist' ? <Technologist {...props} /> : <Requester {...props} />;
}

/** @param openedAt Reports from before the page was opened do not chime. */
function alarmsOf({kind, key, exam, isNoted}: Need, openedAt: number): Alarm[] {
  const isArrival = kind === 'report' || kind === 'second';
  if (isNoted || (isArrival && Date.parse(since(exam)) < openedAt)) return [];
  const title = tr(`hospital_need_${kind}`);
  const isOnce = exam.alert === 'chime' && kind !== 'outdated';
  return [{key, title, exam: exam.exam, patient: nameOf(exam), isVital: exam.alert === 'alarm', isOnce}];
}

function cutAlarmOf({kind, key, exam}: Need): Alarm {
  const isVital = kind === 'critical' || kind === 'withdrawn';
  return {
    key,
    title: tr(`hospital_need_${kind}`),
    exam: exam.exam,
    patient: nameOf(exam),
    isVital,
    isOnce: kind === 'report',
  };
}

function canAddTo(exam: HospitalExam) {
  return !isFinished(exam) && !exam.isBeforeCut && !exam.parent && !!exam.sealed;
}

function focusFirstNeed() {
  const selector = '.hospital-need :is(input, button), [data-region=new-reports] .row-opener';
  document.querySelector<HTMLElement>(selector)?.focus();
}

function Requester({me, link}: ScreenProps) {
  const [exams, list] = useExams(link, me.establishment);
  const [isSeen, markSeen] = useSeen();
  const [opened, open] = useOpenedExam(link, exams, list);
  const [confirmation, confirm] = useConfirmation();
  const [isRequesting, setIsRequesting] = useState(false);
  const [addedTo, setAddedTo] = useSelectedExam(exams);
  const hasForm = isRequesting || !!addedTo;
  const draft = useRequestDraft();
  const parked = useParkedRequests();
  const phone = useOnCallPhone(me.site);
  const [pageOpenedAt] = useState(link.now());
  const needs = needsOf(exams, isSeen, me.name);
  const newReports = needs.filter((need) => need.kind === 'report').map((need) => need.exam);
  const cutResults = useCutResults(link, exams, needs, isSeen);
  const alarms = useAlarmSound([
    ...cutResults.filter((one) => !one.isNoted).map(cutAlarmOf),
    ...needs.flatMap((need) => alarmsOf(need, pageOpenedAt)),
    ...exams.flatMap((exam) => instructionAlarms(exam, link.role)),
  ]);
  const markRead = (key: string) => {
    markSeen(key);
    needs.filter((one) => [one.key, reportKey(one.exam)].includes(key)).forEach((one) => ackReport(one.exam));
  };
  const openForm = () => setIsRequesting(true);
  const closeForm = () => {
    setIsRequesting(false);
    setAddedTo(null);
  };
  useKeys([
    {key: 'n', label: tr('hospital_new'), run: openForm},
    {key: 'a', label: tr('hospital_go'), run: focusFirstNeed},
    {key: 's', label: tr('hospital_heard'), run: alarms.silence},
  ]);
  useEffect(() => {
    // A reload opens the request that was being written.
    if (draft.isLoaded && draft.value.id && document.activeElement === document.body) openForm();
  }, [draft.isLoaded]);
  useEffect(() => {
    // The report that is on screen when the details arrive counts as read; a later one does not.
    if (opened) markSeen(reportKey(opened));
  }, [opened?.timeline && opened.exam]);

  const [draftExam, setDraftExam] = useState('');
  const addTo = (exam: HospitalExam) => {
    setDraftExam(exam.local_exam || exam.exam);
    open(null);
    setAddedTo(exam);
  };
  return (
    <>
      <AlarmBar {...alarms} />
      <LockedNews link={link} exams={exams} />
      <div className="toolbar">
        <h2>{placeName(me.establishment)}</h2>
        {!hasForm && (
          <Button label={tr('hospital_new')} hint="n" kind="main" icon="plus" onClick={openForm} />
        )}
        {!hasForm && draft.value.id && (
          <span className="warn">{tr('hospital_draft', draft.value.name || tr('unknown'))}</span>
        )}
        <Notices count={1} />
        <OnCallPhone phone={phone} />
      </div>
      {parked.forms.length > 0 && (
        <div className="toolbar" data-region="parked">
          {parked.forms.map((form) => (
            <Button
              key={form.id}
              label={tr('hospital_parked', form.name || tr('unknown'))}
              isSmall
              onClick={() => {
                parked.resume(form);
                setAddedTo(null);
                openForm();
              }}
            />
          ))}
        </div>
      )}
      {hasForm && (
        <RequestForm
          key={addedTo && draftExam}
          draftExam={addedTo ? draftExam : undefined}
          hospital={me.establishment}
          exams={exams}
          addedTo={addedTo}
          onSent={confirm}
          onClose={closeForm}
        />
      )}
      <NeedCards
        link={link}
        needs={needs.filter((need) => need.kind !== 'report')}
        phone={phone}
        onSeen={markRead}
        onOpen={open}>
        {cutResults.map((result) => (
          <CutCard key={result.key} link={link} result={result} onSeen={markSeen} />
        ))}
      </NeedCards>
      <InstructionCards link={link} exams={exams} onOpen={open} />
      <CutNote lists={[list]} />
      {list.isLoaded ? (
        <div className="stack hospital-list">
          <NewReports
            exams={newReports}
            onOpen={open}
            onAllSeen={() => markSeen(...newReports.map(reportKey))}
          />
          <InProgress link={link} exams={exams} list={list} phone={phone} onOpen={open} />
          <Reports exams={exams} listed={newReports} isSeen={isSeen} onOpen={open} />
        </div>
      ) : (
        <PendingList link={link} />
      )}
      <Confirmation text={confirmation} />
      {opened && (
        <ExamRecord
          key={opened.exam}
          link={link}
          exam={opened}
          phone={phone}
          onConfirmed={confirm}
          onClose={() => open(null)}
          onAdd={canAddTo(opened) ? () => addTo(opened) : undefined}
        />
      )}
    </>
  );
}
