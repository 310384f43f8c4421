// The texts of the regulation screen.

import {addTexts} from '../common/labels.js';

addTexts({
  // What is to be regulated.
  reg_waiting: ['À réguler', 'To regulate'],
  reg_elsewhere: ['ailleurs {0}', 'elsewhere {0}'],
  reg_none: ['Aucune demande n’attend.', 'No request is waiting.'],
  reg_next: ['Prendre la plus urgente', 'Take the most urgent'],
  reg_phone: ['Appel', 'Call'],
  reg_phone_vital: ['Appel P0', 'P0 call'],
  reg_list: ['Aller à la liste', 'Go to the list'],
  reg_mute: ['Couper la sonnerie', 'Silence'],
  reg_too_long: ['attend depuis trop longtemps', 'has waited too long'],
  reg_yours: ['à vous', 'yours'],
  reg_by: ['pris par {0}', 'taken by {0}'],
  reg_by_other: ['déjà pris', 'already taken'],
  reg_answered: ['RÉPONSE REÇUE', 'ANSWERED'],
  reg_lost: ['{0} n’est plus à réguler par vous : {1}', '{0} is no longer yours to regulate: {1}'],
  reg_rings: ['{0} : {1}', '{0}: {1}'],

  // The request that was taken.
  reg_idle: [
    'Aucune demande en main. N prend la plus urgente.',
    'No request is open. Press N to take the most urgent.'
  ],
  reg_idle_assistant: [
    'Choisissez une demande pour la lire et rappeler l’hôpital. T : un appel.',
    'Select a request to read it and call the hospital. Press T to enter a phone request.'
  ],
  reg_exchange: ['Questions et réponses', 'Questions and answers'],
  reg_question: ['Question', 'Question'],
  reg_answer: ['Réponse', 'Answer'],
  reg_no_answer: ['pas encore de réponse', 'no answer yet'],
  reg_protocol: ['Protocole', 'Protocol'],
  reg_other_protocols: ['Autre protocole', 'Other protocol'],
  reg_urgency: ['Urgence', 'Urgency'],
  reg_always_vital: [
    'Ce protocole est vital : toujours P0.',
    'This protocol is for life-threatening cases: always P0.'
  ],
  reg_accept: ['Accepter', 'Accept'],
  reg_accept_as: ['Accepter : {0}, {1}', 'Accept: {0}, {1}'],
  reg_accepted: ['{0} accepté : {1}, {2}', '{0} accepted: {1}, {2}'],
  reg_doubt: [
    '{0} est pour {1}, la demande est {2}. L’hôpital recevrait ce protocole-là.',
    '{0} is for {1}, but the request is for {2}. The hospital would receive this protocol.'
  ],
  reg_doubt_title: ['Ce protocole-là ?', 'Confirm this protocol?'],
  reg_risks_contrast: ['{0} : injection prévue ou possible', '{0}: contrast is or may be given'],
  reg_risks: ['{0} : à vérifier', '{0}: check first'],
  reg_risks_seen: ['J’en ai tenu compte', 'I have taken this into account'],
  reg_changed_meanwhile: [
    'La demande a changé pendant que vous la lisiez.',
    'The request changed while you were reading it.'
  ],
  reg_put_away: ['Fermer cette demande', 'Close this request'],
  reg_anyway: ['Accepter quand même', 'Accept anyway'],
  reg_physician: [
    'Le médecin régulateur accepte ou refuse. Tant que vous avez la demande, il ne peut pas la prendre : rendez-la.',
    'The regulating physician accepts or refuses, and cannot take the request while you have it. Return it to the queue.'
  ],
  reg_ask: ['Questionner', 'Ask a question'],
  reg_ask_how: [
    'La demande attend la réponse de l’hôpital, puis revient ici.',
    'The request waits for the hospital’s answer, then returns to this list.'
  ],
  reg_ask_left: ['encore {0} caractères', '{0} characters left'],
  reg_ask_left_one: ['encore {0} caractère', '{0} character left'],
  reg_ask_long: ['{0} caractères de trop', '{0} characters too many'],
  reg_ask_long_one: ['{0} caractère de trop', '{0} character too many'],
  reg_asked: ['{0} : question posée', '{0}: question sent'],
  reg_refuse: ['Refuser', 'Refuse'],
  reg_refuse_how: [
    'Rappelez d’abord le demandeur ({0}). L’hôpital reçoit ce refus et son motif ; pour revenir en arrière il devra redemander.',
    'Call the requester back first ({0}). The hospital receives the refusal and its reason. This cannot be undone: the hospital would have to send a new request.'
  ],
  reg_refuse_now: ['J’ai rappelé : refuser', 'I called back: refuse'],
  reg_refused: ['{0} refusé', '{0} refused'],
  reg_why_other: ['Un autre examen est indiqué', 'Another exam is indicated'],
  reg_why_clinic: ['Non indiqué cliniquement', 'Not clinically indicated'],
  reg_why_done: ['Déjà réalisé', 'Already performed'],
  reg_why_later: ['Peut attendre le service de jour', 'Can wait for the day service'],
  reg_hold_it: ['Mettre en attente', 'Put on hold'],
  reg_hold_how: [
    'Personne ne s’en occupe tant qu’il n’est pas repris, en bas de cet écran.',
    'The request waits until it is resumed, at the bottom of this screen.'
  ],
  reg_held_now: ['{0} mis en attente', '{0} put on hold'],
  reg_give_back: ['Rendre à la file', 'Return to the queue'],
  reg_gave_back: ['{0} rendu à la file', '{0} returned to the queue'],
  reg_more: ['Dossier complet', 'Full record'],
  reg_ask_creatinine: ['Créatinine ?', 'Creatinine?'],
  reg_ask_pregnancy: ['Grossesse possible ?', 'Possibly pregnant?'],
  reg_ask_since: ['Depuis quelle heure ?', 'Since what time?'],
  reg_ask_side: ['Quel côté ?', 'Which side?'],
  reg_ask_allergy: ['Allergie à l’iode ?', 'Allergic to iodine?'],

  // What else is to be done.
  reg_needs_info: ['Attend une réponse', 'Waiting for an answer'],
  reg_since: ['depuis {0}', 'for {0}'],
  reg_protocolled: ['Protocolés, pas commencés', 'Protocol assigned, not started'],
  reg_tasks: ['Tâches', 'Tasks'],
  reg_late: ['EN RETARD', 'OVERDUE'],
  reg_done: ['Fait', 'Done'],
  reg_done_how: ['Comment, en un mot', 'What was done, briefly'],
  reg_grant_p0: ['Passer en P0', 'Raise to P0'],
  reg_grant_why: ['à la demande de l’hôpital', 'at the hospital’s request'],
  reg_keep_urgency: ['Laisser en {0}', 'Keep at {0}'],
  reg_keep_urgency_how:
      ['L’hôpital voit que P0 n’est pas retenu.', 'The hospital sees that P0 is not granted.'],
  reg_keep_protocol: ['Le protocole convient', 'The protocol still fits'],
  reg_keep_protocol_how: [
    'Le manipulateur ou le lecteur doit encore confirmer qu’il a vu la modification.',
    'The technologist or the reader still has to acknowledge the change.'
  ],
  reg_called: ['Hôpital appelé', 'Hospital called'],
  reg_call_how: [
    'Les messages de cet hôpital n’arrivent plus. Donnez-lui le protocole, et faites-vous prévenir quand les images sont là.',
    'This hospital’s messages are not arriving. Give it the protocol, and ask it to call when the images are available.'
  ],
  reg_for_physician: ['Le médecin régulateur décide.', 'The physician decides.'],
  reg_two_patients: ['Deux patients', 'Two patients'],
  reg_two_how: [
    'Les deux examens restent séparés. Dites comment vous l’avez vérifié.',
    'The two exams stay separate. Describe how you checked.'
  ],
  reg_cancels: ['L’hôpital demande à annuler', 'Cancellation requested by the hospital'],
  reg_ultrasound:
      ['Échographies refusées par le système', 'Ultrasound requests refused automatically'],
  reg_ultrasound_how: [
    'Une échographie ne se lit pas à distance. Le demandeur a été orienté vers :',
    'An ultrasound cannot be read remotely. The requester was referred to:'
  ],
  reg_instead: ['Scanner à la place', 'CT instead'],
  reg_announced: ['Images ou examens sans demande', 'Images or exams without a request'],
  reg_announced_how: [
    'Leur hôpital en a seulement informé la garde. Rien n’est lu tant que personne ne les prend.',
    'The hospital only announced these exams. They are not read unless a regulator takes them.'
  ],
  reg_for_us: ['C’est pour la garde', 'Take for the on-call service'],
  reg_to_join:
      ['Demandes par téléphone, prescription non reçue', 'Phone requests, order not received'],
  reg_join: ['Rattacher', 'Merge'],
  reg_held: ['En attente', 'On hold'],
  reg_show_all: ['Voir les {0} autres', 'Show {0} more'],
  reg_show_all_one: ['Voir le dernier', 'Show {0} more'],

  // Joining two exams.
  reg_join_title: ['Rattacher {0}', 'Merge {0}'],
  reg_join_how: [
    'Les deux ne font plus qu’un examen. Cela ne se défait pas : comparez les patients.',
    'The two become one exam. This cannot be undone: compare the patients.'
  ],
  reg_join_which: ['C’est le même examen que :', 'It is the same exam as:'],
  reg_join_both: ['Un seul examen', 'Merge into one exam'],
  reg_ct_of: ['TDM {0}', 'CT {0}'],
  reg_join_this: ['C’est le même : {0}', 'Same exam: {0}'],
  reg_join_none:
      ['Aucun autre examen de cet hôpital n’est ouvert.', 'This hospital has no other open exam.'],
  reg_join_typed: [
    'Ou le numéro de la prescription, si elle n’est pas encore arrivée',
    'Or the order number, if the order has not arrived yet'
  ],
  reg_join_number: ['Numéro de la demande à l’hôpital', 'The hospital’s order number'],
  reg_join_authority: ['Logiciel qui l’a numérotée', 'System that assigned the number'],

  // A request on the phone.
  reg_phoned: ['Demande par téléphone', 'Phone request'],
  reg_hospital: ['Hôpital (quelques lettres)', 'Hospital (a few letters)'],
  reg_examination: [
    'Examen (quelques lettres : avc, crâne, ep, abdo…)',
    'Exam (a few letters: stroke, head, ep, abdo…)'
  ],
  reg_why: ['Pourquoi : la question du demandeur', 'Indication: the requester’s question'],
  reg_name: ['Nom', 'Name'],
  reg_given: ['Prénom', 'Given name'],
  reg_birth: ['Né(e) le (jj/mm/aaaa)', 'Date of birth (dd/mm/yyyy)'],
  reg_sex: ['Sexe', 'Sex'],
  reg_who_calls: ['Qui appelle', 'Caller'],
  reg_phone_number: ['Téléphone de rappel', 'Call-back phone'],
  reg_modality: ['Modalité', 'Modality'],
  reg_region: ['Région', 'Region'],
  reg_details:
      ['Allergie, créatinine, grossesse, numéro…', 'Allergy, creatinine, pregnancy, number…'],
  reg_allergy: ['Allergies', 'Allergies'],
  reg_creatinine: ['Créatinine', 'Creatinine'],
  reg_pregnancy: ['Grossesse', 'Pregnancy'],
  reg_weight: ['Poids (kg)', 'Weight (kg)'],
  reg_number: ['Numéro du patient à l’hôpital', 'The hospital’s patient number'],
  reg_order: ['Numéro de la demande à l’hôpital', 'The hospital’s order number'],
  reg_send: ['Enregistrer, puis accepter', 'Save, then accept'],
  reg_resume_call: ['Reprendre l’appel : {0}', 'Resume the call: {0}'],
  reg_discard_call: ['Jeter ce brouillon', 'Discard this draft'],
  reg_no_match: ['aucun ne correspond', 'no match'],
  reg_free_text: ['« {0} », comme c’est dit', '“{0}”, as typed'],
  reg_missing_hospital: ['Il manque l’hôpital.', 'The hospital is missing.'],
  reg_missing_side: ['Il manque le côté.', 'The side is missing.'],
  reg_missing_exam: ['Il manque l’examen.', 'The exam is missing.'],
  reg_nobody: ['INCONNU', 'UNKNOWN'],
  reg_entered: ['{0} enregistré', '{0} saved'],
  reg_not_read:
      ['ÉCHOGRAPHIE : REFUSÉE. À dire au demandeur :', 'ULTRASOUND: REFUSED. Tell the requester:'],

  // What else can be done with an exam.
  reg_act_claim: ['Prendre', 'Take'],
  reg_act_provide_info: ['Noter la réponse', 'Record the answer'],
  reg_act_provide_info_how:
      ['La réponse du demandeur, comme il l’a dite.', 'The requester’s answer, in their words.'],
  reg_act_set_urgency: ['Changer l’urgence', 'Change the urgency'],
  reg_act_revise_protocol: ['Autre protocole', 'Change the protocol'],
  reg_act_revise_protocol_how: [
    'L’hôpital reçoit le nouveau protocole et doit le confirmer.',
    'The hospital receives the new protocol and must confirm it.'
  ],
  reg_act_ack_protocol: ['Protocole vu (dit au téléphone)', 'Protocol acknowledged by phone'],
  reg_act_ack_change: ['Modification vue (dit au téléphone)', 'Change acknowledged by phone'],
  reg_act_ack_change_how: [
    'Le manipulateur vous a répété l’examen et le côté ci-dessous.',
    'The technologist has read back to you the exam and the side below.'
  ],
  reg_act_acquisition_started:
      ['Examen commencé (dit au téléphone)', 'Exam started (confirmed by phone)'],
  reg_act_complete: ['Images complètes (dit au téléphone)', 'Images complete (confirmed by phone)'],
  reg_act_complete_how:
      ['L’examen va aux lecteurs tout de suite.', 'The exam goes to the readers immediately.'],
  reg_field_images: ['Nombre d’images', 'Number of images'],
  reg_act_partial: ['Lire avec ces images-là', 'Read with these images'],
  reg_act_partial_how: [
    'L’examen va aux lecteurs tout de suite, marqué INCOMPLET.',
    'The exam goes to the readers immediately, marked INCOMPLETE.'
  ],
  reg_act_hold: ['Mettre en attente', 'Put on hold'],
  reg_act_resume: ['Reprendre', 'Resume'],
  reg_act_cancel: ['Abandonner l’examen', 'Cancel the exam'],
  reg_act_cancel_how: [
    'L’examen n’aura pas lieu, et l’hôpital en est informé. S’il a commencé, c’est une demande à son lecteur.',
    'The exam will not be performed, and the hospital is notified. If it has started, its reader is asked to confirm.'
  ],
  reg_act_grant: ['Oui, annuler l’examen', 'Yes, cancel the exam'],
  reg_act_grant_how:
      ['L’examen est annulé et ne sera pas lu.', 'The exam is cancelled and will not be read.'],
  reg_act_maintain: ['Non, l’examen continue', 'No, continue the exam'],
  reg_act_maintain_how: ['L’examen continue et sera lu.', 'The exam continues and will be read.'],
  reg_act_tell_result: ['Résultat dit au téléphone', 'Result given by phone'],
  reg_act_ack_critical:
      ['L’hôpital sait (résultat critique)', 'Critical result received by the hospital'],
  reg_act_ask_read: ['Demander une autre lecture', 'Request another reading'],
  reg_act_keep: ['Garder à la garde', 'Keep for the on-call service'],
  reg_act_keep_how: [
    'La garde de l’hôpital est finie, l’examen est lu ici quand même.',
    'The hospital’s on-call period has ended, but the exam is still read here.'
  ],
  reg_act_give: ['Donner au service de jour', 'Give to the day service'],
  reg_act_give_how: [
    'L’hôpital le lit lui-même : ici il est terminé. Appelez-le d’abord.',
    'The hospital reads the exam itself, and it ends here. Call the hospital first.'
  ],
  reg_field_reason: ['Motif', 'Reason'],
  reg_field_text: ['Texte', 'Text'],
  reg_field_to: ['À qui (fonction)', 'To whom (job title)'],
  reg_field_day: ['À qui', 'To whom'],
  reg_field_question: ['Question, sans donnée du patient', 'Question, without patient data'],
  reg_field_purpose: ['Pour', 'Type of reading'],
  reg_field_skill: ['Compétence', 'Subspecialty'],
  reg_field_reader: ['Lecteur', 'Reader'],
  reg_whoever: ['le mieux placé', 'best available reader'],
});
