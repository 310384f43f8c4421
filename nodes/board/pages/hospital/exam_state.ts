// What a hospital's screens read from an exam.

import type {EventKind, ExamState} from '../common/api_types';
import {tr} from '../common/labels';
import {patientName} from '../common/patient';
import {isOneOf} from '../common/states';
import type {Exam, Report, Row} from '../common/types';
import {examName} from '../exam/wording';

/** A list row, with the exam's details once they are loaded. */
export type HospitalExam = Row &
  Partial<Exam> & {
    /** It is shown as it was at the cut, and accepts no command. */
    isBeforeCut?: boolean;
  };

export function hasDetails(exam: HospitalExam): exam is Exam {
  return !!exam.timeline;
}

/** The timeline events that bring an exam into each state. */
const entries: Partial<Record<ExamState, EventKind[]>> = {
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

/** When the exam entered its state. */
export function since({state, timeline = [], received_at, waits}: HospitalExam) {
  // The timeline repeats ExamHeld with each reminder.
  const hold = waits?.find((one) => one.wait === 'hold');
  if (hold) return hold.since;
  return timeline.filter((one) => entries[state]?.includes(one.event)).pop()?.at ?? received_at;
}

export function nameOf(exam: HospitalExam) {
  return patientName(exam.sealed) || exam.exam;
}

/** The exam's name, after the purpose of a further reading. */
export function procedureName(exam: HospitalExam) {
  const text = examName(exam);
  if (!exam.parent) return text;
  return `${tr(exam.purpose === 'replacement' ? 'hospital_replacement' : 'purpose_second_opinion')} · ${text}`;
}

export function isSigned(exam: Row) {
  return isOneOf(exam.state, ['VALIDATED', 'DELIVERED', 'CLOSED']);
}

/** The exam has ended for the on-call service only: the hospital's day service reads it. */
export function isHandedOver({state, given_to, timeline = []}: HospitalExam) {
  return state === 'CANCELLED' && (!!given_to || timeline.some((one) => one.event === 'ExamHandedOver'));
}

/** The reports that were sent to the hospital, the newest first. */
export function reportsOf({reports = []}: HospitalExam): Report[] {
  return reports.filter((one) => one.kind !== 'late').reverse();
}

export function lastReport(exam: HospitalExam): Report | undefined {
  return reportsOf(exam)[0];
}

/** A text that the hospital received during a cut, and that another report has replaced since. */
export function supersededReport({reports = []}: HospitalExam) {
  return reports.filter((one) => one.replaced).pop();
}

/** For a copy of the exam that is older than a change of its order. The node would not send these texts. */
export function withoutOutdatedTexts<T extends HospitalExam>(exam: T): T {
  const hidden = {
    misses_change: true,
    text: '',
    parts: [],
    changes: [],
    draft: '',
    draft_changes: [],
    dropped_passages: [],
  };
  const {reports, critical_result} = exam;
  const marks = critical_result?.marks.map((one) => ({...one, text: '', outdated: true})) ?? [];
  return {
    ...exam,
    outdated_report: true,
    reports: reports?.map((one) => (one.kind === 'withdrawal' ? one : {...one, ...hidden})),
    critical_result: critical_result && {...critical_result, marks},
  };
}

/** The details may lag behind their row, as when a request for them has failed. */
export function withDetails(row: Row, details?: Exam): HospitalExam {
  const exam = {...row, ...details};
  return row.outdated_report && !details?.outdated_report ? withoutOutdatedTexts(exam) : exam;
}

export function isWithdrawn(exam: HospitalExam) {
  return lastReport(exam)?.kind === 'withdrawal';
}

/** What became of the hospital's request for P0; empty if it made none, or it was granted. */
export function vitalRequestState({tasks, urgency, timeline = []}: HospitalExam) {
  if (tasks.some((one) => one.task === 'urgency_asked')) return 'pending';
  // The command that sets an urgency opens a task only for this request. All events from a local
  // room have the index of their import, so their times must be equal too.
  const opensTask = ({index, at}: (typeof timeline)[number]) =>
    timeline.some((one) => one.event === 'TaskOpened' && one.index === index && one.at === at);
  const wasAsked = timeline.some((one) => one.event === 'UrgencySet' && opensTask(one));
  return wasAsked && urgency !== 'p0' ? 'declined' : '';
}
