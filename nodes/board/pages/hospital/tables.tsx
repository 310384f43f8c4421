// The requester's tables: new reports, exams in progress, and all reports.

import {useState} from 'react';

import {href} from '../common/address';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {useTicks} from '../common/queries';
import {clock, moment} from '../common/time';
import {Button} from '../design/controls';
import {Badge, Empty, Panel} from '../design/layout';
import {MissedChange, ReportLabel} from '../exam/brief';
import {countUnfinished, type ExamList} from '../exam/lists';
import {ReportPdfButtons} from '../exam/pdf';
import {durationText} from '../exam/progress';
import {BeforeCutBadge} from '../local/before_cut';
import {UnreadBadge} from '../messages/thread';
import {column} from '../worklist/columns';
import {folded, joined} from '../worklist/text';
import {ExamTable} from './columns';
import {
  isOver,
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
import {SecondQuestion} from './need_cards';
import {reportKey, type IsSeen} from './needs';

interface TableProps {
  exams: HospitalExam[];
  onOpen: (exam: HospitalExam) => void;
}

function Progress({exam, now, phone}: {exam: HospitalExam; now: number; phone: string}) {
  const vitalRequest = vitalRequestState(exam);
  return (
    <>
      {tr('progress_' + exam.state)} <UnreadBadge row={exam} /> <BeforeCutBadge exam={exam} />
      <small>
        {joined(
          exam.state === 'READING' && exam.reader,
          tr('hospital_since', durationText(now - Date.parse(since(exam)))),
        )}
      </small>
      {vitalRequest === 'pending' && <p className="warn">{tr('hospital_raised_p0', phone)}</p>}
      {vitalRequest === 'declined' && (
        <p className="warn">{tr('hospital_p0_declined', exam.urgency.toUpperCase())}</p>
      )}
      <SecondQuestion exam={exam} />
    </>
  );
}

function Deadline({exam: {deadline_at}, now}: {exam: HospitalExam; now: number}) {
  if (!deadline_at) return <span className="soft">–</span>;
  if (Date.parse(deadline_at) >= now) return <>{tr('hospital_until', clock(deadline_at))}</>;
  return <Badge tone="warn">{tr('hospital_late', clock(deadline_at))}</Badge>;
}

export function InProgress(props: TableProps & {link: Link; list: ExamList; phone: string}) {
  const {link, list, phone, onOpen} = props;
  useTicks(10000);
  const now = link.now();
  const exams = props.exams.filter((exam) => !isOver(exam));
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
        <Empty title={tr('hospital_none_under_way')}>
          <p>{tr('hospital_none_under_way_how')}</p>
        </Empty>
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
        {isNew && !isGone && <Badge tone="good">{tr('hospital_unread')}</Badge>} <UnreadBadge row={exam} />
        <small>{joined(report?.author, versions > 1 && tr('hospital_version', versions))}</small>
        <MissedChange report={report} />
        <SecondQuestion exam={exam} />
      </div>
      {report && !isGone && <ReportPdfButtons exam={exam.exam} isCompact />}
    </div>
  );
}

const signedAt = (exam: HospitalExam) => lastReport(exam)?.at ?? since(exam);

function reportColumns(isNew: (exam: HospitalExam) => boolean) {
  return [
    column<HospitalExam>(
      'status',
      (exam) => <ReportStatus exam={exam} isNew={isNew(exam)} />,
      tr('hospital_report'),
    ),
    column<HospitalExam>('time', (exam) => moment(signedAt(exam)), tr('hospital_signed')),
  ];
}

/** The reports that the user has not opened yet. */
export function NewReports({exams, onOpen, onAllSeen}: TableProps & {onAllSeen: () => void}) {
  if (exams.length === 0) return null;
  const title = tr('hospital_need_report');
  const allSeen = exams.length > 1 && (
    <Button label={tr('hospital_all_seen')} kind="quiet" icon="check" isSmall onClick={onAllSeen} />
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

export function Reports({exams, isSeen, onOpen}: TableProps & {isSeen: IsSeen}) {
  const [filter, setFilter] = useState('');
  const signed = exams.filter(isSigned).sort((a, b) => signedAt(b).localeCompare(signedAt(a)));
  const shown = signed.filter((exam) =>
    folded(`${nameOf(exam)} ${exam.exam}`).includes(folded(filter.trim())),
  );
  const title = tr('hospital_reports');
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
