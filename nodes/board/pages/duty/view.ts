// What every part of the duty screen is given: the situation, and the means to act on it.

import type {Link} from '../common/link';
import {Signal, useSignal} from '../common/signal';
import type {Draw} from '../design/dialog_stack';
import type {Situation} from './situation';

export interface DutyView extends Situation {
  link: Link;
  /** When this screen asked a reader for an exam, by "EXAM READER". */
  askedAt: Map<string, number>;
  /** Opens a dialog, or with null closes the top one. */
  open: (draw: Draw<DutyView> | null) => void;
  /** Confirms to the user what they have just done. */
  confirm: (text: string) => void;
  send: (command: string, fields: object) => Promise<void>;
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
