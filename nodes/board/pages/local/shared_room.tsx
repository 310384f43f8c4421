// The shared room as the centre last knew it, read-only. An exam can be taken into the local room.

import {useEffect, useMemo, useState} from 'react';

import {href} from '../common/address';
import {placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useLinkState, usePolling, useTicks} from '../common/queries';
import type {SectionProps} from '../common/screen';
import {isOneOf} from '../common/states';
import {durationText, dayAndTime} from '../common/time';
import type {Exam, Row} from '../common/types';
import {Button, LinkButton} from '../design/controls';
import {Badge, Empty, PageHeader, Panel} from '../design/layout';
import {Table, type Column} from '../design/table';
import {Urgency} from '../exam/context';
import {DetailLoader} from '../exam/detail_loader';
import {AskReason, ExamDialog} from '../exam/dialog';
import {Side} from '../exam/facts';
import {CutNote, isFinished, useExamList} from '../exam/lists';
import {examName} from '../exam/wording';
import {ExamLink, PatientCell} from '../worklist/columns';
import {ReadHereButton} from './before_cut';
import {worksAlone} from './mode';
import {StoredMessages} from './stored_changes';

type SharedExam = Row & Partial<Exam>;

/** Each exam whose patient is shown costs a query and an audit line. */
const namedCount = 50;

export function NotAlone({role}: {role: string}) {
  return (
    <Empty icon="check" title={tr('local_not_alone')}>
      <a href={href(role)}>{tr('shell_return')}</a>
    </Empty>
  );
}

/** Adds patient, region and side to the first rows, as far as the user may see them. */
function useDetails(link: Link, rows: Row[], reason: string): SharedExam[] {
  const [details, setDetails] = useState<Record<string, Exam>>({});
  const loader = useMemo(
    () => new DetailLoader(link.role, (exam) => setDetails((all) => ({...all, [exam.exam]: exam})), reason),
    [link, reason],
  );
  useEffect(() => {
    const mayOpen = (row: Row) => !row.withheld || (row.withheld === 'reason_required' && !!reason);
    const missing = rows.slice(0, namedCount).filter((row) => mayOpen(row) && !details[row.exam]);
    missing.forEach((row) => loader.loadUnlessRecent(row.exam));
  }, [rows, loader]);
  return rows.map((row) => {
    if (!details[row.exam]) return row;
    const {sealed, region, side, procedure} = details[row.exam];
    const opened = row.withheld && {region, side, procedure, withheld: undefined};
    return {...row, sealed, ...opened};
  });
}

interface RowActions {
  link: Link;
  show: (row: Row) => void;
  onTaken: () => void;
  /** Local exams by the number of the shared exam that they copy. */
  copies: Map<string | undefined, string>;
  user: string;
}

function TakeCell({row, link, onTaken, copies, user}: RowActions & {row: SharedExam}) {
  const copy = copies.get(row.exam);
  if (copy) {
    return (
      <>
        {tr('local_copied')} <ExamLink exam={copy} />
      </>
    );
  }
  const isOwnReading = row.reader === user && isOneOf(row.state, ['READING', 'PRELIMINARY']);
  return isOwnReading ? null : <ReadHereButton link={link} exam={row} onTaken={onTaken} />;
}

function columns(actions: RowActions): Column<SharedExam>[] {
  return [
    {title: tr('worklist_urgency'), from: 'tablet', cell: (row) => <Urgency value={row.urgency} />},
    {
      title: tr('worklist_patient'),
      cell: (row) => (
        <PatientCell
          sealed={row.sealed}
          fallback={row.withheld ? tr('local_hidden') : row.exam}
          onOpen={() => actions.show(row)}
        />
      ),
    },
    {
      title: tr('worklist_exam'),
      cell: (row) => (
        <>
          {examName(row)} <Side exam={row} />
          <small className="number">{[row.exam, row.placer_order].filter(Boolean).join(' · ')}</small>
        </>
      ),
    },
    {title: tr('worklist_place'), from: 'tablet', cell: (row) => placeName(row.establishment)},
    {
      title: tr('worklist_status'),
      cell: (row) => (
        <>
          {tr(`state_${row.state}`)}
          <small>{row.reader}</small>
          <StoredMessages exam={row} />
          {row.flags.includes('cancel_asked') && <Badge tone="warn">{tr('flag_cancel_asked')}</Badge>}
        </>
      ),
    },
    {title: tr('worklist_time'), from: 'laptop', isNumeric: true, cell: (row) => dayAndTime(row.received_at)},
    {title: tr('worklist_actions'), isTitleHidden: true, cell: (row) => <TakeCell row={row} {...actions} />},
  ];
}

