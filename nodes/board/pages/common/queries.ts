// Hooks that query the board and keep the reply up to date.

import {useCallback, useEffect, useRef, useState} from 'react';

import type {CentreService} from './api_types';
import {setPlaceNames} from './labels';
import {call, Link, type Refused, withReason} from './link';
import type {Path, Reply} from './routes';
import type {Directory, Event, Exam, Json, Message} from './types';

/** Renders the component again at this interval. */
export function useTicks(ms = 1000) {
  const [, set] = useState(0);
  usePolling(() => set((n) => n + 1), ms);
}

/** A session in `role`, for as long as the component is mounted. Null at first, and without a role. */
export function useLink(role: string) {
  const [link, setLink] = useState<Link | null>(null);
  useEffect(() => {
    if (!role) return undefined;
    const fresh = new Link(role);
    setLink(fresh);
    return () => fresh.close();
  }, [role]);
  return link?.role === role ? link : null;
}

/** Renders the component again whenever the link's state changes. */
export function useLinkState(link: Link) {
  const [, render] = useState(0);
  useEffect(() => link.stateChanged.subscribe(() => render((n) => n + 1)), [link]);
  return link.state;
}

const slowPauseMaxMs = 3000;
/** A list that is cut costs a node the most, so it is repeated less often. */
const cutListIntervalMs = 1500;
const transientCodes = new Set(['unreachable', 'locked', 'no_leader', 'timeout', 'busy', 'disk_stalled']);

/** Calls `hear` with each message of the link. */
export function useMessages(link: Link, onMessage: (message: Message) => void) {
  const latest = useRef(onMessage);
  latest.current = onMessage;
  useEffect(() => link.listen((message) => latest.current(message)), [link]);
}

/**
 * The reply to a query. The query is repeated after each view, and at most once a second after an event
 * for which `concerns` is true. A slow query is repeated less often, and only once it is answered.
 * @param path empty: no query is sent
 * @returns the reply, or null until it arrives; a function that repeats the query; and the newest
 *   refusal, if repeating would not help
 */
export function useReply<P extends string>(
  link: Link,
  path: Path<'GET', P> | '',
  concerns?: (event: Event) => boolean,
): [Reply<'GET', P> | null, () => void, Refused | null] {
  const [reply, setReply] = useState<{path: string; json: unknown} | null>(null);
  const [refusal, setRefusal] = useState<{path: string; error: Refused} | null>(null);
  const work = useRef({timer: 0, last: 0, asked: 0, shown: 0, path, isPending: false, isOutdated: false});
  work.current.path = path;
  const intervalMs = useRef(0);
  intervalMs.current = (reply?.json as Json | undefined)?.complete === false ? cutListIntervalMs : 1000;
  const ask: () => void = useCallback(() => {
    const wanted = work.current.path;
    const number = ++work.current.asked;
    work.current.last = performance.now();
    clearTimeout(work.current.timer);
    work.current.timer = 0;
    work.current.isPending = !!wanted;
    work.current.isOutdated = false;
    if (!wanted) return;
    const finish = () => {
      if (number !== work.current.asked) return;
      work.current.isPending = false;
      const tookMs = performance.now() - work.current.last;
      if (work.current.isOutdated) schedule(Math.min(tookMs, slowPauseMaxMs));
    };
    call<P>(wanted).then(
      (json) => {
        finish();
        if (work.current.path !== wanted || number < work.current.shown) return;
        work.current.shown = number;
        setReply({path: wanted, json});
        setRefusal(null);
      },
      (error) => {
        finish();
        if (number !== work.current.asked) return;
        if (!transientCodes.has(error.code)) return setRefusal({path: wanted, error});
        if (!work.current.timer) work.current.timer = window.setTimeout(ask, 1000);
      },
    );
  }, []);
  function schedule(pauseMs = 0) {
    if (work.current.timer) return;
    const wait = Math.max(50, pauseMs, work.current.last + intervalMs.current - performance.now());
    work.current.timer = window.setTimeout(ask, wait);
  }
  const soon = useCallback(() => {
    if (work.current.isPending) work.current.isOutdated = true;
    else schedule();
  }, []);
  useEffect(() => {
    ask();
    return () => {
      clearTimeout(work.current.timer);
      work.current.asked++;
    };
  }, [path, ask]);
  const localState = useRef(link.state.local?.state);
  /** The reply may come from another room now. */
  const hasLocalChange = ({local}: CentreService) => {
    const before = localState.current;
    localState.current = local?.state;
    return before !== local?.state;
  };
  useMessages(link, (message) => {
    // These do not wait for a pending query, which may have gone to a centre that is down.
    if (message.op === 'view' || message.op === 'attached') schedule();
    if (message.op === 'majority' && hasLocalChange(message)) schedule();
    if (message.op === 'events' && message.events.some(concerns || (() => true))) soon();
  });
  return [
    reply && reply.path === path ? (reply.json as Reply<'GET', P>) : null,
    soon,
    refusal && refusal.path === path ? refusal.error : null,
  ];
}

/** Asks again every few seconds, for what changes without an event for this role. */
export function usePolling(again: () => void, ms = 5000) {
  const latest = useRef(again);
  latest.current = again;
  useEffect(() => {
    const timer = setInterval(() => latest.current(), ms);
    return () => clearInterval(timer);
  }, [ms]);
}

/**
 * One exam as it is now.
 * @param number empty: none
 * @param reason why a reader opens an exam that is not theirs
 */
export function useExam(
  link: Link,
  number: string,
  reason?: string,
): [Exam | null, () => void, Refused | null] {
  const path = number && withReason(`exams/${number}?role=${link.role}`, reason);
  return useReply(link, path, (event) => event.exam === number);
}

let directoryRequest: Promise<Directory> | null = null;
let directory: Directory | null = null;

/** Fetches the directory once, and gives its display names to placeName(). */
export function loadDirectory() {
  directoryRequest ??= call('directory?of=screens').then(
    (loaded) => {
      directory = loaded;
      setPlaceNames([...directory.sites, ...directory.establishments]);
      return directory;
    },
    (error) => {
      directoryRequest = null;
      throw error;
    },
  );
  return directoryRequest;
}

export function useDirectory(): Directory | null {
  const [known, setKnown] = useState(directory);
  useEffect(() => {
    let timer = 0;
    let isMounted = true;
    const load = () =>
      loadDirectory().then(
        (loaded) => isMounted && setKnown(loaded),
        () => {
          if (isMounted) timer = window.setTimeout(load, 1000);
        },
      );
    load();
    return () => {
      isMounted = false;
      clearTimeout(timer);
    };
  }, []);
  return known;
}
