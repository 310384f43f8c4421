// What a page knows about a centre that works alone. Pure.

import {tr} from '../common/labels';
import type {Exam, LinkState, Row} from '../common/types';
import './labels';

type Service = Pick<LinkState, 'local' | 'majority'>;
type Placed = {flags: string[]} & Partial<Pick<Row, 'exam' | 'epoch' | 'local_exam'>>;

/** The screen shows the local waiting room. */
export function worksAlone({local}: Pick<LinkState, 'local'>) {
  return !!local?.is_active;
}

/** The flag `local` outlasts an import, but an epoch names the room that made it. */
function isInLocalRoom({exam, flags, epoch, local_exam}: Placed) {
  if (Number(epoch?.index) > 0) return Number(epoch?.origin) > 0;
  return flags.includes('local') && (!local_exam || local_exam === exam);
}

/** The exam comes from the centre's outdated copy of the shared room. */
export function isFromSharedCopy(state: Service, exam: Placed) {
  return worksAlone(state) && !state.majority && !isInLocalRoom(exam);
}

/** The key of the warning that a signed report will go out as preliminary; empty if it will not. */
export function preliminaryWarning(state: Service, exam: Placed) {
  if (exam.flags.includes('goes_preliminary') || exam.flags.includes('moved')) return 'local_preliminary';
  return isFromSharedCopy(state, exam) ? 'local_preliminary_stored' : '';
}

/**
 * An exam returns together with its further readings. Until then, none of the free readers is offered a
 * reading that waits, because they already work in the shared room.
 */
export function delaysFurtherReading(
  {local}: Pick<LinkState, 'local'>,
  exam: Placed & Pick<Exam, 'opinions'>,
) {
  const hasWaitingReading = !!exam.opinions?.some(({state}) => state === 'READY');
  return local?.state === 'returning' && isInLocalRoom(exam) && hasWaitingReading;
}

export function phonePrompt(phone?: string) {
  return phone ? tr('local_phone', phone) : tr('local_phone_unknown');
}
