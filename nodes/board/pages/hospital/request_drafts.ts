// The drafts of the request form. A sent form is kept until its request is accepted.

import {randomId} from '../common/link';
import {useDraft} from '../drafts/drafts';
import {hasSameFields} from '../exam/request_fields';
import {addedFields, type Form} from './form';

/** The new request that this person has begun. */
export function useRequestDraft() {
  return useDraft<Form>('', 'request', {});
}

/** The new requests that have made way for another patient's. */
export function useParkedRequests() {
  const current = useRequestDraft();
  const parked = useDraft<Form[]>('', 'parked', []);
  const add = (form: Form) => parked.set((all) => [...all.filter(({id}) => id !== form.id), form]);
  const remove = (form: Form) => {
    const all = (parked.source.content?.value ?? []) as Form[];
    const others = all.filter(({id}) => id !== form.id);
    if (others.length === all.length) return;
    if (others.length > 0) parked.set(others);
    else parked.clear();
  };
  const resume = (form: Form) => {
    if (current.value.id) add(current.value);
    current.set(form);
    remove(form);
  };
  return {forms: parked.value, add, remove, resume};
}

/** The form's values: what was typed, over those of the request that is completed or the defaults. */
export function useForm(known: Form | undefined, exam = '') {
  const draft = useDraft<Form>(exam, 'request', {});
  const parked = useParkedRequests();
  const lastPhone = useDraft('', 'callback_phone', '');
  const blanks = Object.fromEntries(addedFields.map((key) => [key, '']));
  const form: Form = {phone: lastPhone.value, ...known, ...blanks, ...draft.value};
  const edit = (key: string, value: string) =>
    draft.set((before) => ({id: randomId(), ...before, [key]: value}));
  const finish = () => {
    if (!known && form.phone !== lastPhone.value) lastPhone.set(form.phone);
    parked.remove(form);
    // By now the draft may be another patient's, or edited in another tab.
    if (hasSameFields({...form, ...(draft.source.content?.value as Form)}, form)) draft.clear();
  };
  return {draft, form, edit, finish, park: () => parked.add(form)};
}
