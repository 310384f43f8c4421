// The texts of the exam list.

import {addTexts} from '../common/labels';

const texts = addTexts({
  search: ['Rechercher', 'Search'],
  search_total: ['{1} examens', '{1} exams'],
  search_total_one: ['{1} examen', '{1} exam'],
  search_as_of: ['Liste de {0}', 'As of {0}'],

  search_text: ['Patient ou numéro', 'Patient or number'],
  search_text_hint: [
    'Nom, IPP, n° d’accession, de demande ou d’examen',
    'Name, or patient, accession, order or exam number',
  ],
  search_text_hint_tracking: ['N° d’accession, de demande ou d’examen', 'Accession, order or exam number'],
  search_filters: ['Filtres', 'Filters'],
  search_mine: ['Mes examens', 'My exams'],
  search_mine_hint: [
    'Ceux que vous avez demandés, régulés, réalisés ou lus',
    'Those that you requested, regulated, performed or read',
  ],
  search_clear: ['Effacer', 'Clear'],
  search_clear_all: ['Effacer les filtres', 'Clear the filters'],
  search_birth_date: ['Date de naissance', 'Date of birth'],
  search_birth_date_hint: ['jj/mm/aaaa', 'dd/mm/yyyy'],
  search_hospital: ['Établissement', 'Hospital'],
  search_reader: ['Radiologue', 'Radiologist'],
  search_modality: ['Modalité', 'Modality'],
  search_urgency: ['Urgence', 'Urgency'],
  search_state: ['État', 'State'],
  search_from: ['Demandé du', 'Requested from'],
  search_until: ['au', 'to'],
  search_any: ['Tout', 'Any'],
  search_other: ['Choix du lien', 'As in the link'],
  search_open: ['En cours (tous)', 'Open (all)'],
  search_finished: ['Terminés (tous)', 'Finished (all)'],

  search_results: ['Examens trouvés', 'Exams found'],
  search_column_received_at: ['Demande', 'Requested'],
  search_column_patient: ['Patient', 'Patient'],
  search_column_birth_date: ['Naissance', 'Born'],
  search_column_patient_number: ['IPP', 'Patient no.'],
  search_column_procedure: ['Examen', 'Exam'],
  search_column_urgency: ['Urg.', 'Urg.'],
  search_column_state: ['État', 'State'],
  search_column_hospital: ['Établissement', 'Hospital'],
  search_column_reader: ['Radiologue', 'Radiologist'],
  search_column_turnaround: ['Délai', 'Turnaround'],
  search_column_accession: ['Accession', 'Accession'],
  search_state_NEEDS_INFO: ['question posée', 'question asked'],
  search_state_ACQUIRING: ['en réalisation', 'being performed'],
  search_state_READY: ['à lire', 'to be read'],
  search_state_OFFERED: ['proposé', 'offered'],
  search_state_PRELIMINARY: ['préliminaire', 'preliminary'],
  search_state_DELIVERED: ['signé, disponible', 'signed, available'],
  search_state_CLOSED: ['signé, archivé', 'signed, archived'],
  search_late: ['en retard', 'late'],
  search_withheld: ['masqué', 'withheld'],

  search_pages: ['Pages', 'Pages'],
  search_rows: ['{0} à {1} sur {2}', '{0} to {1} of {2}'],
  search_page: ['Page {0}', 'Page {0}'],
  search_first: ['Première page', 'First page'],
  search_previous: ['Page précédente', 'Previous page'],
  search_next: ['Page suivante', 'Next page'],
  search_at_limit: [
    'La liste s’arrête ici. Pour la suite, ajoutez un filtre ou inversez le tri.',
    'The list ends here. For the rest, add a filter or reverse the order.',
  ],

  search_busy: ['Recherche en cours…', 'Searching…'],
  search_no_exams: ['Aucun examen pour l’instant.', 'There are no exams yet.'],
  search_none: ['Aucun examen trouvé.', 'No exam found.'],
  search_none_how: [
    'Tapez au moins trois lettres d’un nom, ou un numéro en entier.',
    'Type at least three letters of a name, or a whole number.',
  ],
  search_none_tracking: [
    'Votre rôle ne voit pas les patients : cherchez par n° d’accession, de demande ou d’examen.',
    'Your role sees no patients: search by accession, order or exam number.',
  ],
  search_past_end: ['Cette page est après la fin de la liste.', 'This page is past the end of the list.'],
  search_foreign: [
    'Ce lien cherche un patient, mais seul son auteur peut lire lequel. La liste ne suit que les autres filtres.',
    'This link searches for a patient, but only its author can read which. The list follows only the other filters.',
  ],
  search_incomplete: [
    'Des examens clos peuvent manquer : ce centre reconstruit son index ({0} %).',
    'Closed exams may be missing: this centre is rebuilding its index ({0} %).',
  ],
  search_restricted: [
    'Seuls vos patients sont recherchés et nommés.',
    'Only your own patients are searched and named.',
  ],
  search_restricted_sort: ['Ce tri ne liste que vos patients.', 'This order lists only your own patients.'],
  search_widen: ['Étendre à tous les patients…', 'Extend to all patients…'],
  search_widened: ['Tous les patients. Motif enregistré : {0}', 'All patients. Recorded reason: {0}'],

  search_error_bad_value: ['Un filtre de ce lien n’est pas valide.', 'A filter of this link is not valid.'],
  search_error_unauthorised: [
    'Votre rôle ne permet ni de rechercher ni de trier par patient.',
    'Your role does not allow searching or sorting by patient.',
  ],
  search_error_unknown_command: [
    'La version de ce centre ne propose pas encore la recherche.',
    'This centre’s release has no search yet.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}
