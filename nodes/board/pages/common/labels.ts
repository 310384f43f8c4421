// Translation: tr(key) returns a text in the user's language. The texts have three sources:
// - this file, for the frame;
// - each screen, which adds its own with addTexts();
// - the board's catalogue of protocol names (states, tasks, regions...), which the consoles share.
//   loadCatalogue() adds it under keys such as `state_READY`. No page may define those.
//
// The type checker knows every key, so a misspelt or deleted one does not compile.

import type {CatalogueKey} from './api_types';
import type {Catalogue} from './types';

/** French, English */
type Label = [string, string];

export const labelTable: {[key: string]: Label} = {};

type OwnTexts<K extends string> = {[Key in K]: Key extends CatalogueKey ? never : Label};

/** Adds the texts of one screen. Make `Texts` extend the result, as below. */
export function addTexts<K extends string>(more: OwnTexts<K>): OwnTexts<K> {
  Object.assign(labelTable, more);
  return more;
}

export type LabelKey = keyof Texts | CatalogueKey;

/** The API's enumerations have the empty name for "none", whose text is empty. */
type Pattern<K extends string> = K extends `${string}_` ? `${K}${string}` : K;

/**
 * `K`, if it has a text. A template with an open end, such as `role_${string}`, must match some key: that is for
 * names that the API types as strings.
 */
type Known<K extends string> = K extends LabelKey
  ? K
  : string extends K
    ? never
    : [Extract<LabelKey, Pattern<K>>] extends [never]
      ? never
      : K;