function ExamPanel({title, rows, actions}: {title: string; rows: SharedExam[]; actions: RowActions}) {
  return (
    <Panel title={title} count={rows.length} isFlush>
      <Table
        caption={title}
        columns={columns(actions)}
        rows={rows}
        keyOf={(row) => row.exam}
        examOf={(row) => row.exam}
        onOpen={actions.show}
      />
    </Panel>
  );
}

function SharedExams({me, link}: SectionProps) {
  useTicks();
  const {local, majority} = link.state;
  const [shown, show] = useState<Row | null>(null);
  const [reason, setReason] = useState('');
  const [isAskingReason, setIsAskingReason] = useState(false);
  const shared = useExamList(link, me.establishment || 'open', () => majority, 'shared');
  const here = useExamList(link, me.establishment || 'all', undefined, 'local');
  usePolling(here.reload); // a reader gets no event about other exams
  const copies = new Map(here.rows.map((row) => [row.shared_exam, row.exam]));
  const actions = {link, show, onTaken: here.reload, copies, user: me.name};
  const movedRows = useMemo(
    () => here.rows.filter((row) => row.flags.includes('moved') && !isFinished(row)),
    [here],
  );
  const sharedRows = useMemo(() => {
    // This centre's own hospitals may reach no other centre.
    const rank = (row: Row) => (isFinished(row) ? 2 : Number(row.origin_site !== local?.site));
    return [...shared.rows].sort((a, b) => rank(a) - rank(b));
  }, [shared]);
  const moved = useDetails(link, movedRows, reason);
  const rows = useDetails(link, sharedRows, reason);
  const needsReason = !reason && rows.some((row) => row.withheld === 'reason_required');
  const asOf = local?.shared_as_of ?? 0;
  return (
    <div className="local-shared" data-region="shared-room">
      <PageHeader title={tr('local_shared_title')}>
        {needsReason && <Button label={tr('local_show_patients')} onClick={() => setIsAskingReason(true)} />}
        <LinkButton label={tr('shell_return')} href={href(link.role)} />
      </PageHeader>
      <p className="callout">
        {majority
          ? tr('local_shared_live')
          : tr('local_shared_age', dayAndTime(asOf), durationText(link.now() - asOf))}
      </p>
      <CutNote lists={[shared]} />
      {moved.length > 0 && <ExamPanel title={tr('local_moved_exams')} rows={moved} actions={actions} />}
      {rows.length > 0 && <ExamPanel title={tr('local_shared_exams')} rows={rows} actions={actions} />}
      {rows.length === 0 && (
        <Empty icon="inbox" title={tr(shared.isLoaded ? 'local_shared_none' : 'list_unavailable')} />
      )}
      {shown && (
        <ExamDialog
          number={shown.exam}
          link={link}
          reason={reason || undefined}
          isReadOnly
          onClose={() => show(null)}
        />
      )}
      {isAskingReason && (
        <AskReason
          choices={[tr('local_reason_choosing')]}
          onReason={setReason}
          onClose={() => setIsAskingReason(false)}
        />
      )}
    </div>
  );
}

export function SharedRoom(props: SectionProps) {
  const isAlone = worksAlone(useLinkState(props.link));
  return isAlone ? <SharedExams {...props} /> : <NotAlone role={props.link.role} />;
}
