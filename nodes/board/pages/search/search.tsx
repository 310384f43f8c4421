// The search for open and closed exams. It is a dialog, so the role's screen behind it keeps its
// session, its alarms and its unsent texts.

import {useMemo, useState, type FormEvent} from 'react';

import {placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useDirectory} from '../common/queries';
import type {Json} from '../common/types';
import {Button, Dialog, Field, Trouble} from '../design/controls';
import {AskReason} from '../exam/dialog';
import {ResultTable, useSearch} from './results';

export type Form = {[criterion: string]: string};

/** The form's fields in order, with the type of their input. */
const fields = [
  ['name', 'text'],
  ['birth_date', 'date'],
  ['patient_number', 'text'],
  ['accession', 'text'],
  ['hospital', 'text'],
  ['reader', 'text'],
  ['from', 'date'],
  ['until', 'date'],
];

/**
 * When a day begins on this computer's clock. What is no day is left for the board to refuse.
 * @param day "2026-11-23"
 */
function midnight(day: string, daysLater: number) {
  const at = new Date(day + 'T00:00');
  at.setDate(at.getDate() + daysLater);
  return at.toJSON() || day;
}

function criteriaOf(form: Form): Json {
  const criteria = Object.fromEntries(Object.entries(form).map(([key, value]) => [key, value.trim()]));
  if (form.from) criteria.from = midnight(form.from, 0);
  if (form.until) criteria.until = midnight(form.until, 1);
  return criteria;
}

function choices(all: {id: number; name: string}[]): [string, string][] {
  const named = all.map((one) => [String(one.id), one.name] as [string, string]);
  return [['', tr('search_any')], ...named.sort((a, b) => a[1].localeCompare(b[1]))];
}

function SearchForm({onSearch}: {onSearch: (criteria: Json) => void}) {
  const directory = useDirectory();
  const [form, setForm] = useState<Form>({});
  const options: {[criterion: string]: [string, string][]} = useMemo(() => {
    const {establishments, people} = directory || {establishments: [], people: []};
    return {
      hospital: choices(establishments.map(({id, name}) => ({id, name: placeName(name)}))),
      reader: choices(people),
    };
  }, [directory]);
  const onSubmit = (event: FormEvent) => {
    event.preventDefault();
    onSearch(criteriaOf(form));
  };
  const field = ([key, type]: string[]) => (
    <Field
      label={tr('search_' + key)}
      type={type}
      options={options[key]}
      isFirst={key === 'name'}
      value={form[key] || ''}
      onChange={(value: string) => setForm((before) => ({...before, [key]: value}))}
    />
  );
  return (
    <form onSubmit={onSubmit} role="search">
      <div className="fields">{fields.map(field)}</div>
      <button type="submit" className="button main">
        {tr('search')}
      </button>
    </form>
  );
}

/** A reason holds for one search: the next one is again limited to the reader's own patients. */
function SearchDialog({link, onClose}: {link: Link; onClose: () => void}) {
  const [criteria, setCriteria] = useState<Json | null>(null);
  const [isAsking, setIsAsking] = useState(false);
  const [results, onMore] = useSearch(criteria);
  const reason = criteria ? criteria.reason : undefined;
  return (
    <Dialog title={tr('search_title')} region="search" isWide onClose={onClose}>
      <SearchForm onSearch={setCriteria} />
      {results.error && <Trouble text={results.error} />}
      {results.last && results.last.restricted && (
        <p className="notice lasting">
          {tr('search_restricted')}
          <Button label={tr('search_widen')} onClick={() => setIsAsking(true)} />
        </p>
      )}
      {reason && results.last && <p className="warn">{tr('search_widened', reason)}</p>}
      <ResultTable
        results={results}
        onMore={onMore}
        link={link}
        reason={reason}
        hasPatient
        emptyText={tr('search_none')}
      />
      {isAsking && (
        <AskReason
          onReason={(text: string) => setCriteria({...criteria, reason: text})}
          onClose={() => setIsAsking(false)}
        />
      )}
    </Dialog>
  );
}

/** The button in the top bar. */
export function SearchButton({link}: {link: Link}) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Button label={tr('search')} onClick={() => setIsOpen(true)} />
      {isOpen && <SearchDialog link={link} onClose={() => setIsOpen(false)} />}
    </>
  );
}
