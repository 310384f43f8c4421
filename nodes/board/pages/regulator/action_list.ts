// The regulator's actions on an exam. Only those whose command the board lists in `allows` are offered.

import type {Exam, Row} from '../common/types';

/** A list row, or an exam with its details. */
export type Target = Row & Partial<Exam>;

export interface Action {
  /** Its label is the text `reg_act_NAME`, and `reg_act_NAME_how` explains it. */
  name: string;
  command: string;
  /** The fields of its form. */
  fields: string[];
  kind?: 'danger' | 'main';
  /** It is shown before the user asks for more actions. */
  isCommon?: boolean;
  /** The command's other fields. */
  fixed?: (exam: Target) => object;
  applies?: (exam: Target) => boolean;
}

const waitsForImages = (exam: Target) => exam.state === 'PROTOCOLLED' || exam.state === 'ACQUIRING';

const actions: Action[] = [
  {name: 'claim', command: 'claim', fields: [], kind: 'main', isCommon: true},
  {name: 'provide_info', command: 'provide_info', fields: ['text'], isCommon: true},
  {name: 'ack_critical', command: 'ack_critical', fields: [], isCommon: true},
  {name: 'resume', command: 'resume', fields: [], kind: 'main', isCommon: true},
  {
    name: 'grant',
    command: 'answer_cancel',
    fields: ['reason'],
    kind: 'danger',
    isCommon: true,
    fixed: () => ({granted: true}),
  },
  {
    name: 'maintain',
    command: 'answer_cancel',
    fields: ['reason'],
    isCommon: true,
    fixed: () => ({granted: false}),
  },
  {name: 'set_urgency', command: 'set_urgency', fields: ['urgency', 'reason'], isCommon: true},
  {
    name: 'revise_protocol',
    command: 'revise_protocol',
    fields: ['protocol', 'instructions', 'reason'],
    isCommon: true,
  },
  {
    name: 'ack_change',
    command: 'ack_change',
    fields: [],
    isCommon: true,
    fixed: ({modality, side, procedure}) => ({modality, side, procedure}),
  },
  {
    name: 'ack_protocol',
    command: 'ack_protocol',
    fields: [],
    fixed: (exam) => ({version: exam.protocol_version}),
    applies: ({protocol_acked = 0, protocol_version = 0}) => protocol_acked < protocol_version,
  },
  {
    name: 'acquisition_started',
    command: 'acquisition_started',
    fields: [],
    applies: (exam) => exam.state === 'PROTOCOLLED' && !exam.flags.includes('unacked_change'),
  },
  {name: 'complete', command: 'acquisition_complete', fields: ['images'], applies: waitsForImages},
  {
    name: 'partial',
    command: 'acquisition_complete',
    fields: [],
    fixed: ({images, studies, accessions}) => ({partial: true, images, studies, accessions}),
    applies: (exam) => waitsForImages(exam) && !!exam.images,
  },
  {name: 'hold', command: 'hold', fields: ['reason'], applies: (exam) => exam.state !== 'HELD'},
  {name: 'tell_result', command: 'tell_result', fields: ['to', 'text']},
  {name: 'ask_read', command: 'ask_read', fields: ['purpose', 'skill', 'region', 'reader', 'question']},
  {name: 'keep', command: 'hand_over', fields: ['reason'], fixed: () => ({kept: true})},
  {name: 'give', command: 'hand_over', fields: ['day'], kind: 'danger', fixed: () => ({kept: false})},
  {
    name: 'cancel',
    command: 'cancel',
    fields: ['reason'],
    kind: 'danger',
    applies: (exam) => exam.state !== 'CANCELLED',
  },
];

export function actionsOn(exam: Target) {
  return actions.filter((one) => exam.allows.includes(one.command) && (one.applies?.(exam) ?? true));
}

export type Values = Record<string, string>;

/** The fields that matter for what has been chosen so far. */
export function shownFields(action: Action, {purpose}: Values) {
  const isShown = (field: string) =>
    field === 'skill' ? purpose === 'recourse' : field !== 'region' || purpose === 'region';
  return action.fields.filter(isShown);
}

export function isComplete(action: Action, values: Values) {
  const optional = ['reader', 'instructions'];
  return shownFields(action, values).every((field) => optional.includes(field) || values[field]?.trim());
}

export function commandFields(action: Action, exam: Target, values: Values) {
  const typed = shownFields(action, values)
    .map((field) => [field === 'day' ? 'reason' : field, values[field]?.trim()])
    .filter(([, value]) => value);
  return {exam: exam.exam, ...action.fixed?.(exam), ...Object.fromEntries(typed)};
}
