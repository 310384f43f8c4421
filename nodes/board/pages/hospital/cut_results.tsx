// The results that a cut keeps out of the hospital's lists: reports that a cut-off centre has stored,
// and critical results on the other side of the cut. Also the alarm of a locked screen, which has no lists.

import {useContext, useEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import type {CriticalResults} from '../common/api_types';
import {callAt, currentBoard, otherBoards, type Board} from '../common/boards';
import {placeName, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useMessages, usePolling, useReply} from '../common/queries';
import type {Exam} from '../common/types';
import {DetachedContext} from '../common/visibility';
import {Button, Trouble, useAction} from '../design/controls';
import {ReportTexts} from '../exam/brief';
import {reportsInForce} from '../exam/reports_in_force';
import {asStored} from '../local/reports';
import {StoredMessages} from '../local/stored_changes';
import {CriticalLine} from '../waits/critical_line';
import {CardHeader} from './columns';
import {acknowledgeCritical} from './critical';
import type {HospitalExam} from './exam_state';
import {cutNeed, reportKey, textKey, type IsSeen, type Need} from './needs';
import {concernsHospital} from './use_exams';

/** @param isStored No room has its newest text yet. */
type Found = {board: Board; exam: Exam; isStored: boolean};
type CutResult = Need & Found;

const isCurrent = (board: Board) => board.url === currentBoard().url;
/** A cut-off centre's copy of the shared room may have results that were acknowledged since. */
const roomAt = (board: Board, link: Link) => (link.state.majority && !isCurrent(board) ? '&room=local' : '');

/** @param shown These stay after their acknowledgement, and when a query fails. */
async function resultsAt(board: Board, link: Link, shown: Found[]): Promise<Found[]> {
  const [stored, tasks] = await Promise.all([
    callAt(board, 'stored-reports').catch(() => null),
    isCurrent(board) ? null : callAt(board, `exams?of=tasks${roomAt(board, link)}`).catch(() => null),
  ]);
  const texts = new Map(stored?.exams.map((one) => [one.exam, one.reports.map(asStored)]));
  const critical = tasks?.exams.filter((row) => row.flags.includes('critical')) ?? [];
  const numbers = new Set([
    ...shown.map((one) => one.exam.exam),
    ...texts.keys(),
    ...critical.map((row) => row.exam),
  ]);
  const load = async (number: string) => {
    const before = shown.filter((one) => one.exam.exam === number);
    if (!stored && before[0]?.isStored) return before;
    return callAt(board, `exams/${number}?role=${link.role}`).then(
      (exam) => {
        const reports = [...exam.reports, ...(texts.get(number) ?? [])];
        return [{board, exam: {...exam, reports}, isStored: texts.has(number)}];
      },
      ({code}) => (['unknown_exam', 'erased'].includes(code) ? [] : before),
    );
  };
  return (await Promise.all([...numbers].map(load))).flat();
}

/**
 * Rings on a locked screen while a board has a critical result that the screen did not have before the lock.
 * @param isCut Whether a cut lies at that board or before it.
 */
function useLockedAlarm(link: Link, shown: Need[], isCut: (board: Board) => boolean) {
  const isLocked = useContext(DetachedContext);
  const [found, setFound] = useState<Record<string, CriticalResults['results']>>({});
  const revised = useRef(new Set<string | undefined>());
  const keyOf = (board: Board, query: string) => `${board.url} ${query === 'of=stored'}`;
  const ask = (board: Board, query: string) =>
    callAt(board, `critical-results?${query}`).then(
      ({results}) => setFound((all) => ({...all, [keyOf(board, query)]: results})),
      () => {}, // what was found goes on ringing
    );
  const poll = (board: Board) => {
    const hasResults = (query: string) => found[keyOf(board, query)]?.length > 0;
    if (isCut(board) || isCurrent(board) || hasResults('')) ask(board, roomAt(board, link));
    if (isCut(board) || hasResults('of=stored')) ask(board, 'of=stored');
  };
  usePolling(() => isLocked && [currentBoard(), ...otherBoards()].forEach(poll));
  useMessages(link, (message) => {
    if (!isLocked || message.op !== 'events') return;
    const texts = message.events.filter(({kind}) => /^Report(Preliminary|Validated|Revised)$/.test(kind));
    texts.forEach(({exam}) => revised.current.add(exam));
    if (texts.length > 0) poll(currentBoard());
  });
  useEffect(() => {
    setFound({});
    revised.current.clear();
  }, [isLocked]);
  const isNew = ({exam: number, report}: CriticalResults['results'][number]) => {
    const known = shown.filter(({kind, exam}) => kind === 'critical' && exam.exam === number);
    if (!report) return known.length === 0 || revised.current.has(number);
    return !known.some(({exam}) => exam.reports?.some((one) => one.report === report));
  };
  useAlarm(isLocked && Object.values(found).flat().some(isNew) ? tr('hospital_need_critical') : '', 'p0');
}

export function useCutResults(link: Link, exams: HospitalExam[], needs: Need[], isSeen: IsSeen): CutResult[] {
  const [found, setFound] = useState<Record<string, Found[]>>({});
  const asking = useRef(new Set<string>());
  // A hospital gets no event about centres.
  const [federation, again] = useReply(link, otherBoards()[0] ? 'federation' : '', () => false);
  usePolling(again, 10000);
  const results = Object.values(found)
    .flat()
    .flatMap((one) => {
      const need = concernsHospital(one.exam) && cutNeed(one.exam, exams, isSeen);
      if (!need) return [];
      const isAcknowledged =
        need.kind === 'critical' && !one.isStored && !one.exam.flags.includes('critical');
      return [{...one, ...need, isNoted: need.isNoted || isAcknowledged}];
    });
  const isCut = ({site}: Board) =>
    !link.state.majority || !!federation?.centres.some((one) => one.site === site && !one.in_service);
  useLockedAlarm(link, [...needs, ...results], isCut);
  const poll = (board: Board) => {
    const name = board.url;
    const isWanted = isCut(board) || found[name]?.length > 0;
    if (!isWanted || asking.current.has(name)) return;
    const shown = results.filter((one) => one.board.url === name);
    asking.current.add(name);
    resultsAt(board, link, shown)
      .then((now) => setFound((all) => ({...all, [name]: now})))
      .finally(() => asking.current.delete(name));
  };
  const isLocked = useContext(DetachedContext);
  usePolling(() => !isLocked && [currentBoard(), ...otherBoards()].forEach(poll));
  return results.filter((one, i) => results.findIndex((other) => other.key === one.key) === i);
}

interface CutCardProps {
  link: Link;
  result: CutResult;
  onSeen: (...keys: string[]) => void;
}

/** It stays, folded once it is read, until the hospital's own list has the report. */
export function CutCard({link, result: {board, exam, key, kind, isStored, isNoted}, onSeen}: CutCardProps) {
  const [state, run] = useAction();
  const isCritical = kind === 'critical';
  const confirm = async () => {
    if (!isStored && exam.flags.includes('critical')) await acknowledgeCritical(link, exam, board);
    onSeen(key, reportKey(exam), ...exam.reports.map((one) => textKey(exam, one)));
  };
  const tone = isCritical || kind === 'withdrawn' ? 'bad' : 'warn';
  return (
    <article
      className={`panel attention tone-${tone} hospital-need ${kind}`}
      data-exam={exam.exam}
      data-can-wait={isNoted || kind === 'report' || undefined}
      data-region="cut-result">
      <CardHeader title={tr(kind === 'report' ? 'hospital_report' : `hospital_need_${kind}`)} exam={exam} />
      <details open={!isNoted}>
        <summary>
          {tr(isCurrent(board) ? 'hospital_cut_here' : 'hospital_cut_from', placeName(board.site))}
        </summary>
        {!isStored && <CriticalLine exam={exam} isNamed={false} hasPhone={false} />}
        <StoredMessages exam={exam} />
        {isStored && <p className="warn">{tr('local_stored_how')}</p>}
        <div className="hospital-report">
          <ReportTexts reports={reportsInForce(exam).reverse()} />
        </div>
      </details>
      {!isNoted && (
        <div className="actions">
          <Button
            label={tr(isCritical ? 'hospital_ack' : 'hospital_put_away')}
            kind="main"
            disabled={state.isBusy}
            onClick={() => run(confirm)}
          />
          {isCritical && <small>{tr(isStored ? 'hospital_ack_later' : 'hospital_ack_how')}</small>}
        </div>
      )}
      {state.text && <Trouble text={state.text} />}
    </article>
  );
}
