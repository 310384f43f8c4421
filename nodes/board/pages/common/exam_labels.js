// The texts of the exam panel.

import {addTexts} from './labels.js';

addTexts({
  patient: ['Patient', 'Patient'],
  exam: ['Examen', 'Exam'],
  protocol: ['Protocole', 'Protocol'],
  images: ['Images', 'Images'],
  images_partial: ['INCOMPLÈTES', 'INCOMPLETE'],
  priors: ['Antérieurs', 'Priors'],
  findings: ['IA', 'AI'],
  finding_none: ['négatif', 'negative'],
  requester: ['Demandeur', 'Requester'],
  notes: ['Notes', 'Notes'],
  answers: ['Réponses', 'Answers'],
  open_images: ['Ouvrir dans la visionneuse', 'Open in the viewer'],
  fetch_images: ['Dans votre console d’images : {0}', 'In your PACS: {0}'],
  reports: ['Comptes rendus', 'Reports'],
  report_version: ['version {0}', 'version {0}'],
  delivery: ['Remise', 'Delivery'],
  story: ['Déroulé', 'History'],
  add_addendum: ['Compléter', 'Add an addendum'],
  add_correction: ['Rectifier', 'Correct'],
  add_withdrawal: ['Retirer (autre patient)', 'Withdraw (wrong patient)'],
  revise_addendum: [
    'L’addendum s’ajoute au compte rendu, et l’hôpital reçoit la nouvelle version.',
    'The addendum is added to the report, and the hospital gets the new version.'
  ],
  revise_correction: [
    'Le texte remplace le compte rendu. L’hôpital reçoit la nouvelle version, et garde l’ancienne.',
    'The text replaces the report. The hospital gets the new version, and keeps the old one.'
  ],
  revise_withdrawal: [
    'L’hôpital apprend que ce compte rendu n’était pas le sien. L’examen est proposé pour une nouvelle lecture.',
    'The hospital is notified that this report was not for its patient. The exam is offered for a new reading.'
  ],
  text: ['Texte', 'Text'],
  adopt: ['Adopter ce texte', 'Adopt this text'],
  keep_mine: ['Garder le mien', 'Keep mine'],
  exam_side: ['côté {0}', 'side {0}'],
  exam_side_withheld: ['région et côté masqués', 'region and side withheld'],
  exam_read_only: ['Examen du {0} · consultation seule', 'Exam of {0} · read-only'],
  exam_archived: ['Examen clos du {0} · archives', 'Closed exam of {0} · archive'],
  exam_erased: [
    'Les données de cet examen ont été effacées. L’établissement demandeur conserve le compte rendu.',
    'This exam’s data has been erased. The requesting hospital keeps the report.'
  ],
  access_title: ['Motif d’accès', 'Reason for access'],
  access_how: [
    'Vous demandez des données de patients dont vous n’avez pas la charge. L’accès et son motif sont enregistrés. N’écrivez pas de nom de patient.',
    'You are asking for data of patients who are not in your care. The access and its reason are recorded. Do not write a patient’s name.'
  ],
  access_confirm: ['Accéder', 'Continue'],
  access_opinion: ['Avis demandé par un confrère', 'Opinion requested by a colleague'],
  access_callback: ['Appel du médecin demandeur', 'Call from the requesting physician'],
  access_prior: ['Antériorité sous un autre IPP', 'Prior under another patient number'],
  exam_withheld: ['non visible pour votre rôle', 'not visible to your role'],
  exam_visit: ['séjour {0}', 'visit {0}'],
  exam_former: ['anciens IPP {0}', 'former numbers {0}'],
  exam_time: ['Prévu', 'Scheduled'],
  exam_cut: [
    'Une partie de la demande n’a pas pu être conservée : appelez l’hôpital.',
    'Part of the request could not be stored: call the hospital.'
  ],
  exam_urgency_reason: ['Motif d’urgence', 'Reason for urgency'],
  exam_phoned: ['Dit au téléphone', 'Given by phone'],
  exam_tasks: ['À faire', 'To do'],
  safety_no_unit: ['{0} (unité non précisée)', '{0} (no unit given)'],
  safety_not_given: ['non renseigné par l’hôpital', 'not given by the hospital'],
  changes_title: ['Modifié par l’hôpital', 'Changed by the hospital'],
  change_now: [
    'L’examen a changé après le protocole. C’est à présent :',
    'The exam changed after its protocol. It is now:'
  ],
  change_ack: ['J’ai pris connaissance de la modification', 'I acknowledge the change'],
  change_side: ['Côté', 'Side'],
  change_procedure: ['Examen', 'Procedure'],
  change_modality: ['Modalité', 'Modality'],
  change_region: ['Région', 'Region'],
  change_none: ['non précisé', 'not given'],
  question_supervised: ['Lecture à superviser', 'A reading to supervise'],
  question_withdrawn: [
    'Le compte rendu a été retiré : un nouveau est attendu',
    'The report was withdrawn: a new one is needed'
  ],
  question_protocol:
      ['Le protocole prévoit un second avis', 'The protocol calls for a second opinion'],
  opinions_title: ['Avis et autres lectures', 'Opinions and other readings'],
  opinion_asked_by: ['à la demande de {0}', 'requested by {0}'],
  opinion_answer: ['Réponse de {0}, {1}', 'Answer from {0}, {1}'],
  opinion_none: ['Pas de réponse pour l’instant ({0})', 'No answer yet ({0})'],
  opinion_ended: ['Sans réponse ({0})', 'Not answered ({0})'],
  critical_waits:
      ['Accusé de réception de l’hôpital EN ATTENTE', 'The hospital has NOT acknowledged it yet'],
  critical_acked: ['Accusé de réception : {0}, {1}', 'Acknowledged: {0}, {1}'],
  report_withdrawn: ['Texte retiré : ne pas en tenir compte', 'Withdrawn text: do not rely on it'],
  report_replaced: ['remplacé', 'replaced'],
  delivery_version: ['Version {0} à {1}', 'Version {0} to {1}'],
  delivery_notice:
      ['Avis de refus ou d’annulation à {0}', 'Notice of refusal or cancellation to {0}'],
  revise_review: ['Relire', 'Read back'],
  revise_outdated: [
    'Le compte rendu a changé depuis le début de ce brouillon. Version en vigueur :',
    'The report has changed since this draft was started. Current version:'
  ],
});
