// What has happened to shared exams at this centre since the cut: hospitals' messages, local copies and
// signatures. The exams do not show it. The banner polls the list, and any view of an exam shows its part.

import {useEffect} from 'react';

import type {LocalRoom} from '../common/api_types';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {usePolling, useReply} from '../common/queries';
import {Signal, useSignal} from '../common/signal';

let current: LocalRoom | null = null;
const changed = new Signal();

function setCurrent(value: LocalRoom | null) {
  current = value;
  changed.emit();
}

export function useLocalRoomPolling(link: Link) {
  const [room, again] = useReply(link, 'local', () => false);
  usePolling(again, room?.steady_in_ms === undefined ? undefined : 1000); // for the countdown
  useEffect(() => setCurrent(room), [room]);
  useEffect(() => () => setCurrent(null), []);
  return room;
}

/** Null while the centre has no local room. */
export function useLocalRoom() {
  useSignal(changed);
  return current;
}

export function StoredMessages({exam}: {exam: {exam: string}}) {
  const changes = useLocalRoom()?.stored?.find((one) => one.exam === exam.exam)?.changes;
  if (!changes) return null;
  return (
    <ul className="local-stored bad" data-region="stored-changes">
      {changes.map((change) => (
        <li key={change}>{tr(`code_stored_${change}`)}</li>
      ))}
    </ul>
  );
}
