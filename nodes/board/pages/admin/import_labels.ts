// The texts of the tab that imports and exports spreadsheets.

import {addTexts} from '../common/labels';

const texts = addTexts({
  admin_tab_tables: ['Import et export', 'Import and export'],
  admin_only_tables: [
    'Réservé aux administrateurs, aux chefs de garde et aux chefs de site',
    'For administrators, duty heads and site leads only',
  ],
  admin_how_tables: ['L’annuaire indique qui a ces rôles.', 'The directory shows who has these roles.'],
  import_title_roster: ['Tableau de garde', 'Roster'],
  import_title_directory: ['Personnes et hôpitaux', 'People and hospitals'],
  import_how_roster: [
    'Une grille (jours et lignes de garde) ou une liste (Date, Début, Fin, Nom), à l’heure locale du centre. Le fichier remplace les gardes des centres et de la période indiqués, ou à défaut de ceux qu’il contient.',
    'A grid (days and guard lines) or a list (Date, Start, End, Name), in the centre’s local time. The file replaces the shifts of the centres and period that you state, or else of those that it contains.',
  ],
  import_how_directory: [
    'Une ligne par personne (Nom, RPPS, Rôles, Centre, Habilitations) ou par hôpital (Hôpital, FINESS, Centres). L’import ajoute et modifie ; la colonne Parti signale un départ.',
    'One row for each person (Name, RPPS, Roles, Centre, Privileges) or hospital (Hospital, FINESS, Centres). An import adds and changes; the column Left marks a person who has left.',
  ],
  import_files: ['Importer', 'Import'],
  import_choose: ['Choisir des fichiers', 'Choose files'],
  import_drop: [
    'ou déposez-les ici : XLSX ou CSV, {0} Kio au plus',
    'or drop them here: XLSX or CSV, up to {0} KiB',
  ],
  import_too_large: [
    'La limite est de {0} fichiers et {1} Kio. Importez en plusieurs fois, ou en ligne de commande.',
    'The limit is {0} files and {1} KiB. Import in several parts, or from the command line.',
  ],
  import_unreadable: ['Le fichier n’a pas pu être lu.', 'The file could not be read.'],
  import_only_add: ['Ajouter seulement, sans retirer de garde', 'Only add, and remove no shift'],
  import_all_centres: [
    'Remplacer tous les centres, même absents du fichier',
    'Replace all centres, even those that the file lacks',
  ],
  import_rename: [
    'Autoriser les changements de nom complets, pour un même numéro RPPS ou FINESS',
    'Allow renaming: a known RPPS or FINESS number may get a wholly different name',
  ],
  import_sites: ['Centres du fichier', 'Centres of the file'],
  import_from: ['Période du', 'Period from'],
  import_to: ['au', 'to'],
  import_period_incomplete: [
    'Indiquez les deux jours dans l’ordre, ou aucun.',
    'Give both days in order, or neither.',
  ],
  import_discard_swaps: [
    'Annuler les échanges et remplacements faits depuis la publication',
    'Undo the swaps and replacements made since publication',
  ],
  import_download: ['Exporter', 'Export'],
  import_download_how: [
    'Un export sert aussi de modèle : réimporté tel quel, il ne change rien.',
    'An export is also a template: imported as it is, it changes nothing.',
  ],
  import_export_roster_xlsx: ['Classeur XLSX', 'XLSX workbook'],
  import_export_roster_csv: ['Fichier CSV', 'CSV file'],
  import_export_directory_xlsx: ['Classeur XLSX', 'XLSX workbook'],
  import_export_people_csv: ['Personnes (CSV)', 'People (CSV)'],
  import_export_hospitals_csv: ['Hôpitaux (CSV)', 'Hospitals (CSV)'],

  import_reading: ['Lecture des fichiers…', 'Reading the files…'],
  import_problems: ['Erreurs à corriger', 'Errors to correct'],
  import_problems_how: [
    'Rien n’a été importé. Complétez les choix de cette page, ou corrigez le fichier et choisissez-le de nouveau.',
    'Nothing was imported. Complete the choices on this page, or correct the file and choose it again.',
  ],
  import_warnings: ['Points à vérifier', 'Points to check'],
  import_listed: ['Seules les {0} premières lignes sont listées.', 'Only the first {0} are listed.'],
  import_file: ['Fichier', 'File'],
  import_row: ['Ligne', 'Row'],
  import_column: ['Colonne', 'Column'],
  import_cause: ['Cause', 'Cause'],
  import_changes: ['Aperçu des changements', 'Preview of the changes'],
  import_change: ['Changement', 'Change'],
  import_detail: ['Détail', 'Detail'],
  import_action_added: ['Ajout', 'Added'],
  import_action_changed: ['Modification', 'Changed'],
  import_action_removed: ['Retrait', 'Removed'],
  import_action_kept: ['Échange conservé', 'Swap kept'],
  import_unchanged: ['Sans changement', 'Unchanged'],
  import_periods: ['Remplace les gardes de :', 'Replaces the shifts of:'],
  import_nothing: ['Ces fichiers ne changent rien.', 'These files change nothing.'],
  import_blocks: ['Feuilles et cellules lues', 'Sheets and cells read'],
  import_used: ['Utilisé : {0}', 'Used: {0}'],
  import_unused: ['Non utilisé : {0}', 'Not used: {0}'],
  import_calendar: ['Calendrier', 'Calendar'],
  import_calendar_legend: [
    'Le tableau après l’import : + ajout, − retrait, ! heures de garde sans lecteur',
    'The roster after the import: + added, − removed, ! guard hours without a reader',
  ],
  import_allow_removals: [
    'Je confirme les retraits signalés ({0})',
    'I confirm the removals in the warnings ({0})',
  ],
  import_apply: ['Appliquer les changements', 'Apply the changes'],
  import_cancel: ['Abandonner', 'Discard'],
  import_stale: [
    'L’annuaire ou le tableau de garde a changé entre-temps, et rien n’a été importé. Vérifiez ce nouvel aperçu.',
    'The directory or the roster has changed meanwhile, and nothing was imported. Check this new preview.',
  ],
  import_done: ['Import terminé : {0}', 'Imported: {0}'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}
