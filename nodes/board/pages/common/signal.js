// Connects state that lives outside React to the components that show it.

export class Signal {
  constructor() {
    /** @type {Set<() => void>} */
    this.listeners = new Set();
    this.count = 0;
    /** @param {() => void} listener */
    this.subscribe = (listener) => {
      this.listeners.add(listener);
      return () => { this.listeners.delete(listener); };
    };
  }

  emit() {
    this.count++;
    this.listeners.forEach((listener) => listener());
  }
}

/**
 * Renders the component again at each emit().
 * @param {Signal} signal
 */
export function useSignal(signal) {
  return React.useSyncExternalStore(signal.subscribe, () => signal.count);
}
