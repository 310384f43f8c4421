// Keyboard shortcuts of the regulation screen.

import type {Urgency} from '../common/api_types';
import {useKeys, type Shortcut} from '../common/keys';
import {urgencies} from '../common/states';

/** What the keys 0 to 3 type on a French keyboard without Shift. */
const azertyDigits = ['à', '&', 'é', '"'];

/** P0 to P3 by their digit. */
export function urgencyKeys(run: (urgency: Urgency) => void): Shortcut[] {
  return ['0', '1', '2', '3', ...azertyDigits].map((key, i) => {
    const urgency = urgencies[i % 4];
    return {key, label: urgency.toUpperCase() + (i > 3 ? ' (AZERTY)' : ''), run: () => run(urgency)};
  });
}

/** Like `useKeys`, but inactive while any dialog is open, even one that opened before the component. */
export function useScreenKeys(shortcuts: Shortcut[]) {
  useKeys(shortcuts.map((one) => ({...one, run: () => document.querySelector('dialog[open]') || one.run()})));
}
