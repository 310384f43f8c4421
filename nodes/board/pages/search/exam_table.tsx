// The rows of the exam list. Each cell has a class of its own, by which search.css lays a row out on a phone.

import type {ReactNode} from 'react';

import {examHref} from '../common/address';
import type {SearchRow} from '../common/api_types';
import {hasText, modalityText, placeName, tr} from '../common/labels';
import {patientName, procedureText} from '../common/patient';
import {clock, dateText} from '../common/time';
import {Badge} from '../design/layout';
import {Table, type Column} from '../design/table';
import {examName, Side} from '../exam/facts';
import {StoredMessages} from '../local/stored_changes';
import {ExamLink} from '../worklist/columns';
import {birthText, stateText, stateTone, turnaroundText} from './cells';
import '../local/labels';

type Cell = (row: SearchRow) => ReactNode;

const date: Cell = ({exam, received_at}) => (
  <>
    <span className="number">
      {dateText(received_at)} <span className="soft">{clock(received_at)}</span>
    </span>
    <small>
      <ExamLink exam={exam} />
    </small>
  </>
);

const name: Cell = ({patient}) =>
  patient ? (
    <b>{patientName({patient}) || tr('unknown')}</b>
  ) : (
    <span className="soft">{tr('search_withheld')}</span>
  );

const birth: Cell = ({patient}) => (
  <span className="number">
    {birthText(patient?.birth_date)}
    {hasText('sex_' + patient?.sex) && <span className="soft">{' ' + tr('sex_' + patient?.sex)}</span>}
  </span>
);

const procedure: Cell = (row) => {
  const label = procedureText(row.procedure);
  const kind = row.side ? modalityText(row.modality) : examName(row); // the side takes the region's place
  const details = [label && kind, row.purpose && tr('purpose_' + row.purpose)].filter(Boolean);
  return (
    <>
      <span>{label || examName(row)}</span>
      <small>
        <Side exam={row} /> {details.join(' · ')}
      </small>
      <StoredMessages exam={row} />
    </>
  );
};

const urgency: Cell = (row) => (
  <span className={'urgency ' + row.urgency} title={tr('urgency_' + row.urgency)}>
    <b>{row.urgency.toUpperCase()}</b>
  </span>
);

function State({row, isAlone}: {row: SearchRow; isAlone: boolean}) {
  if (row.local === 'preliminary' && row.signed_at)
    return <Badge tone="warn">{tr('report_preliminary')}</Badge>;
  return (
    <>
      <Badge tone={stateTone(row.state)}>{stateText(row.state)}</Badge>
      {isAlone && !row.local && !row.archived && <small className="warn">{tr('local_before_cut')}</small>}
    </>
  );
}

const turnaround: Cell = ({turnaround_ms, late}) => (
  <>
    <span>{turnaroundText(turnaround_ms)}</span>
    {late && <small className="bad">{tr('search_late')}</small>}
  </>
);

function column(sortKey: string, cell: Cell, more?: Partial<Column<SearchRow>>): Column<SearchRow> {
  return {
    title: tr('search_column_' + sortKey),
    sortKey,
    cell: (row) => <div className={'found-' + sortKey}>{cell(row)}</div>,
    ...more,
  };
}

function columnsOf(seesPatients: boolean, isAlone: boolean): Column<SearchRow>[] {
  const ofPatient = [
    column('patient', name),
    column('birth_date', birth),
    column('patient_number', ({patient}) => patient?.number, {from: 'tablet'}),
  ];
  return [
    column('received_at', date),
    ...(seesPatients ? ofPatient : []),
    column('procedure', procedure, seesPatients ? {} : {sortKey: 'modality'}),
    column('urgency', urgency),
    column('state', (row) => <State row={row} isAlone={isAlone} />),
    column('hospital', (row) => placeName(row.establishment), {from: 'tablet'}),
    column('reader', (row) => row.reader, {from: 'laptop'}),
    column('turnaround', turnaround, {from: 'tablet', isNumeric: true}),
    column('accession', (row) => row.accession, {from: 'laptop'}),
  ];
}

interface ExamTableProps {
  rows: SearchRow[];
  seesPatients: boolean;
  /** The rows that are not the local room's are outdated. */
  isAlone: boolean;
  sort: string;
  onSort: (sort: string) => void;
}

export function ExamTable({rows, seesPatients, isAlone, sort, onSort}: ExamTableProps) {
  return (
    <div className="found-list" data-region="found">
      <Table
        caption={tr('search_results')}
        columns={columnsOf(seesPatients, isAlone)}
        rows={rows}
        keyOf={(row) => row.exam}
        hrefOf={(row) => examHref(row.exam)}
        sort={sort}
        onSort={onSort}
      />
    </div>
  );
}
