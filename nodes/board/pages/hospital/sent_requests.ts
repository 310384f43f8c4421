// Remembers on this computer which form each exam came from, so that the form can add to it. It
// stores numbers, and no patient.

import {randomId} from '../common/link';
import type {Form} from './form';

const storageKey = 'vigie.hospital_requests';
const rememberedMax = 300;

function sentIds(): Record<string, string> {
  try {
    return JSON.parse(localStorage.getItem(storageKey) || '{}');
  } catch {
    return {};
  }
}

/** Empty if the request came another way. */
export function sentRequestId(exam: string) {
  return sentIds()[exam] ?? '';
}

/**
 * The id under which a form is sent. A new request never takes the id of one that was sent, from
 * another tab for example: it would replace that patient's request.
 */
export function idToSend(form: Form) {
  return !form.exam && Object.values(sentIds()).includes(form.id) ? randomId() : form.id;
}

export function rememberSent(exam: string, id: string) {
  const newest = Object.entries({...sentIds(), [exam]: id}).slice(-rememberedMax);
  localStorage.setItem(storageKey, JSON.stringify(Object.fromEntries(newest)));
}
