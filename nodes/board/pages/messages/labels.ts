import {addTexts} from '../common/labels';

const texts = addTexts({
  thread_title: ['Messages', 'Messages'],
  thread_none: ['Aucun message.', 'No messages.'],
  thread_write: ['Écrire un message', 'Write a message'],
  thread_text: ['Nouveau message', 'New message'],
  thread_to: ['Destinataire', 'To'],
  thread_send: ['Envoyer le message', 'Send the message'],
  thread_how: [
    'Visible de tous les intervenants, hôpital compris. En cas d’urgence, téléphonez.',
    'Everyone who works on the exam can read it, including the hospital. Phone if it is urgent.',
  ],
  thread_mark: ['J’ai lu', 'I have read this'],
  thread_unread: ['non lu', 'unread'],
  thread_read_by: ['lu par {0} à {1}', 'read by {0} at {1}'],
  thread_count: ['{0} messages non lus', '{0} unread messages'],
  thread_count_one: ['{0} message non lu', '{0} unread message'],
  thread_alarm: ['Nouveau message', 'New message'],
  party_requester: ['Hôpital', 'Hospital'],
  party_technologist: ['Manipulateur', 'Technologist'],
  party_regulator: ['Régulation', 'Regulation'],
  party_reader: ['Radiologue', 'Radiologist'],
  party_duty_head: ['Chef de garde', 'Duty head'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}
