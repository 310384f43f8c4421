// An exam's deadline, its timeline, and why it was routed as it was.

import {useEffect} from 'react';

import type {ExamState, RoutingDecision, Why} from '../common/api_types';
import {addTexts, placeName, tr, trCount} from '../common/labels';
import {type Link, withReason} from '../common/link';
import {useReply, useTicks} from '../common/queries';
import {clock, dayAndTime} from '../common/time';
import type {Card, Exam} from '../common/types';
import {countdown, timelineRows} from './progress';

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
  // Without a feed, the room records a delivery although nothing has been sent.
  const items = exam.timeline.filter((one) => one.event !== 'ExamDelivered' || exam.deliveries.length > 0);
  return (
    <ol className="timeline" data-region="timeline">
      {timelineRows(items).map((row, position) => (
        <li key={position} className={row.isMilestone ? 'milestone' : undefined}>
          <time className="number">{dayAndTime(row.at)}</time>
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
  const path = withReason(`why/${exam.exam}`, reason);
  const [why, again] = useReply(link, path, (event) => event.exam === exam.exam);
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

// The reply of `GET why/NUMBER`, as sentences. The room has made the decision; this only words it.

const texts = addTexts({
  why_waits: [
    'L’examen attend un radiologue depuis {0}.',
    'The exam has been waiting for a reader since {0}.',
  ],
  why_reserved: ['Il est réservé à {0}.', 'It is reserved for {0}.'],
  why_no_reader: ['Aucun radiologue n’est connecté.', 'No reader is connected.'],
  why_unassigned: ['L’examen est {0}.', 'The exam’s state: {0}.'],
  why_directed: ['Le chef de garde ({1}) l’a confié à {0}.', 'The duty head ({1}) assigned it to {0}.'],
  why_directed_you: ['Le chef de garde ({1}) vous l’a confié.', 'The duty head ({1}) assigned it to you.'],
  why_reason: ['Motif : {0}', 'Reason: {0}'],
  why_free: [
    'Il a été proposé à {0}, qui venait de se libérer.',
    'It went to {0}, who had just become free.',
  ],
  why_free_you: ['Vous veniez de vous libérer.', 'You had just become free.'],
  why_first: [
    'C’était le premier examen attribuable parmi les {0} en attente.',
    'It was the first eligible exam of the {0} that were waiting.',
  ],
  why_first_one: ['C’était le seul examen en attente.', 'It was the only exam that was waiting.'],
  why_only: ['Seul {0} pouvait le lire à ce moment.', 'Only {0} could read it at that time.'],
  why_only_you: [
    'Personne d’autre ne pouvait le lire à ce moment.',
    'No other reader could read it at that time.',
  ],
  why_best: [
    'Plusieurs radiologues pouvaient le lire ; il a été proposé à {0}.',
    'Several readers could read it, and it went to {0}.',
  ],
  why_best_you: [
    'Plusieurs radiologues pouvaient le lire, et vous étiez en tête.',
    'Several readers could read it, and you ranked first.',
  ],
  why_advantages: ['Ce qui a compté face à {0} : {1}.', 'What counted against {0}: {1}.'],
  why_tie: ['{0} était à égalité.', '{0} had the same score.'],
  why_idle: ['une attente plus longue', 'a longer idle time'],
  why_skill: ['la surspécialité', 'the subspecialty'],
  why_territory: ['la proximité de l’hôpital', 'being nearer to the hospital'],
  why_continuity: ['une lecture précédente pour ce patient', 'an earlier reading for this patient'],
  why_fairness: ['moins de lectures pendant la garde', 'fewer readings in this shift'],
  why_fatigue: ['une garde commencée plus récemment', 'a shift that began later'],
  why_balance: ['un centre moins chargé', 'a less busy centre'],
  why_relaxed: [
    'Faute de radiologue, la recherche a été élargie.',
    'The search was widened because no reader was found.',
  ],
  why_sites: ['Demande reçue par le centre {0}, lue au centre {1}.', 'Received at {0}, and read at {1}.'],
  why_excluded: ['Non retenu ({0}) : {1}.', 'Not chosen ({0}): {1}.'],
  why_eligible: ['Peut le lire : {1}.', 'Can read it: {1}.'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const terms = ['skill', 'continuity', 'territory', 'idle', 'fairness', 'fatigue', 'balance'] as const;
const namesMax = 5;

function readerSentences(readers: Record<string, string[]>) {
  return Object.entries(readers).map(([filter, names]) => {
    const listed = names.slice(0, namesMax).join(', ') + (names.length > namesMax ? '…' : '');
    return tr(filter === 'eligible' ? 'why_eligible' : 'why_excluded', tr(`filter_${filter}`), listed);
  });
}

/** @param you `_you` if the sentences address the chosen reader */
function choiceSentences({reader, by_reader, waiting, candidates}: RoutingDecision, you: string) {
  if (by_reader) return [tr(`why_free${you}`, reader), trCount('why_first', Math.max(waiting, 1))];
  const [first, second] = candidates;
  if (!second) return [tr(`why_only${you}`, reader)];
  // The lowest score wins.
  const advantages = terms.filter((term) => first[term] < second[term]).map((term) => tr(`why_${term}`));
  const comparison = first.total === second.total ? 'why_tie' : 'why_advantages';
  return [tr(`why_best${you}`, reader), tr(comparison, second.reader, advantages.join(', '))];
}

/** @param viewer the logged-in person's name, or empty */
export function whySentences(why: Why, viewer: string): string[] {
  const {waits, directed, decisions, origin_site: origin, reading_site: reading} = why;
  if (waits) {
    const readers = readerSentences(waits.readers);
    return [
      tr('why_waits', dayAndTime(waits.since)),
      waits.reserved_for && tr('why_reserved', waits.reserved_for),
      waits.relax_step > 0 ? tr('why_relaxed') : '',
      ...(readers.length > 0 ? readers : [tr('why_no_reader')]),
    ].filter(Boolean);
  }
  const decision = decisions[decisions.length - 1];
  if (!decision || why.since) return [tr('why_unassigned', tr(`state_${why.state}`))];
  const you = decision.reader === viewer ? '_you' : '';
  const choice = directed
    ? [
        tr(`why_directed${you}`, decision.reader, directed.by),
        directed.reason && tr('why_reason', directed.reason),
      ]
    : choiceSentences(decision, you);
  return [
    ...choice,
    decision.relax_step > 0 ? tr('why_relaxed') : '',
    reading && reading !== origin ? tr('why_sites', placeName(origin), placeName(reading)) : '',
    ...(directed ? [] : readerSentences(decision.readers)),
  ].filter(Boolean);
}
