// Puts Vigie's own words in an order and in an exam's name into the screen's language.

import type {OrderView} from '../common/api_types';
import {language, tr, words} from '../common/labels';

/** A board of an earlier release sends only the French. */
export function worded(order?: OrderView): OrderView | undefined {
  return (language() === 'en' && order?.english) || order;
}

export type Named = {name?: string; procedure?: string; modality?: string; region?: string};
let formKeys: string[] | undefined;

/** The hospital's wording stays, unless it is a choice of the request form, in either language. */
export function examName({name = '', procedure = '', modality, region}: Named) {
  const [code, text] = procedure.split('^');
  const wording = text || code;
  const at = name.lastIndexOf(wording);
  if (at < 0) return name;
  const labels = [`modality_${modality}`, `region_${region}`].filter(
    (key) => language() === 'en' && words[key],
  );
  const added = (part: string) =>
    labels.reduce((all, key) => all.replace(RegExp(words[key][0], 'i'), tr(key)), part);
  formKeys ??= Object.keys(words).filter((key) => key.startsWith('hospital_ask_'));
  const choice = !code && formKeys.find((key) => words[key].includes(wording));
  return added(name.slice(0, at)) + (choice ? tr(choice) : wording) + added(name.slice(at + wording.length));
}
