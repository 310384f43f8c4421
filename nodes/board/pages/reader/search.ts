// The first page of a search, for the reader's priors and history.

import {useCallback, useEffect, useState} from 'react';

import type {SearchCriteria, SearchResults} from '../common/api_types';
import {call} from '../common/link';

/**
 * The results of other criteria are never returned.
 * @param revision the search is repeated when it changes
 */
export function useSearch(criteria: SearchCriteria, revision = '') {
  const key = JSON.stringify(criteria);
  const [attempt, setAttempt] = useState(0);
  const [state, setState] = useState<{key: string; results?: SearchResults; hasFailed?: boolean}>({key});
  useEffect(() => {
    let isWanted = true;
    call('search', criteria).then(
      (results) => isWanted && setState({key, results}),
      () => isWanted && setState({key, hasFailed: true}),
    );
    return () => {
      isWanted = false;
    };
  }, [key, revision, attempt]);
  const again = useCallback(() => setAttempt((count) => count + 1), []);
  const {results, hasFailed} = state.key === key ? state : {results: undefined, hasFailed: false};
  return {results, hasFailed, again};
}
