// The audit trail of all centres. The nodes record each query, so this tab never polls.

import {useEffect, useMemo, useRef, useState, type FormEvent} from 'react';

import {href, type Query} from '../common/address';
import type {AuditPage, AuditRecord, Directory} from '../common/api_types';
import {hasText, placeName, tr} from '../common/labels';
import {call, type Refused} from '../common/link';
import {navigate} from '../common/router';
import {Button, Field} from '../design/controls';
import {Empty, Panel} from '../design/layout';
import {Table, type Column} from '../design/table';
import './audit_labels';
import {personOptions, Pending, type TabProps} from './parts';
import {auditCriteria, auditFilters, auditKinds} from './rules';

interface Found extends AuditPage {
  isBusy: boolean;
  failure: string;
}
const nothingYet: Found = {records: [], next: '', missing: [], isBusy: true, failure: ''};

/** The records so far, and a function that loads a page; the empty page starts again. */
function useAudit(filters: Query): [Found, (page: string) => void] {
  const [found, setFound] = useState(nothingYet);
  const latest = useRef(0);
  const load = (page: string) => {
    const number = ++latest.current;
    const before = page ? found : nothingYet;
    const show = (changes: Partial<Found>) => {
      if (number === latest.current) setFound({...before, isBusy: false, failure: '', ...changes});
    };
    show({isBusy: true});
    call<AuditPage>('audit', auditCriteria(filters, page)).then(
      ({records, next, missing}) => {
        const earlier = before.missing.filter((old) => !missing.some((one) => one.centre === old.centre));
        show({records: [...before.records, ...records], next, missing: [...earlier, ...missing]});
      },
      (error: Refused) => show({failure: error.message || tr('unreachable')}),
    );
  };
  useEffect(() => load(''), [filters]);
  return [found, load];
}

function AuditForm({
  filters,
  directory,
  onSearch,
}: {
  filters: Query;
  directory: Directory | null;
  onSearch: (typed: Query) => void;
}) {
  const [typed, setTyped] = useState(filters);
  useEffect(() => setTyped(filters), [filters]);
  const field = (name: string) => ({
    value: typed[name],
    onChange: (value: string) => setTyped({...typed, [name]: value}),
  });
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onSearch(typed);
  };
  return (
    <form className="admin-filters admin-criteria" onSubmit={submit}>
      <Field label={tr('admin_exam_number')} {...field('exam')} />
      <Field label={tr('admin_order_number')} {...field('order')} />
      <Field
        label={tr('admin_person')}
        options={[['', tr('admin_anybody')], ...personOptions(directory)]}
        {...field('person')}
      />
      <Field
        label={tr('admin_type')}
        options={[
          ['', tr('admin_every')],
          ...auditKinds.map((kind): [string, string] => [kind, tr('admin_audit_' + kind)]),
        ]}
        {...field('kind')}
      />
      <Field label={tr('admin_from_day')} type="date" {...field('from')} />
      <Field label={tr('admin_until_day')} type="date" {...field('until')} />
      <button type="submit" className="button main">
        {tr('admin_search')}
      </button>
    </form>
  );
}

function whatText({what, what_text}: AuditRecord) {
  if (hasText('admin_what_' + what)) return tr('admin_what_' + what);
  return what_text || what.replace(/_/g, ' ');
}

function outcomeText({outcome, outcome_text}: AuditRecord) {
  return hasText('admin_outcome_' + outcome) ? tr('admin_outcome_' + outcome) : outcome_text || outcome;
}

function auditColumns(): Column<AuditRecord>[] {
  const twoLines = (first: string, second: string) => (
    <>
      {first}
      <small>{second}</small>
    </>
  );
  const time = (at: string) => (
    <span className="number">
      {twoLines(new Date(at).toLocaleTimeString('fr-FR'), new Date(at).toLocaleDateString('fr-FR'))}
    </span>
  );
  const person = (row: AuditRecord) =>
    row.name ||
    (row.person
      ? tr('admin_former_person', row.person)
      : tr(row.kind === 'login' ? 'unknown' : 'admin_system'));
  return [
    {title: tr('admin_time'), cell: (row) => time(row.time)},
    {title: tr('admin_person'), cell: (row) => twoLines(person(row), row.role && tr('role_' + row.role))},
    {
      title: tr('admin_action'),
      cell: (row) => (
        <>
          {whatText(row)}
          {row.outcome !== 'ok' && (
            <span className={row.outcome === 'queued' ? 'soft' : 'warn'}> — {outcomeText(row)}</span>
          )}
          <small>
            {[tr('admin_audit_' + row.kind), row.reason && tr('admin_stated_reason', row.reason)]
              .filter(Boolean)
              .join(' · ')}
          </small>
        </>
      ),
    },
    {
      title: tr('admin_exam'),
      cell: (row) =>
        row.exam && (
          <a className="number" href={href('admin', 'audit', {exam: row.exam})}>
            {row.exam}
          </a>
        ),
    },
    {
      title: tr('admin_hospital'),
      from: 'tablet',
      cell: (row) => twoLines(placeName(row.hospital), row.order),
    },
    {
      title: tr('admin_centre'),
      from: 'tablet',
      cell: (row) => twoLines(placeName(row.centre), tr('admin_line', row.sequence)),
    },
    {
      title: tr('admin_detail'),
      from: 'laptop',
      cell: (row) => <code className="soft">{[row.post, row.detail].filter(Boolean).join(' ')}</code>,
    },
  ];
}

export function AuditTab({link, address, directory}: TabProps) {
  const filters = useMemo(() => auditFilters(address.query, link.now()), [JSON.stringify(address.query)]);
  const [found, load] = useAudit(filters);
  const search = (typed: Query) => {
    const target = href('admin', 'audit', typed);
    if (target === location.hash) load('');
    else navigate(target);
  };
  const {records, missing, isBusy, failure, next} = found;
  return (
    <>
      <AuditForm filters={filters} directory={directory} onSearch={search} />
      <div role="alert">
        {failure && <p className="callout alert">{failure}</p>}
        {missing.length > 0 && (
          <p className="callout alert">
            <b>{tr('admin_incomplete')}</b>{' '}
            {missing.map(({centre, why}) => tr('admin_missing_' + why, placeName(centre))).join(' ')}
          </p>
        )}
      </div>
      <Panel title={tr('admin_records')} count={records.length} isFlush region="audit">
        <p className="admin-note">{tr('admin_audit_scope')}</p>
        {records.length > 0 && (
          <Table
            caption={tr('admin_list_of', tr('admin_records'))}
            columns={auditColumns()}
            rows={records}
            keyOf={(row) => `${row.centre} ${row.sequence} ${row.time}`}
          />
        )}
        {records.length === 0 && isBusy && <Pending />}
        {records.length === 0 && !isBusy && !failure && (
          <Empty icon="search" title={tr(next ? 'admin_none_yet' : 'admin_no_match')} />
        )}
        {next && (
          <div className="admin-footer">
            <Button label={tr('admin_next_records')} disabled={isBusy} onClick={() => load(next)} />
          </div>
        )}
      </Panel>
    </>
  );
}
