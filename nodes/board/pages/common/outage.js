// What a screen may claim while its data does not follow the federation.

import {addTexts, tr} from './labels.js';
import {h, useTicks} from './ui.js';

/** @typedef {import('./link.js').Link} Link */

addTexts({
  list_unavailable: [
    'LISTE DES EXAMENS INDISPONIBLE pendant la coupure. Elle s’affichera dès que possible.',
    'THE LIST OF EXAMS IS UNAVAILABLE during the outage. It will appear as soon as possible.'
  ],
});

/**
 * True while the page receives the events of a centre that is in service.
 * @param {Link} link
 */
export function isLive({state}) {
  return state.up && state.centreUp && state.majority && !state.lost;
}

/**
 * Stands in for a list of exams that has not arrived. During an outage it may never arrive: no
 * centre answers, or the cut-off one is behind what this user has already seen.
 * @param {{link: Link}} props
 */
export function PendingList({link}) {
  useTicks();
  const isOutage = !link.state.majority || !link.state.centreUp;
  return h(
      'p', {className: isOutage ? 'empty warn' : 'empty', role: 'status'},
      tr(isOutage ? 'list_unavailable' : 'loading'));
}
