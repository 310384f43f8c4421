// Connects state that lives outside React to the components that show it.

import {useSyncExternalStore} from 'react';

export class Signal {
  private readonly listeners = new Set<() => void>();
  count = 0;

  readonly subscribe = (listener: () => void) => {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  };

  emit() {
    this.count++;
    this.listeners.forEach((listener) => listener());
  }
}

/** Renders the component again at each emit(). */
export function useSignal(signal: Signal) {
  return useSyncExternalStore(signal.subscribe, () => signal.count);
}

/** Listens to these events of the window, until the returned function is called. */
export function onWindow<K extends keyof WindowEventMap>(
  kinds: K[],
  listener: (event: WindowEventMap[K]) => void,
) {
  kinds.forEach((kind) => addEventListener(kind, listener));
  return () => kinds.forEach((kind) => removeEventListener(kind, listener));
}
