// The words of the reader's screen.

import {addTexts} from '../common/labels.js';

addTexts({
  room: ['En attente', 'Waiting'],
  oldest: ['le plus ancien {0}', 'oldest {0}'],
  ready: ['Recevoir un examen', 'Give me an exam'],
  ready_how: ['Vous n’êtes pas encore disponible.', 'You are not available yet.'],
  free: [
    'Vous êtes disponible : le prochain examen sonnera ici.',
    'You are available: the next exam will ring here.'
  ],
  away: ['En pause : rien ne vous est proposé.', 'Paused: nothing is offered to you.'],
  rest: [
    'Vous êtes au repos : seul le chef de garde peut vous appeler.',
    'You rest: only the duty head may call you.'
  ],
  pause: ['Pause', 'Pause'],
  pause_after: ['Pause après celui-ci', 'Pause after this one'],
  pause_aside: [
    'En pause, l’examen mis de côté part à un autre.',
    'While you pause, the exam that is set aside goes to another.'
  ],
  sleep: ['Au repos, joignable si besoin', 'Resting, may be called'],
  offered: ['Examen proposé', 'An exam for you'],
  offered_left: ['encore {0} s, puis il va à un autre', '{0} s left, then it goes to another'],
  accept: ['Accepter', 'Accept'],
  decline: ['Décliner', 'Decline'],
  decline_how: [
    'L’examen est proposé tout de suite à un autre lecteur.',
    'The exam is offered to another reader at once.'
  ],
  decline_images: ['Images illisibles ou absentes', 'Images missing or unreadable'],
  decline_skill: ['Hors de ma compétence', 'Beyond my skill'],
  decline_conflict: ['Je connais ce patient', 'I know this patient'],
  decline_other: ['Autre raison', 'Another reason'],
  yours: ['Cet examen vous est réservé.', 'This exam is kept for you.'],
  not_yours: [
    'Votre réservation a expiré : un autre lecteur peut recevoir cet examen. Vous pouvez encore signer.',
    'Your reservation has expired: another reader may get this exam. You can still sign.'
  ],
  taken_away: ['{0} ne vous est plus attribué : {1}', '{0} is no longer assigned to you: {1}'],
  give_back: ['Rendre', 'Give back'],
  give_back_how: [
    'L’examen retourne à la file, un autre le lit. Votre texte reste dans vos brouillons.',
    'The exam goes back to the queue, another reads it. Your text stays in your drafts.'
  ],
  aside: ['Mettre de côté', 'Set aside'],
  aside_asked: [
    'UN P0 VOUS EST DEMANDÉ : {0}. Mettez celui-ci de côté, il vous revient après.',
    'A P0 IS ASKED OF YOU: {0}. Set this one aside, it comes back to you.'
  ],
  resume: ['Reprendre {0}, mis de côté', 'Go on with {0}, set aside'],
  more_images: ['Images à compléter', 'More images'],
  more_images_how: [
    'L’hôpital complète l’examen, qui vous revient ensuite.',
    'The hospital completes the exam, which then comes back to you.'
  ],
  told: ['Résultat dit au téléphone', 'Result told on the phone'],
  told_to: ['À qui, et quoi en bref', 'To whom, and what in short'],
  opinion: ['Demander un avis', 'Ask for an opinion'],
  opinion_how: [
    'Un collègue lit l’examen aussi ; vous voyez sa réponse ici.',
    'A colleague reads the exam, too; you see the answer here.'
  ],
  grant: ['Accepter l’annulation', 'Grant the cancel'],
  refuse: ['Refuser l’annulation', 'Refuse the cancel'],
  drafts: ['Brouillons non envoyés', 'Unsent drafts'],
  go_on: ['Continuer', 'Go on'],
  throw_away: ['Jeter', 'Throw away'],
  throw_how: ['Ce texte n’est nulle part ailleurs.', 'This text is nowhere else.'],
  news: ['À relire', 'To be looked at'],
  mine: ['Mes comptes rendus', 'My reports'],
  reader_not_assigned: [
    'Cet examen ne vous est plus attribué ({0}).', 'This exam is no longer assigned to you ({0}).'
  ],
  reader_assigned: ['Examen attribué', 'Exam assigned to you'],
  reader_open: ['Ouvrir {0}', 'Open {0}'],
  reader_view: ['Voir', 'View'],
  reader_aside_alarm: ['Un P0 vous est demandé', 'You are asked to read a P0'],
  reader_change_alarm: ['Examen modifié', 'Exam changed'],
  reader_show_all: ['Afficher les {0}', 'Show all {0}'],
  reader_earlier: ['Déjà écrit sur cet examen', 'Already written about this exam'],
  reader_original: ['Examen d’origine {0}', 'Original exam {0}'],
  notice_CriticalAcked: [
    'l’hôpital a accusé réception du résultat critique',
    'the hospital has acknowledged the critical result'
  ],
  notice_ChildRead: ['un avis a été rendu', 'an opinion has been given'],
  notice_ProcedureChanged: ['l’hôpital a modifié l’examen', 'the hospital has changed the exam'],
  notice_ReportRevised: ['le compte rendu a une nouvelle version', 'the report has a new version'],
  notice_ReportLate: ['un autre lecteur a signé un texte', 'another reader has signed a text'],
  reader_news_alarm: ['Du nouveau sur un de vos examens', 'News about one of your exams'],
  draft_report: ['Compte rendu', 'Report'],
  draft_addendum: ['Addendum', 'Addendum'],
  draft_correction: ['Rectification', 'Correction'],
  draft_withdrawal: ['Motif de retrait', 'Reason for withdrawal'],
  draft_told: ['Résultat dit au téléphone', 'Result told by phone'],
  draft_opinion: ['Demande d’avis', 'Request for an opinion'],
  draft_give_back: ['Motif pour rendre l’examen', 'Reason for giving back'],
  draft_more_images: ['Images à compléter', 'More images'],
});
