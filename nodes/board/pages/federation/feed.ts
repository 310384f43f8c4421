// Asks for the federation's state once a second, while the tab is visible.

import {useEffect, useState} from 'react';

import {call, type Refused} from '../common/link';
import {useTicks} from '../common/queries';
import type {FederationState} from '../common/api_types';
import type {Feed} from './status';

/** A request that has had no reply for so long no longer holds back the next. */
const RETRY_MS = 3000;

export function useFeed(): Feed {
  const [last, setLast] = useState({state: null as FederationState | null, at: performance.now()});
  const [refusal, setRefusal] = useState<Refused | null>(null);
  useTicks();
  useEffect(() => {
    let asked = 0;
    let settled = 0;
    let askedAt = 0;
    const ask = () => {
      if (document.hidden || (settled < asked && performance.now() - askedAt < RETRY_MS)) return;
      const number = ++asked;
      const at = (askedAt = performance.now());
      const settle = (state: FederationState | null, error: Refused | null) => {
        if (number < settled) return;
        settled = number;
        if (state) setLast({state, at});
        setRefusal(error);
      };
      call<FederationState>('federation').then(
        (state) => settle(state, null),
        (error) => settle(null, error),
      );
    };
    ask();
    const timer = setInterval(ask, 1000);
    document.addEventListener('visibilitychange', ask);
    return () => {
      settled = Infinity;
      clearInterval(timer);
      document.removeEventListener('visibilitychange', ask);
    };
  }, []);
  return {state: last.state, ageMs: performance.now() - last.at, refusal};
}
