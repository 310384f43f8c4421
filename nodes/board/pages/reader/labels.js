// The texts of the reader's screen.

import {addTexts} from '../common/labels.js';

addTexts({
  room: ['En attente', 'Waiting'],
  oldest: ['le plus ancien {0}', 'oldest {0}'],
  ready: ['Recevoir un examen', 'Receive an exam'],
  ready_how: ['Vous n’êtes pas encore disponible.', 'You are not available yet.'],
  free: [
    'Vous êtes disponible : le prochain examen sonnera ici.',
    'You are available: the next exam will ring here.'
  ],
  away: ['En pause : rien ne vous est proposé.', 'Paused: you get no offers.'],
  rest: [
    'Vous êtes au repos : seul le chef de garde peut vous appeler.',
    'Resting: only the duty head can call you.'
  ],
  pause: ['Pause', 'Pause'],
  pause_after: ['Pause après celui-ci', 'Pause after this one'],
  pause_aside: [
    'En pause, l’examen mis de côté part à un autre.',
    'If you pause, the exam that you set aside goes to another reader.'
  ],
  sleep: ['Au repos, joignable si besoin', 'Resting, may be called'],
  offered: ['Examen proposé', 'Exam offered'],
  offered_left:
      ['encore {0} s, puis il va à un autre', '{0} s left, then it goes to another reader'],
  accept: ['Accepter', 'Accept'],
  decline: ['Décliner', 'Decline'],
  decline_how: [
    'L’examen est proposé tout de suite à un autre lecteur.',
    'The exam is offered to another reader immediately.'
  ],
  decline_images: ['Images illisibles ou absentes', 'Images missing or unreadable'],
  decline_skill: ['Hors de ma compétence', 'Outside my expertise'],
  decline_conflict: ['Je connais ce patient', 'I know this patient'],
  decline_other: ['Autre raison', 'Other reason'],
  yours: ['Cet examen vous est réservé.', 'This exam is reserved for you.'],
  not_yours: [
    'Votre réservation a expiré : un autre lecteur peut recevoir cet examen. Vous pouvez encore signer.',
    'Your reservation has expired: another reader may get this exam. You can still sign.'
  ],
  taken_away: ['{0} ne vous est plus attribué : {1}', '{0} is no longer assigned to you: {1}'],
  give_back: ['Rendre', 'Return to the queue'],
  give_back_how: [
    'L’examen retourne à la file, un autre le lit. Votre texte reste dans vos brouillons.',
    'The exam returns to the queue for another reader. Your text stays in your drafts.'
  ],
  aside: ['Mettre de côté', 'Set aside'],
  aside_asked: [
    'UN P0 VOUS EST DEMANDÉ : {0}. Mettez celui-ci de côté, il vous revient après.',
    'YOU ARE ASKED TO READ A P0: {0}. Set your exam aside; it returns to you afterwards.'
  ],
  resume: ['Reprendre {0}, mis de côté', 'Resume {0}, which you set aside'],
  more_images: ['Images à compléter', 'Request more images'],
  more_images_how: [
    'L’hôpital complète l’examen, qui vous revient ensuite.',
    'The hospital completes the exam, which then comes back to you.'
  ],
  told: ['Résultat dit au téléphone', 'Result given by phone'],
  told_to: ['À qui, et quoi en bref', 'To whom, and a summary'],
  opinion: ['Demander un avis', 'Ask for an opinion'],
  opinion_how: [
    'Un collègue lit l’examen aussi ; vous voyez sa réponse ici.',
    'A colleague also reads the exam. The answer appears here.'
  ],
  grant: ['Accepter l’annulation', 'Accept the cancellation'],
  refuse: ['Refuser l’annulation', 'Refuse the cancellation'],
  drafts: ['Brouillons non envoyés', 'Unsent drafts'],
  go_on: ['Continuer', 'Continue'],
  throw_away: ['Jeter', 'Discard'],
  throw_how: ['Ce texte n’est nulle part ailleurs.', 'There is no other copy of this text.'],
  news: ['À relire', 'To review'],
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
  draft_told: ['Résultat dit au téléphone', 'Result given by phone'],
  draft_opinion: ['Demande d’avis', 'Request for an opinion'],
  draft_give_back: ['Motif pour rendre l’examen', 'Reason for returning the exam'],
  draft_more_images: ['Images à compléter', 'More images'],
});
