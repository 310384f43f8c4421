// Who a message goes to by default, and what a thread has that is new.

import type {ExamMessage} from '../common/api_types';

const addressees = ['requester', 'technologist', 'regulator', 'reader', 'duty_head'];

/** The addressee whose messages a role reads. */
export function addresseeOf(role: string) {
  return role === 'assistant' ? 'regulator' : role;
}

/** A reader may also leave a note for the next reader. */
export function addresseesFor(role: string) {
  return addressees.filter((one) => one !== addresseeOf(role) || one === 'reader');
}

/** The sender of the last message to this role; without one, the role that is working on the exam. */
export function defaultAddressee(role: string, messages: ExamMessage[], hasReader: boolean) {
  const own = addresseeOf(role);
  const last = messages.filter((one) => one.to === own && addresseeOf(one.role) !== own).pop();
  if (last) return addresseeOf(last.role);
  if (own === 'requester' || own === 'technologist') return hasReader ? 'reader' : 'regulator';
  return 'requester';
}

export function unreadFor(role: string, messages: ExamMessage[]) {
  return messages.filter((one) => one.unread && one.to === addresseeOf(role));
}

/** An unread message may affect the protocol, even if it is addressed to another role. */
export function unreadFromOthers(role: string, messages: ExamMessage[] = []) {
  return messages.filter((one) => one.unread && addresseeOf(one.role) !== addresseeOf(role));
}
