// What a screen may claim while its data does not follow the federation.

import {addTexts, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useTicks} from '../common/queries';
import {worksAlone} from '../local/mode';

const texts = addTexts({
  list_unavailable: [
    'LISTE DES EXAMENS INDISPONIBLE pendant la coupure. Elle s’affichera dès que possible.',
    'THE LIST OF EXAMS IS UNAVAILABLE during the outage. It will appear as soon as possible.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** True while the page receives the events of a centre that is in service, or that works alone. */
export function isLive({state}: Link) {
  return state.up && state.centreUp && (state.majority || worksAlone(state)) && !state.lost;
}

/**
 * Stands in for a list of exams that has not arrived. During an outage it may never arrive: no
 * centre answers, or the cut-off one is behind what this user has already seen.
 */
export function PendingList({link}: {link: Link}) {
  useTicks();
  const isOutage = !(link.state.majority || worksAlone(link.state)) || !link.state.centreUp;
  return (
    <p className={isOutage ? 'empty warn' : 'empty'} role="status">
      {tr(isOutage ? 'list_unavailable' : 'loading')}
    </p>
  );
}
