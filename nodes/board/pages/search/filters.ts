// The exam list's filters, and their two translations: to the address, and to the criteria of `POST search`.

import {href, type Query} from '../common/address';
import type {SearchCriteria} from '../common/api_types';
import {timestampOf} from '../common/time';

export const pageSize = 50;
/** A node skips at most 10,000 rows. */
export const pageMax = 10000 / pageSize + 1;
export const defaultSort = '-received_at';

/** These may name a patient, so the address holds them encrypted, in its parameter `q`. */
export interface PatientFilters {
  text: string;
  birth_date: string;
}

const plainKeys = [
  'hospital',
  'reader',
  'modality',
  'urgency',
  'state',
  'from',
  'until',
  'mine',
  'sort',
  'page',
] as const;

/** `state` is `open`, `finished` or a state's name. `from` and `until` are local days, both included. */
type PlainFilters = Record<(typeof plainKeys)[number], string>;

export type Filters = PatientFilters & PlainFilters;

export const noPatient: PatientFilters = {text: '', birth_date: ''};

export function plainFilters(query: Partial<Query>): PlainFilters {
  return Object.fromEntries(plainKeys.map((key) => [key, query[key] ?? ''])) as PlainFilters;
}

export const noFilters: Filters = {...noPatient, ...plainFilters({})};

export function patientFilters({text, birth_date}: PatientFilters): PatientFilters {
  return {text: text.trim(), birth_date: birth_date.trim()};
}

/** @param sealed the encrypted PatientFilters */
export function searchHref(filters: Partial<PlainFilters>, sealed = '') {
  return href('exams', '', {q: sealed, ...plainFilters(filters)});
}

export function pageOf({page}: PlainFilters) {
  return Math.min(Math.max(Number.parseInt(page, 10) || 1, 1), pageMax);
}

/** How many filters narrow the list. */
export function countFilters({sort, page, ...narrowing}: Filters) {
  return Object.values(narrowing).filter(Boolean).length;
}

/** A date field reports the years 0002, 0020 and 0202 while 2026 is being typed. */
export const isWholeDay = (day: string) => day === '' || /^(19|20)\d\d-\d\d-\d\d$/.test(day);

export function criteriaOf(filters: Filters, reason: string): SearchCriteria {
  const {hospital, reader, modality, urgency, state, from, until, mine, sort} = filters;
  const isStatus = state === 'open' || state === 'finished';
  const all = {
    ...patientFilters(filters),
    hospital,
    reader,
    modality,
    urgency,
    [isStatus ? 'status' : 'state']: state,
    from: from && timestampOf(from, 0),
    until: until && timestampOf(until, 24),
    mine: mine !== '',
    sort,
    reason,
    offset: (pageOf(filters) - 1) * pageSize,
    size: pageSize,
    count: true,
  };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value));
}
