// The board's addresses: `#SECTION/ITEM?NAME=VALUE`. The browser keeps them in its history, so they
// must not contain readable patient data.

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
