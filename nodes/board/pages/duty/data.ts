// Keeps the duty screen's situation up to date. tests/bench/screens.cpp repeats these queries to measure what
// they cost a node: change both together.

import {useEffect, useMemo, useRef, useState} from 'react';

import type {ReadersByFilter} from '../common/api_types';
import {call, type Link} from '../common/link';
import {useDirectory, usePolling, useReply, useTicks} from '../common/queries';
import type {Me, Row} from '../common/types';
import {useExamList, type ExamList} from '../exam/lists';
import {worksAlone} from '../local/mode';
import {useLocalRoom} from '../local/stored_changes';
import {isLive} from '../shell/outage';
import {newestRows} from '../waits/causes';
import {useDueList} from '../waits/due';
import {isBeingRead, type Situation} from './situation';

const eligibilityAgeMs = 20000;
const eligibilityPauseMs = 500;
const supportPollMs = 5000;

/** Only an exam's timeline says when its reading began, so each reading is looked up once. */
function useReadingSince(rows: Row[]) {
  const [since, setSince] = useState(new Map<string, number>());
  const asked = useRef(new Set<string>()).current;
  useEffect(() => {
    for (const row of rows.filter(isBeingRead)) {
      const reading = `${row.exam} ${row.reader}`;
      if (asked.has(reading)) continue;
      asked.add(reading);
      call(`exams/${row.exam}`).then(
        ({timeline}) => {
          const begun = timeline.filter((one) => one.event === 'ReadAccepted').pop();
          if (begun) setSince((all) => new Map(all).set(row.exam, Date.parse(begun.at)));
        },
        () => asked.delete(reading),
      );
    }
  }, [rows]);
  return since;
}

/** Asks about one waiting exam after the other, so that a full room causes no burst of queries. */
function useEligibility(rows: Row[]) {
  const [eligibility, setEligibility] = useState(new Map<string, ReadersByFilter>());
  const askedAt = useRef(new Map<string, number>()).current;
  usePolling(() => {
    const now = performance.now();
    const due = rows.find(
      ({exam, state, wait_ms}) =>
        state === 'READY' &&
        wait_ms > eligibilityAgeMs &&
        now - (askedAt.get(exam) ?? -Infinity) >= eligibilityAgeMs,
    );
    if (!due) return;
    askedAt.set(due.exam, now);
    call(`why/${due.exam}`).then(
      ({waits}) => waits && setEligibility((all) => new Map(all).set(due.exam, waits.readers)),
      () => {}, // it is asked again after eligibilityAgeMs
    );
  }, eligibilityPauseMs);
  return eligibility;
}

interface DutyData {
  /** Null until the status and the open exams have arrived. */
  situation: Situation | null;
  lists: ExamList[];
  /** A list from which decisions are derived was cut. */
  mayLackDecisions: boolean;
  /** The situation does not wait for these parts, which are empty until they have arrived. */
  hasArrived: {readers: boolean; roster: boolean; decisions: boolean};
}

export function useDutyData(link: Link, me: Me): DutyData {
  useTicks();
  const [status, reloadStatus] = useReply(link, 'status');
  usePolling(reloadStatus); // a centre can go out of service without an event
  const room = useExamList(link, 'open');
  const [readers, reloadReaders] = useReply(link, 'readers');
  const [roster] = useReply(link, 'roster?of=7');
  const [incidents, reloadIncidents] = useReply(link, 'incidents');
  const tasks = useExamList(link, 'tasks');
  const due = useDueList(link);
  // Support may not subscribe to events, which carry patient data, so its screen polls.
  const reloads = link.role === 'support' ? [reloadReaders, reloadIncidents, room.reload, tasks.reload] : [];
  usePolling(() => reloads.forEach((reload) => reload()), supportPollMs);
  const directory = useDirectory();
  // The status may come from a centre that does not hear this one.
  const own = useLocalRoom()?.outstanding;
  const others = status?.outstanding.filter(
    (one) => !own || !one.exam || one.site !== link.state.local?.site,
  );
  const readingSince = useReadingSince(room.rows);
  const eligibility = useEligibility(room.rows);
  const exams = useMemo(() => newestRows(room, tasks, due), [room, tasks, due]);
  return {
    situation:
      status && room.isLoaded
        ? {
            me,
            role: link.role,
            now: link.now(),
            isLive: isLive(link),
            directory,
            sites: status.sites,
            duty: status.duty,
            outstanding: [...(own ?? []), ...(others ?? [])],
            asOf: status.as_of,
            // In a local room, every session of a duty head may decide.
            heads:
              link.role === 'duty_head' &&
              (String(status.duty.head_id) === me.person || worksAlone(link.state)),
            room,
            tasks: tasks.rows,
            exams,
            readers: readers?.readers.filter((one) => one.role === 'reader') ?? [],
            roster: roster ?? {binds: false, shifts: [], understaffed: []},
            incidents: incidents ?? {},
            readingSince,
            eligibility,
          }
        : null,
    lists: [room, tasks],
    mayLackDecisions: due.isCut || incidents?.complete === false,
    hasArrived: {
      readers: !!readers,
      roster: !!roster,
      decisions: !!(readers && roster && incidents) && tasks.isLoaded,
    },
  };
}
