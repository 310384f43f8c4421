// Exam states and urgencies, for display. What may be done with an exam is in its `actions`.

import type {ExamState, Urgency} from './api_types';

/** Unlike `includes` on a list of strings, it does not compile with a name that is not a state. */
export const isOneOf = (state: string, states: ExamState[]) => states.some((one) => one === state);

export const urgencies: Urgency[] = ['p0', 'p1', 'p2', 'p3'];
