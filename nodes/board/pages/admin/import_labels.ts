// The texts of the tab that imports and exports spreadsheets.

import {addTexts} from '../common/labels';

addTexts({
  admin_tab_tables: ['Import et export', 'Import and export'],
  admin_only_tables: [
    'Réservé aux administrateurs, aux chefs de garde et aux chefs de site',
    'For administrators, duty heads and site leads only',
  ],
  admin_how_tables: ['L’annuaire indique qui a ces rôles.', 'The directory shows who has these roles.'],
  import_title_roster: ['Tableau de garde', 'Roster'],
  import_title_directory: ['Personnes et hôpitaux', 'People and hospitals'],
  import_how_roster: [
    'Une ligne par garde : Date, Début, Fin, Nom ou RPPS, Centre, à l’heure locale du centre. Sans période indiquée, le fichier remplace les gardes de ses centres pour ses jours, ou pour tout le mois qu’il corrige.',
    'One row for each shift: Date, Start, End, Name or RPPS, Centre, in the centre’s local time. Unless you state a period, the file replaces its centres’ shifts on its days, or in the whole month that it corrects.',
  ],
  import_how_directory: [
    'Une ligne par personne (Nom, RPPS, Rôles, Centre, Habilitations) ou par hôpital (Hôpital, FINESS, Centres). L’import ajoute et modifie ; il ne supprime rien.',
    'One row for each person (Name, RPPS, Roles, Centre, Privileges) or hospital (Hospital, FINESS, Centres). An import adds and changes; it removes nothing.',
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
    'Rien n’a été importé. Corrigez le fichier, enregistrez-le, puis choisissez-le de nouveau.',
    'Nothing was imported. Correct the file, save it, then choose it again.',
  ],
  import_warnings: ['Points à vérifier', 'Points to check'],
  import_listed: ['Seules les {0} premières lignes sont listées.', 'Only the first {0} are listed.'],
  import_file: ['Fichier', 'File'],
  import_row: ['Ligne', 'Row'],
  import_column: ['Colonne', 'Column'],
  import_cause: ['Cause', 'Cause'],
  import_changes: ['Aperçu des changements', 'Preview of the changes'],
  import_change: ['Changement', 'Change'],
  import_subject: ['Nom', 'Name'],
  import_detail: ['Détail', 'Detail'],
  import_action_added: ['Ajout', 'Added'],
  import_action_changed: ['Modification', 'Changed'],
  import_action_removed: ['Retrait', 'Removed'],
  import_action_kept: ['Échange conservé', 'Swap kept'],
  import_unchanged: ['Sans changement', 'Unchanged'],
  import_periods: ['Remplace les gardes de :', 'Replaces the shifts of:'],
  import_nothing: ['Ces fichiers ne changent rien.', 'These files change nothing.'],
  import_apply: ['Appliquer les changements', 'Apply the changes'],
  import_cancel: ['Abandonner', 'Discard'],
  import_stale: [
    'L’annuaire ou le tableau de garde a changé entre-temps, et rien n’a été importé. Vérifiez ce nouvel aperçu.',
    'The directory or the roster has changed meanwhile, and nothing was imported. Check this new preview.',
  ],
  import_done: ['Import terminé : {0}', 'Imported: {0}'],
});
