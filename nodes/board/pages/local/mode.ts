// What a page knows about a centre that works alone. Pure.

import {tr} from '../common/labels';
import type {LinkState} from '../common/types';
import './labels';

type Service = Pick<LinkState, 'local' | 'majority'>;

/** The screen shows the local waiting room. */
export function worksAlone({local}: Pick<LinkState, 'local'>) {
  return !!local?.is_active;
}

/** The exam comes from the centre's outdated copy of the shared room. */
export function isFromSharedCopy(state: Service, flags: string[]) {
  return worksAlone(state) && !state.majority && !flags.includes('local');
}

/** The key of the warning that a signed report will go out as preliminary; empty if it will not. */
export function preliminaryWarning(state: Service, flags: string[]) {
  if (flags.includes('goes_preliminary') || flags.includes('moved')) return 'local_preliminary';
  return isFromSharedCopy(state, flags) ? 'local_preliminary_stored' : '';
}

export function phonePrompt(phone?: string) {
  return phone ? tr('local_phone', phone) : tr('local_phone_unknown');
}
