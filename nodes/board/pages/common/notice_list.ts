// The list of notices. A notice stays until the user opens or dismisses it.

export interface Notice {
  /** A notice with the key of an unread one replaces it. */
  key: string;
  text: string;
  /** UTC, in milliseconds. */
  at: number;
  tone: 'info' | 'good' | 'warn' | 'bad';
  /** The exam that a click opens. */
  exam?: string;
  /** Runs on a click, instead of going to the exam's page. */
  onOpen?: () => void;
}

export const noticesMax = 200;

const isImportant = (notice: Notice) => notice.tone === 'warn' || notice.tone === 'bad';

/** Important notices come first, then the newest. Past the limit, the last ones in that order go. */
export function withNotice(all: Notice[], fresh: Notice): Notice[] {
  const merged = [fresh, ...all.filter((one) => one.key !== fresh.key)];
  return [...merged.filter(isImportant), ...merged.filter((one) => !isImportant(one))].slice(0, noticesMax);
}
