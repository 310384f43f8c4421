// The regulator's decision on a request. It is one draft, so that no part of it returns without the rest.

import {useEffect, useState} from 'react';

import type {Exam} from '../common/types';
import {useDraft, type DraftHandle} from '../drafts/drafts';
import type {Corrections} from '../exam/checklist';
import type {Item} from './requests';

interface Decision {
  protocol?: string;
  urgency?: string;
  instructions?: string;
  corrections?: Corrections;
  /** The essentials of the request when the decision was begun. */
  basis?: string;
}

/** Everything that a protocol is chosen by, for comparison. A quiet update changes none of it. */
function essentials({urgency, card: {revision, modality, region, side, order, answers = []}}: Item) {
  const hazards = order?.hazards.filter((one) => one.status !== 'absent').map((one) => [one.text, one.notes]);
  const request = [revision, urgency, modality, region, side, answers.length];
  return JSON.stringify([request, hazards, order?.changes, order?.warnings]);
}

/** Moves an earlier draft into `draft`, under what that has already. */
function useEarlier<T>(draft: DraftHandle<Decision>, earlier: DraftHandle<T>, value: Decision) {
  const isDue = draft.isLoaded && earlier.source !== draft.source && Object.values(value).some(Boolean);
  useEffect(() => {
    if (!isDue) return;
    draft.set((before) => ({...value, ...before}));
    earlier.clear();
  }, [isDue]);
}

export function useDecision(item: Item, details: Exam | null) {
  const draft = useDraft<Decision>(item.exam, 'decision', {});
  const [firstSeen] = useState(essentials(item));
  const choose = (choice: Decision) => draft.set((before) => ({basis: firstSeen, ...before, ...choice}));
  // A draft stored by 0.2.0 has only the instructions, so its empty basis makes Accept ask first.
  const text = useDraft(item.exam, 'instructions', '');
  useEarlier(draft, text, {instructions: text.value, basis: ''});
  // The request has another number in a local room.
  const renamed = useDraft<Decision>(
    details?.shared_exam || details?.local_exam || item.exam,
    'decision',
    {},
  );
  useEarlier(draft, renamed, renamed.value);
  const {basis = firstSeen} = draft.value;
  const sources = [draft.source, text.source, renamed.source];
  /** Whether the board may have a saved choice other than the one on screen. */
  const hasUnseen = async () => {
    const loading = sources.filter((one) => !one.isLoaded);
    const shown = loading.map((one) => one.content);
    await Promise.all(loading.map((one) => one.sync()));
    const hasOthers = !!draft.source.content?.others?.length;
    return hasOthers || loading.some((one, i) => !one.isLoaded || one.content !== shown[i]);
  };
  return {draft, choose, hasUnseen, isPartial: !basis, isChanged: (basis || firstSeen) !== essentials(item)};
}
