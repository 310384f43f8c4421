import {addTexts} from '../common/labels';

const texts = addTexts({
  federation_summary: ['{0} centres en service sur {1}', '{0} of {1} centres in service'],
  federation_summary_one: ['{0} centre en service sur {1}', '{0} of {1} centres in service'],
  federation_readers: ['{0} radiologues connectés', '{0} radiologists logged in'],
  federation_readers_one: ['{0} radiologue connecté', '{0} radiologist logged in'],
  federation_live: ['En direct', 'Live'],
  federation_not_live: ['Affichage figé', 'Not live'],
  federation_wall: ['Écran mural', 'Wall screen'],
  federation_full_screen: ['Plein écran', 'Full screen'],
  federation_lock: ['Verrouiller la session', 'Lock the login'],
  federation_leave: ['Quitter l’écran mural', 'Leave the wall screen'],
  federation_locked: [
    'Session verrouillée : seul cet écran reste affiché.',
    'The login is locked: only this screen stays visible.',
  ],
  federation_not_locked: [
    'SESSION NON VERROUILLÉE : il faut une connexion par mot de passe.',
    'NOT LOCKED: that needs a login with a password.',
  ],
  federation_log_in: ['Se connecter', 'Log in'],

  // Warnings.
  federation_stale: [
    'AFFICHAGE FIGÉ depuis {0} : aucun centre ne répond.',
    'NOT UPDATED since {0}: no centre is responding.',
  ],
  federation_no_reply: ['Aucun centre ne répond.', 'No centre is responding.'],
  federation_logged_out: [
    'SESSION TERMINÉE : cet écran n’est plus mis à jour.',
    'THE LOGIN HAS ENDED: this screen is no longer updated.',
  ],
  federation_refused: ['AFFICHAGE FIGÉ : {0}', 'NOT UPDATED: {0}'],
  federation_cut_off: [
    '{0} EST COUPÉ DES AUTRES CENTRES : les chiffres datent de la coupure, et l’état des autres centres est inconnu.',
    '{0} IS CUT OFF from the other centres: the figures date from then, and the state of the others is unknown.',
  ],
  federation_out_of_service: [
    '{0} EST HORS SERVICE ({1}) : les chiffres ne sont plus à jour, et l’état des autres centres est inconnu.',
    '{0} IS OUT OF SERVICE ({1}): the figures are outdated, and the state of the others is unknown.',
  ],
  federation_alone: [
    '{0} FONCTIONNE EN AUTONOMIE depuis {1} (examens dans sa salle locale : {2}). Les autres chiffres datent de la coupure.',
    '{0} HAS BEEN WORKING ALONE since {1} (exams in its local room: {2}). The other figures date from the cut.',
  ],
  federation_home_down: [
    'Le centre de cet écran, {0}, est hors service. Les chiffres, à jour, viennent de {1}.',
    'This screen’s centre, {0}, is out of service. The figures are current, and come from {1}.',
  ],

  // The list of problems.
  problems_title: ['Problèmes en cours', 'Current problems'],
  problems_none: ['Aucun problème.', 'No problem.'],
  problems_none_paged: [
    'Les centres ne voient aucun problème. Si l’alerte continue, suivez sa procédure.',
    'The centres see no problem. If the page continues, follow its runbook.',
  ],
  problems_outdated: [
    'Aucune réponse : état inconnu. Appelez l’ingénieur d’astreinte et le chef de garde.',
    'No reply: the state is unknown. Call the engineer on call and the duty head.',
  ],
  problems_leave: ['Ouvrir mon écran ici', 'Open my screen here'],
  problems_page: ['Immédiat', 'Now'],
  problems_ticket: ['Prochain jour ouvré', 'Next working day'],
  problems_warning: ['À savoir', 'Warning'],
  problems_since: ['depuis {0}', 'since {0}'],
  problems_from_page: ['selon l’alerte reçue {0}', 'according to your page {0}'],
  problems_call_engineer: ['À appeler : ingénieur d’astreinte', 'Call: engineer on call'],
  problems_call_duty_head: ['À appeler : chef de garde{0}', 'Call: duty head{0}'],
  problems_call_both: ['À appeler : ingénieur et chef de garde{0}', 'Call: engineer and duty head{0}'],
  problems_call_site_lead: ['À appeler : chef de site', 'Call: site lead'],
  problems_runbook: ['Procédure : {0}', 'Runbook: {0}'],

  // A centre.
  federation_state_in_service: ['En service', 'In service'],
  federation_state_degraded: ['Mode dégradé', 'Degraded'],
  federation_state_unknown: ['État inconnu', 'State unknown'],
  federation_state_no_leader: ['Coupé des autres', 'Cut off'],
  federation_state_not_committing: ['Coupé des autres', 'Cut off'],
  federation_state_unreachable: ['Injoignable', 'Unreachable'],
  federation_state_not_founded: ['En démarrage', 'Starting'],
  federation_state_quarantined: ['En quarantaine', 'Quarantined'],
  federation_state_halted: ['Arrêté', 'Halted'],
  federation_state_disk_stalled: ['Disque bloqué', 'Disk stalled'],
  federation_state_local_awaiting: ['Autonomie à confirmer', 'Awaits confirmation'],
  federation_state_local_open: ['En autonomie', 'Working alone'],
  federation_state_local_returning: ['De nouveau en service', 'Back in service'],
  federation_leader: ['coordinateur', 'leader'],
  federation_origin_of_delays: ['point de mesure', 'measured from here'],
  federation_delay: ['liaison {0} ms', 'link {0} ms'],
  federation_delay_via: ['{0} ms via {1}', '{0} ms via {1}'],
  federation_no_reader: ['radiologue', 'radiologists'],
  federation_busy_of: ['occupés', 'busy'],

  // The diagram and its tables.
  federation_flows: ['Qui lit les examens de qui', 'Who reads whose exams'],
  federation_diagram: [
    'Schéma des centres et des flux de lecture. Les mêmes données suivent en tableaux.',
    'Diagram of the centres and their flows. The same data follows in tables.',
  ],
  federation_being_read: ['{0} en lecture', '{0} being read'],
  federation_signed: ['{0} signés', '{0} signed'],
  federation_signed_one: ['{0} signé', '{0} signed'],
  federation_key_active: ['en lecture', 'being read'],
  federation_key_including: ['dont un {0}', 'including a {0}'],
  federation_key_recent: ['signés depuis {0} min', 'signed in the last {0} min'],
  federation_key_busy: ['radiologue occupé', 'radiologist busy'],
  federation_key_free: ['disponible', 'free'],
  federation_key_paused: ['en pause', 'paused'],
  federation_note: [
    'Une flèche va du centre qui a reçu la demande à celui qui lit.',
    'An arrow runs from the centre that received the order to the one that reads.',
  ],
  federation_tables: ['Centres et flux en tableaux', 'Centres and flows as tables'],
  federation_centres: ['Centres', 'Centres'],
  federation_column_state: ['État', 'State'],
  federation_column_link: ['Aller-retour', 'Round trip'],
  federation_column_busy: ['Occupés', 'Busy'],
  federation_column_free: ['Disponibles', 'Free'],
  federation_column_paused: ['En pause', 'Paused'],
  federation_column_origin: ['Examens de', 'Exams of'],
  federation_column_reading: ['Lus à', 'Read in'],
  federation_column_active: ['En lecture', 'Being read'],
  federation_column_urgency: ['Le plus urgent', 'Most urgent'],
  federation_column_signed: ['Signés depuis {0} min', 'Signed in the last {0} min'],

  // The waiting room.
  federation_waiting: ['Salle d’attente commune', 'Shared waiting room'],
  federation_awaiting: ['à lire', 'to read'],
  federation_oldest: ['attente {0} · cible {1}', 'waiting {0} · target {1}'],
  federation_target: ['cible {0}', 'target {0}'],
  federation_in_regulation: ['{0} à réguler', '{0} in regulation'],
  federation_awaiting_images: ['{0} à réaliser', '{0} awaiting images'],
  federation_on_hold: ['{0} en suspens', '{0} on hold'],
  federation_latest: ['Dernières lectures', 'Latest readings'],
  federation_no_latest: ['Aucune lecture depuis {0} minutes.', 'No reading in the last {0} minutes.'],
  federation_step_started: ['commencé', 'started'],
  federation_step_signed: ['signé', 'signed'],
  federation_local: ['{0}, sur place', '{0}, locally'],
  federation_read_in: ['lu à', 'read in'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}
