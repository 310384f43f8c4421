import {addTexts} from '../common/labels';

const texts = addTexts({
  section_shared: ['Salle commune', 'Shared room'],
  section_regulate: ['Régulation locale', 'Local regulation'],
  section_steer: ['Pilotage local', 'Local steering'],

  // The banner.
  local_indicator: ['en autonomie', 'working alone'],
  local_open: [
    '{0} FONCTIONNE EN AUTONOMIE depuis {1} (il y a {2}).',
    '{0} HAS BEEN WORKING ALONE since {1} ({2} ago).',
  ],
  local_open_staff: [
    'Cet écran montre la salle d’attente locale.',
    'This screen shows the local waiting room.',
  ],
  report_stored_final: ['PRÉLIMINAIRE (signé pendant la coupure)', 'PRELIMINARY (signed during the cut)'],
  report_stored_preliminary: ['PRÉLIMINAIRE', 'PRELIMINARY'],
  report_stored_addendum: ['Addendum PROVISOIRE', 'PROVISIONAL addendum'],
  report_stored_correction: ['Rectificatif PROVISOIRE', 'PROVISIONAL correction'],
  report_stored_withdrawal: ['RETRAIT du compte rendu', 'Report WITHDRAWN'],
  local_stored_how: [
    'Seul le centre coupé a ce texte. Le compte rendu définitif suivra, et pourra en différer.',
    'Only the cut-off centre has this text. The final report will follow, and may differ.',
  ],
  local_open_hospital: [
    'Vos nouvelles demandes sont lues par ce centre. Celles d’avant la coupure ne sont plus mises à jour.',
    'This centre reads your new requests. Those from before the cut are no longer updated.',
  ],
  local_open_elsewhere: [
    'Il ne répond pas à cet écran, qui montre la salle commune.',
    'It does not answer this screen, which shows the shared room.',
  ],
  local_returning: ['{0} EST DE NOUVEAU EN SERVICE.', '{0} IS BACK IN SERVICE.'],
  local_returning_how: ['Tous les centres lisent ses demandes.', 'All centres read its requests.'],
  local_further_reading: [
    'Une autre lecture de cet examen attend',
    'Another reading of this exam is waiting',
  ],
  local_further_reading_how: [
    'Il est encore en salle locale : aucun collègue ne la recevra tant que vous le gardez. Si elle ne peut pas attendre, annulez votre pause ou téléphonez à un collègue.',
    'The exam is still in the local room: no colleague will get that reading while you hold it. If it cannot wait, cancel your pause or phone a colleague.',
  ],
  local_left: ['Salle locale : {0} examen(s), {1} message(s).', 'Local room: {0} exam(s), {1} message(s).'],
  local_empty: ['Salle locale vide.', 'The local room is empty.'],
  local_closes_in: ['Fermeture dans {0} au plus tôt.', 'It closes in {0} at the earliest.'],
  local_closes_when_empty: ['Elle ferme une fois vide.', 'It closes once it is empty.'],
  local_return: ['Fermer la salle locale', 'Close the local room'],
  local_ended: ['{0} a rejoint la fédération : fin de l’autonomie.', '{0} has rejoined the federation.'],
  local_shared_link: ['Salle commune à {0}', 'Shared room at {0}'],
  local_shared_count: ['{0} examens', '{0} exams'],
  local_shared_count_one: ['{0} examen', '{0} exam'],
  local_shared_urgent: ['{0} sans lecteur', '{0} without a reader'],
  local_shared_notice: ['Salle commune, à la coupure : {0}', 'Shared room, at the cut: {0}'],
  local_silent: [
    'LE CENTRE NE RÉPOND PLUS : rien n’est enregistré, et l’affichage n’est plus à jour. Reconnexion en cours…',
    'THE CENTRE HAS STOPPED ANSWERING: nothing is being recorded, and the display is outdated. Reconnecting…',
  ],
  local_silent_reports: [
    'Aucun compte rendu ne part : téléphonez tout résultat urgent.',
    'No report is being sent: phone any urgent result.',
  ],
  local_vital_none: [
    'Aucun P0 sans lecteur dans la salle locale',
    'No P0 without a reader in the local room',
  ],

  // The confirmation.
  local_awaiting: [
    '{0}, privé de la salle commune, peut fonctionner en autonomie, sur confirmation.',
    '{0} cannot use the shared room and can work alone, once a person confirms it.',
  ],
  local_confirmers: ['La confirmation revient à {0}.', '{0} can confirm.'],
  local_no_confirmer: [
    'La confirmation revient à son chef de site, à un chef de garde ou, à défaut, à un de ses radiologues.',
    'Its site lead or a duty head can confirm, or one of its readers in their absence.',
  ],
  local_confirm: ['Passer en autonomie', 'Work alone'],
  local_confirm_alarm: ['AUTONOMIE À CONFIRMER', 'CONFIRM WORKING ALONE'],
  local_confirm_title: ['{0} : fonctionner en autonomie', '{0}: work alone'],
  local_confirm_phone: [
    'Vérifiez d’abord par téléphone que les autres centres sont bien injoignables par le réseau, éteints, ou arrêtés sur une erreur.',
    'First check by phone that the other centres are really unreachable over the network, down or halted.',
  ],
  local_confirm_how: [
    'Le centre ouvre une salle d’attente locale, vide, et lit lui-même les nouvelles demandes de ses hôpitaux. Il rejoint la fédération tout seul quand la liaison est rétablie.',
    'The centre opens an empty local waiting room, and reads its hospitals’ new requests itself. It rejoins the federation by itself once the link is back.',
  ],
  local_confirm_risk: [
    'Si un autre centre peut lire le même examen, le compte rendu part comme préliminaire. Votre confirmation est enregistrée.',
    'If another centre may read the same exam, the report goes out as preliminary. Your confirmation is recorded.',
  ],
  local_confirm_now: ['Confirmer l’autonomie', 'Confirm'],

  // The last known shared room.
  local_shared_title: ['Salle d’attente commune', 'Shared waiting room'],
  local_shared_age: [
    'Lecture seule. État de {0}, il y a {1} : les autres centres ont pu lire ces examens depuis.',
    'Read-only. As of {0}, {1} ago: the other centres may have read these exams since.',
  ],
  local_shared_live: [
    'La liaison est revenue : cette liste est à jour.',
    'The link is back: this list is current.',
  ],
  local_shared_exam: [
    'Examen de la salle commune, tel qu’il était à {0}.',
    'An exam of the shared room, as it was at {0}.',
  ],
  local_shared_none: ['Aucun examen en cours à la coupure.', 'No exam was open at the cut.'],
  local_shared_exams: ['Examens à la coupure', 'Exams at the cut'],
  local_moved_exams: ['Transfert interrompu par une nouvelle coupure', 'Transfer interrupted by another cut'],
  local_not_alone: ['Le centre ne fonctionne pas en autonomie.', 'The centre is not working alone.'],
  local_before_cut: ['état à la coupure', 'as at the cut'],
  local_hidden: ['masqué', 'hidden'],
  local_show_patients: ['Afficher patients et côtés', 'Show patients and sides'],
  local_reason_choosing: [
    'Choix des examens à lire en autonomie',
    'Choosing exams to read while working alone',
  ],
  local_read_here: ['Lire ici', 'Read here'],
  local_continue_here: ['Poursuivre ici', 'Continue here'],
  local_copied: ['Repris ici :', 'Continued here:'],
  local_read_here_how: [
    'L’examen est repris dans la salle locale. Un autre centre peut le lire aussi : son compte rendu partira comme PRÉLIMINAIRE. Le motif est enregistré ; n’y nommez pas le patient.',
    'The exam is taken into the local room. Another centre may read it too, so its report will go out as PRELIMINARY. The reason is recorded; do not name the patient in it.',
  ],
  local_reason_urgent: ['Urgence, ne peut pas attendre', 'Urgent, it cannot wait'],
  local_reason_asked: ['L’hôpital le demande', 'The hospital asks for it'],
  local_read_here_done: [
    '{0} est repris dans la salle locale : {1}',
    '{0} continues in the local room as {1}',
  ],

  // A reader who regulates and steers.
  local_regulate: ['Réguler', 'Regulate'],
  local_steer: ['Piloter', 'Steer'],
  local_to_regulate: ['{0} demandes', '{0} requests'],
  local_to_regulate_one: ['{0} demande', '{0} request'],
  local_borrowed: [
    'En autonomie, tout radiologue peut réguler et piloter. Le chef de garde le reverra après le retour.',
    'While the centre works alone, any reader may regulate and steer. The duty head reviews it after the return.',
  ],

  // Reports.
  local_preliminary: [
    'Ce compte rendu PARTIRA COMME PRÉLIMINAIRE, car un autre centre peut lire cet examen.',
    'This report WILL GO OUT AS PRELIMINARY, because another centre may read this exam.',
  ],
  local_preliminary_stored: [
    'Examen de la salle commune : ce compte rendu sera gardé ici, et PARTIRA COMME PRÉLIMINAIRE si l’hôpital est joignable.',
    'An exam of the shared room: this report will be stored here, and WILL GO OUT AS PRELIMINARY if the hospital can be reached.',
  ],
  local_preliminary_sent: ['{0} : signé, PARTI COMME PRÉLIMINAIRE.', '{0}: signed, and SENT AS PRELIMINARY.'],
  local_preliminary_kept: [
    '{0} : signé et gardé ici, envoyé comme PRÉLIMINAIRE si l’hôpital est joignable.',
    '{0}: signed and stored here, and sent as PRELIMINARY if the hospital can be reached.',
  ],
  local_withheld: ['{0} : gardé ici, NON ENVOYÉ.', '{0}: stored here, and NOT SENT.'],
  local_phone: ['Téléphonez le résultat au {0}.', 'Phone the result to {0}.'],
  local_phone_unknown: ['Téléphonez le résultat à l’hôpital.', 'Phone the result to the hospital.'],
  local_read_twice: [
    'LU DEUX FOIS à cause d’une coupure : comparez les comptes rendus dès que les deux y figurent.',
    'READ TWICE because of a cut: compare the reports once both are shown.',
  ],
  local_number: ['Numéro dans la salle locale : {0}', 'Number in the local room: {0}'],
  local_copy_of: ['Copie de {0}, de la salle commune', 'A copy of {0}, of the shared room'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}
