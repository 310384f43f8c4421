// The names of the duty head's actions on an exam, and their effects.

import {addTexts} from '../common/labels';

addTexts({
  duty_step_direct: ['Confier à un lecteur', 'Assign to a reader'],
  duty_step_take_over: ['Retirer au lecteur', 'Unassign from its reader'],
  duty_how_take_over: [
    'L’examen quitte l’écran de {0} et va à un autre. Ce qui est écrit reste dans ses brouillons et peut encore être signé.',
    'The exam leaves the screen of {0} and goes to another reader. The draft is kept, and can still be signed.',
  ],
  duty_step_hold: ['Mettre en attente', 'Put on hold'],
  duty_how_hold: [
    'Personne ne le reçoit jusqu’à ce que vous le repreniez. Un rappel vient après 30 minutes.',
    'The exam is offered to no reader until you resume it. You get a reminder after 30 minutes.',
  ],
  duty_step_resume: ['Reprendre', 'Resume'],
  duty_how_resume: ['L’examen retourne là où il en était.', 'The exam continues from where it stopped.'],
  duty_step_pin: ['Épingler', 'Pin'],
  duty_how_pin: ['Il passe avant tous les examens, sauf les P0.', 'It goes ahead of all exams except P0s.'],
  duty_step_unpin: ['Désépingler', 'Unpin'],
  duty_how_unpin: ['Il retourne à sa place dans la file.', 'It returns to its place in the queue.'],
  duty_step_bypass: ['Lire sans protocole', 'Read without a protocol'],
  duty_how_bypass: [
    'Il va tout de suite aux lecteurs, sans régulateur et même si les images sont incomplètes. Son lecteur le voit.',
    'It goes to the readers immediately, without a regulator and even if images are missing. Its reader is warned.',
  ],
  duty_step_urgency: ['Changer l’urgence', 'Change the urgency'],
  duty_how_urgency: [
    'La file change tout de suite. L’hôpital avait demandé {0}.',
    'The queue changes immediately. The hospital requested {0}.',
  ],
  duty_step_abandon: ['Abandonner la demande', 'Cancel the request'],
  duty_how_abandon: [
    'La demande est annulée et l’hôpital l’apprend. Rien ne la fait revenir : il devra en faire une autre.',
    'The request is cancelled and the hospital is notified. This cannot be undone: the hospital would have to send a new request.',
  ],
  duty_step_keep: ['Garder : la garde le lit', 'Keep for the on-call service'],
  duty_how_keep: [
    'La garde de son hôpital est finie ; il est lu ici quand même.',
    'The hospital’s on-call period has ended, but the exam is still read here.',
  ],
  duty_step_give: ['Donner au service de jour', 'Give to the day service'],
  duty_how_give: [
    'Il finit ici, annulé, et le service de jour de l’hôpital le lit. Prévenez-le : rien ne revient.',
    'The exam is cancelled here, and the hospital’s day service reads it. Call the hospital: this cannot be undone.',
  ],
  duty_given_to: ['À qui, et pourquoi', 'To whom, and why'],
  duty_step_grant: ['Accepter l’annulation', 'Accept the cancellation'],
  duty_how_grant: [
    'L’examen est annulé, même s’il est en lecture. Rien ne le fait revenir.',
    'The exam is cancelled, even if it is being read. This cannot be undone.',
  ],
  duty_step_refuse: ['Refuser l’annulation', 'Refuse the cancellation'],
  duty_how_refuse: [
    'L’examen continue, et l’hôpital l’apprend.',
    'The exam continues, and the hospital is notified.',
  ],
  duty_step_tell: ['Résultat dit au téléphone', 'Result given by phone'],
  duty_how_tell: [
    'C’est noté avec l’examen. Sans nom de patient.',
    'This is recorded with the exam. Do not include the patient’s name.',
  ],
  duty_told_to: ['À qui (fonction)', 'To whom (job title)'],
  duty_told: ['Résultat, en bref', 'Summary'],
  duty_step_read: ['Faire lire par un autre aussi', 'Request another reading'],
  duty_how_read: [
    'Un autre lecteur reçoit l’examen avec votre question. Son texte s’ajoute, rien n’est effacé.',
    'Another reader gets the exam with your question. Their text is added; nothing is deleted.',
  ],
  duty_purpose: ['Type de lecture', 'Type of reading'],
  duty_whoever: ['le mieux placé', 'best available reader'],
  duty_question: ['Question', 'Question'],
  duty_step_reopen: ['Rouvrir', 'Reopen'],
  duty_how_reopen: [
    'L’examen clos redevient signé : son auteur peut compléter ou rectifier le compte rendu.',
    'The closed exam returns to signed: its author can add an addendum or correct the report.',
  ],
  duty_step_resend: ['Renvoyer à l’hôpital', 'Send to the hospital again'],
  duty_how_resend: [
    'Ce que l’hôpital n’a pas reçu lui est renvoyé ; s’il a tout reçu, la dernière version.',
    'What the hospital has not received is sent again; if it has everything, the newest version.',
  ],
  duty_resend_all: ['Renvoyer les {0} examens', 'Send the {0} exams again'],
  duty_resend_all_one: ['Renvoyer à l’hôpital', 'Send to the hospital again'],
  duty_resend_asked: ['Renvoi demandé, pas encore remis : {0}', 'Queued again, not delivered yet: {0}'],
  duty_step_done: ['C’est fait', 'Done'],
  duty_how_done: [
    'La tâche disparaît pour tous. Dites comment elle a été faite.',
    'The task is closed for all users. Describe how it was done.',
  ],
  duty_no_new_report: ['Clore sans nouveau compte rendu', 'Close without a new report'],
  duty_how_no_new_report: [
    'Ce patient n’a aucun compte rendu valable, et plus rien ne le rappellera. Dites qui lit ses images.',
    'This patient has no valid report, and there will be no more reminders. Enter who will read the images.',
  ],
  duty_done: ['{0} : {1}, c’est fait', '{0}: {1}, done'],
  duty_actions: ['Actions du chef de garde', 'Duty head’s actions'],
});
