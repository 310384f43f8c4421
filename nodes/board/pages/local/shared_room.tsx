// The shared room as the centre last knew it, read-only. An exam can be taken into the local room.

import {useState} from 'react';

import {href} from '../common/address';
import {placeName, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useLinkState, usePolling, useTicks} from '../common/queries';
import {age, moment} from '../common/time';
import type {Row} from '../common/types';
import {Button} from '../design/controls';
import {Empty, PageHeader, Panel} from '../design/layout';
import {notify} from '../design/notices';
import {Table, type Column} from '../design/table';
import {AskText} from '../drafts/ask_text';
import {Urgency} from '../exam/context';
import {ExamDialog} from '../exam/dialog';
import {examText, Side} from '../exam/facts';
import {CutNote, isFinished, useExamList} from '../exam/lists';
import type {SectionProps} from '../shell/sections';
import {ExamLink} from '../worklist/columns';
import {worksAlone} from './mode';

const reasonBytes = 128;
const takingRoles = ['requester', 'technologist', 'regulator', 'assistant', 'reader', 'duty_head'];

const takeLabel = (row: Row) => tr(row.ready_at ? 'local_read_here' : 'local_continue_here');

export function NotAlone({role}: {role: string}) {
  return (
    <Empty icon="check" title={tr('local_not_alone')}>
      <a href={href(role)}>{tr('shell_return')}</a>
    </Empty>
  );
}

function ReadHereDialog({link, row, onClose}: {link: Link; row: Row; onClose: () => void}) {
  const take = async (reason: string) => {
    const {exam} = await command('read_here', link.role, {exam: row.exam, reason});
    notify({text: tr('local_read_here_done', row.exam, exam), exam, tone: 'good'});
  };
  return (
    <AskText
      title={`${takeLabel(row)} · ${row.exam}`}
      exam={row.exam}
      patient={[examText(row), placeName(row.establishment), row.placer_order].filter(Boolean).join(' · ')}
      text={tr('local_read_here_how')}
      label={tr('reason')}
      confirm={takeLabel(row)}
      choices={[tr('local_reason_urgent'), tr('local_reason_asked')]}
      maxBytes={reasonBytes}
      onConfirm={take}
      onClose={onClose}
    />
  );
}

interface RowActions {
  show: (row: Row) => void;
  /** Null: the role may not. */
  take: ((row: Row) => void) | null;
  /** Local exams by the number of the shared exam that they copy. */
  copies: Map<string | undefined, string>;
  user: string;
}

function TakeCell({row, take, copies, user}: RowActions & {row: Row}) {
  const copy = copies.get(row.exam);
  if (copy) {
    return (
      <>
        {tr('local_copied')} <ExamLink exam={copy} />
      </>
    );
  }
  const isOwnReading = row.reader === user && ['READING', 'PRELIMINARY'].includes(row.state);
  if (!take || row.parent || isFinished(row) || isOwnReading) return null;
  return <Button label={takeLabel(row)} isSmall onClick={() => take(row)} />;
}

function columns(actions: RowActions): Column<Row>[] {
  return [
    {title: tr('worklist_urgency'), from: 'tablet', cell: (row) => <Urgency value={row.urgency} />},
    {
      title: tr('worklist_exam'),
      cell: (row) => (
        <>
          <button type="button" className="row-opener" onClick={() => actions.show(row)}>
            {examText(row) || row.exam}
          </button>{' '}
          <Side exam={row} />
          <small className="number">{[row.exam, row.placer_order].filter(Boolean).join(' · ')}</small>
        </>
      ),
    },
    {title: tr('worklist_place'), from: 'tablet', cell: (row) => placeName(row.establishment)},
    {
      title: tr('worklist_status'),
      cell: (row) => (
        <>
          {tr('state_' + row.state)}
          <small>{row.reader}</small>
        </>
      ),
    },
    {title: tr('worklist_time'), from: 'laptop', isNumeric: true, cell: (row) => moment(row.received_at)},
    {title: tr('worklist_actions'), isTitleHidden: true, cell: (row) => <TakeCell row={row} {...actions} />},
  ];
}

function ExamPanel({title, rows, actions}: {title: string; rows: Row[]; actions: RowActions}) {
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
  const [taken, take] = useState<Row | null>(null);
  const shared = useExamList(link, me.establishment || 'open', () => majority, 'shared');
  const here = useExamList(link, me.establishment || 'open', undefined, 'local');
  usePolling(here.reload); // a reader gets no event about other exams
  const copies = new Map(here.rows.map((row) => [row.shared_exam, row.exam]));
  const actions = {show, take: takingRoles.includes(link.role) ? take : null, copies, user: me.name};
  const moved = here.rows.filter((row) => row.flags.includes('moved') && !isFinished(row));
  const rows = [...shared.rows].sort((a, b) => Number(isFinished(a)) - Number(isFinished(b)));
  const closeTaken = () => {
    take(null);
    here.reload();
  };
  const asOf = local?.shared_as_of ?? 0;
  return (
    <div className="local-shared" data-region="shared-room">
      <PageHeader title={tr('local_shared_title')}>
        <a className="button plain" href={href(link.role)}>
          {tr('shell_return')}
        </a>
      </PageHeader>
      <p className="callout">
        {majority ? tr('local_shared_live') : tr('local_shared_age', moment(asOf), age(link.now() - asOf))}
      </p>
      <CutNote lists={[shared]} />
      {moved.length > 0 && <ExamPanel title={tr('local_moved_exams')} rows={moved} actions={actions} />}
      {rows.length > 0 && <ExamPanel title={tr('local_shared_exams')} rows={rows} actions={actions} />}
      {rows.length === 0 && (
        <Empty icon="inbox" title={tr(shared.isLoaded ? 'local_shared_none' : 'list_unavailable')} />
      )}
      {shown && <ExamDialog number={shown.exam} link={link} isReadOnly onClose={() => show(null)} />}
      {taken && <ReadHereDialog link={link} row={taken} onClose={closeTaken} />}
    </div>
  );
}

export function SharedRoom(props: SectionProps) {
  const isAlone = worksAlone(useLinkState(props.link));
  return isAlone ? <SharedExams {...props} /> : <NotAlone role={props.link.role} />;
}
