// The exam list's state: the filters of the address, and the results of their search.

import {useCallback, useEffect, useMemo, useRef, useState} from 'react';

import type {Query} from '../common/address';
import type {SearchCriteria, SearchResults} from '../common/api_types';
import {call, type Refused} from '../common/link';
import {navigate} from '../common/router';
import type {Me} from '../common/types';
import {errorText} from './cells';
import {noPatient, patientFilters, plainFilters, searchHref, type Filters} from './filters';
import {FilterSeal} from './sealed_filters';

const refreshMs = 10000;

/** The seal outlives the page, so that Back finds its filters even where the browser cannot encrypt. */
let newestSeal: {key: string; seal: FilterSeal} | null = null;
function sealOf({person, draft_key}: Me) {
  const key = `${person} ${draft_key}`;
  if (newestSeal?.key !== key) newestSeal = {key, seal: new FilterSeal(draft_key)};
  return newestSeal.seal;
}

export interface AddressFilters {
  /** Null while they are being decrypted. */
  filters: Filters | null;
  /** The address has patient filters that this person cannot decrypt, and which are ignored. */
  isForeign: boolean;
  go: (filters: Filters) => void;
}

export function useFilters(me: Me, query: Query): AddressFilters {
  const seal = sealOf(me);
  const sealed = query.q ?? '';
  const [opened, setOpened] = useState({sealed: '', isForeign: false});
  useEffect(() => {
    seal.open(sealed).then((found) => setOpened({sealed, isForeign: !found}));
  }, [seal, sealed]);
  const isForeign = opened.sealed === sealed && opened.isForeign;
  const patient = isForeign ? noPatient : seal.peek(sealed);
  const filters = useMemo(() => (patient ? {...patient, ...plainFilters(query)} : null), [patient, query]);
  const go = async (wanted: Filters) => navigate(searchHref(wanted, await seal.seal(patientFilters(wanted))));
  return {filters, isForeign, go};
}

/**
 * The board takes a POST for activity, so a list that refreshed by itself would keep an unattended screen
 * unlocked. It therefore refreshes only after a key or a movement, and never under the pointer.
 */
function useRefresh(refresh: () => void) {
  useEffect(() => {
    let isTouched = false;
    const touch = () => (isTouched = true);
    const kinds = ['keydown', 'pointermove', 'pointerdown'];
    for (const kind of kinds) addEventListener(kind, touch);
    const timer = setInterval(() => {
      if (!isTouched || document.hidden || document.querySelector('.found-list tbody:hover')) return;
      isTouched = false;
      refresh();
    }, refreshMs);
    return () => {
      clearInterval(timer);
      for (const kind of kinds) removeEventListener(kind, touch);
    };
  }, [refresh]);
}

export interface Search {
  /** Always of the present criteria; null until they arrive, and after a failure. */
  results: SearchResults | null;
  error: string;
  /** When the results arrived. */
  at: number;
  refresh: () => void;
}

/** @param criteria null: no search */
export function useSearch(criteria: SearchCriteria | null): Search {
  const key = criteria ? JSON.stringify(criteria) : '';
  const [state, setState] = useState({key: '', results: null as SearchResults | null, error: '', at: 0});
  const newest = useRef(0);
  const refresh = useCallback(() => {
    const number = ++newest.current;
    const show = (results: SearchResults | null, error: string) => {
      if (number === newest.current) setState({key, results, error, at: Date.now()});
    };
    if (!key) return;
    call<SearchResults>('search', JSON.parse(key) as SearchCriteria).then(
      (results) => show(results, ''),
      (refused: Refused) => show(null, errorText(refused)),
    );
  }, [key]);
  useEffect(refresh, [refresh]);
  useRefresh(refresh);
  return state.key === key ? {...state, refresh} : {results: null, error: '', at: 0, refresh};
}
