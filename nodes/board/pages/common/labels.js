// Every word that the pages show, in French and beside it in English. One catalogue.

/** @typedef {[string, string]} Word French, English */

/** @type {{[key: string]: Word}} */
const words = {
  // Doors.
  login: ['Connexion', 'Log in'],
  name: ['Nom', 'Name'],
  password: ['Mot de passe', 'Password'],
  post: ['Poste', 'Post'],
  post_how: [
    'Où vous êtes assis. Deux régulateurs au même poste forment un binôme.',
    'Where you sit. Two regulators at one post are a pair.'
  ],
  enter: ['Entrer', 'Enter'],
  first_time: ['Première fois sur ce tableau ?', 'First time at this board?'],
  enrol: ['Créer ma clé', 'Draw my key'],
  enrol_how: [
    'Ce tableau crée une clé pour vous, que seul votre mot de passe ouvre. Un administrateur la confirme une fois.',
    'This board draws a key for you, which only your password opens. An administrator confirms it once.'
  ],
  confirm_key: ['À donner à un administrateur :', 'To be given to an administrator:'],
  copy: ['Copier', 'Copy'],
  copied: ['copié', 'copied'],
  locked: ['Écran verrouillé', 'Screen locked'],
  locked_how: ['Rien de ce que vous avez écrit n’est perdu.', 'Nothing that you wrote is lost.'],
  lock: ['Verrouiller l’écran', 'Lock the screen'],
  unlock: ['Déverrouiller', 'Unlock'],
  log_out: ['Se déconnecter', 'Log out'],
  no_roles: [
    'Votre clé est connue, mais l’annuaire ne vous donne aucun rôle ici.',
    'Your key is known, but the directory gives you no role here.'
  ],

  // The connection.
  link_ok: ['liaison ok', 'connected'],
  link_lost:
      ['LIAISON PERDUE : ce qui s’affiche a {0}', 'CONNECTION LOST: what is shown is {0} old'],
  centre_lost: [
    'Le centre {0} ne répond plus, un autre prend le relais',
    'Centre {0} does not answer, another takes over'
  ],
  cut_off: [
    'CENTRE COUPÉ DES AUTRES depuis {0} : rien n’est décidé, un compte rendu signé est gardé ici',
    'CENTRE CUT OFF from the others for {0}: nothing is decided, a signed report is kept here'
  ],
  desk_lost: ['Ce poste est ouvert ailleurs : {0}', 'This desk is open elsewhere: {0}'],
  take_back: ['Reprendre ici', 'Take it back here'],
  unreachable: ['Le tableau ne répond pas. Réessayez.', 'The board does not answer. Try again.'],

  // Alarms.
  sound_blocked: [
    'LE SON EST BLOQUÉ par le navigateur : rien ne sonnera. Cliquez sur la page pour l’activer.',
    'SOUND IS BLOCKED by the browser: nothing will ring. Click on the page to enable it.'
  ],
  notifications_default: ['Activer les notifications', 'Enable notifications'],
  notifications_denied: ['notifications bloquées', 'notifications blocked'],
  logged_out: ['Session terminée : reconnectez-vous', 'Session ended: log in again'],

  // Drafts.
  saved: ['enregistré {0}', 'saved {0}'],
  saving: ['enregistrement…', 'saving…'],
  unsaved: ['PAS ENREGISTRÉ : {0}', 'NOT SAVED: {0}'],
  too_long: ['Texte trop long de {0} caractères', 'The text is {0} characters too long'],
  too_long_one: ['Texte trop long d’un caractère', 'The text is one character too long'],
  other_version: [
    'Un autre onglet a écrit cette version. Elle est conservée, mais ne sera pas envoyée.',
    'Another tab wrote this version. It is kept, but will not be sent.'
  ],
  other_append: ['Ajouter à mon texte', 'Append to my text'],
  other_swap: ['Reprendre cette version', 'Switch to this version'],
  other_dismiss: ['Supprimer cette version', 'Delete this version'],

  // Roles, and their screens.
  role_reader: ['Lecture', 'Reading'],
  role_regulator: ['Régulation', 'Regulation'],
  role_assistant: ['Assistant', 'Assistant'],
  role_duty_head: ['Chef de garde', 'Duty head'],
  role_site_lead: ['Chef de site', 'Site lead'],
  role_requester: ['Hôpital', 'Hospital'],
  role_technologist: ['Manipulateur', 'Technologist'],
  role_support: ['Support', 'Support'],
  role_observer: ['Observation', 'Observation'],
  role_administrator: ['Administration', 'Administration'],

  // Everywhere.
  cancel: ['Annuler', 'Cancel'],
  close: ['Fermer', 'Close'],
  back: ['Retour', 'Back'],
  yes: ['Oui', 'Yes'],
  no: ['Non', 'No'],
  broken: [
    'Cet écran ne s’affiche plus. Rien de ce qui est enregistré n’est perdu.',
    'This screen cannot be shown. Nothing that was saved is lost.'
  ],
  begin_anew: ['Recharger', 'Load it again'],
  menu: ['Menu', 'Menu'],
  keys: ['Raccourcis', 'Shortcuts'],
  keys_single: ['Touches seules (sans Alt)', 'Single keys (without Alt)'],
  keys_how: [
    'Alt et la lettre, toujours ; la lettre seule quand aucun texte n’est en cours.',
    'Alt and the letter, always; the letter alone while no text is being typed.'
  ],
  nothing: ['rien', 'nothing'],
  unknown: ['inconnu', 'unknown'],
  reason: ['Motif', 'Reason'],
  phone: ['Téléphone', 'Phone'],
  language: ['English', 'Français'],
  loading: ['Chargement…', 'Loading…'],
  done: ['fait', 'done'],

  // What an exam is.
  p0: ['vital', 'vital'],
  p1: ['très urgent', 'very urgent'],
  p2: ['dans l’heure', 'within the hour'],
  p3: ['dans la journée', 'same day'],
  sex_F: ['F', 'F'],
  sex_M: ['H', 'M'],
  years: ['{0} ans', '{0} years'],
  months: ['{0} mois', '{0} months'],
  identity_validated: ['identité VALIDÉE', 'identity VALIDATED'],
  identity_provisional: ['identité PROVISOIRE', 'identity PROVISIONAL'],
  state_REQUESTED: ['à réguler', 'to be regulated'],
  state_IN_REGULATION: ['en régulation', 'in regulation'],
  state_NEEDS_INFO: ['attend une réponse', 'waits for an answer'],
  state_PROTOCOLLED: ['à réaliser', 'to be made'],
  state_ACQUIRING: ['en cours d’examen', 'being made'],
  state_READY: ['attend un lecteur', 'waits for a reader'],
  state_OFFERED: ['proposé', 'offered'],
  state_READING: ['en lecture', 'being read'],
  state_PRELIMINARY: ['provisoire rendu', 'preliminary'],
  state_VALIDATED: ['signé', 'signed'],
  state_DELIVERED: ['remis', 'delivered'],
  state_CLOSED: ['clos', 'closed'],
  state_REFUSED: ['refusé', 'refused'],
  state_CANCELLED: ['annulé', 'cancelled'],
  state_HELD: ['en attente', 'on hold'],
  state_SUSPENDED: ['mis de côté', 'set aside'],
  modality_CT: ['TDM', 'CT'],
  modality_MR: ['IRM', 'MRI'],
  modality_CR: ['Radiographie', 'X-ray'],
  modality_DX: ['Radiographie', 'X-ray'],
  modality_US: ['Échographie', 'Ultrasound'],
  modality_XA: ['Angiographie', 'Angiography'],
  modality_NM: ['Scintigraphie', 'Nuclear medicine'],
  modality_PT: ['TEP', 'PET'],
  modality_MG: ['Mammographie', 'Mammography'],
  modality_OT: ['Autre modalité', 'Other modality'],
  side_left: ['GAUCHE', 'LEFT'],
  side_right: ['DROIT', 'RIGHT'],
  side_both: ['BILATÉRAL', 'BILATERAL'],
  region_head: ['tête', 'head'],
  region_neck: ['cou', 'neck'],
  region_chest: ['thorax', 'chest'],
  region_abdomen_pelvis: ['abdomen et pelvis', 'abdomen and pelvis'],
  region_spine: ['rachis', 'spine'],
  region_limb: ['membre', 'limb'],
  region_whole_body: ['corps entier', 'whole body'],
  context_question: ['Question', 'Question'],
  context_history: ['Antécédents', 'History'],
  context_diagnosis: ['Diagnostic', 'Diagnosis'],
  context_pregnancy: ['Grossesse', 'Pregnancy'],
  context_allergy: ['Allergies', 'Allergies'],
  context_creatinine: ['Créatinine', 'Creatinine'],
  context_weight: ['Poids', 'Weight'],
  context_height: ['Taille', 'Height'],
  context_product: ['Produit injecté', 'Contrast given'],
  context_device: ['Appareil', 'Device'],
  context_viewer: ['Visionneuse', 'Viewer'],
  context_observation: ['Observation', 'Observation'],
  context_note: ['Note', 'Note'],
  context_performed: ['Réalisé', 'Performed'],
  context_urgency: ['Urgence demandée', 'Urgency asked'],
  context_identity: ['Identité', 'Identity'],
  context_region: ['Région', 'Region'],
  context_side: ['Côté', 'Side'],
  context_procedure: ['Examen demandé', 'Examination asked'],
  context_answer: ['Réponse', 'Answer'],
  context_begun: ['Commencé', 'Begun'],
  context_cancelled: ['Annulé', 'Cancelled'],
  context_cut: ['Texte coupé', 'Text cut'],
  context_other: ['Autres informations de la demande', 'Other information in the request'],
  context_changed: ['Modifié', 'Changed'],
  context_instruction: ['Consigne', 'Instruction'],
  context_hold: ['Mise en attente', 'On hold'],
  context_outdated: ['Message antérieur, non appliqué', 'Older message, not applied'],
  context_implant: ['Implants', 'Implants'],
  context_precaution: ['Précautions', 'Precautions'],
  context_document: ['Document', 'Document'],
};

