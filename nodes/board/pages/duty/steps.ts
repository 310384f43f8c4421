// The duty head's actions on an exam: which are offered, what each asks, and the command that it sends.
// The board says which commands an exam allows, and the waiting room has the last word.

import './step_labels';

import {tr} from '../common/labels';
import type {Row} from '../common/types';
import type {AskedField, Values} from './confirm_dialog';
import {hasTask, isBeingRead, urgencies, type Situation} from './situation';

export interface Step {
  /** Its keyboard shortcut. */
  key: string;
  command: string;
  /** The command's fixed fields. */
  fields?: object;
  /** The default is a reason. */
  asks?: (row: Row, situation: Situation) => AskedField[];
  /** The default is the values as they are. */
  fieldsOf?: (values: Values) => object;
  /** Narrows what the board allows, where two steps share a command or one would be useless. */
  suits?: (row: Row) => boolean;
  isDangerous?: boolean;
}

type Option = [value: string, text: string];

const skills = ['neuro', 'chest', 'body', 'msk', 'paediatric'];
const regions = ['head', 'neck', 'chest', 'abdomen_pelvis', 'spine', 'limb'];

export const reasonField = (value?: string): AskedField => ({key: 'reason', label: tr('reason'), value});

const isPinned = (row: Row) => row.flags.includes('pinned');
const isHandOver = (row: Row) => hasTask(row, 'hand_over');
const isReported = (row: Row) => row.state === 'VALIDATED' || row.state === 'DELIVERED';

/** The value of a purpose is its name and its subject: "recourse neuro". */
function readingFields(row: Row, {readers}: Situation): AskedField[] {
  const option = (purpose: string, subject = '', group = ''): Option => [
    `${purpose} ${subject}`,
    tr('purpose_' + purpose) + (subject && ` · ${tr(group + subject)}`),
  ];
  const purposes = isReported(row)
    ? [option('second_opinion')]
    : [
        option('opinion'),
        ...skills.map((skill) => option('recourse', skill, 'skill_')),
        ...regions.map((region) => option('region', region, 'region_')),
      ];
  const others = readers.map(({reader}) => reader).filter((name) => name !== row.reader);
  const whom: Option[] = [['', tr('duty_whoever')], ...others.sort().map((name): Option => [name, name])];
  return [
    {key: 'purpose', label: tr('duty_purpose'), value: purposes[0][0], options: purposes},
    {key: 'reader', label: tr('duty_reader'), isOptional: true, options: whom},
    {key: 'question', label: tr('duty_question')},
  ];
}

function readingOf({purpose: chosen, question, reader}: Values) {
  const [purpose, subject] = chosen.split(' ');
  return {
    purpose,
    question,
    ...(reader && {reader}),
    ...(purpose === 'recourse' && {skill: subject}),
    ...(purpose === 'region' && {region: subject}),
  };
}

function urgencyField(row: Row): AskedField {
  const others = urgencies.filter((one) => one !== row.urgency);
  return {
    key: 'urgency',
    label: tr('duty_class'),
    value: others[0],
    options: others.map((one) => [one, `${one.toUpperCase()} ${tr('urgency_' + one)}`]),
  };
}

/** In the order in which they are shown. */
const table = {
  direct: {key: 'c', command: 'direct'},
  resume: {key: 'r', command: 'resume', asks: () => [], suits: (row: Row) => row.state === 'HELD'},
  take_over: {key: 'r', command: 'take_over', suits: (row: Row) => row.state !== 'HELD'},
  grant: {key: 'y', command: 'answer_cancel', fields: {granted: true}, isDangerous: true},
  refuse: {key: 'n', command: 'answer_cancel', fields: {granted: false}},
  bypass: {key: 's', command: 'bypass'},
  urgency: {key: 'u', command: 'set_urgency', asks: (row: Row) => [urgencyField(row), reasonField()]},
  pin: {
    key: 'e',
    command: 'pin',
    fields: {on: true},

    suits: (row: Row) => !isPinned(row) && !isBeingRead(row),
  },
  unpin: {key: 'e', command: 'pin', fields: {on: false}, suits: isPinned},
  hold: {key: 'a', command: 'hold', suits: (row: Row) => row.state !== 'HELD'},
  keep: {key: 'g', command: 'hand_over', fields: {kept: true}, suits: isHandOver},
  give: {
    key: 'j',
    command: 'hand_over',
    fields: {kept: false},
    asks: () => [{key: 'reason', label: tr('duty_given_to')}],
    suits: (row: Row) => isHandOver(row) && !isBeingRead(row),
    isDangerous: true,
  },
  tell: {
    key: 't',
    command: 'tell_result',
    asks: () => [
      {key: 'to', label: tr('duty_told_to')},
      {key: 'text', label: tr('duty_told')},
    ],
  },
  read: {key: 'v', command: 'ask_read', asks: readingFields, fieldsOf: readingOf},
  resend: {key: 'z', command: 'resend_report'},
  reopen: {key: 'o', command: 'reopen', suits: (row: Row) => row.state === 'CLOSED'},
  abandon: {
    key: 'x',
    command: 'cancel',

    isDangerous: true,
    // What has begun is cancelled when its hospital asks.
    suits: (row: Row) => ['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO', 'PROTOCOLLED'].includes(row.state),
  },
};

export type StepName = keyof typeof table;
export const steps: Record<StepName, Step> = table;

/** Steps are for the person who has the duty; support may resend. */
export function mayUse({heads, role}: Situation, name: StepName) {
  return heads || (name === 'resend' && role === 'support');
}

export function isOffered(situation: Situation, row: Row, name: StepName) {
  const {command, suits} = steps[name];
  // The board does not list what a closed exam allows.
  const isAllowed = name === 'reopen' || row.allows.includes(command);
  return mayUse(situation, name) && isAllowed && (suits?.(row) ?? true);
}

export function offeredSteps(situation: Situation, row: Row) {
  return (Object.keys(steps) as StepName[]).filter((name) => isOffered(situation, row, name));
}

export function commandFields(name: StepName, row: Row, values: Values) {
  const {fields, fieldsOf} = steps[name];
  return {exam: row.exam, ...fields, ...(fieldsOf?.(values) ?? values)};
}
