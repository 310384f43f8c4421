// How many local requests wait for a regulator. A reader's regulation screen counts them, and the
// banner shows the count, where a new request moves nothing on the reader's screen.

import {useEffect} from 'react';

import type {Link} from '../common/link';
import {Signal, useSignal} from '../common/signal';
import {useExamList} from '../exam/lists';

let count = 0;
const changed = new Signal();

function setCount(value: number) {
  count = value;
  changed.emit();
}

/** @param link a regulator's */
export function useRequestCounting(link: Link) {
  const {matching, rows} = useExamList(link, 'REQUESTED');
  const length = matching || rows.length;
  useEffect(() => {
    setCount(length);
    return () => setCount(0);
  }, [length]);
}

export function useWaitingRequests() {
  useSignal(changed);
  return count;
}
