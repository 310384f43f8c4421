// The reader's state as the board sends it, and the command that changes their mode.

import {useEffect, useRef, useState} from 'react';

import type {ReaderMode, ReaderState} from '../common/api_types';
import {command, type Link} from '../common/link';
import {useMessages} from '../common/queries';
import {Signal} from '../common/signal';
import type {Card, Epoch} from '../common/types';

export interface Assignment {
  exam: string;
  epoch: Epoch;
  card: Card;
  isAccepted: boolean;
  /** when an offer ends, by performance.now() */
  until: number;
}

function assignmentIn({card, at, is_submitted}: ReaderState): Assignment | null {
  if (!card || is_submitted) return null;
  const until =
    card.offered_until && at ? performance.now() + Date.parse(card.offered_until) - Date.parse(at) : 0;
  return {exam: card.exam, epoch: card.epoch ?? {}, card, isAccepted: card.state !== 'OFFERED', until};
}

/** What this page has asked for, until a state shows it. A command without a reply may still take effect. */
let askedMode = '';
const modeChosen = new Signal();
let modeChanges = 0;

export async function chooseMode(mode: ReaderMode) {
  askedMode = mode;
  const changesBefore = modeChanges;
  await command('set_reader', 'reader', {mode});
  // States can overtake the reply, which must not end the alert for a later loss of availability.
  if (modeChanges === changesBefore) modeChosen.emit();
}

/** @param onAssigned called for an exam that becomes the reader's without an offer on this page */
export function useReaderState(link: Link, onAssigned: (card: Card) => void) {
  const [reader, setReader] = useState<ReaderState | null>(null);
  const [assignment, setAssignment] = useState<Assignment | null>(null);
  const [isDropped, setIsDropped] = useState(false);
  const latest = useRef(reader); // two messages may come before the next render
  const hasReconnected = useRef(false);
  useEffect(() => modeChosen.subscribe(() => setIsDropped(false)), []);
  useMessages(link, (message) => {
    if (message.op === 'attached') hasReconnected.current = true;
    if (message.op !== 'reader') return;
    const before = latest.current;
    const {mode} = message.reader;
    // A pause that arrives on an unbroken connection comes from another tab.
    const isUnexplained = mode === 'off' || hasReconnected.current || !link.state.isAttached;
    if (mode !== before?.mode) {
      modeChanges += 1;
      setIsDropped(before?.mode === 'free' && mode !== askedMode && isUnexplained);
    }
    if (mode === askedMode) askedMode = '';
    hasReconnected.current = false;
    const next = assignmentIn(message.reader);
    if (before && next?.isAccepted && assignmentIn(before)?.exam !== next.exam) onAssigned(next.card);
    setReader((latest.current = message.reader));
    setAssignment(next);
  });
  return {
    reader,
    assignment,
    /** Why the reader is off duty without having chosen it; empty: they are not. */
    offDuty: reader?.off_duty || (isDropped ? 'dropped' : ''),
    /** Hides a finished assignment until the next state, which its reply or event can overtake. */
    hide: (exam?: string, epoch?: Epoch) =>
      setAssignment((shown) => (shown?.exam === exam && shown?.epoch.index === epoch?.index ? null : shown)),
  };
}
