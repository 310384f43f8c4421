// Acknowledges the critical results that a card shows, and no others.

import {callAt, type Board} from '../common/boards';
import {tr} from '../common/labels';
import {command, type Link} from '../common/link';
import type {Row} from '../common/types';
import {seenResults} from '../waits/causes';

/**
 * Rejects if a newer result remains.
 * @param board On the other side of a cut.
 */
export async function acknowledgeCritical({role}: Link, shown: Row, board?: Board) {
  const fields = {exam: shown.exam, ...seenResults(shown)};
  const {why} = await (board
    ? callAt(board, `commands/ack_critical?role=${role}`, fields)
    : command('ack_critical', role, fields));
  if (why === 'newer_result') throw new Error(tr('hospital_newer_result'));
}
