// Keyboard shortcuts of the regulation screen.

import {useKeys, type Shortcut} from '../common/keys';

/** What the keys 0 to 3 write on a French keyboard without Shift. */
const french = ['à', '&', 'é', '"'];

/** P0 to P3 by their digit. */
export function urgencyKeys(run: (urgency: string) => void): Shortcut[] {
  return ['0', '1', '2', '3', ...french].map((key, i) => {
    const urgency = 'p' + (i % 4);
    return {key, label: urgency.toUpperCase() + (i > 3 ? ' (AZERTY)' : ''), run: () => run(urgency)};
  });
}

/** Like `useKeys`; but what lies under an open dialog does nothing. */
export function useDeskKeys(all: Shortcut[]) {
  useKeys(
    all.map((one) =>
      Object.assign({}, one, {
        run: () => {
          if (!document.querySelector('dialog[open]')) one.run();
        },
      }),
    ),
  );
}