/**
 * Words of one screen, added by it.
 * @param {{[key: string]: Word}} more
 */
export function addTexts(more) { Object.assign(words, more); }

/** @returns {'fr' | 'en'} */
export function language() { return localStorage.getItem('vigie.language') === 'en' ? 'en' : 'fr'; }

/** @param {'fr' | 'en'} wanted */
export function setLanguage(wanted) {
  localStorage.setItem('vigie.language', wanted);
  document.documentElement.lang = wanted;
}

/**
 * @param {string} key
 * @param {...(string | number)} about fills {0}, {1}...
 */
export function tr(key, ...about) {
  const word = words[key];
  if (!word) return key.replace(/^[a-z]+_/, '').replace(/_/g, ' ');
  return word[language() === 'en' ? 1 : 0].replace(/\{(\d)\}/g, (_, i) => String(about[Number(i)]));
}

/**
 * Is there a word for it?
 * @param {string} key
 */
export function hasText(key) { return key in words; }

/**
 * A word with a number, which fills {0}. The singular is the word `KEY_one`.
 * @param {string} key
 * @param {number} count
 * @param {...(string | number)} about fills {1}...
 */
export function trCount(key, count, ...about) {
  const isOne = count === 1 || (count === 0 && language() === 'fr');
  return tr(isOne && hasText(key + '_one') ? key + '_one' : key, count, ...about);
}

