// The dark and light themes. Dark is the default, because reading rooms are dark.

import {Signal, useSignal} from '../common/signal';

type Theme = 'dark' | 'light';

const changed = new Signal();

function theme(): Theme {
  return localStorage.getItem('vigie.theme') === 'light' ? 'light' : 'dark';
}

export function applyTheme(wanted = theme()) {
  localStorage.setItem('vigie.theme', wanted);
  document.documentElement.dataset.theme = wanted;
  changed.emit();
}

/** Applies the stored theme, now and whenever another tab changes it. */
export function followTheme() {
  applyTheme();
  addEventListener('storage', (event) => event.key === 'vigie.theme' && applyTheme());
}

export function useTheme() {
  useSignal(changed);
  return theme();
}

/** The current value of a token of tokens.css, for what is drawn on a canvas. */
export function token(name: string) {
  return getComputedStyle(document.documentElement)
    .getPropertyValue('--' + name)
    .trim();
}
