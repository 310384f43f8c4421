// What every part of the duty screen is given: the situation, and the means to act on it.

import type {Values} from '../actions/actions';
import {FormDialog, type Form} from '../actions/form_dialog';
import type {Link} from '../common/link';
import type {CommandName} from '../common/routes';
import {Signal, useSignal} from '../common/signal';
import type {Render} from '../design/dialog_stack';
import type {Situation} from './situation';

export interface DutyView extends Situation {
  link: Link;
  /** When this screen asked a reader for an exam, by "EXAM READER". */
  askedAt: Map<string, number>;
  /** Opens a dialog, or with null closes the top one. */
  open: (render: Render<DutyView> | null) => void;
  /** Confirms to the user what they have just done. */
  confirm: (text: string) => void;
  send: (command: CommandName, fields: object) => Promise<{why?: string; isRecovered?: boolean}>;
}

export interface ViewProps {
  view: DutyView;
}

let shared: DutyView | null = null;
const changed = new Signal();

/** The duty screen stays mounted behind an exam's page, and lends that page its view. */
export function shareView(view: DutyView | null) {
  shared = view;
  changed.emit();
}

/** Null for the roles that have another screen. */
export function useSharedView() {
  useSignal(changed);
  return shared;
}

interface Question extends Form {
  run: (values: Values) => Promise<unknown>;
  /** The confirmation. */
  done: (values: Values) => string;
}

/**
 * Asks, runs the action, confirms it, and closes.
 * @param describe called with the newest view for as long as the dialog is open
 */
export function openAsk(view: DutyView, describe: (now: DutyView) => Question) {
  view.open((now) => {
    const {run, done, ...question} = describe(now);
    const onConfirm = async (values: Values) => {
      await run(values);
      now.confirm(done(values));
      now.open(null);
    };
    return <FormDialog {...question} onConfirm={onConfirm} onClose={() => now.open(null)} />;
  });
}
