// A search's pages of results, and the table that opens each exam read-only.

import './labels';

import {useEffect, useRef, useState} from 'react';

import {hasText, placeName, tr} from '../common/labels';
import {call, type Link, type Refused} from '../common/link';
import {patientAge, patientName} from '../common/patient';
import {clock} from '../common/time';
import type {Json, Patient} from '../common/types';
import {Button} from '../design/controls';
import {ExamDialog} from '../exam/dialog';
import {examText} from '../exam/facts';

/** A row of `POST search`. */
export interface Found {
  exam: string;
  state: string;
  establishment: string;
  accession: string;
  modality: string;
  reader: string;
  received_at: string;
  purpose: string;
  patient: Patient | null;
}

export interface Results {
  /** of all pages so far */
  rows: Found[];
  /** the newest reply; null: there is none yet */
  last: Json | null;
  isBusy: boolean;
  error: string;
}

const noResults: Results = {rows: [], last: null, isBusy: false, error: ''};

function errorText({code, message}: Refused) {
  if (hasText('search_error_' + code)) return tr('search_error_' + code);
  return code === 'unreachable' ? tr('unreachable') : message || code;
}

/**
 * Searches whenever `criteria` is another object. Rows of earlier criteria are never shown with it.
 * @param criteria null: no search
 * @returns and what fetches the next page, or the one that failed
 */
export function useSearch(criteria: Json | null): [Results, () => void] {
  const [state, setState] = useState({criteria, results: noResults});
  const newest = useRef(0);
  const fetchAfter = (before: Results) => {
    const number = ++newest.current;
    const show = (changes: Partial<Results>) => {
      if (number === newest.current) setState({criteria, results: {...before, error: '', ...changes}});
    };
    show({isBusy: !!criteria});
    if (!criteria) return;
    call('search', {...criteria, page: before.last ? before.last.next : ''}).then(
      (last) => show({rows: before.rows.concat(last.exams), last}),
      (refused) => show({error: errorText(refused)}),
    );
  };
  useEffect(() => {
    fetchAfter(noResults);
    return () => {
      newest.current++;
    };
  }, [criteria]);
  const results = state.criteria === criteria ? state.results : noResults;
  return [results, () => results.isBusy || fetchAfter(results)];
}

function PatientCell({row: {patient}}: {row: Found}) {
  if (!patient) return <td className="soft">{tr('search_withheld')}</td>;
  return (
    <td>
      <b>{patientName({patient}) || tr('unknown')}</b>
      <small>
        {[patientAge({patient}), patient.number && 'IPP ' + patient.number].filter(Boolean).join(' · ')}
      </small>
    </td>
  );
}

function ResultRow({row, hasPatient, onOpen}: {row: Found; hasPatient: boolean; onOpen: () => void}) {
  const day = new Date(row.received_at).toLocaleDateString('fr-FR');
  const purpose = row.purpose && tr('purpose_' + row.purpose);
  return (
    <tr data-found={row.exam}>
      <td className="number">
        <Button label={row.exam} onClick={onOpen} />
      </td>
      <td className="number">
        {day}
        <small>{clock(row.received_at)}</small>
      </td>
      {hasPatient && <PatientCell row={row} />}
      <td>
        {[purpose, examText(row)].filter(Boolean).join(' · ')}
        <small>{[placeName(row.establishment), row.accession].filter(Boolean).join(' · ')}</small>
      </td>
      <td>
        {tr('state_' + row.state)}
        <small>{row.reader}</small>
      </td>
    </tr>
  );
}

export function ResultTable({
  results,
  onMore,
  link,
  hasPatient,
  emptyText,
  reason,
}: {
  results: Results;
  onMore: () => void;
  link: Link;
  hasPatient: boolean;
  emptyText: string;
  reason?: string;
}) {
  const [number, setNumber] = useState('');
  const {rows, last, isBusy} = results;
  const headings = [
    'search_exam',
    'search_date',
    hasPatient ? 'patient' : '',
    'context_procedure',
    'search_state',
  ];
  const status = isBusy ? tr('search_busy') : last && last.complete && rows.length === 0 ? emptyText : '';
  return (
    <>
      {last && !last.complete && (
        <p className="warn" role="alert">
          {tr('search_incomplete', last.indexed_percent)}
        </p>
      )}
      {rows.length > 0 && (
        <table className="found">
          <thead>
            <tr>
              {headings.filter(Boolean).map((key, index) => (
                <th key={index} scope="col">
                  {tr(key)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <ResultRow
                key={row.exam}
                row={row}
                hasPatient={hasPatient}
                onOpen={() => setNumber(row.exam)}
              />
            ))}
          </tbody>
        </table>
      )}
      <p className="soft" role="status">
        {status}
      </p>
      {last && last.next && <Button label={tr('search_more')} onClick={onMore} />}
      {number && (
        <ExamDialog
          key={number}
          number={number}
          link={link}
          reason={reason}
          isReadOnly
          onClose={() => setNumber('')}
        />
      )}
    </>
  );
}
