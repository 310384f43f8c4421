// What this person has read or dismissed, at any workstation.

import {useEffect, useReducer, useState} from 'react';

import {personalKey} from '../common/link';
import {isMarked, loadMarks, mark} from '../common/marks';
import {usePolling} from '../common/queries';
import {onWindow} from '../common/signal';
import type {IsSeen} from './needs';

const add = (keys: string[]) => mark(keys.filter((key) => key && !isMarked(key)));

/** Releases up to 0.2.0 kept the keys in the browser, for the person or for the computer. */
const oldLists = () => [personalKey('vigie.hospital_seen'), 'vigie.hospital_seen'];

function addOldList() {
  const [own, shared] = oldLists().map((name) => localStorage.getItem(name));
  add((own ?? shared)?.match(/"[^"]*"/g)?.map((quoted) => quoted.slice(1, -1)) ?? []);
}

async function upload() {
  if (!(await mark([]))) return;
  [...oldLists(), 'vigie.hospital_requests'].forEach((name) => localStorage.removeItem(name));
}

/** Everything counts as seen until the marks arrive, but for 3 seconds at most. */
export function useSeen(): [IsSeen, (...keys: string[]) => void] {
  const [isLoading, setIsLoading] = useState(true);
  const [, render] = useReducer((count: number) => count + 1, 0);
  const sync = () =>
    Promise.allSettled([loadMarks().then((isLoaded) => isLoaded && setIsLoading(false)), upload()]).then(
      render,
    );
  useEffect(() => {
    setTimeout(() => setIsLoading(false), 3000);
    addOldList();
    sync();
    return onWindow(['focus'], sync);
  }, []);
  usePolling(sync, 10000);
  const markSeen = (...keys: string[]) => {
    add(keys);
    render();
  };
  return [(key) => isLoading || isMarked(key), markSeen];
}
