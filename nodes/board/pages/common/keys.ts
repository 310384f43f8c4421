// Keyboard shortcuts. A bare letter is a shortcut only while the user is not typing text.

import {useEffect, useLayoutEffect, useRef} from 'react';

import {useIsVisible} from './visibility';

/** isUnasked: it belongs to something that appears by itself, such as an offer */
export type Shortcut = {key: string; label: string; run: () => void; isUnasked?: boolean};

/** The properties of a button that does the same as the shortcut. */
export const buttonOf = ({key, label, run}: Shortcut) => ({label, hint: key, onClick: run});

/** Ctrl+Enter, or Cmd+Enter on a Mac. It also works while typing. */
export const submitKey = 'ctrl+↵';

const typingPauseMs = 1500;
const unaskedDelayMs = 1000;

/** One layer per mounted component, the newest last. A modal layer disables those below it. */
const layers: {all: Shortcut[]; isModal: boolean; order: number}[] = [];
let nextOrder = 1;
/** Since when each unasked key has been bound, by performance.now(). */
const boundAt: Map<string, number> = new Map();
let typedAt = -Infinity;
let strayAt = -Infinity; // the last character that went to no field and no shortcut

export const keySettings = {
  areSingle: () => localStorage.getItem('vigie.single_keys') !== 'off',
  setSingle: (on: boolean) => localStorage.setItem('vigie.single_keys', on ? 'on' : 'off'),
};

function isField(target: EventTarget | null) {
  const element = target as HTMLElement;
  return !!element && (/^(INPUT|TEXTAREA|SELECT)$/.test(element.tagName) || element.isContentEditable);
}

const hasJustTyped = () => performance.now() - typedAt < typingPauseMs;

/** False while moving the focus would divert keystrokes or disturb a dialog. */
export function mayTakeFocus() {
  return !hasJustTyped() && !isField(document.activeElement) && !document.querySelector('dialog[open]');
}

/** The shortcuts that are active now. */
export function knownKeys() {
  const modal = layers.map((one) => one.isModal).lastIndexOf(true);
  return layers
    .slice(Math.max(modal, 0))
    .reverse()
    .flatMap((one) => one.all);
}

/** Where letters need Alt, or digits Shift, the key's position counts too. */
function shortcutOf(event: KeyboardEvent) {
  const place = /^(Key|Digit)(.)$/.exec(event.code);
  const isPlace = place && (event.altKey || place[1] === 'Digit');
  const keys = [event.key.toLowerCase()].concat(isPlace ? place[2].toLowerCase() : []);
  return knownKeys().find((one) => keys.includes(one.key));
}

/** An unasked shortcut takes no key that may be meant for something else. */
function isUnexpected(shortcut: Shortcut, event: KeyboardEvent) {
  if (!shortcut.isUnasked) return false;
  if (event.altKey) return isField(event.target); // on a Mac, Alt and a letter is a character
  const now = performance.now();
  return now - (boundAt.get(shortcut.key) || 0) < unaskedDelayMs || now - strayAt < typingPauseMs;
}

function onKey(event: KeyboardEvent) {
  if (!event.key) return;
  if (event.ctrlKey || event.metaKey) {
    const submit = event.key === 'Enter' && knownKeys().find((one) => one.key === submitKey);
    if (submit) event.preventDefault();
    if (submit && !event.repeat) submit.run();
    return;
  }
  const isCharacter = event.key.length === 1;
  if (!event.altKey) {
    // A sentence whose field has disappeared is still typing, for as long as it goes on.
    if (isField(event.target) || (isCharacter && hasJustTyped())) typedAt = performance.now();
    if (hasJustTyped() || !keySettings.areSingle()) return;
  }
  const found = shortcutOf(event);
  if (!found || isUnexpected(found, event)) {
    if (isCharacter) strayAt = performance.now();
    return;
  }
  event.preventDefault();
  if (!event.repeat) found.run();
}

addEventListener('keydown', onKey);

/**
 * Binds shortcuts while the component is mounted.
 * @param isModal the shortcuts of everything behind it are disabled meanwhile
 */
export function useKeys(mine: Shortcut[], isModal?: boolean) {
  const layer = useRef({all: mine, isModal: !!isModal, order: 0}).current;
  layer.all = mine;
  const isVisible = useIsVisible();
  const unasked = mine.filter((one) => one.isUnasked).map((one) => one.key);
  useLayoutEffect(() => {
    for (const key of unasked) boundAt.set(key, performance.now());
  }, [unasked.join(), isVisible]);
  useEffect(() => {
    if (!isVisible) return undefined;
    // A screen that becomes visible again gets its layers back in their original order.
    layer.order ||= nextOrder++;
    layers.push(layer);
    layers.sort((a, b) => a.order - b.order);
    return () => {
      layers.splice(layers.indexOf(layer), 1);
    };
  }, [isVisible]);
}
