// The exam list: open and closed exams, filtered, sorted and paged by the node.

import './labels';
import './search.css';

import {useCallback, useEffect, useMemo, useRef, useState, type ReactNode} from 'react';

import {examHref, navigate, type Query} from '../common/address';
import type {SearchCriteria, SearchResults, SearchRow} from '../common/api_types';
import {hasText, language, placeName, tr, trCount, type LabelKey} from '../common/labels';
import {call, type Refused} from '../common/link';
import {patientName} from '../common/patient';
import {useLinkState} from '../common/queries';
import type {SectionProps} from '../common/screen';
import {onWindow} from '../common/signal';
import {clock, dateText, durationText} from '../common/time';
import type {Me} from '../common/types';
import {Button} from '../design/controls';
import {Badge, Empty, PageHeader} from '../design/layout';
import {Table, type Column} from '../design/table';
import {AskReason} from '../exam/dialog';
import {Side} from '../exam/facts';
import {examName} from '../exam/wording';
import {worksAlone} from '../local/mode';
import {StoredMessages} from '../local/stored_changes';
import {ExamLink} from '../worklist/columns';
import {birthText, errorText, pagingOf, stateText, stateTone} from './cells';
import {FilterBar} from './filter_bar';
import {
  countFilters,
  criteriaOf,
  defaultSort,
  noFilters,
  noPatient,
  pageOf,
  patientFilters,
  plainFilters,
  searchHref,
  type Filters,
} from './filters';
import {FilterCipher} from './filter_cipher';

const refreshMs = 10000;

/** The cipher outlives the page, so that Back finds its filters even where the browser cannot encrypt. */
let newestCipher: {key: string; cipher: FilterCipher} | null = null;
function cipherOf({person, draft_key}: Me) {
  const key = `${person} ${draft_key}`;
  if (newestCipher?.key !== key) newestCipher = {key, cipher: new FilterCipher(draft_key)};
  return newestCipher.cipher;
}

interface AddressFilters {
  /** Null while they are being decrypted. */
  filters: Filters | null;
  /** The address has patient filters that this person cannot decrypt, and which are ignored. */
  isForeign: boolean;
  go: (filters: Filters) => void;
}

function useFilters(me: Me, query: Query): AddressFilters {
  const cipher = cipherOf(me);
  const ciphertext = query.q ?? '';
  const [opened, setOpened] = useState({ciphertext: '', isForeign: false});
  useEffect(() => {
    cipher.open(ciphertext).then((found) => setOpened({ciphertext, isForeign: !found}));
  }, [cipher, ciphertext]);
  const isForeign = opened.ciphertext === ciphertext && opened.isForeign;
  const patient = isForeign ? noPatient : cipher.peek(ciphertext);
  const filters = useMemo(() => (patient ? {...patient, ...plainFilters(query)} : null), [patient, query]);
  const go = async (wanted: Filters) =>
    navigate(searchHref(wanted, await cipher.encrypt(patientFilters(wanted))));
  return {filters, isForeign, go};
}

/**
 * The board takes a POST for activity, so a list that refreshed by itself would keep an unattended screen
 * unlocked. It therefore refreshes only after a key or a movement, and never under the pointer.
 */
function useRefresh(refresh: () => void) {
  useEffect(() => {
    let isTouched = false;
    const stopWatching = onWindow(['keydown', 'pointermove', 'pointerdown'], () => (isTouched = true));
    const timer = setInterval(() => {
      if (!isTouched || document.hidden || document.querySelector('.found-list tbody:hover')) return;
      isTouched = false;
      refresh();
    }, refreshMs);
    return () => {
      clearInterval(timer);
      stopWatching();
    };
  }, [refresh]);
}

interface Search {
  /** Always of the present criteria; null until they arrive, and after a failure. */
  results: SearchResults | null;
  error: string;
  /** When the results arrived. */
  at: number;
  refresh: () => void;
}

