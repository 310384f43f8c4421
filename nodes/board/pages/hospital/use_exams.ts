// Loads a hospital's exams with their details.

import {useEffect, useMemo, useRef, useState} from 'react';

import {actionsOf} from '../actions/actions';
import type {ExamState} from '../common/api_types';
import type {Link} from '../common/link';
import {useLinkState, useMessages, usePolling} from '../common/queries';
import type {Exam, Row} from '../common/types';
import {DetailLoader} from '../exam/detail_loader';
import {countOf, isFinished, useExamList, type ExamList} from '../exam/lists';
import {isFromSharedCopy, worksAlone} from '../local/mode';
import {withSharedRows} from '../local/shared_rows';
import {newestInstruction} from '../waits/causes';
import {withDetails, type HospitalExam} from './exam_state';

const statesToAct: ExamState[] = ['NEEDS_INFO', 'PROTOCOLLED', 'ACQUIRING', 'VALIDATED', 'DELIVERED'];

/**
 * Opinions between readers are not the hospital's business. A second reading is; so is a
 * replacement, until its text has become the next version of the withdrawn report.
 */
export function concernsHospital(row: Pick<Row, 'state'> & {parent?: string; purpose?: string}) {
  return (
    !row.parent || row.purpose === 'second_opinion' || (row.purpose === 'replacement' && !isFinished(row))
  );
}

const versionOf = (row: Row) =>
  JSON.stringify([
    row.state,
    row.urgency,
    row.flags,
    row.side,
    row.revision,
    row.outdated_report,
    row.tasks.length,
    row.unread,
    row.result_index,
    newestInstruction(row),
  ]);

const isPressing = (row: Row) =>
  row.flags.includes('critical') ||
  row.tasks.length > 0 ||
  newestInstruction(row) > 0 ||
  ['NEEDS_INFO', 'PROTOCOLLED', 'ACQUIRING'].includes(row.state) ||
  (row.urgency === 'p0' && !isFinished(row));

/**
 * The hospital's exams, the most urgent first, and the list that they come from. While the centre works
 * alone, they include those from before the cut.
 */
export function useExams(link: Link, hospital: string): [HospitalExam[], ExamList] {
  const [details, setDetails] = useState<Record<string, Exam>>({});
  const loader = useMemo(
    () => new DetailLoader(link.role, (exam) => setDetails((all) => ({...all, [exam.exam]: exam}))),
    [link],
  );
  const list = useExamList(link, hospital, (event) => !!event.exam);
  // A colleague's receipt, or a recorded call, may come without an event for this role.
  usePolling(() => list.rows.some(newestInstruction) && list.reload());
  // A cut list keeps open exams first: it may lack a critical result or a withdrawal.
  const tasks = useExamList(link, list.isCut ? 'tasks' : '', (event) => !!event.exam);
  // Nor may a backlog of requests hide a question, an exam to perform or a report.
  const isHidden = (one: ExamState) =>
    countOf(list, {states: [one]}) > list.rows.filter((row) => row.state === one).length;
  const hidden = statesToAct.map((one) =>
    // oxlint-disable-next-line react/rules-of-hooks -- statesToAct is a constant
    useExamList(link, isHidden(one) ? one : '', (event) => !!event.exam),
  );
  const wasLoaded = useRef(false);
  wasLoaded.current ||= list.isLoaded && statesToAct.every((one, i) => !isHidden(one) || hidden[i].isLoaded);
  const state = useLinkState(link);
  const shared = useExamList(link, worksAlone(state) ? hospital : '', () => false, 'shared');
  usePolling(() => link.state.majority && shared.reload()); // it sends no events
  const rows = useMemo(() => {
    const listed = new Set(list.rows.map((row) => row.exam));
    const unlisted = [tasks, ...hidden]
      .flatMap((one) => one.rows)
      .filter((row) => row.establishment === hospital && !listed.has(row.exam) && listed.add(row.exam));
    return withSharedRows([...list.rows, ...unlisted], shared.rows).filter(concernsHospital);
  }, [list, tasks, shared, ...hidden]);
  useEffect(() => {
    // Details that lag behind their row are loaded again: a request may have failed.
    const outdated = rows.filter(
      (row) => !details[row.exam] || versionOf(details[row.exam]) !== versionOf(row),
    );
    outdated.filter(isPressing).forEach((row) => loader.load(row.exam, true));
    outdated.forEach((row) => loader.loadUnlessRecent(row.exam));
  }, [rows]);
  useMessages(link, (message) => {
    if (message.op === 'view') rows.forEach((row) => loader.load(row.exam));
    if (message.op !== 'events') return;
    for (const {exam, state: after} of message.events) {
      const isBacklog = list.isCut && after === 'REQUESTED'; // loaded when its row changes
      if (exam && !isBacklog) loader.load(exam, true);
    }
  });
  const exams = useMemo(
    () =>
      rows.map((row) => ({
        ...withDetails(row, details[row.exam]),
        ...(isFromSharedCopy(state, row) && {isBeforeCut: true, actions: actionsOf(row, ['read_here'])}),
      })),
    [rows, details, state.majority, worksAlone(state)],
  );
  return [exams, {...list, isLoaded: list.isLoaded && wasLoaded.current}];
}

/** The exam that the user has selected. It stays when an event takes it off the list, and follows its order
 * into a local room and back. */
export function useSelectedExam(
  exams: HospitalExam[],
): [HospitalExam | null, (exam: HospitalExam | null) => void] {
  const [selected, select] = useState<HospitalExam | null>(null);
  const number = selected?.exam;
  const listed =
    exams.find((exam) => exam.exam === number) ??
    exams.find((exam) => !!number && [exam.shared_exam, exam.local_exam].includes(number));
  useEffect(() => {
    if (listed) select((before) => (before?.exam === number ? listed : before));
  }, [listed]);
  return [listed ?? selected, select];
}
