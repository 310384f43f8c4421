// A screen's dialogs. They are held by the screen and not by the row that opened them, so an event
// that removes the row leaves the dialog open.

import {h} from './ui.js';

/**
 * Draws a dialog from what the screen knows now.
 * @template T
 * @typedef {(context: T) => any} Draw
 */

/**
 * Only the top dialog is drawn. Closing it brings back the one below; closing the last one returns
 * the focus. Each opening has its own React key, so no dialog inherits another's input.
 * @template T
 * @returns {[(context: T) => any, (draw: Draw<T> | null) => void]} draws the top dialog; opens a
 *     dialog, or with null closes the top one
 */
export function useDialogStack() {
  const [stack, setStack] = React.useState(/** @type {{key: number, draw: Draw<T>}[]} */ ([]));
  const opened = React.useRef(0);
  const focused = React.useRef(/** @type {HTMLElement | null} */ (null));
  const top = stack[stack.length - 1];
  React.useEffect(() => {
    if (!top && focused.current && focused.current.isConnected) focused.current.focus();
  }, [!top]);
  const open = (/** @type {Draw<T> | null} */ draw) => {
    if (!draw) return setStack((all) => all.slice(0, -1));
    if (!top) focused.current = /** @type {HTMLElement | null} */ (document.activeElement);
    const key = ++opened.current;
    return setStack((all) => all.concat({key, draw}));
  };
  return [(context) => top && h(React.Fragment, {key: top.key}, top.draw(context)), open];
}
