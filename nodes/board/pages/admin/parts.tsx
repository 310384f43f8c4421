// What the tabs of the administration screen share.

import {useEffect, useState, type ReactNode} from 'react';

import {href, navigate, type Address, type Query} from '../common/address';
import type {Directory} from '../common/api_types';
import {tr} from '../common/labels';
import type {Refused} from '../common/link';
import type {SectionProps} from '../common/screen';
import {Button, Field} from '../design/controls';
import {Empty} from '../design/layout';
import {Table, type TableProps} from '../design/table';

export interface TabProps extends SectionProps {
  /** The whole directory; null while it loads. */
  directory: Directory | null;
}

/** Replaces parameters of the current address. */
export function setFilters(address: Address, changes: Query) {
  navigate(href(address.section, address.item, {...address.query, ...changes}), true);
}

/** The parameter `q`. The field has its own state, because the address changes only after the keystroke. */
export function TextFilter({address, label}: {address: Address; label: string}) {
  const addressed = address.query.q ?? '';
  const [typed, setTyped] = useState(addressed);
  useEffect(() => {
    if (location.hash === href(address.section, address.item, address.query)) setTyped(addressed);
  }, [address, addressed]);
  const change = (q: string) => {
    setTyped(q);
    setFilters(address, {q});
  };
  return <Field label={label} type="search" value={typed} onChange={change} />;
}

export function Filters({children}: {children: ReactNode}) {
  return <div className="admin-filters">{children}</div>;
}

/** Stands in for a reply that has not come, or was refused. */
export function Pending({refused}: {refused?: Refused | null}) {
  return <Empty icon={refused ? 'alert' : 'clock'} title={refused?.message ?? tr('loading')} />;
}

const rowsPerStep = 100;

/** A table that shows a long list in steps. */
export function Rows<T>({rows, ...table}: TableProps<T>) {
  const [count, setCount] = useState(rowsPerStep);
  if (rows.length === 0) return <Empty icon="search" title={tr('admin_no_match')} />;
  return (
    <>
      <Table {...table} rows={rows.slice(0, count)} />
      {rows.length > count && (
        <div className="admin-footer">
          <Button
            label={tr('admin_more_rows', rows.length - count)}
            onClick={() => setCount(count + rowsPerStep)}
          />
        </div>
      )}
    </>
  );
}

/** The options of a choice of person, by name. */
export function personOptions(directory: Directory | null): [string, string][] {
  return [...(directory?.people ?? [])]
    .sort((a, b) => a.name.localeCompare(b.name, 'fr', {numeric: true}))
    .map((person) => [String(person.id), `${person.name} (${person.id})`]);
}
