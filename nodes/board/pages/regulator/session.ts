// The state of the regulation screen, updated by events: requests, alarms and the claimed request.

import {useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {eventLabel, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useMessages} from '../common/queries';
import {chime} from '../common/sound';
import {clock} from '../common/time';
import type {Event, Me} from '../common/types';
import {newsOf} from './notices';
import {hear, inState, isVital, type Item, type Room} from './worklist';

export type Notice = {text: string; isNews: boolean};

/**
 * fresh: what rings; chosen: the request on screen, which only the user changes; held: its last known
 *   state; lost: why it is no longer this user's; isOpen: it has seen the whole room once
 */
export type Desk = {
  room: Room;
  fresh: Set<string>;
  chosen: string;
  held: Item | undefined;
  lost: string;
  notices: Notice[];
  isOpen: boolean;
};

const shown = 2;

/** What rings after an event. Whoever opens the page is not rung for what all others know. */
function ringFor(desk: Desk, event: Event, before: Item | undefined) {
  const exam = event.exam || '';
  const item = desk.room.get(exam);
  if (!item || item.state !== 'REQUESTED') {
    desk.fresh.delete(exam);
    return;
  }
  const isNew = !before || event.kind === 'RegulationOverdue';
  if (isNew && (desk.isOpen || isVital(item))) desk.fresh.add(exam);
}

/** What has gone while the connection was lost. Of the rest more is known than a view says. */
function keepOnly(room: Room, view: Event[]) {
  const there = new Set(view.map((event) => event.exam));
  Array.from(room.keys())
    .filter((exam) => !there.has(exam))
    .forEach((exam) => room.delete(exam));
}

/**
 * Follows the request on screen. It stays there when it is lost, with its open dialog.
 * @param why what happened last
 */
function followChosen(desk: Desk, me: Me, why: string) {
  const item = desk.room.get(desk.chosen);
  if (item && item.state === 'IN_REGULATION' && (!item.by || item.by === me.name)) {
    Object.assign(desk, {held: item, lost: ''});
  } else if (desk.held && !desk.lost) {
    desk.lost = tr('reg_lost', desk.chosen, why);
  }
}

export function useDesk(me: Me, link: Link) {
  // Not a state: two messages may come before the page is drawn again.
  const desk = useRef({
    room: new Map(),
    fresh: new Set(),
    chosen: '',
    held: undefined,
    lost: '',
    notices: [],
    isOpen: false,
  } as Desk).current;
  const [, draw] = useState(0);
  const set = (changes: Partial<Desk>) => {
    Object.assign(desk, changes);
    draw((n) => n + 1);
  };
  const tell = (text: string, isNews = false) =>
    set({notices: [{text: `${clock(link.now())} ${text}`, isNews}].concat(desk.notices).slice(0, shown)});

  const choose = (exam: string) => {
    Object.assign(desk, {chosen: exam, held: undefined, lost: ''});
    followChosen(desk, me, '');
    set({});
  };

  const follow = (event: Event, isLive: boolean) => {
    const exam = event.exam || '';
    const before = desk.room.get(exam);
    hear(desk.room, event);
    ringFor(desk, event, before);
    const isOwn = event.by === me.name;
    if (exam === desk.chosen) followChosen(desk, me, eventLabel(event));
    const heard = isLive && !isOwn && newsOf(event, desk.room.get(exam));
    if (heard) tell(heard, true);
    // Stronger alerts ring from the lists of requests and tasks, until they are dealt with.
    if (heard && event.alert === 'chime') chime();
  };
  useMessages(link, (message) => {
    if (message.op !== 'view' && message.op !== 'events') return;
    if (message.op === 'view') keepOnly(desk.room, message.events);
    message.events.forEach((event) => follow(event, message.op === 'events'));
    if (message.op === 'view') followChosen(desk, me, tr('reg_by_other'));
    // A page that is loaded again goes on with the request that was in hand.
    const mine = !desk.isOpen && inState(desk.room, 'IN_REGULATION').find((one) => one.by === me.name);
    if (mine && !desk.chosen) choose(mine.exam);
    set({isOpen: true});
  });

  return {
    waiting: inState(desk.room, 'REQUESTED'),
    taken: inState(desk.room, 'IN_REGULATION'),
    inHand: desk.held,
    lost: desk.lost,
    room: desk.room,
    fresh: desk.fresh,
    notices: desk.notices,
    tell,
    choose,
    leave: (exam: string) => exam === desk.chosen && choose(''),
    mute: () => set({fresh: new Set()}),
  };
}

/**
 * Rings while somebody vital waits, or while anybody waits and nothing is in hand; else once for
 * each that comes.
 */
export function useRinging(room: Room, fresh: Set<string>, isBusy: boolean) {
  const loud = inState(room, 'REQUESTED').filter((one) => fresh.has(one.exam));
  const isUrgent = loud.some(isVital);
  useAlarm(
    loud.length ? tr(isUrgent ? 'flag_asked_stat' : 'reg_waiting') : '',
    isUrgent ? 'p0' : isBusy ? 'once' : 'p2',
    Array.from(fresh).pop(),
  );
}
