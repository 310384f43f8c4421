// The texts of the exam list's cells, of its pager and of its errors.

import './labels';

import type {ExamState, SearchRow} from '../common/api_types';
import type {Refused} from '../common/boards';
import {capitalise, hasText, tr} from '../common/labels';
import type {Tone} from '../design/layout';
import {pageMax, pageSize} from './filters';

/** "03/04/1959" or "04/1959". Anything but an HL7 date is shown as the hospital wrote it. */
export function birthText(date = '') {
  const parts = /^(\d{4})(\d\d)?(\d\d)?$/.exec(date);
  return parts ? parts.slice(1).reverse().filter(Boolean).join('/') : date;
}

const stateTones: Partial<Record<SearchRow['state'], Tone>> = {
  NEEDS_INFO: 'warn',
  HELD: 'warn',
  SUSPENDED: 'warn',
  VALIDATED: 'good',
  DELIVERED: 'good',
  CLOSED: 'good',
  REFUSED: 'neutral',
  CANCELLED: 'neutral',
};

export const stateTone = (state: SearchRow['state']) => stateTones[state] ?? 'info';

/** The catalogue's label, or a shorter one where that would not fit a column. */
export function stateText(state: ExamState) {
  const short = 'search_state_' + state;
  return tr(hasText(short) ? short : `state_${state}`);
}

interface Paging {
  first: number;
  last: number;
  lastPage: number;
  /** Rows follow that no page can reach. */
  isAtLimit: boolean;
}

export function pagingOf(page: number, total: number): Paging {
  return {
    first: Math.min((page - 1) * pageSize + 1, total),
    last: Math.min(page * pageSize, total),
    lastPage: Math.min(Math.max(Math.ceil(total / pageSize), 1), pageMax),
    isAtLimit: page === pageMax && total > page * pageSize,
  };
}

/** A refusal with a reason comes in the user's language. Other texts of the node are in English. */
export function errorText({code, message, body}: Refused) {
  if (body.why) return capitalise(message);
  if (hasText('search_error_' + code)) return tr(`search_error_${code}`);
  return code === 'unreachable' ? tr('unreachable') : message || code;
}
