// The texts of the search and of a patient's priors.

import {addTexts} from '../common/labels';

addTexts({
  search: ['Rechercher', 'Search'],
  search_title: ['Recherche d’examens', 'Exam search'],
  search_name: ['Nom du patient', 'Patient’s name'],
  search_patient_number: ['IPP', 'Patient number'],
  search_birth_date: ['Date de naissance', 'Date of birth'],
  search_accession: ['N° d’accession', 'Accession number'],
  search_hospital: ['Établissement', 'Hospital'],
  search_reader: ['Radiologue', 'Radiologist'],
  search_from: ['Demandé du', 'Requested from'],
  search_until: ['au', 'to'],
  search_any: ['Tous', 'Any'],
  search_date: ['Date', 'Date'],
  search_exam: ['Examen', 'Exam'],
  search_state: ['État', 'State'],
  search_none: ['Aucun examen trouvé.', 'No exam found.'],
  search_more: ['Résultats suivants', 'More results'],
  search_busy: ['Recherche en cours…', 'Searching…'],
  search_withheld: ['masqué', 'withheld'],
  search_incomplete: [
    'Des examens clos peuvent manquer : ce centre reconstruit son index ({0} %).',
    'Closed exams may be missing: this centre is rebuilding its index ({0} %).',
  ],
  search_restricted: [
    'Seuls vos patients sont recherchés et nommés.',
    'Only your own patients are searched and named.',
  ],
  search_widen: ['Étendre à tous les patients…', 'Extend to all patients…'],
  search_widened: ['Tous les patients. Motif enregistré : {0}', 'All patients. Recorded reason: {0}'],
  search_error_bad_value: [
    'Critère invalide : vérifiez le nom (8 mots au plus) et les dates.',
    'Invalid criterion: check the name (at most 8 words) and the dates.',
  ],
  search_error_unauthorised: [
    'Votre rôle ne permet pas de rechercher par patient. Utilisez les autres critères.',
    'Your role does not allow searching by patient. Use the other criteria.',
  ],
  search_error_unknown_command: [
    'La version de ce centre ne propose pas encore la recherche.',
    'This centre’s release has no search yet.',
  ],
  priors_title: ['Antériorités dans Vigie', 'Priors in Vigie'],
  priors_none: [
    'Aucun autre examen sous cet IPP. Le PACS de l’établissement peut en avoir.',
    'No other exam under this patient number. The hospital’s PACS may have some.',
  ],
  priors_failed: ['Antériorités indisponibles.', 'Priors are unavailable.'],
  priors_retry: ['Réessayer', 'Try again'],
});
