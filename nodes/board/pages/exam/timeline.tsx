// An exam's deadline, its timeline, and why it was routed as it was.

import {useEffect} from 'react';

import type {ExamState, Why} from '../common/api_types';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {useReply, useTicks} from '../common/queries';
import {clock, moment} from '../common/time';
import type {Card, Exam} from '../common/types';
import {countdown, timelineRows} from './progress';
import {whySentences} from './why';

const awaitingReport: ExamState[] = ['READY', 'OFFERED', 'READING', 'PRELIMINARY', 'SUSPENDED'];

/** Counts down by the board's clock, while the report is awaited. */
export function Deadline({exam, link}: {exam: Card | Exam; link: Link}) {
  useTicks();
  const deadline = 'deadline_at' in exam ? exam.deadline_at : exam.deadline;
  if (!deadline || !awaitingReport.includes(exam.state)) return null;
  const {label, time, tone} = countdown(deadline, link.now());
  return (
    <div className={'due-in tone-' + tone} role="timer" title={tr('exam_due_at', clock(deadline))}>
      <span>{label}</span>
      <b className="number">{time}</b>
    </div>
  );
}

export function Timeline({exam}: {exam: Exam}) {
  return (
    <ol className="timeline" data-region="timeline">
      {timelineRows(exam.timeline).map((row, position) => (
        <li key={position} className={row.isMilestone ? 'milestone' : undefined}>
          <time className="number">{moment(row.at)}</time>
          <span>
            {row.label}
            {row.count > 1 && ` (×${row.count})`} <small>{row.by}</small>
          </span>
        </li>
      ))}
    </ol>
  );
}

interface RoutingProps {
  exam: Exam;
  link: Link;
  /** The name of the reader who is looking, who is then addressed directly. */
  viewer?: string;
  reason?: string;
}

export function Routing({exam, link, viewer = '', reason}: RoutingProps) {
  const path = `why/${exam.exam}${reason ? '?reason=' + encodeURIComponent(reason) : ''}`;
  const [why, again] = useReply<Why>(link, path, (event) => event.exam === exam.exam);
  const isOutdated = !!why && why.state !== exam.state;
  useEffect(() => {
    if (isOutdated) again();
  }, [isOutdated, again]);
  if (!why || why.since) return null;
  return (
    <div className="routing" data-region="why">
      <h3>{tr(viewer && viewer === exam.reader ? 'exam_why_me' : 'exam_why')}</h3>
      <p>{whySentences(why, viewer).join(' ')}</p>
    </div>
  );
}
