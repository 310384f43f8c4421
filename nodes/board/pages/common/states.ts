// Exam states, for display. What may be done with an exam is in its `actions`.

import type {ExamState} from './api_types';

/** Unlike `includes` on a list of strings, it does not compile with a name that is not a state. */
export const isOneOf = (state: string, states: ExamState[]) => states.some((one) => one === state);
