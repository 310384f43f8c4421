// The board's addresses: `#SECTION/ITEM?NAME=VALUE`. The browser keeps them in its history, so they
// must not contain readable patient data.

import {useEffect, useMemo, useSyncExternalStore} from 'react';

import {onWindow} from './signal';

export type Query = Record<string, string>;

export interface Address {
  /** A role, for that role's screen, or a name from shell/sections.ts. */
  section: string;
  /** An exam's number or a tab; may be empty. */
  item: string;
  query: Query;
}

function decoded(text: string) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function parseAddress(hash: string): Address {
  const [, section, item = '', query = ''] = /^#?([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/s.exec(hash) ?? ['', ''];
  return {section, item: decoded(item), query: Object.fromEntries(new URLSearchParams(query))};
}

/** Empty values are left out. */
export function href(section: string, item = '', query: Query = {}) {
  const parameters = String(new URLSearchParams(Object.entries(query).filter(([, value]) => value)));
  return `#${section}${item && '/' + encodeURIComponent(item)}${parameters && '?' + parameters}`;
}

export function examHref(exam: string) {
  return href('exam', exam);
}

const subscribe = (onChange: () => void) => onWindow(['hashchange'], onChange);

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
export function download(name: string, type: string, text: string | Blob) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], {type}));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/**
 * The address `#ROLE/NUMBER` opens an exam with that role's actions. The exam's own page links to it.
 * @param isReady The screen has loaded what `open` needs.
 */
export function useAddressedExam(role: string, open: (exam: string) => void, isReady = true) {
  const {section, item} = useAddress();
  useEffect(() => {
    if (section !== role || !item || !isReady) return;
    navigate(href(role), true);
    open(item);
  }, [role, section, item, isReady]);
}
