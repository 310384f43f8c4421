// Reads the actions that the board sends with an exam. messages/workflow decides which are valid, and words them.

import type {Action, ActionName} from '../common/api_types';
import {hasText, tr} from '../common/labels';
import type {CommandName} from '../common/routes';
import type {Row} from '../common/types';

/** By the fields' keys. */
export type Values = Record<string, string>;

/** Each screen has its own wording. */
export type ScreenName = 'regulator' | 'duty' | 'hospital' | 'reader';

type Offering = {actions?: Action[]} | null;

export function actionOf(exam: Offering, name: ActionName) {
  return exam?.actions?.find((one) => one.name === name);
}

export const offers = (exam: Offering, name: ActionName) => !!actionOf(exam, name);

/** Those of `names` that are valid now, in that order. */
export const actionsOf = (exam: Offering, names: ActionName[]) =>
  names.flatMap((name) => actionOf(exam, name) ?? []);

const withoutEmpty = (values: Values) =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value));

/**
 * The action with some fields already answered; undefined if the board does not offer such an answer.
 * @param answers An empty one leaves its field out.
 */
export function answered(action: Action | undefined, answers: Values): Action | undefined {
  if (
    !action ||
    action.fields.some(({key, options}) => answers[key] && options?.includes(answers[key]) === false)
  )
    return undefined;
  return {
    ...action,
    fixed: {...action.fixed, ...withoutEmpty(answers)},
    fields: action.fields
      .filter(({key}) => !(key in answers))
      .map(({when, ...field}) => (!when || answers[when.key] === when.value ? field : {...field, when})),
  };
}

export function commandFields(action: Action, exam: string, values: Values = {}): Record<string, unknown> {
  return {exam, ...action.fixed, ...withoutEmpty(values)};
}

/** The fields of `close_task`, which then covers only the order, results and items that `shown` has. */
export function taskClosing(shown: Row, task: string, reason: string) {
  const seen = shown.tasks.find((one) => one.task === task)?.newest_item ?? shown.result_index;
  return {exam: shown.exam, task, reason, revision: shown.revision, seen};
}

/** What an accepted acknowledgement has left open, in words; empty: nothing. */
export function leftOpen({why}: {why?: string} = {}) {
  return why === 'newer_result' || why === 'newer_item' ? tr(`form_${why}`) : '';
}

/** The API types it as a string. */
export const commandOf = (action: Action) => action.command as CommandName;

/** Not for the actions that have a dialog of their own, such as `sign`: the catalogue lacks those. */
export function actionLabel(screen: ScreenName, name: string) {
  const own = `action_${screen}_${name}`;
  return tr(hasText(own) ? own : `action_${name}`);
}

export function fieldLabel(screen: ScreenName, name: ActionName, key: string) {
  const own = `field_${screen}_${name}_${key}`;
  return tr(hasText(own) ? own : `field_${key}`);
}

/** Drafts outlive a release, so these names stay as they are. */
const draftNames: Record<ScreenName, Partial<Record<ActionName, string>>> = {
  regulator: {
    grant_cancel: 'grant',
    refuse_cancel: 'maintain',
    acquisition_complete: 'complete',
    ask_cancel: 'cancel',
  },
  duty: {
    grant_cancel: 'grant',
    refuse_cancel: 'refuse',
    set_urgency: 'urgency',
    tell_result: 'tell',
    ask_read: 'read',
    resend_report: 'resend',
    cancel: 'abandon',
  },
  hospital: {set_urgency: 'raise', ask_read: 'second', cancel: 'drop', ask_cancel: 'drop'},
  reader: {tell_result: 'told', ask_read: 'opinion', want_images: 'more_images', release: 'give_back'},
};

/** Where an action's typed text is saved. The hospital and the reader type one text, the others a form. */
export function draftOf(screen: ScreenName, name: ActionName) {
  const prefix = {regulator: 'act_', duty: 'duty_', hospital: '', reader: ''}[screen];
  return {purpose: prefix + (draftNames[screen][name] ?? name), isTextDraft: !prefix};
}

/** The fields in a draft. Earlier releases saved the `reason` of a regulator's `give` as `day`. */
export function draftValues(saved: Values | string, textKey: string): Values {
  if (typeof saved === 'string') return {[textKey]: saved};
  return saved.day ? {reason: saved.day, ...saved} : saved;
}