/** @param criteria null: no search */
function useSearch(criteria: SearchCriteria | null): Search {
  const key = criteria ? JSON.stringify(criteria) : '';
  const [state, setState] = useState({key: '', results: null as SearchResults | null, error: '', at: 0});
  const newest = useRef(0);
  const refresh = useCallback(() => {
    const number = ++newest.current;
    const show = (results: SearchResults | null, error: string) => {
      if (number === newest.current) setState({key, results, error, at: Date.now()});
    };
    if (!key) return;
    call('search', JSON.parse(key) as SearchCriteria).then(
      (results) => show(results, ''),
      (refused: Refused) => show(null, errorText(refused)),
    );
  }, [key]);
  useEffect(refresh, [refresh]);
  useRefresh(refresh);
  return state.key === key ? {...state, refresh} : {results: null, error: '', at: 0, refresh};
}

const hospitalRoles = ['requester', 'technologist', 'assistant', 'auditor'];
const patientSorts = /^-?(patient|birth_date|patient_number|procedure)$/;

const grouped = (count: number) => count.toLocaleString(language());

export function ExamList({me, link, address}: SectionProps) {
  const state = useLinkState(link);
  const {filters, isForeign, go} = useFilters(me, address.query);
  // A reason holds for the patient that was searched for, and for no other.
  const [stated, setStated] = useState({ciphertext: '', reason: ''});
  const ciphertext = address.query.q ?? '';
  const reason = stated.ciphertext === ciphertext ? stated.reason : '';
  const search = useSearch(filters && criteriaOf(filters, reason));
  const {results} = search;
  const seesPatients = useRef(true);
  if (results) seesPatients.current = results.sees_patients;
  if (!filters) return null;
  const total = results?.total;
  return (
    <div className="exam-list" data-region="search">
      <PageHeader
        title={tr('section_exams')}
        detail={
          <span role="status">{total !== undefined && trCount('search_total', total, grouped(total))}</span>
        }>
        {search.at > 0 && <small>{tr('search_as_of', clock(search.at))}</small>}
        <Button label={tr('refresh')} kind="quiet" isSmall onClick={search.refresh} />
      </PageHeader>
      <div className="panel flush">
        <FilterBar
          filters={filters}
          onChange={go}
          seesPatients={seesPatients.current}
          choosesHospital={!me.establishment || !me.roles.every((role) => hospitalRoles.includes(role))}
        />
        <div className="filter-notes">
          {isForeign && <p className="callout row">{tr('search_foreign')}</p>}
          {results && !results.complete && (
            <p className="callout row" role="alert">
              {tr('search_incomplete', results.indexed_percent)}
            </p>
          )}
          {results?.restricted && (
            <Restriction filters={filters} onReason={(text) => setStated({ciphertext, reason: text})} />
          )}
          {reason && <p className="callout row">{tr('search_widened', reason)}</p>}
        </div>
        <div className="found-list" data-region="found">
          <Table
            caption={tr('search_results')}
            columns={columnsOf(seesPatients.current, worksAlone(state) && !state.majority)}
            rows={results?.exams ?? []}
            keyOf={(row) => row.exam}
            hrefOf={(row) => examHref(row.exam)}
            sort={filters.sort || defaultSort}
            onSort={(sort) => go({...filters, sort: sort === defaultSort ? '' : sort, page: ''})}
          />
        </div>
        {results?.exams.length ? (
          <Pager filters={filters} results={results} go={go} />
        ) : (
          <NoRows search={search} filters={filters} go={go} />
        )}
      </div>
    </div>
  );
}

/** Says what a reader cannot see, and lets them state a reason once they have named a patient or an exam. */
function Restriction({filters, onReason}: {filters: Filters; onReason: (reason: string) => void}) {
  const [isAsking, setIsAsking] = useState(false);
  return (
    <div className="callout calm row">
      {tr(patientSorts.test(filters.sort) ? 'search_restricted_sort' : 'search_restricted')}
      {(filters.text || filters.birth_date) && (
        <Button label={tr('search_widen')} isSmall onClick={() => setIsAsking(true)} />
      )}
      {isAsking && <AskReason onReason={onReason} onClose={() => setIsAsking(false)} />}
    </div>
  );
}

