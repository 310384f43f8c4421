// Finds options by the first letters of their words.

import {folded} from '../worklist/text';

export interface Option {
  value: string;
  text: string;
  /** More words by which the option is found. */
  keywords?: string;
  /** Typed in full, it counts as the option's code. */
  abbreviation?: string;
}

const wordsOf = (text: string) =>
  folded(text)
    .split(/[^a-z0-9]+/)
    .filter(Boolean);

/** The options in which each typed word begins a word. Those whose own code matches come first. */
export function matchingOptions(options: Option[], typed: string) {
  const wanted = wordsOf(typed);
  if (wanted.length === 0) return [];
  const matches = (option: Option) => {
    const words = wordsOf(`${option.text} ${option.keywords ?? ''} ${option.abbreviation ?? ''}`);
    return wanted.every((part) => words.some((word) => word.startsWith(part)));
  };
  const rank = (option: Option) =>
    Number(folded(option.value).startsWith(wanted[0]) || wanted.includes(option.abbreviation ?? ''));
  return options.filter(matches).sort((a, b) => rank(b) - rank(a));
}

/** The selected option as long as the typed text matches it, else the first match. */
export function chosenOption(options: Option[], typed = '', selected = ''): Option | undefined {
  const matches = matchingOptions(options, typed);
  return matches.find((one) => one.value === selected) ?? matches[0];
}
