// The state of the regulation screen, updated by events: requests, alarms and the claimed request.

import {useAlarm} from '../common/alarms.js';
import {eventLabel, tr} from '../common/labels.js';
import {chime} from '../common/sound.js';
import {clock, useMessages} from '../common/ui.js';

import {newsOf} from './notices.js';
import {hear, inState, isVital} from './worklist.js';



/** @typedef {import('../common/types').Event} Event */
/** @typedef {import('../common/types').Me} Me */
/** @typedef {import('../common/link.js').Link} Link */
/** @typedef {import('./worklist.js').Item} Item */
/** @typedef {import('./worklist.js').Room} Room */
/** @typedef {{text: string, isNews: boolean}} Notice */
/**
 * @typedef {{room: Room, fresh: Set<string>, chosen: string, held: Item | undefined, lost: string,
 *     notices: Notice[], isOpen: boolean}} Desk fresh: what rings; chosen: the request on screen,
 * which only the user changes; held: its last known state; lost: why it is no longer this user's;
 * isOpen: it has seen the whole room once
 */

const shown = 2;


/**
 * What rings after an event. Whoever opens the page is not rung for what all others know.
 * @param {Desk} desk
 * @param {Event} event
 * @param {Item | undefined} before
 */
function ringFor(desk, event, before) {
  const exam = event.exam || '';
  const item = desk.room.get(exam);
  if (!item || item.state !== 'REQUESTED') {
    desk.fresh.delete(exam);
    return;
  }
  const isNew = !before || event.kind === 'RegulationOverdue';
  if (isNew && (desk.isOpen || isVital(item))) desk.fresh.add(exam);
}

/**
 * What has gone while the connection was lost. Of the rest more is known than a view says.
 * @param {Room} room
 * @param {Event[]} view
 */
function keepOnly(room, view) {
  const there = new Set(view.map((event) => event.exam));
  Array.from(room.keys()).filter((exam) => !there.has(exam)).forEach((exam) => room.delete(exam));
}

/**
 * Follows the request on screen. It stays there when it is lost, with its open dialog.
 * @param {Desk} desk
 * @param {Me} me
 * @param {string} why what happened last
 */
function followChosen(desk, me, why) {
  const item = desk.room.get(desk.chosen);
  if (item && item.state === 'IN_REGULATION' && (!item.by || item.by === me.name)) {
    Object.assign(desk, {held: item, lost: ''});
  } else if (desk.held && !desk.lost) {
    desk.lost = tr('reg_lost', desk.chosen, why);
  }
}

/**
 * @param {Me} me
 * @param {Link} link
 */
export function useDesk(me, link) {
  // Not a state: two messages may come before the page is drawn again.
  const desk = React
                   .useRef(/** @type {Desk} */ ({
                     room: new Map(),
                     fresh: new Set(),
                     chosen: '',
                     held: undefined,
                     lost: '',
                     notices: [],
                     isOpen: false
                   }))
                   .current;
  const [, draw] = React.useState(0);
  /** @param {Partial<Desk>} changes */
  const set = (changes) => {
    Object.assign(desk, changes);
    draw((n) => n + 1);
  };
  const tell = (/** @type {string} */ text, isNews = false) => set({
    notices: [{text: `${clock(link.now())} ${text}`, isNews}].concat(desk.notices).slice(0, shown)
  });

  const choose = (/** @type {string} */ exam) => {
    Object.assign(desk, {chosen: exam, held: undefined, lost: ''});
    followChosen(desk, me, '');
    set({});
  };

  /**
   * @param {Event} event
   * @param {boolean} isLive
   */
  const follow = (event, isLive) => {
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
    const mine =
        !desk.isOpen && inState(desk.room, 'IN_REGULATION').find((one) => one.by === me.name);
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
    leave: (/** @type {string} */ exam) => exam === desk.chosen && choose(''),
    mute: () => set({fresh: new Set()}),
  };
}

/**
 * Rings while somebody vital waits, or while anybody waits and nothing is in hand; else once for
 * each that comes.
 * @param {Room} room
 * @param {Set<string>} fresh
 * @param {boolean} isBusy
 */
export function useRinging(room, fresh, isBusy) {
  const loud = inState(room, 'REQUESTED').filter((one) => fresh.has(one.exam));
  const isUrgent = loud.some(isVital);
  useAlarm(
      loud.length ? tr(isUrgent ? 'flag_asked_stat' : 'reg_waiting') : '',
      isUrgent   ? 'p0' :
          isBusy ? 'once' :
                   'p2',
      Array.from(fresh).pop());
}
