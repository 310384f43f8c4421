// What became of a command that got no answer. Without an id it cannot be repeated, so the page reads the
// exam, and looks in its timeline for the event that the command leaves.

import {useEffect} from 'react';

import type {EventKind} from './api_types';
import {pause, Refused} from './boards';
import {addTexts, tr} from './labels';
import {patientName} from './patient';
import type {Exam, Json} from './types';

const texts = addTexts({
  outcome_unconfirmed: [
    'Sans réponse : cette action n’est pas confirmée. État de l’examen de {0} : {1}. Si c’est urgent, téléphonez.',
    'No answer: this action is not confirmed. State of the exam of {0}: {1}. If it is urgent, phone.',
  ],
  outcome_unknown: [
    'Sans réponse : cette action a peut-être été enregistrée. Vérifiez au retour de la liaison. Si c’est urgent, téléphonez.',
    'No answer: this action may have been recorded. Check when the connection is back. If it is urgent, phone.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export const unansweredCodes = ['unreachable', 'on_its_way', 'timeout'];
/** The page's clock follows the board's, and timestamps are rounded. */
const clockSlackMs = 2000;
/** The command may still be on its way when the exam is read. */
const readsMax = 3;
const readPauseMs = 700;
const answeredMax = 100;

const eventOf: Record<string, EventKind | undefined> = {
  accept: 'ProtocolAssigned',
  accept_offer: 'ReadAccepted',
  ack_change: 'ChangeAcked',
  ack_critical: 'CriticalAcked',
  ack_instructions: 'InstructionsReceived',
  ack_protocol: 'ProtocolAcked',
  acquisition_complete: 'ExamReady',
  acquisition_started: 'AcquisitionStarted',
  ask_info: 'InfoRequested',
  ask_read: 'ReadAsked',
  bypass: 'ExamBypassed',
  cancel: 'ExamCancelled',
  claim: 'RegulationClaimed',
  close_task: 'TaskClosed',
  confirm_report: 'ReportConfirmed',
  decline_offer: 'ReadDeclined',
  defer_wait: 'WaitDeferred',
  direct: 'ExamDirected',
  hand_over: 'ExamHandedOver',
  hold: 'ExamHeld',
  link_order: 'OrderLinked',
  pin: 'ExamPinned',
  provide_info: 'InfoProvided',
  record_call: 'InstructionsReceived',
  record_dose: 'DoseRecorded',
  refuse: 'ExamRefused',
  release: 'ReadReleased',
  release_claim: 'RegulationReleased',
  resend_report: 'ResendAsked',
  resume: 'ExamResumed',
  revise_protocol: 'ProtocolRevised',
  set_urgency: 'UrgencySet',
  settle_late: 'LateSettled',
  suspend: 'ReadSuspended',
  take_over: 'ReadTakenOver',
  tell_result: 'ResultTold',
  want_images: 'ImagesWanted',
};

let user = {name: '', now: () => Date.now()};
/** The log indexes of the last commands whose outcome is known. Their events prove nothing about another. */
let answered: string[] = [];

export function useOutcomesOf(name: string, clock: {now: () => number} | null) {
  useEffect(() => {
    if (clock) user = {name, now: () => clock.now()};
  }, [name, clock]);
}

/** The command may still take effect. */
export class Unconfirmed extends Refused {
  constructor(
    code: string,
    exam: Exam | null,
    readonly isRecordedIn: (exam: Exam) => boolean,
  ) {
    super(
      code,
      exam
        ? tr('outcome_unconfirmed', patientName(exam.sealed) || exam.exam, tr(`state_${exam.state}`))
        : tr('outcome_unknown'),
    );
  }
}

/** The answer that was lost, if the exam shows that the command was applied. */
function answerIn(exam: Exam, name: string, fields: Json, sentAt: number) {
  const item = exam.timeline
    .filter(({event, by}) => event === eventOf[name] && by === user.name)
    .find(({at, index}) => Date.parse(at) >= sentAt - clockSlackMs && !answered.includes(String(index)));
  // An earlier attempt with other choices may have been applied instead.
  const differs = (key: 'protocol' | 'urgency' | 'instructions') => fields[key] && fields[key] !== exam[key];
  if (!item || differs('protocol') || differs('urgency') || differs('instructions')) return null;
  const hasNewer = Number(exam.result_index) > Number(fields.seen);
  const why = hasNewer ? 'newer_result' : undefined;
  return {code: 'ok', exam: exam.exam, index: item.index, why, isRecovered: true};
}

/** @param sending The command, which has just been sent. */
export async function outcomeOf(
  name: string,
  fields: Json,
  sending: Promise<Json>,
  read: (exam: string) => Promise<Exam>,
) {
  const sentAt = user.now();
  const answer: Json = await sending.catch(async (error: Refused) => {
    if (!fields.exam || !unansweredCodes.includes(error.code)) throw error;
    let exam: Exam | null = null;
    for (let reads = 0; reads < readsMax; reads++) {
      await pause(reads && readPauseMs);
      exam = await read(fields.exam).catch(() => null);
      if (!exam) break;
      const found = answerIn(exam, name, fields, sentAt);
      if (found) return found;
    }
    throw new Unconfirmed(error.code, exam, (later) => !!answerIn(later, name, fields, sentAt));
  });
  answered = [...answered.slice(-answeredMax), String(answer.index)];
  return answer;
}
