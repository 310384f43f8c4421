// What the tabs of the administration screen share.

import {useEffect, useState} from 'react';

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
function setFilters(address: Address, changes: Query) {
  navigate(href(address.section, address.item, {...address.query, ...changes}), true);
}

interface FiltersProps {
  address: Address;
  /** Of the text field, which sets the parameter `q`. */
  label: string;
  /** A list that sets the parameter `name`. */
  choice?: {name: string; label: string; options: [string, string][]};
}

/** The text field has its own state, because the address changes only after the keystroke. */
export function Filters({address, label, choice}: FiltersProps) {
  const addressed = address.query.q ?? '';
  const [typed, setTyped] = useState(addressed);
  useEffect(() => {
    if (location.hash === href(address.section, address.item, address.query)) setTyped(addressed);
  }, [address, addressed]);
  const change = (q: string) => {
    setTyped(q);
    setFilters(address, {q});
  };
  return (
    <div className="admin-filters">
      <Field label={label} type="search" value={typed} onChange={change} />
      {choice && (
        <Field
          {...choice}
          value={address.query[choice.name] ?? ''}
          onChange={(value) => setFilters(address, {[choice.name]: value})}
        />
      )}
    </div>
  );
}

/** A tab's open dialog, and the line that confirms what the last one did. */
export function useStep<T>(reload: () => void) {
  const [{step, done}, set] = useState<{step?: T; done?: string}>({});
  const onDone = (text: string) => {
    set({done: text});
    reload();
  };
  const outcome = (
    <p className="callout calm admin-done" role="status">
      {done}
    </p>
  );
  return {step, outcome, open: (next: T) => set({step: next}), onClose: () => set({}), onDone};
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
