// Keyboard shortcuts of the regulation screen.

import {useKeys} from '../common/ui.js';

/** @typedef {import('../common/ui.js').Shortcut} Shortcut */

/** What the keys 0 to 3 write on a French keyboard without Shift. */
const french = ['à', '&', 'é', '"'];

/**
 * P0 to P3 by their digit.
 * @param {(urgency: string) => void} run
 * @returns {Shortcut[]}
 */
export function urgencyKeys(run) {
  return ['0', '1', '2', '3', ...french].map((key, i) => {
    const urgency = 'p' + (i % 4);
    return {
      key,
      label: urgency.toUpperCase() + (i > 3 ? ' (AZERTY)' : ''),
      run: () => run(urgency)
    };
  });
}

/**
 * Like `useKeys`; but what lies under an open dialog does nothing.
 * @param {Shortcut[]} all
 */
export function useDeskKeys(all) {
  useKeys(all.map((one) => Object.assign({}, one, {
    run: () => {
      if (!document.querySelector('dialog[open]')) one.run();
    }
  })));
}
