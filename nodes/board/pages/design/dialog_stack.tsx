// A screen's dialogs. They are held by the screen and not by the row that opened them, so an event
// that removes the row leaves the dialog open.

import {Fragment, useEffect, useRef, useState, type ReactNode} from 'react';

/** Draws a dialog from what the screen knows now. */
export type Render<T> = (context: T) => ReactNode;

/**
 * Only the top dialog is drawn. Closing it brings back the one below; closing the last one returns
 * the focus. Each opening has its own React key, so no dialog inherits another's input.
 * @returns draws the top dialog; opens a dialog, or with null closes the top one
 */
export function useDialogStack<T>(): [(context: T) => ReactNode, (render: Render<T> | null) => void] {
  const [stack, setStack] = useState<{key: number; render: Render<T>}[]>([]);
  const opened = useRef(0);
  const focused = useRef<HTMLElement | null>(null);
  const top = stack[stack.length - 1];
  useEffect(() => {
    if (!top && focused.current && focused.current.isConnected) focused.current.focus();
  }, [!top]);
  const open = (render: Render<T> | null) => {
    if (!render) return setStack((all) => all.slice(0, -1));
    if (!top) focused.current = document.activeElement as HTMLElement | null;
    const key = ++opened.current;
    return setStack((all) => all.concat({key, render}));
  };
  return [(context) => top && <Fragment key={top.key}>{top.render(context)}</Fragment>, open];
}
