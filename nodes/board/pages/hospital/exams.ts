// Loads a hospital's exams with their details, and remembers which items the user has seen on this
// computer.

import {useEffect, useMemo, useState} from 'react';

import {tr} from '../common/labels';
import {call, personalKey, type Link} from '../common/link';
import {patientName} from '../common/patient';
import {useMessages} from '../common/queries';
import type {Exam, Report, Row} from '../common/types';
import {isFinished, useExamList, type ExamList} from '../exam/lists';

/** what only its details have is missing until they are there */
export type HospitalExam = Exam;

/** What brings an exam into a state, as its timeline calls it. */
const beginnings: {[state: string]: string[]} = {
  REQUESTED: ['RequestSubmitted', 'InfoProvided', 'RegulationReleased'],
  IN_REGULATION: ['RegulationClaimed'],
  NEEDS_INFO: ['InfoRequested'],
  PROTOCOLLED: ['ProtocolAssigned'],
  ACQUIRING: ['AcquisitionStarted', 'ImagesWanted'],
  READY: ['ExamReady'],
  OFFERED: ['ExamReady'],
  READING: ['ReadAccepted'],
  PRELIMINARY: ['ReportPreliminary'],
  SUSPENDED: ['ReadSuspended'],
  HELD: ['ExamHeld'],
  VALIDATED: ['ReportValidated', 'ReportRevised'],
  DELIVERED: ['ReportValidated', 'ReportRevised'],
  REFUSED: ['ExamRefused', 'RequestRefusedByRule'],
  CANCELLED: ['ExamCancelled'],
};

/**
 * Since when it stands where it does.
 * @returns a moment
 */
export function since(exam: HospitalExam): string {
  const kinds = beginnings[exam.state] || [];
  const found = (exam.timeline || []).filter((one) => kinds.includes(one.event)).pop();
  return found ? found.at : exam.received_at;
}

/** Why somebody did it, in words where it is a code. */
export function because(reason: string | undefined) {
  return reason === 'joined' ? tr('code_joined') : reason || '';
}

/** Patient's name first: nobody knows an exam by its number. */
export function nameOf(exam: HospitalExam) {
  return patientName(exam.sealed) || exam.exam;
}

export function isSigned(exam: Row) {
  return ['VALIDATED', 'DELIVERED', 'CLOSED'].includes(exam.state);
}

export function isOver(exam: HospitalExam) {
  return isSigned(exam) || ['REFUSED', 'CANCELLED'].includes(exam.state);
}

/** Over for the guard, not for the patient: the hospital's day service reads it. */
export function isGiven(exam: HospitalExam) {
  const isHandedOver = (exam.timeline || []).some((one) => one.event === 'ExamHandedOver');
  return exam.state === 'CANCELLED' && (isHandedOver || !!exam.given_to);
}

/** The question that its hospital has not answered; it may have gone on meanwhile. */
export function questionOf(exam: HospitalExam) {
  const asked = (exam.notes || []).filter((one) => one.event === 'InfoRequested');
  const last = asked[asked.length - 1];
  if (exam.state === 'NEEDS_INFO') return (last && last.text) || exam.reason || '?';
  const isOpen = !isOver(exam) && asked.length > (exam.answers || []).length;
  return isOpen ? last.text : '';
}

/** Its reports that count, the newest first. */
export function reportsOf(exam: HospitalExam): Report[] {
  return (exam.reports || []).filter((one) => one.kind !== 'late').reverse();
}

export function isWithdrawn(exam: HospitalExam) {
  const [last] = reportsOf(exam);
  return !!last && last.kind === 'withdrawal';
}

const atOnce = 4;
const pause = 500; // between two looks at the same exam

/** Asks for exams one by one, a few at once, none twice while it is being asked for. */
class Details {
  private wanted = new Set<string>();
  private readonly resting = new Set<string>();
  private asking = 0;

  constructor(
    private readonly role: string,
    readonly tell: (exam: Exam) => void,
  ) {}

  /** Unless it is on its way. */
  wantFirst(number: string) {
    if (!this.resting.has(number)) this.want(number);
  }

