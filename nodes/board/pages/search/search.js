// The search for open and closed exams. It is a dialog, so the role's screen behind it keeps its
// session, its alarms and its unsent texts.

import {AskReason} from '../common/exam.js';
import {placeName, tr} from '../common/labels.js';
import {Button, Dialog, Field, h, Trouble, useDirectory} from '../common/ui.js';

import {ResultTable, useSearch} from './results.js';

/** @typedef {import('../common/types').Json} Json */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {{[criterion: string]: string}} Form */

/** The form's fields in order, with the type of their input. */
const fields = [
  ['name', 'text'], ['birth_date', 'date'], ['patient_number', 'text'], ['accession', 'text'],
  ['hospital', 'text'], ['reader', 'text'], ['from', 'date'], ['until', 'date']
];

/**
 * When a day begins on this computer's clock. What is no day is left for the board to refuse.
 * @param {string} day "2026-11-23"
 * @param {number} daysLater
 */
function midnight(day, daysLater) {
  const at = new Date(day + 'T00:00');
  at.setDate(at.getDate() + daysLater);
  return at.toJSON() || day;
}

/**
 * @param {Form} form
 * @returns {Json}
 */
function criteriaOf(form) {
  const criteria =
      Object.fromEntries(Object.entries(form).map(([key, value]) => [key, value.trim()]));
  if (form.from) criteria.from = midnight(form.from, 0);
  if (form.until) criteria.until = midnight(form.until, 1);
  return criteria;
}

/**
 * @param {{id: number, name: string}[]} all
 * @returns {[string, string][]}
 */
function choices(all) {
  const named = all.map((one) => /** @type {[string, string]} */ ([String(one.id), one.name]));
  return [['', tr('search_any')], ...named.sort((a, b) => a[1].localeCompare(b[1]))];
}

/** @param {{onSearch: (criteria: Json) => void}} props */
function SearchForm({onSearch}) {
  const directory = useDirectory();
  const [form, setForm] = React.useState(/** @type {Form} */ ({}));
  /** @type {{[criterion: string]: [string, string][]}} */
  const options = React.useMemo(() => {
    const {establishments, people} = directory || {establishments: [], people: []};
    return {
      hospital: choices(establishments.map(({id, name}) => ({id, name: placeName(name)}))),
      reader: choices(people)
    };
  }, [directory]);
  const onSubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    onSearch(criteriaOf(form));
  };
  const field = (/** @type {string[]} */[key, type]) => h(Field, {
    label: tr('search_' + key),
    type,
    options: options[key],
    isFirst: key === 'name',
    value: form[key] || '',
    onChange: (/** @type {string} */ value) => setForm((before) => ({...before, [key]: value}))
  });
  return h(
      'form', {onSubmit, role: 'search'}, h('div', {className: 'fields'}, ...fields.map(field)),
      h('button', {type: 'submit', className: 'button main'}, tr('search')));
}

/**
 * A reason holds for one search: the next one is again limited to the reader's own patients.
 * @param {{link: Link, onClose: () => void}} props
 */
function SearchDialog({link, onClose}) {
  const [criteria, setCriteria] = React.useState(/** @type {Json | null} */ (null));
  const [isAsking, setIsAsking] = React.useState(false);
  const [results, onMore] = useSearch(criteria);
  const reason = criteria ? criteria.reason : undefined;
  return h(
      Dialog, {title: tr('search_title'), region: 'search', isWide: true, onClose},
      h(SearchForm, {onSearch: setCriteria}), results.error && h(Trouble, {text: results.error}),
      results.last && results.last.restricted &&
          h('p', {className: 'notice lasting'}, tr('search_restricted'),
            h(Button, {label: tr('search_widen'), onClick: () => setIsAsking(true)})),
      reason && results.last && h('p', {className: 'warn'}, tr('search_widened', reason)),
      h(ResultTable,
        {results, onMore, link, reason, hasPatient: true, emptyText: tr('search_none')}),
      isAsking && h(AskReason, {
        onReason: (/** @type {string} */ text) => setCriteria({...criteria, reason: text}),
        onClose: () => setIsAsking(false)
      }));
}

/**
 * The button in the top bar.
 * @param {{link: Link}} props
 */
export function SearchButton({link}) {
  const [isOpen, setIsOpen] = React.useState(false);
  return h(
      React.Fragment, null, h(Button, {label: tr('search'), onClick: () => setIsOpen(true)}),
      isOpen && h(SearchDialog, {link, onClose: () => setIsOpen(false)}));
}
