// The data of the duty screen, kept up to date. This module draws nothing.

import {useEffect, useRef, useState} from 'react';

import {call, type Link} from '../common/link';
import {useDirectory, usePolling, useReply, useTicks} from '../common/queries';
import type {Directory, Event, Json, Me, Row} from '../common/types';
import {countOf, isFinished, useExamList, type ExamList} from '../exam/lists';
import {isLive} from '../shell/outage';

export type Reader = {reader: string; role: string; site: string; state: string; exam: string; units: number};

export type Shift = {reader: string; site: string; from: string; until: string; state: string};

/**
 * What all parts of the screen are given.
 * rows: the listed part of `room`, the exams without a report; heads: the duty is this person's;
 *   askedAt: when this screen asked which reader for which exam
 */
export type Desk = {
  me: Me;
  link: Link;
  now: number;
  status: Json | null;
  directory: Directory | null;
  rows: Row[];
  isThere: boolean;
  readers: Reader[];
  roster: Json;
  incidents: Json;
  late: Row[];
  tasks: Row[];
  since: Map<string, number>;
  able: Map<string, Able>;
  duty: Json;
  heads: boolean;
  open: (dialog: ((desk: Desk) => any) | null) => void;
  tell: (text: string) => void;
  send: (name: string, fields: Json) => Promise<Json>;
  room: ExamList;
  lists: ExamList[];
  askedAt: Map<string, number>;
  mayLackDecisions: boolean;
};

/** Who could read an exam if he were free, and what keeps the others from it. */
export type Able = {[filter: string]: string[]};

const waits = new Set(['READY', 'OFFERED']);
export const classes = ['p0', 'p1', 'p2', 'p3'];
const askedAgain = 20000;
const supportPollMs = 5000;

export const isRead = (row: Row) => row.state === 'READING' || row.state === 'PRELIMINARY';
export const isWaiting = (row: Row) => waits.has(row.state);

/** Until when a class is to be read, in ms from when it is ready. */
export function target(directory: Directory | null, urgency: string) {
  const rules = (directory && (directory as Json).rules) || {};
  return Number(rules['target_' + urgency] || 0);
}

/** When it should have been read, or taken by a regulator. */
export function deadline(row: Row, directory: Directory | null) {
  if (row.deadline_at) return Date.parse(row.deadline_at);
  return row.state === 'REQUESTED' ? Date.parse(row.received_at) + target(directory, row.urgency) : Infinity;
}

/** How a class stands: what waits for a reader, and for how long. */
export function standing(desk: Desk, urgency: string) {
  const own = desk.rows.filter((row) => row.urgency === urgency);
  const waiting = own.filter(isWaiting);
  const first = Math.min(...waiting.map((row) => Date.parse(row.ready_at || row.received_at)));
  const oldest = waiting.length ? Math.max(0, desk.now - first) : 0;
  const wanted = target(desk.directory, urgency);
  // A vital one should not wait at all.
  const tightFrom = urgency === 'p0' ? 0 : wanted * 0.6;
  const word = !wanted || oldest <= tightFrom ? 'ok' : oldest < wanted ? 'tight' : 'late';
  const count = countOf(desk.room, {urgency, states: Array.from(waits)});
  const isPartial = count > waiting.length; // an older one may be among the unlisted
  return {
    waiting: count,
    oldest,
    isPartial,
    wanted,
    word: (isPartial || !isLive(desk.link)) && word !== 'late' ? 'unlisted' : word,
    read: countOf(desk.room, {urgency, states: ['READING', 'PRELIMINARY']}),
  };
}

/**
 * Since when somebody reads: only the exam's own story says it, so that is asked once for each.
 * @returns by exam
 */
function useSince(rows: Row[]): Map<string, number> {
  const [since, setSince] = useState<Map<string, number>>(new Map());
  const asked = useRef(new Set()).current;
  useEffect(() => {
    for (const row of rows.filter(isRead)) {
      const name = `${row.exam} ${row.reader}`;
      if (asked.has(name)) continue;
      asked.add(name);
      call('exams/' + row.exam).then(
        (exam) => {
          const begun = exam.timeline.filter((one: Json) => one.event === 'ReadAccepted');
          if (begun.length)
            setSince((all) => new Map(all).set(row.exam, Date.parse(begun[begun.length - 1].at)));
        },
        () => asked.delete(name),
      );
    }
  }, [rows]);
  return since;
}

