// What the parts of the regulation screen may ask of it.

import type {ReactNode} from 'react';

import type {Link} from '../common/link';

export interface Screen {
  link: Link;
  /** The screen holds the dialog, so it stays open when an event removes the row that opened it. */
  openDialog: (render: (() => ReactNode) | null) => void;
  closeDialog: () => void;
  /** Shows an exam's full record, with the actions on it. */
  openRecord: (exam: string) => void;
  /** Shows a request that the user has just claimed. */
  showClaimed: (exam: string) => void;
  confirm: (text: string) => void;
}