  /** @param isNews it goes before the backlog of a long list */
  want(number: string, isNews?: boolean) {
    this.wanted = isNews ? new Set([number, ...this.wanted]) : this.wanted.add(number);
    this.next();
  }

  next() {
    const number = Array.from(this.wanted).find((one) => !this.resting.has(one));
    if (!number || this.asking >= atOnce) return;
    this.wanted.delete(number);
    this.resting.add(number);
    this.asking += 1;
    const done = () => {
      this.asking -= 1;
      setTimeout(() => {
        this.resting.delete(number);
        this.next();
      }, pause);
      this.next();
    };
    call(`exams/${number}?role=${this.role}`)
      .then((json) => this.tell(json as any))
      .then(done, done);
    this.next();
  }
}

/**
 * What readers ask of each other is theirs. A second reading is what the hospital asked for; a
 * replacement matters until its text has become the next version of the withdrawn report.
 */
function isOfHospital(row: Row) {
  return (
    !row.parent || row.purpose === 'second_opinion' || (row.purpose === 'replacement' && !isFinished(row))
  );
}

const stamp = (row: Row) => JSON.stringify([row.state, row.urgency, row.flags, row.side, row.tasks.length]);

const isPressing = (row: Row) =>
  row.flags.includes('critical') ||
  row.tasks.length > 0 ||
  row.state === 'NEEDS_INFO' ||
  (row.urgency === 'p0' && !isFinished(row));

/**
 * All exams of the hospital, as they are now.
 * @returns most urgent first, and their list
 */
export function useExams(link: Link, hospital: string): [HospitalExam[], ExamList] {
  const [known, setKnown] = useState<{[number: string]: Exam}>({});
  const details = useMemo(
    () => new Details(link.role, (exam) => setKnown((all) => Object.assign({}, all, {[exam.exam]: exam}))),
    [link],
  );
  const list = useExamList(link, hospital, (event) => !!event.exam);
  // A cut list keeps open exams first: it may lack a critical result or a withdrawal.
  const tasks = useExamList(link, list.isCut ? 'tasks' : '', (event) => !!event.exam);
  const rows = useMemo(() => {
    const listed = new Set(list.rows.map((row) => row.exam));
    return list.rows.concat(
      tasks.rows.filter((row) => row.establishment === hospital && !listed.has(row.exam)),
    );
  }, [list, tasks]);
  useEffect(() => {
    // Details that lag behind their row are asked for again: a request may have failed.
    const isCurrent = (row: Row) => !!known[row.exam] && stamp(known[row.exam]) === stamp(row);
    const wanted = rows.filter((row) => isOfHospital(row) && !isCurrent(row));
    wanted.filter(isPressing).forEach((row) => details.want(row.exam, true));
    wanted.forEach((row) => details.wantFirst(row.exam));
  }, [rows]);
  useMessages(link, (message) => {
    if (message.op === 'view') Object.keys(known).forEach((number) => details.want(number));
    if (message.op !== 'events') return;
    for (const event of message.events) if (event.exam) details.want(event.exam, true);
  });
  const exams = useMemo(
    () => rows.filter(isOfHospital).map((row) => Object.assign({}, row, known[row.exam]) as HospitalExam),
    [rows, known],
  );
  return [exams, list];
}

const seenKey = 'vigie.hospital_seen';
const seenMost = 1000;

/** Earlier releases kept one list for the computer, under the bare key. */
function readSeen(): string[] {
  try {
    return JSON.parse(localStorage.getItem(personalKey(seenKey)) || localStorage.getItem(seenKey) || '[]');
  } catch (error) {
    return [];
  }
}

/** What this person read or put away at this computer: numbers only, never a name. */
export function useSeen(): [(what: string) => boolean, (...what: string[]) => void] {
  const [seen, setSeen] = useState(() => new Set(readSeen()));
  const see = (...what: string[]) => {
    const all = Array.from(new Set(readSeen().concat(what))).slice(-seenMost);
    localStorage.setItem(personalKey(seenKey), JSON.stringify(all));
    setSeen(new Set(all));
  };
  return [(what) => seen.has(what), see];
}