/** Who could read what waits: one exam after the other, so that a full room is not asked at once. */
function useAble(rows: Row[]): Map<string, Able> {
  const [able, setAble] = useState<Map<string, Able>>(new Map());
  const asked = useRef<Map<string, number>>(new Map()).current;
  const latest = useRef(rows);
  latest.current = rows;
  useEffect(() => {
    const timer = setInterval(() => {
      const now = performance.now();
      const due = latest.current
        .filter((row) => row.state === 'READY' && row.wait_ms > 20000)
        .find((row) => now - (asked.get(row.exam) || -askedAgain) >= askedAgain);
      if (!due) return;
      asked.set(due.exam, now);
      call('why/' + due.exam).then(
        (why) => {
          if (why.waits) setAble((all) => new Map(all).set(due.exam, why.waits.readers));
        },
        () => {},
      );
    }, 500);
    return () => clearInterval(timer);
  }, []);
  return able;
}

const finals = new Set(['ReportLate', 'LateSettled', 'ReportValidated', 'ExamDelivered']);

/** Support may not subscribe to events, which carry patient data, so its screen polls. */
function useSupportPolling(link: Link, reloads: (() => void)[]) {
  useEffect(() => {
    if (link.role !== 'support') return undefined;
    const timer = setInterval(() => reloads.forEach((reload) => reload()), supportPollMs);
    return () => clearInterval(timer);
  }, [link]);
}

/** All that the board says, kept up to date. */
export function useDesk(link: Link, me: Me) {
  useTicks();
  const isFinal = (event: Event) => finals.has(event.kind);
  const [status, reloadStatus] = useReply(link, 'status');
  usePolling(reloadStatus); // a centre can go out of service without an event
  const room = useExamList(link, 'open');
  const [readers, reloadReaders] = useReply(link, 'readers');
  const [roster] = useReply(link, 'roster?of=7');
  const [incidents, reloadIncidents] = useReply(link, 'incidents');
  const tasks = useExamList(link, 'tasks');
  // A late report may lie beside a signed one, too.
  const signed = useExamList(link, 'VALIDATED', isFinal);
  const delivered = useExamList(link, 'DELIVERED', isFinal);
  useSupportPolling(link, [reloadReaders, reloadIncidents, room.reload, tasks.reload]);
  const askedAt = useRef<Map<string, number>>(new Map()).current;
  const directory = useDirectory();
  const {rows} = room;
  const since = useSince(rows);
  const able = useAble(rows);
  const all = rows.filter((row) => !isFinished(row)).concat(signed.rows, delivered.rows);
  const duty = (status && status.duty) || {};
  return {
    now: link.now(),
    status,
    directory,
    rows,
    room,
    lists: [room, tasks],
    mayLackDecisions: signed.isCut || delivered.isCut || (!!incidents && incidents.complete === false),
    askedAt,
    isThere: room.isLoaded && !!status,
    readers: ((readers ? readers.readers : []) as Reader[]).filter((one: Reader) => one.role === 'reader'),
    roster: roster || {shifts: [], understaffed: []},
    incidents: incidents || {},
    late: all.filter((row) => row.flags.includes('late_report')),
    tasks: tasks.rows,
    since,
    able,
    duty,
    heads: link.role === 'duty_head' && String(duty.head_id) === String(me.person),
  };
}

export const isOfferedDuty = (desk: Desk) => String(desk.duty.offered_to_id) === String(desk.me.person);

/** The duty is free, offered to this person, or lost for long. */
export function mayTake(desk: Desk) {
  if (desk.link.role !== 'duty_head' || !desk.status || desk.heads) return false;
  return !desk.duty.head_id || isOfferedDuty(desk) || untilTaken(desk) <= 0;
}

/** How long it is until the duty of who is out of reach may be taken, in milliseconds. */
export function untilTaken(desk: Desk) {
  if (!desk.duty.lost_since) return Infinity;
  const rules = (desk.directory && (desk.directory as Json).rules) || {};
  return Date.parse(desk.duty.lost_since) + Number(rules.duty_succession || 0) - desk.now;
}