const texts = addTexts({
  // The connection.
  link_ok: ['liaison ok', 'connected'],
  link_lost: ['LIAISON PERDUE : ce qui s’affiche a {0}', 'CONNECTION LOST: the display is {0} old'],
  link_seeking: [
    'Recherche d’un autre tableau : vous pouvez continuer à écrire.',
    'Looking for another board: you can keep typing.',
  ],
  link_down: ['HORS SERVICE', 'OUT OF SERVICE'],
  link_pending: ['connexion…', 'connecting…'],
  centre_lost: [
    'Le centre ne répond pas : rien n’est enregistré pour l’instant. Reconnexion en cours…',
    'The centre is not responding: nothing is being recorded. Reconnecting…',
  ],
  cut_off: [
    'CENTRE HORS SERVICE depuis {0} : l’affichage date de ce moment, rien n’est enregistré.',
    'CENTRE OUT OF SERVICE for {0}: the display is that old, and nothing is being recorded.',
  ],
  cut_off_reports: [
    'Un compte rendu signé est gardé ici, et transmis au retour du service.',
    'A signed report is stored here, and forwarded when service resumes.',
  ],
  phone_instead: [
    'Vos demandes n’arrivent pas à la garde : TÉLÉPHONEZ',
    'Your requests are not reaching the on-call service: PHONE',
  ],
  hospital_trying: [
    '{0} ESSAIE D’ENVOYER une demande depuis {1} : téléphonez',
    '{0} HAS BEEN TRYING TO SEND a request for {1}: phone',
  ],
  hospital_trying_alarm: [
    'Un hôpital essaie d’envoyer une demande',
    'A hospital is trying to send a request',
  ],
  desk_elsewhere: [
    'Ce poste est ouvert ailleurs : cet écran ne sonne plus.',
    'This session is open elsewhere: this screen no longer rings.',
  ],
  desk_lost: ['Cet écran n’a plus de session : {0}', 'This screen has no session: {0}'],
  command_unconfirmed: ['Votre envoi n’est pas encore confirmé', 'What you sent is not confirmed yet'],
  command_repeated: [
    'Envoi sans réponse pour l’instant : il est répété automatiquement. Si c’est urgent, téléphonez.',
    'No answer yet to what you sent: it is repeated automatically. If it is urgent, phone.',
  ],
  take_back: ['Reprendre ici', 'Continue here'],
  unreachable: ['Le tableau ne répond pas. Réessayez.', 'The board is not responding. Try again.'],

  // Alarms.
  alarm_of: ['{0} : {1}', '{0}: {1}'],
  alarm_of_other: ['{0}, pour un AUTRE EXAMEN : {1}', '{0}, for ANOTHER EXAM: {1}'],
  sound_blocked: ['Cliquez sur la page pour activer le son.', 'Click on the page to turn sound on.'],
  sound_missed: [
    'UNE ALERTE N’A PAS SONNÉ : le navigateur bloque le son. Cliquez sur la page pour l’activer.',
    'AN ALERT DID NOT SOUND: the browser blocks sound. Click on the page to turn it on.',
  ],
  notifications_default: ['Activer les notifications', 'Enable notifications'],
  notifications_denied: ['notifications bloquées', 'notifications blocked'],

  // Drafts.
  saved: ['enregistré {0}', 'saved {0}'],
  saving: ['enregistrement…', 'saving…'],
  unsaved: ['PAS ENREGISTRÉ : {0}', 'NOT SAVED: {0}'],
  too_long: ['Texte trop long de {0} caractères', 'The text is {0} characters too long'],
  too_long_one: ['Texte trop long d’un caractère', 'The text is one character too long'],
  other_version: [
    'Un autre onglet a écrit cette version. Elle est conservée, mais ne sera pas envoyée.',
    'Another tab wrote this version. It is kept, but will not be sent.',
  ],
  other_append: ['Ajouter à mon texte', 'Append to my text'],
  other_swap: ['Reprendre cette version', 'Switch to this version'],
  other_dismiss: ['Supprimer cette version', 'Delete this version'],

  // The title of each role's screen.
  screen_reader: ['Lecture', 'Reading'],
  screen_regulator: ['Régulation', 'Regulation'],
  screen_assistant: ['Assistant', 'Assistant'],
  screen_duty_head: ['Chef de garde', 'Duty head'],
  screen_site_lead: ['Chef de site', 'Site lead'],
  screen_requester: ['Hôpital', 'Hospital'],
  screen_technologist: ['Manipulateur', 'Technologist'],
  screen_support: ['Support', 'Support'],
  screen_observer: ['Observation', 'Observer'],
  screen_administrator: ['Supervision', 'Supervision'],
  screen_auditor: ['Audit', 'Audit'],
  screen_agency: ['Agence', 'Agency'],

  // Everywhere.
  cancel: ['Annuler', 'Cancel'],
  close: ['Fermer', 'Close'],
  back: ['Retour', 'Back'],
  yes: ['Oui', 'Yes'],
  no: ['Non', 'No'],
  broken: [
    'Cet écran ne s’affiche plus. Rien de ce qui est enregistré n’est perdu.',
    'This screen cannot be displayed. Saved text is not lost.',
  ],
  reload: ['Recharger', 'Reload'],
  menu: ['Menu', 'Menu'],
  keys: ['Raccourcis', 'Shortcuts'],
  keys_single: ['Touches seules (sans Alt)', 'Single keys (without Alt)'],
  keys_how: [
    'Alt et la lettre, toujours ; la lettre seule quand aucun texte n’est en cours.',
    'Alt plus the letter always works. The letter alone works when you are not typing.',
  ],
  nothing: ['rien', 'nothing'],
  unknown: ['inconnu', 'unknown'],
  reason: ['Motif', 'Reason'],
  phone: ['Téléphone', 'Phone'],
  language: ['English', 'Français'],
  loading: ['Chargement…', 'Loading…'],
  view: ['Voir', 'View'],
  number: ['N°', 'No.'],
  centre: ['Centre', 'Centre'],
  save: ['Enregistrer', 'Save'],
  refresh: ['Actualiser', 'Refresh'],
  retry: ['Réessayer', 'Try again'],
  show_more: ['Afficher la suite', 'Show more'],
  show_table: ['Voir le tableau', 'Show the table'],
  since: ['depuis {0}', 'since {0}'],
  lasting: ['depuis {0}', 'for {0}'],
  person: ['Personne', 'Person'],
  modality: ['Modalité', 'Modality'],
  cancel_pending: [
    '{0} : annulation demandée, pas encore accordée',
    '{0}: cancellation requested, not granted yet',
  ],
  done: ['fait', 'done'],

  // Patients.
  sex_F: ['F', 'F'],
  sex_M: ['H', 'M'],
  years: ['{0} ans', '{0} years'],
  days: ['{0} j', '{0} d'],
  months: ['{0} mois', '{0} months'],
  identity_validated: ['identité validée', 'validated identity'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

let catalogue: Catalogue = {};
/** The pages show these groups as headings, or at the start of a line. */
const capitalised = ['context', 'modality', 'progress', 'purpose', 'task', 'wait'];

export const capitalise = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** @param labels the reply to `GET labels` */
export function loadCatalogue(labels: Catalogue) {
  catalogue = labels;
  for (const [group, names] of Object.entries(labels)) {
    const typeset = (text: string) =>
      (capitalised.includes(group) ? capitalise(text) : text).replace(/'/g, '’');
    for (const [name, {fr, en}] of Object.entries(names))
      labelTable[`${group}_${name}`] = [typeset(fr), typeset(en)];
  }
}

/** The names of a group that the catalogue marks as a warning, or as a safety item. */
export function emphasised(group: string, emphasis: 'warning' | 'safety') {
  const names = catalogue[group] || {};
  return Object.keys(names).filter((name) => names[name].emphasis === emphasis);
}

type Language = 'fr' | 'en';

/** The first of these language tags that the board has; English if it has none. */
export function firstLanguage(tags: readonly (string | null | undefined)[]): Language {
  const known = tags.map((tag) => /^(fr|en)\b/i.exec(tag ?? '')?.[1].toLowerCase()).find(Boolean);
  return known === 'fr' ? 'fr' : 'en';
}

/** The user's choice, else the browser's. Earlier releases stored the choice in localStorage. */
function wantedLanguage() {
  const chosen = /(?:^|; )vigie-language=(\w+)/.exec(document.cookie)?.[1];
  return firstLanguage([chosen, localStorage.getItem('vigie.language'), ...navigator.languages]);
}

let pageLanguage: Language = typeof document === 'undefined' ? 'fr' : wantedLanguage();

export function language(): Language {
  return pageLanguage;
}

/** The choice is a cookie, which all boards of a host share. The caller redraws the page. */
export function switchLanguage() {
  pageLanguage = pageLanguage === 'fr' ? 'en' : 'fr';
  document.cookie = `vigie-language=${pageLanguage}; Path=/; SameSite=Lax; Max-Age=${400 * 86400}`;
  document.documentElement.lang = pageLanguage;
}

export function reloadInOtherLanguage() {
  switchLanguage();
  location.reload();
}

/** @param about fills {0}, {1}... */
export function tr<K extends string>(key: Known<K>, ...about: (string | number)[]) {
  const translations = labelTable[key];
  if (!translations) return key.replace(/^[a-z]+_/, '').replace(/_/g, ' ');
  return translations[language() === 'en' ? 1 : 0].replace(/\{(\d)\}/g, (_, i) => String(about[Number(i)]));
}

/** Whether the key has a text. */
export function hasText(key: string): key is LabelKey {
  return key in labelTable;
}

/**
 * A word with a number, which fills {0}. The singular is the word `KEY_one`.
 * @param about fills {1}...
 */
export function trCount<K extends string>(key: Known<K>, count: number, ...about: (string | number)[]) {
  const isOne = count === 1 || (count === 0 && language() === 'fr');
  const singular = key + '_one';
  return isOne && hasText(singular) ? tr(singular, count, ...about) : tr<K>(key, count, ...about);
}

/** @param code as in DICOM: "CT" */
export function modalityText(code: string | undefined) {
  return hasText('modality_' + code) ? tr(`modality_${code}`) : code || '';
}

const displayNames = new Map<string, string>();

export function setPlaceNames(places: {name: string; display_name?: string}[]) {
  for (const place of places) if (place.display_name) displayNames.set(place.name, place.display_name);
}

/** A hospital's or centre's display name. Without one in the directory, "ch-gap" is "CH Gap". */
export function placeName(name: string | undefined) {
  const given = displayNames.get(name ?? '');
  if (given) return given;
  if (!name || name !== name.toLowerCase()) return name || '';
  const spell = (word: string, i: number) => {
    if (/^(ch|chu|chr|chru|chi|chs|ghu?|ght|hia|hcl|ap|hp|hm|ris|dpi|pacs)$/.test(word))
      return word.toUpperCase();
    if (i > 0 && /^(de|du|des|la|le|les|sur|en|et)$/.test(word)) return word;
    return word === 'hopital' ? 'Hôpital' : word.charAt(0).toUpperCase() + word.slice(1);
  };
  return name.split('-').map(spell).join(' ');
}

/** The options of a choice of hospital or centre, sorted by display name. */
export function placeOptions(places: {name: string}[] = []) {
  const options = places.map(({name}): [string, string] => [name, placeName(name)]);
  return options.sort((a, b) => a[1].localeCompare(b[1], 'fr'));
}

/** The name of an event, or of an item of an exam's timeline or notes. */
export function eventLabel(event: {kind?: string; event?: string}) {
  return tr(`event_${event.kind || event.event}`);
}

/** A refusal names an exam's state as the protocol does, such as DELIVERED. */
export function withStateLabels(text: string) {
  return text.replace(/\b[A-Z][A-Z_]{3,}\b/g, (name) =>
    hasText('state_' + name) ? tr(`state_${name}`) : name,
  );
}
