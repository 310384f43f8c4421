// Changes to a reader's list of personal phrases and templates. The board checks the result.

import type {Phrases} from '../common/api_types';
import {protocolFamily} from './normal_reports';

export type EntryKind = 'phrases' | 'templates';

/** A phrase, whose name is its abbreviation, or a template. */
export interface Entry {
  kind: EntryKind;
  name: string;
  protocol: string;
  text: string;
}

export const noPhrases: Phrases = {phrases: [], templates: []};

export function entriesOf({phrases, templates}: Phrases): Entry[] {
  return [
    ...templates.map(({name, protocol = '', text}): Entry => ({kind: 'templates', name, protocol, text})),
    ...phrases.map(({abbreviation, text}): Entry => ({
      kind: 'phrases',
      name: abbreviation,
      protocol: '',
      text,
    })),
  ];
}

function phrasesOf(entries: Entry[]): Phrases {
  const sorted = (kind: EntryKind) =>
    entries.filter((one) => one.kind === kind).sort((a, b) => a.name.localeCompare(b.name, 'fr'));
  return {
    phrases: sorted('phrases').map(({name, text}) => ({abbreviation: name, text})),
    templates: sorted('templates').map(({name, protocol, text}) => ({name, protocol, text})),
  };
}

const isSame = (a: Entry, b: Entry) => a.kind === b.kind && a.name === b.name;

/** Adds, replaces or removes one entry. */
export function withEntry(all: Phrases, before: Entry | null, after: Entry | null) {
  const others = entriesOf(all).filter((one) => !before || !isSame(one, before));
  return phrasesOf(after ? [...others, after] : others);
}

/** An entry whose name is taken is left out. */
export function withImported(all: Phrases, imported: Phrases) {
  const own = entriesOf(all);
  return phrasesOf([...own, ...entriesOf(imported).filter((one) => !own.some((kept) => isSame(kept, one)))]);
}

/** @returns null if the text is not an exported list */
export function parseExport(json: string): Phrases | null {
  try {
    const entries = entriesOf(JSON.parse(json));
    const texts = entries.flatMap(({name, protocol, text}) => [name, protocol, text]);
    if (texts.some((one) => typeof one !== 'string')) return null;
    // A text area has no carriage returns, and the editor counts positions in its text.
    return phrasesOf(entries.map((one) => ({...one, text: one.text.replace(/\r\n?/g, '\n')})));
  } catch {
    return null;
  }
}

/** The templates that were written for this protocol, in any of its versions. */
export function templatesFor({templates}: Phrases, protocol = '') {
  return templates.filter((one) => one.protocol && protocolFamily(one.protocol) === protocolFamily(protocol));
}
