// The requests in regulation, built from events.

import type {ExamState, Urgency} from '../common/api_types';
import type {Card, Event} from '../common/types';

export interface Item {
  exam: string;
  card: Card;
  state: ExamState;
  urgency: Urgency;
  /** Who has claimed the request, or asked the question. */
  by: string;
  question: string;
  /** When it entered this state, in milliseconds. */
  since: number;
}

export type Requests = Map<string, Item>;

const regulatedStates: ExamState[] = ['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO'];

/** The hospital performs the exam and has only announced it. */
export function isAnnounced({state, card}: Pick<Item, 'state' | 'card'>) {
  return state === 'HELD' && card.flags.includes('announced');
}

/** P0, requested as P0, or for a vital procedure. */
export function isVital(item: Item) {
  // The urgency is the latest event's, which may have come without a card.
  return item.card.alert === 'alarm' || item.urgency === 'p0';
}

export function applyToRequests(requests: Requests, event: Event) {
  const {exam, state = ''} = event;
  if (!exam) return;
  const before = requests.get(exam);
  const card = event.card ?? before?.card;
  if (!card || !(regulatedStates.includes(state) || isAnnounced({state, card}))) {
    requests.delete(exam);
    return;
  }
  const unchanged = before?.state === state ? before : undefined;
  const namesHolder = event.kind === 'RegulationClaimed' || event.kind === 'InfoRequested';
  requests.set(exam, {
    exam,
    card,
    state,
    urgency: event.urgency || card.urgency,
    by: (namesHolder ? event.by : unchanged?.by) ?? '',
    question: (event.kind === 'InfoRequested' ? event.text : before?.question) ?? '',
    since: unchanged?.since ?? Date.parse(event.at),
  });
}

const idleAfterMs = 7 * 24 * 3600 * 1000;

export function receivedAt(item: Item) {
  return Date.parse(item.card.received_at ?? '') || item.since;
}

/** The board ranks a card only while its exam is a request. */
export function rankOf(item: Item) {
  return isVital(item) ? 0 : (item.card.rank ?? 1 + Number(item.urgency[1]));
}

export function inState(requests: Requests, state: ExamState) {
  return ranked([...requests.values()].filter((one) => one.state === state));
}

/** By rank, then by arrival. */
export function ranked(all: Item[]) {
  // Abandoned routine requests come last in their rank, so that they hide no new one.
  const newest = Math.max(...all.map(receivedAt));
  const isRoutine = (one: Item) => rankOf(one) > 2;
  const isOld = (one: Item) => Number(isRoutine(one) && newest - receivedAt(one) >= idleAfterMs);
  return all.sort((a, b) => rankOf(a) - rankOf(b) || isOld(a) - isOld(b) || receivedAt(a) - receivedAt(b));
}

/** A node sends at least this many requests of each state, the most urgent first. */
export const shownMax = 200;

/**
 * How many requests of one state there are; undefined until that is known.
 * @param sent how many the page has been sent
 * @param counted by a list, which lags behind the events
 */
export function totalOf(sent: number, counted: number | undefined) {
  if (sent <= shownMax) return sent;
  return counted === undefined ? undefined : Math.max(sent, counted);
}

/** The room keeps the flag `modality_unknown` after a regulator has set the modality. */
export function withCurrentFlags<T extends Pick<Card, 'flags' | 'modality'>>(exam: T): T {
  return {...exam, flags: exam.flags.filter((flag) => !(exam.modality && flag === 'modality_unknown'))};
}
