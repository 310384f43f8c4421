// The words of the regulation's screen.

import {addTexts} from '../common/labels.js';

addTexts({
  // What is to be regulated.
  reg_waiting: ['À réguler', 'To be regulated'],
  reg_elsewhere: ['ailleurs {0}', 'elsewhere {0}'],
  reg_none: ['Aucune demande n’attend.', 'No request waits.'],
  reg_next: ['Prendre la plus urgente', 'Take the most urgent'],
  reg_phone: ['Appel', 'Call'],
  reg_phone_vital: ['Appel P0', 'P0 call'],
  reg_list: ['Aller à la liste', 'Go to the list'],
  reg_mute: ['Couper la sonnerie', 'Stop the ringing'],
  reg_vital: ['DEMANDÉ EN URGENCE VITALE', 'ASKED AS VITAL'],
  reg_too_long: ['attend depuis trop longtemps', 'has waited too long'],
  reg_yours: ['à vous', 'yours'],
  reg_by: ['pris par {0}', 'taken by {0}'],
  reg_by_other: ['déjà pris', 'taken already'],
  reg_answered: ['RÉPONSE REÇUE', 'ANSWERED'],
  reg_lost: ['{0} n’est plus à réguler par vous : {1}', '{0} is no longer yours to regulate: {1}'],
  reg_rings: ['{0} : {1}', '{0}: {1}'],

  // The request that was taken.
  reg_idle: [
    'Aucune demande en main. N prend la plus urgente.',
    'No request in hand. N takes the most urgent.'
  ],
  reg_idle_assistant: [
    'Choisissez une demande pour la lire et rappeler l’hôpital. T : un appel.',
    'Choose a request to read it and to call the hospital. T: a call.'
  ],
  reg_exchange: ['Questions et réponses', 'Questions and answers'],
  reg_question: ['Question', 'Question'],
  reg_answer: ['Réponse', 'Answer'],
  reg_no_answer: ['pas encore de réponse', 'no answer yet'],
  reg_protocol: ['Protocole', 'Protocol'],
  reg_other_protocols: ['Autre protocole', 'Another protocol'],
  reg_urgency: ['Urgence', 'Urgency'],
  reg_always_vital: ['Ce protocole est vital : toujours P0.', 'This protocol is vital: always P0.'],
  reg_accept: ['Accepter', 'Accept'],
  reg_accept_as: ['Accepter : {0}, {1}', 'Accept: {0}, {1}'],
  reg_accepted: ['{0} accepté : {1}, {2}', '{0} accepted: {1}, {2}'],
  reg_doubt: [
    '{0} est pour {1}, la demande est {2}. L’hôpital recevrait ce protocole-là.',
    '{0} is for {1}, the request is {2}. The hospital would get that protocol.'
  ],
  reg_doubt_title: ['Ce protocole-là ?', 'That protocol?'],
  reg_risks_contrast: ['{0} : injection prévue ou possible', '{0}: contrast is or may be given'],
  reg_risks: ['{0} : à vérifier', '{0}: to be checked'],
  reg_risks_seen: ['J’en ai tenu compte', 'I have taken this into account'],
  reg_changed_meanwhile: [
    'La demande a changé pendant que vous la lisiez.',
    'The request changed while you were reading it.'
  ],
  reg_put_away: ['Fermer cette demande', 'Close this request'],
  reg_anyway: ['Accepter quand même', 'Accept all the same'],
  reg_physician: [
    'Le médecin régulateur accepte ou refuse. Tant que vous avez la demande, il ne peut pas la prendre : rendez-la.',
    'The physician accepts or refuses. While you have the request, they cannot take it: give it back.'
  ],
  reg_ask: ['Questionner', 'Ask'],
  reg_ask_how: [
    'La demande attend la réponse de l’hôpital, puis revient ici.',
    'The request waits for the hospital’s answer, then comes back here.'
  ],
  reg_ask_left: ['encore {0} caractères', '{0} characters left'],
  reg_ask_left_one: ['encore {0} caractère', '{0} character left'],
  reg_ask_long: ['{0} caractères de trop', '{0} characters too many'],
  reg_ask_long_one: ['{0} caractère de trop', '{0} character too many'],
  reg_asked: ['{0} : question posée', '{0}: question asked'],
  reg_refuse: ['Refuser', 'Refuse'],
  reg_refuse_how: [
    'Rappelez d’abord le demandeur ({0}). L’hôpital reçoit ce refus et son motif ; pour revenir en arrière il devra redemander.',
    'Call the requester back first ({0}). The hospital gets this refusal and its reason; to undo it, it has to ask anew.'
  ],
  reg_refuse_now: ['J’ai rappelé : refuser', 'I called back: refuse'],
  reg_refused: ['{0} refusé', '{0} refused'],
  reg_why_other: ['Un autre examen est indiqué', 'Another examination is indicated'],
  reg_why_clinic: ['Non indiqué cliniquement', 'Not clinically indicated'],
  reg_why_done: ['Déjà réalisé', 'Done already'],
  reg_why_later: ['Peut attendre le service de jour', 'Can wait for the day service'],
  reg_hold_it: ['Mettre en attente', 'Put on hold'],
  reg_hold_how: [
    'Personne ne s’en occupe tant qu’il n’est pas repris, en bas de cet écran.',
    'Nobody deals with it until it is resumed, at the bottom of this screen.'
  ],
  reg_held_now: ['{0} mis en attente', '{0} put on hold'],
  reg_give_back: ['Rendre à la file', 'Give back'],
  reg_gave_back: ['{0} rendu à la file', '{0} given back'],
  reg_more: ['Dossier complet', 'Whole file'],
  reg_ask_creatinine: ['Créatinine ?', 'Creatinine?'],
  reg_ask_pregnancy: ['Grossesse possible ?', 'Possibly pregnant?'],
  reg_ask_since: ['Depuis quelle heure ?', 'Since what time?'],
  reg_ask_side: ['Quel côté ?', 'Which side?'],
  reg_ask_allergy: ['Allergie à l’iode ?', 'Allergic to iodine?'],

  // What else is to be done.
  reg_needs_info: ['Attend une réponse', 'Waits for an answer'],
  reg_since: ['depuis {0}', 'for {0}'],
  reg_protocolled: ['Protocolés, pas commencés', 'With a protocol, not begun'],
  reg_tasks: ['Tâches', 'Tasks'],
  reg_late: ['EN RETARD', 'LATE'],
  reg_done: ['Fait', 'Done'],
  reg_done_how: ['Comment, en un mot', 'How, in a word'],
  reg_task_call_technologist:
      ['appeler le manipulateur : protocole pas vu', 'call the technologist: protocol not seen'],
  reg_task_find_patient: ['pas d’images : où est le patient ?', 'no images: where is the patient?'],
  reg_task_call_reader: ['appeler un lecteur', 'call a reader'],
  reg_task_critical_result:
      ['RÉSULTAT CRITIQUE à dire à l’hôpital', 'CRITICAL RESULT to be told to the hospital'],
  reg_task_undelivered: ['compte rendu non remis', 'report not delivered'],
  reg_task_call_hospital: ['dire le résultat au téléphone', 'tell the result on the phone'],
  reg_task_images_after_report:
      ['images venues après le compte rendu', 'images came after the report'],
  reg_task_new_report:
      ['compte rendu retiré, un nouveau est attendu', 'report withdrawn, a new one is wanted'],
  reg_task_hand_over:
      ['garde finie à l’hôpital, pas encore lu', 'guard over at the hospital, not read yet'],
  reg_task_urgency_asked: ['L’HÔPITAL DEMANDE P0', 'THE HOSPITAL ASKS FOR P0'],
  reg_task_review_change:
      ['DEMANDE MODIFIÉE APRÈS LE PROTOCOLE', 'REQUEST CHANGED AFTER THE PROTOCOL'],
  reg_grant_p0: ['Passer en P0', 'Raise to P0'],
  reg_grant_why: ['à la demande de l’hôpital', 'as the hospital asked'],
  reg_keep_urgency: ['Laisser en {0}', 'Keep at {0}'],
  reg_keep_urgency_how:
      ['L’hôpital voit que P0 n’est pas retenu.', 'The hospital sees that P0 is not granted.'],
  reg_keep_protocol: ['Le protocole convient', 'The protocol still fits'],
  reg_keep_protocol_how: [
    'Le manipulateur ou le lecteur doit encore confirmer qu’il a vu la modification.',
    'The technologist or the reader still has to acknowledge the change.'
  ],
  reg_for_physician: ['Le médecin régulateur décide.', 'The physician decides.'],
  reg_task_identity: ['même numéro, autre patient ?', 'same number, another patient?'],
  reg_two_patients: ['Deux patients', 'Two patients'],
  reg_two_how: [
    'Les deux examens restent séparés. Dites comment vous l’avez vérifié.',
    'The two exams stay apart. Say how you checked it.'
  ],
  reg_cancels: ['L’hôpital demande à annuler', 'The hospital asks to cancel'],
  reg_ultrasound: ['Échographies refusées par le système', 'Ultrasounds refused by the system'],
  reg_ultrasound_how: [
    'Une échographie ne se lit pas à distance. Le demandeur a été orienté vers :',
    'An ultrasound is not read at a distance. The requester was directed to:'
  ],
  reg_instead: ['Scanner à la place', 'CT instead'],
  reg_announced: ['Images ou examens sans demande', 'Images or exams without a request'],
  reg_announced_how: [
    'Leur hôpital en a seulement informé la garde. Rien n’est lu tant que personne ne les prend.',
    'Their hospital only told the guard. Nothing is read until somebody takes them up.'
  ],
  reg_for_us: ['C’est pour la garde', 'It is for the guard'],
  reg_to_join:
      ['Demandes par téléphone, prescription non reçue', 'Phone requests, order not received'],
  reg_join: ['Rattacher', 'Join'],
  reg_held: ['En attente', 'On hold'],
  reg_show_all: ['Voir les {0} autres', 'Show {0} more'],
  reg_show_all_one: ['Voir le dernier', 'Show {0} more'],

  // Joining two exams.
  reg_join_title: ['Rattacher {0}', 'Join {0}'],
  reg_join_how: [
    'Les deux ne font plus qu’un examen. Cela ne se défait pas : comparez les patients.',
    'The two become one exam. This cannot be undone: compare the patients.'
  ],
  reg_join_which: ['C’est le même examen que :', 'It is the same exam as:'],
  reg_join_both: ['Un seul examen', 'One exam'],
  reg_ct_of: ['TDM {0}', 'CT {0}'],
  reg_join_this: ['C’est le même : {0}', 'The same: {0}'],
  reg_join_none: [
    'Aucun autre examen de cet hôpital n’est ouvert.', 'No other exam of that hospital is open.'
  ],
  reg_join_typed: [
    'Ou le numéro de l’ordre, s’il n’est pas encore arrivé',
    'Or the order’s number, if it has not come yet'
  ],
  reg_join_number: ['Numéro de la demande à l’hôpital', 'The hospital’s order number'],
  reg_join_authority: ['Logiciel qui l’a numérotée', 'Software that numbered it'],

  // A request on the phone.
  reg_phoned: ['Demande par téléphone', 'Request on the phone'],
  reg_hospital: ['Hôpital (quelques lettres)', 'Hospital (a few letters)'],
  reg_examination: [
    'Examen (quelques lettres : avc, crâne, ep, abdo…)',
    'Examination (a few letters: avc, head, ep, abdo…)'
  ],
  reg_why: ['Pourquoi : la question du demandeur', 'Why: the requester’s question'],
  reg_name: ['Nom', 'Name'],
  reg_given: ['Prénom', 'Given name'],
  reg_birth: ['Né(e) le (jj/mm/aaaa)', 'Born on (dd/mm/yyyy)'],
  reg_sex: ['Sexe', 'Sex'],
  reg_who_calls: ['Qui appelle', 'Who calls'],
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
  reg_send: ['Enregistrer, puis accepter', 'Enter, then accept'],
  reg_resume_call: ['Reprendre l’appel : {0}', 'Resume the call: {0}'],
  reg_discard_call: ['Jeter ce brouillon', 'Discard this draft'],
  reg_no_match: ['aucun ne correspond', 'none fits'],
  reg_free_text: ['« {0} », comme c’est dit', '“{0}”, as it is said'],
  reg_missing_hospital: ['Il manque l’hôpital.', 'The hospital is missing.'],
  reg_missing_side: ['Il manque le côté.', 'The side is missing.'],
  reg_missing_exam: ['Il manque l’examen.', 'The examination is missing.'],
  reg_nobody: ['INCONNU', 'UNKNOWN'],
  reg_entered: ['{0} enregistré', '{0} entered'],
  reg_not_read:
      ['ÉCHOGRAPHIE : REFUSÉE. À dire au demandeur :', 'ULTRASOUND: REFUSED. Tell the requester:'],

  // What else can be done with an exam.
  reg_act_claim: ['Prendre', 'Take'],
  reg_act_provide_info: ['Noter la réponse', 'Note the answer'],
  reg_act_provide_info_how:
      ['La réponse du demandeur, comme il l’a dite.', 'The requester’s answer, as they said it.'],
  reg_act_set_urgency: ['Changer l’urgence', 'Change the urgency'],
  reg_act_revise_protocol: ['Autre protocole', 'Another protocol'],
  reg_act_revise_protocol_how: [
    'L’hôpital reçoit le nouveau protocole et doit le confirmer.',
    'The hospital gets the new protocol and has to confirm it.'
  ],
  reg_act_ack_protocol: ['Protocole vu (dit au téléphone)', 'Protocol seen (said on the phone)'],
  reg_act_ack_change: ['Modification vue (dit au téléphone)', 'Change seen (said on the phone)'],
  reg_act_ack_change_how: [
    'Le manipulateur vous a répété l’examen et le côté ci-dessous.',
    'The technologist has repeated to you the examination and the side below.'
  ],
  reg_act_acquisition_started:
      ['Examen commencé (dit au téléphone)', 'Exam begun (said on the phone)'],
  reg_act_partial: ['Lire avec ces images-là', 'Read with these images'],
  reg_act_partial_how: [
    'L’examen va aux lecteurs tout de suite, marqué INCOMPLET.',
    'The exam goes to the readers at once, marked INCOMPLETE.'
  ],
  reg_act_hold: ['Mettre en attente', 'Put on hold'],
  reg_act_resume: ['Reprendre', 'Resume'],
  reg_act_cancel: ['Abandonner l’examen', 'Drop the exam'],
  reg_act_cancel_how: [
    'L’examen n’aura pas lieu, et l’hôpital en est informé. S’il a commencé, c’est une demande à son lecteur.',
    'The exam will not be made, and the hospital is told. If it has begun, its reader is asked.'
  ],
  reg_act_grant: ['Oui, annuler l’examen', 'Yes, cancel the exam'],
  reg_act_grant_how:
      ['L’examen est annulé et ne sera pas lu.', 'The exam is cancelled and will not be read.'],
  reg_act_maintain: ['Non, l’examen continue', 'No, the exam goes on'],
  reg_act_maintain_how: ['L’examen continue et sera lu.', 'The exam goes on and will be read.'],
  reg_act_tell_result: ['Résultat dit au téléphone', 'Result told on the phone'],
  reg_act_ack_critical:
      ['L’hôpital sait (résultat critique)', 'The hospital knows (critical result)'],
  reg_act_ask_read: ['Demander une autre lecture', 'Ask for another reading'],
  reg_act_keep: ['Garder à la garde', 'Keep with the guard'],
  reg_act_keep_how: [
    'La garde de l’hôpital est finie, l’examen est lu ici quand même.',
    'The hospital’s guard is over, the exam is read here all the same.'
  ],
  reg_act_give: ['Donner au service de jour', 'Give to the day service'],
  reg_act_give_how: [
    'L’hôpital le lit lui-même : ici il est terminé. Appelez-le d’abord.',
    'The hospital reads it itself: here it is over. Call it first.'
  ],
  reg_field_reason: ['Motif', 'Reason'],
  reg_field_text: ['Texte', 'Text'],
  reg_field_to: ['À qui (fonction)', 'To whom (function)'],
  reg_field_day: ['À qui', 'To whom'],
  reg_field_question: ['Question, sans donnée du patient', 'Question, no data of the patient'],
  reg_field_purpose: ['Pour', 'For'],
  reg_field_skill: ['Compétence', 'Skill'],
  reg_field_reader: ['Lecteur', 'Reader'],
  reg_whoever: ['le mieux placé', 'whoever is best'],
  reg_purpose_opinion: ['l’avis d’un confrère', 'a colleague’s opinion'],
  reg_purpose_recourse: ['un surspécialiste', 'a subspecialist'],
  reg_purpose_region: ['une région à un autre lecteur', 'one region to another reader'],
  reg_purpose_second_opinion:
      ['une seconde lecture, déjà rendu', 'a second reading, reported already'],
  reg_skill_general: ['générale', 'general'],
  reg_skill_neuro: ['neuroradiologie', 'neuro'],
  reg_skill_chest: ['thorax', 'chest'],
  reg_skill_body: ['viscérale', 'body'],
  reg_skill_msk: ['ostéo-articulaire', 'musculoskeletal'],
  reg_skill_paediatric: ['pédiatrie', 'paediatric'],
});