/** @param {string | undefined} code as in DICOM: "CT" */
export function modalityText(code) {
  return hasText('modality_' + code) ? tr('modality_' + code) : code || '';
}

/**
 * A directory name as people write it: "ch-gap" is "CH Gap".
 * @param {string | undefined} name
 */
export function placeName(name) {
  if (!name || name !== name.toLowerCase()) return name || '';
  const spell = (/** @type {string} */ word, /** @type {number} */ i) => {
    if (/^(ch|chu|chr|chru|chi|chs|ghu?|ght|hia|hcl|ap|hp|hm|ris|dpi|pacs)$/.test(word))
      return word.toUpperCase();
    if (i > 0 && /^(de|du|des|la|le|les|sur|en|et)$/.test(word)) return word;
    return word === 'hopital' ? 'Hôpital' : word.charAt(0).toUpperCase() + word.slice(1);
  };
  return name.split('-').map(spell).join(' ');
}

/**
 * The name of an event, or of an item of an exam's timeline or notes. The board sends the French.
 * @param {{kind?: string, event?: string, said?: string}} event
 */
export function eventLabel(event) {
  if (language() === 'fr' && event.said) return event.said;
  const name = event.kind || event.event || '';
  return name.replace(/([a-z])([A-Z])/g, (_, a, b) => `${a} ${b.toLowerCase()}`);
}
