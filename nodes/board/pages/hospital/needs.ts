// The items that need action at the hospital: critical results, withdrawals, questions, refusals,
// cancellations and new reports.

import type {EventKind} from '../common/api_types';
import type {Exam, Report} from '../common/types';
import {
  isSigned,
  isWithdrawn,
  lastReport,
  reportsOf,
  since,
  supersededReport,
  withoutOutdatedTexts,
  type HospitalExam,
} from './exam_state';

/** The most pressing first. */
const kinds = [
  'critical',
  'withdrawn',
  'superseded',
  'outdated',
  'replaced',
  'reviewed',
  'partial',
  'question',
  'refused',
  'cancelled',
  'second',
  'report',
] as const;

export type NeedKind = (typeof kinds)[number];

export interface Need {
  kind: NeedKind;
  /** Under which it is remembered as seen. */
  key: string;
  exam: HospitalExam;
  /** A withdrawal or a result from a cut has been noted, or a question answered by a colleague. */
  isNoted?: boolean;
  /** The new reading that follows a withdrawal. */
  replacement?: HospitalExam;
}

export type IsSeen = (key: string) => boolean;

const countOf = (exam: HospitalExam | undefined, event: EventKind) =>
  exam?.timeline?.filter((one) => one.event === event).length ?? 0;

const changeCount = (exam?: HospitalExam) => countOf(exam, 'ProcedureChanged');

/** The key of the exam's newest report; empty without a report. */
export function reportKey(exam: HospitalExam) {
  const report = lastReport(exam);
  // The final version of a text that came as preliminary is news.
  const suffix = report?.standing === 'sent_preliminary' ? ' preliminary' : '';
  // A split report keeps the id of one author's text while it gains the other regions.
  const extent = exam.regions ? ` ${report?.kind} ${report?.text?.length}` : '';
  // So is a report that no longer covers all images, or that is valid again after a suspension.
  const images = report?.images_read ? ' partial' : '';
  const suspensions = exam.outdated_report ? 0 : countOf(exam, 'ReportOutdated');
  const validity = suspensions > 0 ? ` valid ${suspensions}` : '';
  return report ? `${exam.exam} report ${report.report}${suffix}${extent}${images}${validity}` : '';
}

/** Why a report may contradict what the hospital has already read, if it may. */
export function changeOf(report?: Report) {
  if (report?.kind === 'correction') return 'replaced';
  return report?.kind === 'final' && report.draft_changes?.length ? 'reviewed' : undefined;
}

/** Names a text in any room: an exam's number changes when it leaves a local room. */
export function textKey(exam: HospitalExam, report?: Report) {
  return `${exam.placer_order} text ${report?.report} ${report?.text?.length} ${!!report?.critical}`;
}

/** The newest unsettled finding that is in no report. */
const unreportedMark = (exam: HospitalExam) =>
  exam.critical_result?.marks.filter((one) => one.text && !one.settled).pop();

/** What `found` has that the hospital's own list lacks because of a cut; null if nothing. */
export function cutNeed(found: Exam, exams: HospitalExam[], isSeen: IsSeen): (Need & {exam: Exam}) | null {
  const known = new Set(exams.flatMap((exam) => exam.reports?.map((one) => textKey(exam, one)) ?? []));
  const texts = reportsOf(found).filter((one) => !known.has(textKey(found, one)));
  const [newest] = texts;
  const own = exams.find((one) => one.exam === (found.shared_exam || found.exam));
  const mark = unreportedMark(found);
  const isNewMark = mark && !own?.critical_result?.marks.some(({at}) => at === mark.at);
  if (!isNewMark && (!newest || newest !== lastReport(found))) return null;
  const key = textKey(found, newest) + (isNewMark ? ' ' + mark.at : '');
  const isCritical = found.flags.includes('critical') || texts.some((one) => one.critical);
  // The order may have changed on this side of the cut.
  const exam = changeCount(own) > changeCount(found) ? withoutOutdatedTexts(found) : found;
  const plain = exam.outdated_report ? 'outdated' : (changeOf(newest) ?? 'report');
  const kind = isWithdrawn(found) && !isNewMark ? 'withdrawn' : isCritical ? 'critical' : plain;
  return {kind, key, isNoted: isSeen(key), exam};
}

function need(exam: HospitalExam, kind: NeedKind, about: string | number = ''): Need {
  return {kind, key: `${exam.exam} ${kind} ${about}`, exam};
}

export function questionNeed(exam: HospitalExam) {
  return exam.open_question !== undefined ? need(exam, 'question', exam.answers?.length ?? 0) : null;
}

/** The newest text was written for another order. Each further change is news again. */
function outdatedNeed(exam: HospitalExam) {
  const report = lastReport(exam);
  return exam.outdated_report ? need(exam, 'outdated', `${report?.report} ${changeCount(exam)}`) : null;
}

/** An end or a report that the user may dismiss. A user who cancels an exam needs no notice of it. */
function newsOf(exam: HospitalExam, user: string): Need | null {
  const isOwnCancellation = exam.timeline?.some((one) => one.event === 'ExamCancelled' && one.by === user);
  if (exam.state === 'REFUSED') return need(exam, 'refused', since(exam));
  if (exam.state === 'CANCELLED' && !isOwnCancellation) return need(exam, 'cancelled', since(exam));
  const report = lastReport(exam);
  if (!report || !(isSigned(exam) || report.kind === 'preliminary')) return null;
  const kind = exam.parent ? 'second' : (changeOf(report) ?? (report.images_read ? 'partial' : 'report'));
  return {kind, key: reportKey(exam), exam};
}

/** This second opinion has, or had, its card among the instructions of the original exam. */
function isInstruction(reading: HospitalExam, exams: HospitalExam[]) {
  const original = reading.parent ? exams.find((one) => one.exam === reading.parent) : undefined;
  return original?.to_hospital?.some(
    ({kind, receipt, text}) =>
      kind === 'second_opinion' && receipt !== 'phoned' && text === lastReport(reading)?.text,
  );
}

export function needsOf(exams: HospitalExam[], isSeen: IsSeen, user: string): Need[] {
  const needOf = (exam: HospitalExam): Need | null => {
    if (!exam.timeline) return null;
    const report = lastReport(exam)?.report;
    // A finding that is in no report rings again, whatever has been noted of the report.
    const mark = unreportedMark(exam);
    if (mark && exam.flags.includes('critical')) return need(exam, 'critical', `${report} ${mark.at}`);
    if (isWithdrawn(exam)) {
      const withdrawn = need(exam, 'withdrawn', report);
      const replacement = exams.find((one) => one.parent === exam.exam && one.purpose === 'replacement');
      return {...withdrawn, isNoted: isSeen(withdrawn.key), replacement};
    }
    const key = textKey(exam, lastReport(exam));
    if (exam.flags.includes('critical')) return {kind: 'critical', key, exam, isNoted: isSeen(key)};
    const superseded = supersededReport(exam);
    const replacement = superseded && need(exam, 'superseded', superseded.report);
    if (replacement && !isSeen(replacement.key)) return replacement;
    const outdated = outdatedNeed(exam);
    if (outdated && !isSeen(outdated.key)) return outdated;
    const news = isInstruction(exam, exams) ? null : newsOf(exam, user);
    return questionNeed(exam) ?? (news && !isSeen(news.key) ? news : null);
  };
  return exams
    .flatMap((exam) => needOf(exam) ?? [])
    .sort(
      (a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || since(b.exam).localeCompare(since(a.exam)),
    );
}
