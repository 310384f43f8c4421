// The types of the board's API, under the pages' names. `generate-types` writes api_types.d.ts from nodes/board/api;
// import the other types from there, with `import type`.

export type {
  Alert,
  Directory,
  Epoch,
  Event,
  EventMessage as Message,
  Exam,
  ExamCard as Card,
  ExamRow as Row,
  HospitalTrying,
  Labels as Catalogue,
  Me,
  Note,
  Opinion,
  Patient,
  PatientPayload as Sealed,
  ProtocolAdvice,
  Report,
  Task,
} from './api_types';

import type {LocalMode} from './api_types';

export type Json = {[key: string]: any};

export interface LinkState {
  up: boolean; // the board answers
  receivedAt: number; // when it did last, by performance.now()
  centre: string; // whose node the board speaks to
  centreUp: boolean;
  isAttached: boolean; // a session is open on the current connection
  majority: boolean; // false: the centre is out of service
  since: number; // since when, UTC in ms
  isSilent: boolean; // the centre was out of service, and has stopped answering too
  local: LocalMode | null; // null: no centre awaits a confirmation, works alone or returns
  heldUntil: number; // what is in hand is nobody else's until then, by performance.now(); 0: not
  lost: string; // why the page lost its session; empty: it has not
  isElsewhere: boolean; // the person has gone on to another screen
}
