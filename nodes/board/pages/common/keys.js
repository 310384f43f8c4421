// Keyboard shortcuts. A bare letter is a shortcut only while the user is not typing text.

/**
 * @typedef {{key: string, label: string, run: () => void, isUnasked?: boolean}} Shortcut isUnasked:
 * it belongs to something that appears by itself, such as an offer
 */

const typingPauseMs = 1500;
const unaskedDelayMs = 1000;

/**
 * One layer per mounted component, the newest last. A modal layer disables those below it.
 * @type {{all: Shortcut[], isModal: boolean}[]}
 */
const layers = [];
/**
 * Since when each unasked key has been bound, by performance.now().
 * @type {Map<string, number>}
 */
const boundAt = new Map();
let typedAt = -Infinity;
let strayAt = -Infinity;  // the last character that went to no field and no shortcut

export const keySettings = {
  areSingle: () => localStorage.getItem('vigie.single_keys') !== 'off',
  /** @param {boolean} on */
  setSingle: (on) => localStorage.setItem('vigie.single_keys', on ? 'on' : 'off'),
};

/** @param {EventTarget | null} target */
function isField(target) {
  const element = /** @type {HTMLElement} */ (target);
  return !!element &&
      (/^(INPUT|TEXTAREA|SELECT)$/.test(element.tagName) || element.isContentEditable);
}

const hasJustTyped = () => performance.now() - typedAt < typingPauseMs;

/** False while moving the focus would divert keystrokes or disturb a dialog. */
export function mayTakeFocus() {
  return !hasJustTyped() && !isField(document.activeElement) &&
      !document.querySelector('dialog[open]');
}

/** The shortcuts that are active now. */
export function knownKeys() {
  const modal = layers.map((one) => one.isModal).lastIndexOf(true);
  return layers.slice(Math.max(modal, 0)).reverse().flatMap((one) => one.all);
}

/**
 * Where letters need Alt, or digits Shift, the key's position counts too.
 * @param {KeyboardEvent} event
 */
function shortcutOf(event) {
  const place = /^(Key|Digit)(.)$/.exec(event.code);
  const isPlace = place && (event.altKey || place[1] === 'Digit');
  const keys = [event.key.toLowerCase()].concat(isPlace ? place[2].toLowerCase() : []);
  return knownKeys().find((one) => keys.includes(one.key));
}

/**
 * An unasked shortcut takes no key that may be meant for something else.
 * @param {Shortcut} shortcut
 * @param {KeyboardEvent} event
 */
function isUnexpected(shortcut, event) {
  if (!shortcut.isUnasked) return false;
  if (event.altKey) return isField(event.target);  // on a Mac, Alt and a letter is a character
  const now = performance.now();
  return now - (boundAt.get(shortcut.key) || 0) < unaskedDelayMs || now - strayAt < typingPauseMs;
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  if (event.ctrlKey || event.metaKey || !event.key) return;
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
 * @param {Shortcut[]} mine
 * @param {boolean} [isModal] the shortcuts of everything behind it are disabled meanwhile
 */
export function useKeys(mine, isModal) {
  const layer = React.useRef({all: mine, isModal: !!isModal}).current;
  layer.all = mine;
  const unasked = mine.filter((one) => one.isUnasked).map((one) => one.key);
  React.useLayoutEffect(() => {
    for (const key of unasked) boundAt.set(key, performance.now());
  }, [unasked.join()]);
  React.useEffect(() => {
    layers.push(layer);
    return () => { layers.splice(layers.indexOf(layer), 1); };
  }, []);
}