interface ListPartProps {
  filters: Filters;
  go: (filters: Filters) => void;
}

function NoRows({search, filters, go}: ListPartProps & {search: Search}) {
  const {results, error} = search;
  const clear = countFilters(filters) > 0 || filters.sort !== '';
  const clearButton = clear && <Button label={tr('search_clear_all')} onClick={() => go(noFilters)} />;
  if (error)
    return (
      <div role="alert">
        <Empty icon="alert" title={error}>
          <Button label={tr('retry')} onClick={search.refresh} /> {clearButton}
        </Empty>
      </div>
    );
  if (!results) return <p className="empty">{tr('search_busy')}</p>;
  if (pageOf(filters) > 1)
    return (
      <Empty title={tr('search_past_end')}>
        <Button label={tr('search_first')} onClick={() => go({...filters, page: ''})} />
      </Empty>
    );
  if (!clear) return <Empty title={tr('search_no_exams')} />;
  return (
    <Empty icon="search" title={tr('search_none')}>
      {filters.text && <p>{tr(results.sees_patients ? 'search_none_how' : 'search_none_tracking')}</p>}
      {clearButton}
    </Empty>
  );
}

function Pager({filters, results, go}: ListPartProps & {results: SearchResults}) {
  const page = pageOf(filters);
  const total = results.total ?? 0;
  const {first, last, lastPage, isAtLimit} = pagingOf(page, total);
  const turn = (to: number) => {
    go({...filters, page: to > 1 ? String(to) : ''});
    scrollTo(0, 0);
  };
  const arrow = (label: LabelKey, icon: 'left' | 'right', to: number, disabled: boolean) => (
    <Button label={tr(label)} icon={icon} isIconOnly disabled={disabled} onClick={() => turn(to)} />
  );
  return (
    <nav className="pager row" aria-label={tr('search_pages')}>
      <span className="soft number">{tr('search_rows', grouped(first), grouped(last), grouped(total))}</span>
      {isAtLimit && <span className="warn">{tr('search_at_limit')}</span>}
      {lastPage > 1 && (
        <div className="page-actions">
          {page > 2 && <Button label={tr('search_first')} kind="quiet" isSmall onClick={() => turn(1)} />}
          {arrow('search_previous', 'left', page - 1, page === 1)}
          <span className="number">{tr('search_page', page)}</span>
          {arrow('search_next', 'right', page + 1, page >= lastPage)}
        </div>
      )}
    </nav>
  );
}

// The rows of the exam list. Each cell has a class of its own, by which search.css lays a row out on a phone.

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
    {hasText('sex_' + patient?.sex) && <span className="soft">{' ' + tr(`sex_${patient?.sex}`)}</span>}
  </span>
);

const procedure: Cell = (row) => (
  <>
    <span>{examName(row)}</span>
    <small>
      <Side exam={row} /> {row.purpose && tr(`purpose_${row.purpose}`)}
    </small>
    <StoredMessages exam={row} />
  </>
);

const urgency: Cell = (row) => (
  <span className={'urgency ' + row.urgency} title={tr(`urgency_${row.urgency}`)}>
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
    <span>{turnaround_ms !== null && durationText(turnaround_ms)}</span>
    {late && <small className="bad">{tr('search_late')}</small>}
  </>
);

function column(sortKey: string, cell: Cell, more?: Partial<Column<SearchRow>>): Column<SearchRow> {
  return {
    title: tr(`search_column_${sortKey}`),
    sortKey,
    cell: (row) => <div className={'found-' + sortKey}>{cell(row)}</div>,
    ...more,
  };
}

/** @param isAlone The rows that are not the local room's are outdated. */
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
