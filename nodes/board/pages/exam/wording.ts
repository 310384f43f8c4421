// Exam names and orders arrive with Vigie's own words in French, as they are stored and printed. This puts
// those words into the screen's language. Only whole labels are recognised, so free text stays as written.

import {addTexts, language, tr, words} from '../common/labels';

addTexts({
  stored_unstated: ['non précisé', 'not stated'],
  stored_added: ['AJOUTÉ', 'ADDED'],
  stored_check: ['À vérifier', 'To be checked'],
  stored_urgency: ['Urgence', 'Urgency'],
  stored_sex: ['Sexe', 'Sex'],
  stored_region: ['Code de la région', 'Region code'],
  stored_cut: ['Une partie de la demande manque', 'A part of the request is missing'],
  stored_call: ['appelez l’hôpital.', 'phone the hospital.'],
});

const labelKeys = /^(yes$|no$|(stored|context|concern|side|modality|region|hospital_ask)_)/;
const timeAtEnd = /(^|, )(transmis |avant )?le (\d\d\/\d\d\/\d{4})(?: à (\d\d:\d\d))?$/;
const prepositions: Record<string, string> = {'': 'on', 'transmis ': 'sent on', 'avant ': 'before'};

let keysByFrench: Map<string, string> | undefined;

function labelInEnglish(text: string) {
  keysByFrench ??= new Map(
    Object.keys(words)
      .filter((key) => labelKeys.test(key))
      .map((key) => [words[key][0].toLowerCase(), key]),
  );
  const key = keysByFrench.get(text.toLowerCase().replace(/'/g, '’'));
  if (!key) return text;
  return /^\p{Lu}/u.test(text) ? tr(key).replace(/^./, (first) => first.toUpperCase()) : tr(key);
}

/** A value, a time, or a line such as "Côté : non précisé → gauche". */
export function orderText(text: string) {
  if (language() === 'fr') return text;
  const [time = '', comma, before = '', day, hour] = timeAtEnd.exec(text) ?? [];
  const parts = text.slice(0, text.length - time.length).split(/( [:→·] )/);
  const english = parts.map(labelInEnglish);
  const line = english.map((part, at) => (part === ' : ' && english[at - 1] !== parts[at - 1] ? ': ' : part));
  return line.join('') + (time && `${comma}${prepositions[before]} ${day}${hour ? ' at ' + hour : ''}`);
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
