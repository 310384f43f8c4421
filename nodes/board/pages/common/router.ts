// The current address, as React state.

import {useMemo, useSyncExternalStore} from 'react';

import {parseAddress} from './address';

function subscribe(onChange: () => void) {
  addEventListener('hashchange', onChange);
  return () => removeEventListener('hashchange', onChange);
}

export function useAddress() {
  const hash = useSyncExternalStore(subscribe, () => location.hash);
  return useMemo(() => parseAddress(hash), [hash]);
}

/** @param isReplacement The browser's Back button skips the current address. */
export function navigate(hash: string, isReplacement = false) {
  if (isReplacement) location.replace(hash);
  else location.hash = hash;
}

/** Lets the browser save a text as a file. */
export function download(name: string, type: string, text: string) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], {type}));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
