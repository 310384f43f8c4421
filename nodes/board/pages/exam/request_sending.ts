// Requests that await their answer. The wait outlives the form, which may be closed and opened again.

import {useEffect} from 'react';

import {addTexts, tr} from '../common/labels';
import type {Refused} from '../common/link';
import {unansweredCodes} from '../common/outcome';
import {Signal, useSignal} from '../common/signal';
import {useIsVisible} from '../common/visibility';
import {announce, withdraw} from '../design/notices';

const texts = addTexts({
  request_awaited: [
    'Envoi en cours : saisie bloquée. Complétez l’examen ensuite, ou téléphonez.',
    'Sending: the form is locked. Add to the exam afterwards, or phone.',
  ],
  request_not_sent: ['DEMANDE NON ENVOYÉE', 'REQUEST NOT SENT'],
  request_unconfirmed: ['DEMANDE NON CONFIRMÉE', 'REQUEST NOT CONFIRMED'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** After this long, the person may have turned away from the form. */
const watchedMs = 5000;
const awaited = new Set<string>();
const failures = new Map<string, string>();
/** For each open form, whether it is visible. */
const openForms = new Map<string, boolean>();
const changed = new Signal();

/** @param id of the form, which must not change or be discarded while `isAwaited` */
export function useSending(id: string) {
  useSignal(changed);
  const isVisible = useIsVisible();
  useEffect(() => {
    openForms.set(id, isVisible);
    return () => void openForms.delete(id);
  }, [id, isVisible]);
  const run = async (patient: string, send: () => Promise<void>) => {
    if (awaited.has(id)) return;
    const key = 'request ' + id;
    const sentAt = Date.now();
    withdraw(key);
    failures.delete(id);
    awaited.add(id);
    changed.emit();
    await send().catch(({code, message}: Refused) => {
      const isUnknown = unansweredCodes.includes(code);
      const reason = isUnknown ? tr('outcome_unknown') : message || code;
      failures.set(id, reason);
      if (openForms.get(id) && Date.now() - sentAt < watchedMs) return;
      const title = tr(isUnknown ? 'request_unconfirmed' : 'request_not_sent');
      announce({key, text: `${patient} · ${title} · ${reason}`, tone: 'warn', alarm: {title, patient}});
    });
    awaited.delete(id);
    changed.emit();
  };
  return {run, isAwaited: awaited.has(id), failure: failures.get(id) ?? '', isOpen: () => openForms.has(id)};
}
