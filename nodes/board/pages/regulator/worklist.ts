// The requests in regulation, built from events. This module draws nothing.

import type {Card, Event} from '../common/types';

/** by: who has taken it, or asked; since: when it came to this state */
export type Item = {
  exam: string;
  card: Card;
  state: string;
  urgency: string;
  by: string;
  question: string;
  since: number;
};

export type Room = Map<string, Item>;

const regulated = ['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO'];
const touched = 30000; // a vital request is to be taken by then
const slow = 120000; // any other

function has(item: Item, flag: string) {
  return (item.card.flags || []).includes(flag);
}

/** Its hospital does it and has only told of it. */
export function isAnnounced(item: Item) {
  return item.state === 'HELD' && has(item, 'announced');
}

/** Vital, or asked as such: until a regulator has looked, nobody knows better. */
export function isVital(item: Item) {
  // The urgency is the latest event's, which may have come without a card.
  return item.card.alert === 'alarm' || item.urgency === 'p0';
}

/** The room after an event; the same map, changed. */
export function hear(room: Room, event: Event) {
  const exam = event.exam || '';
  const before = room.get(exam);
  const card = event.card || (before && before.card);
  const state = event.state || '';
  if (!exam) return;
  const isTold = state === 'HELD' && !!card && card.flags.includes('announced');
  if (!card || !(regulated.includes(state) || isTold)) {
    room.delete(exam);
    return;
  }
  const isSame = !!before && before.state === state;
  // Whoever says something of it later has not taken it.
  const isTaker = event.kind === 'RegulationClaimed' || event.kind === 'InfoRequested';
  room.set(exam, {
    exam,
    card,
    state,
    urgency: event.urgency || card.urgency,
    by: isTaker ? event.by || '' : (isSame && before && before.by) || '',
    question: event.kind === 'InfoRequested' ? event.text || '' : (before && before.question) || '',
    since: isSame && before ? before.since : Date.parse(event.at),
  });
}

/** Vital first, then by class, then who came first. */
function order(a: Item, b: Item) {
  const rank = (one: Item) => (isVital(one) ? 'p0' : one.urgency);
  return rank(a).localeCompare(rank(b)) || received(a) - received(b);
}

export function received(item: Item) {
  return Date.parse(item.card.received_at || '') || item.since;
}

export function inState(room: Room, state: string) {
  return Array.from(room.values())
    .filter((one) => one.state === state)
    .sort(order);
}

/** Has nobody taken it for too long? */
export function isSlow(item: Item, now: number) {
  return item.state === 'REQUESTED' && now - received(item) > (isVital(item) ? touched : slow);
}
