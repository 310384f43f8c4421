// An autocomplete field. The arrow keys select a match; Tab or Enter moves on.

import {h} from '../common/ui.js';

/** @typedef {{value: string, text: string, more?: string}} Option more: also found by it */

const shown = 6;

/**
 * Those in which a word begins with each word that was typed; first whose own code does.
 * @param {Option[]} options
 * @param {string} typed
 */
export function found(options, typed) {
  const plain = (/** @type {string} */ text) =>
      text.normalize('NFD').replace(/[\u0300-\u036f]/g, '').toLowerCase();
  const wanted = plain(typed).split(/[^a-z0-9]+/).filter(Boolean);
  if (!wanted.length) return [];
  const all = options.filter((one) => {
    const words = plain(`${one.text} ${one.more || ''}`).split(/[^a-z0-9]+/);
    return wanted.every((part) => words.some((word) => word.startsWith(part)));
  });
  const isNamed = (/** @type {Option} */ one) => Number(plain(one.value).startsWith(wanted[0]));
  return all.sort((a, b) => isNamed(b) - isNamed(a));
}

let nextId = 1;
/**
 * @param {{label: string, options: Option[], typed: string, onType: (typed: string) => void,
 *     chosen: Option | undefined, onChoose: (value: string) => void, isFirst?: boolean, otherwise:
 *     string}} props otherwise: said when none fits
 */
export function Pick({label, options, typed, onType, chosen, onChoose, isFirst, otherwise}) {
  const id = React.useRef('pick-' + nextId++).current;
  const all = found(options, typed).slice(0, shown);
  const [isOpen, setIsOpen] = React.useState(false);
  const at = all.findIndex((one) => !!chosen && one.value === chosen.value);
  /** @param {any} event */
  const press = (event) => {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (!step || !all.length) return;
    event.preventDefault();
    onChoose(all[(Math.max(at, 0) + step + all.length) % all.length].value);
  };
  const isShown = isOpen && !!typed && all.length > 0;
  return h(
      'div', {className: 'field reg-pick'}, h('label', {htmlFor: id}, label), h('input', {
        id,
        value: typed,
        autoFocus: isFirst,
        'data-first': isFirst,
        autoComplete: 'off',
        spellCheck: false,
        role: 'combobox',
        'aria-expanded': isShown,
        'aria-controls': id + '-list',
        'aria-autocomplete': 'list',
        'aria-activedescendant': isShown && at >= 0 ? `${id}-${at}` : undefined,
        'aria-describedby': id + '-chosen',
        onChange: (/** @type {any} */ event) => onType(event.target.value),
        onFocus: () => setIsOpen(true),
        onBlur: () => setIsOpen(false),
        onKeyDown: press
      }),
      h('small', {id: id + '-chosen', className: chosen ? 'good' : ''},
        chosen ? `→ ${chosen.text}` :
            typed ? otherwise :
                    ' '),
      h('ul', {id: id + '-list', role: 'listbox', 'aria-label': label, hidden: !isShown},
        ...all.map(
            (one, i) =>
                h('li', {
                  key: one.value,
                  id: `${id}-${i}`,
                  role: 'option',
                  'aria-selected': i === at,
                  // Before the field loses the focus, and the list with it.
                  onMouseDown: (/** @type {any} */ event) => {
                    event.preventDefault();
                    onChoose(one.value);
                  }
                },
                  one.text))));
}

/**
 * What is chosen as long as the typed letters fit it, else the first that they fit.
 * @param {Option[]} options
 * @param {string} typed
 * @param {string} value
 */
export function chosenOf(options, typed, value) {
  const all = found(options, typed);
  return all.find((one) => one.value === value) || all[0];
}
