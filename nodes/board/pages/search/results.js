// A search's pages of results, and the table that opens each exam read-only.

import './labels.js';

import {ExamDialog, examText} from '../common/exam.js';
import {hasText, placeName, tr} from '../common/labels.js';
import {call} from '../common/link.js';
import {Button, clock, h, patientAge, patientName} from '../common/ui.js';

/** @typedef {import('../common/types').Json} Json */
/**
 * @typedef {object} Found A row of `POST search`.
 * @property {string} exam
 * @property {string} state
 * @property {string} establishment
 * @property {string} accession
 * @property {string} modality
 * @property {string} reader
 * @property {string} received_at
 * @property {string} purpose
 * @property {import('../common/types').Patient | null} patient
 */
/**
 * @typedef {object} Results
 * @property {Found[]} rows of all pages so far
 * @property {Json | null} last the newest reply; null: there is none yet
 * @property {boolean} isBusy
 * @property {string} error
 */

/** @type {Results} */
const noResults = {
  rows: [],
  last: null,
  isBusy: false,
  error: ''
};

/** @param {import('../common/link.js').Refused} refused */
function errorText({code, message}) {
  if (hasText('search_error_' + code)) return tr('search_error_' + code);
  return code === 'unreachable' ? tr('unreachable') : message || code;
}

/**
 * Searches whenever `criteria` is another object. Rows of earlier criteria are never shown with it.
 * @param {Json | null} criteria null: no search
 * @returns {[Results, () => void]} and what fetches the next page, or the one that failed
 */
export function useSearch(criteria) {
  const [state, setState] = React.useState({criteria, results: noResults});
  const newest = React.useRef(0);
  const fetchAfter = (/** @type {Results} */ before) => {
    const number = ++newest.current;
    const show = (/** @type {Partial<Results>} */ changes) => {
      if (number === newest.current)
        setState({criteria, results: {...before, error: '', ...changes}});
    };
    show({isBusy: !!criteria});
    if (!criteria) return;
    call('search', {...criteria, page: before.last ? before.last.next : ''})
        .then(
            (last) => show({rows: before.rows.concat(last.exams), last}),
            (refused) => show({error: errorText(refused)}));
  };
  React.useEffect(() => {
    fetchAfter(noResults);
    return () => { newest.current++; };
  }, [criteria]);
  const results = state.criteria === criteria ? state.results : noResults;
  return [results, () => results.isBusy || fetchAfter(results)];
}

/** @param {{row: Found}} props */
function PatientCell({row: {patient}}) {
  if (!patient) return h('td', {className: 'soft'}, tr('search_withheld'));
  return h('td', null, h('b', null, patientName({patient}) || tr('unknown')), h('small', null, [
             patientAge({patient}), patient.number && 'IPP ' + patient.number
           ].filter(Boolean).join(' · ')));
}

/** @param {{row: Found, hasPatient: boolean, onOpen: () => void}} props */
function ResultRow({row, hasPatient, onOpen}) {
  const day = new Date(row.received_at).toLocaleDateString('fr-FR');
  const purpose = row.purpose && tr('purpose_' + row.purpose);
  return h(
      'tr', {'data-found': row.exam},
      h('td', {className: 'number'}, h(Button, {label: row.exam, onClick: onOpen})),
      h('td', {className: 'number'}, day, h('small', null, clock(row.received_at))),
      hasPatient && h(PatientCell, {row}),
      h('td', null, [purpose, examText(row)].filter(Boolean).join(' · '),
        h('small', null,
          [placeName(row.establishment), row.accession].filter(Boolean).join(' · '))),
      h('td', null, tr('state_' + row.state), h('small', null, row.reader)));
}

/**
 * @param {{results: Results, onMore: () => void, link: import('../common/link.js').Link,
 *     hasPatient: boolean, emptyText: string, reason?: string}} props
 */
export function ResultTable({results, onMore, link, hasPatient, emptyText, reason}) {
  const [number, setNumber] = React.useState('');
  const {rows, last, isBusy} = results;
  const headings = [
    'search_exam', 'search_date', hasPatient ? 'patient' : '', 'context_procedure', 'search_state'
  ];
  const status = isBusy                          ? tr('search_busy') :
      last && last.complete && rows.length === 0 ? emptyText :
                                                   '';
  return h(
      React.Fragment, null,
      last && !last.complete &&
          h('p', {className: 'warn', role: 'alert'}, tr('search_incomplete', last.indexed_percent)),
      rows.length > 0 &&
          h('table', {className: 'found'},
            h('thead', null,
              h('tr', null,
                ...headings.filter(Boolean).map((key) => h('th', {scope: 'col'}, tr(key))))),
            h('tbody', null,
              rows.map(
                  (row) =>
                      h(ResultRow,
                        {key: row.exam, row, hasPatient, onOpen: () => setNumber(row.exam)})))),
      h('p', {className: 'soft', role: 'status'}, status),
      last && last.next && h(Button, {label: tr('search_more'), onClick: onMore}),
      number &&
          h(ExamDialog,
            {key: number, number, link, reason, isReadOnly: true, onClose: () => setNumber('')}));
}
