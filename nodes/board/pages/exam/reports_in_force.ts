// Which of an exam's texts count now.

import type {Exam, Report} from '../common/types';

/**
 * The texts that make up the current report: the last whole one and its addenda, oldest first. A
 * withdrawal stands alone.
 */
export function reportsInForce(exam: Exam) {
  const sent = (exam.reports ?? []).filter((one) => one.kind !== 'late');
  const lastWhole = sent.map((one) => one.kind !== 'addendum').lastIndexOf(true);
  return sent.slice(Math.max(lastWhole, 0));
}

export type OutdatedText = {author: string; text?: string; region?: string} & Pick<
  Report,
  'written_for' | 'written_side' | 'outdated_by'
>;

/** What `confirm_report` would send: an outdated report, and the outdated regions that it leaves out. */
export function outdatedTextsOf(exam: Exam): OutdatedText[] {
  const texts = exam.outdated_report ? reportsInForce(exam).filter((one) => one.misses_change) : [];
  // Once the report is signed, closing this task discards the outdated regions.
  if (exam.signed_at && !exam.tasks.some(({task}) => task === 'ack_change')) return texts;
  const isLeftOut = (region: string) => !texts.some(({text}) => text?.includes(region));
  return [...texts, ...(exam.regions ?? []).filter((one) => one.misses_change && isLeftOut(one.text))];
}
