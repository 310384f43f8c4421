// The reader's own reads, open or closed, and the counts of the current shift.

import {useState} from 'react';

import {href} from '../common/address';
import type {SearchRow} from '../common/api_types';
import {addTexts, placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {useLinkState, useMessages, usePolling} from '../common/queries';
import {durationText, dayAndTime} from '../common/time';
import type {Me} from '../common/types';
import {Button} from '../design/controls';
import {Empty, Panel, Stat} from '../design/layout';
import {numeric, Table, type Column} from '../design/table';
import {Urgency} from '../exam/context';
import {examText} from '../exam/facts';
import {ReportPdfButtons} from '../exam/pdf';
import type {Show} from './lists';
import {useSearch} from './search';
import {shiftCounts} from './shift';

const texts = addTexts({
  history_title: ['Mes lectures', 'My reads'],
  history_shift: ['Ma garde', 'My shift'],
  history_count: ['Signés pendant cette garde', 'Signed in this shift'],
  history_urgent: ['Dont P0 et P1', 'Of which P0 and P1'],
  history_median: ['Délai médian', 'Median turnaround'],
  history_median_how: ['de la première image à la signature', 'from the first image to signature'],
  history_signed: ['Signé', 'Signed'],
  history_report: ['PDF', 'PDF'],
  history_none: ['Vos comptes rendus signés apparaîtront ici.', 'Your signed reports will appear here.'],
  history_failed: [
    'Vos lectures ne peuvent pas être affichées pour l’instant.',
    'Your reads cannot be shown now.',
  ],
  history_all: ['Chercher dans mes lectures', 'Search my reads'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const fetchedMax = 100;
const rowsStep = 10;

function columns(onShow: Show): Column<SearchRow>[] {
  return [
    {
      title: tr('number'),
      cell: ({exam}) => (
        <button type="button" className="exam-number number" data-exam={exam} onClick={() => onShow(exam)}>
          {exam}
        </button>
      ),
    },
    {
      title: tr('patient'),
      cell: ({patient}) =>
        patient ? (
          <>
            <b>{patientName({patient}) || tr('unknown')}</b>
            <small>{patientAge({patient})}</small>
          </>
        ) : (
          <span className="soft">{tr('exam_withheld')}</span>
        ),
    },
    {
      title: tr('exam'),
      from: 'tablet',
      cell: (row) => (
        <>
          {[row.purpose && tr(`purpose_${row.purpose}`), examText(row)].filter(Boolean).join(' · ')}
          <small>{placeName(row.establishment)}</small>
        </>
      ),
    },
    {title: tr('field_urgency'), from: 'laptop', cell: (row) => <Urgency value={row.urgency} />},
    numeric(tr('history_signed'), (row) => dayAndTime(row.signed_at) || tr(`state_${row.state}`)),
    {
      title: tr('history_report'),
      from: 'tablet',
      cell: (row) => row.signed_at && !row.purpose && <ReportPdfButtons exam={row.exam} isCompact />,
    },
  ];
}

export function History({me, link, onShow}: {me: Me; link: Link; onShow: Show}) {
  // The reports of a local room reach the search when its exams return, without an event for their author.
  const {local} = useLinkState(link);
  const criteria = {reader: me.person, status: 'finished', size: fetchedMax} as const;
  const {results, hasFailed, again} = useSearch(criteria, local?.state);
  usePolling(() => local && link.state.majority && again());
  useMessages(link, (message) => {
    const hasSigned = message.op === 'events' && message.events.some((one) => one.kind === 'ReportValidated');
    if (hasSigned || (message.op === 'view' && (results || hasFailed))) again();
  });
  const [shownCount, setShownCount] = useState(rowsStep);
  const timeOf = (row: SearchRow) => row.signed_at || row.received_at;
  const rows = [...(results?.exams ?? [])].sort((a, b) => timeOf(b).localeCompare(timeOf(a)));
  const shift = shiftCounts(rows, link.now());
  const atLeast = shift.isOpenEnded && results?.next ? '≥ ' : '';
  return (
    <div className="history">
      {shift.count > 0 && (
        <div className="stats" data-region="shift">
          <Stat
            label={tr('history_count')}
            value={atLeast + shift.count}
            detail={tr('since', dayAndTime(shift.since))}
          />
          <Stat label={tr('history_urgent')} value={atLeast + shift.urgentCount} />
          {shift.medianMs !== null && (
            <Stat
              label={tr('history_median')}
              value={durationText(shift.medianMs)}
              detail={tr('history_median_how')}
            />
          )}
        </div>
      )}
      <Panel
        title={tr('history_title')}
        region="own-reports"
        isFlush
        actions={<a href={href('exams', '', {mine: '1'})}>{tr('history_all')}</a>}>
        {hasFailed && (
          <Empty icon="alert" title={tr('history_failed')}>
            <Button label={tr('retry')} onClick={again} />
          </Empty>
        )}
        {results && rows.length === 0 && <Empty icon="document" title={tr('history_none')} />}
        {rows.length > 0 && (
          <Table
            caption={tr('history_title')}
            columns={columns(onShow)}
            rows={rows.slice(0, shownCount)}
            keyOf={(row) => row.exam}
          />
        )}
        {rows.length > shownCount && (
          <Button
            label={tr('show_more')}
            kind="quiet"
            icon="down"
            onClick={() => setShownCount(shownCount + 3 * rowsStep)}
          />
        )}
      </Panel>
    </div>
  );
}
