// What has happened to shared exams at this centre since the cut: hospitals' messages, local copies and
// signatures. The exams do not show it. The banner polls the list, and any view of an exam shows its part.

import {useEffect} from 'react';

import type {LocalRoom} from '../common/api_types';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {usePolling, useReply} from '../common/queries';
import {Signal, useSignal} from '../common/signal';

let stored: LocalRoom['stored'];
const changed = new Signal();

function setStored(value: LocalRoom['stored']) {
  stored = value;
  changed.emit();
}

export function useStoredChangePolling(link: Link) {
  const [room, again] = useReply<LocalRoom>(link, 'local', () => false);
  usePolling(again);
  useEffect(() => setStored(room?.stored), [room]);
  useEffect(() => () => setStored(undefined), []);
}

export function StoredMessages({exam}: {exam: {exam: string}}) {
  useSignal(changed);
  const changes = stored?.find((one) => one.exam === exam.exam)?.changes;
  if (!changes) return null;
  return (
    <ul className="local-stored bad" data-region="stored-changes">
      {changes.map((change) => (
        <li key={change}>{tr('code_stored_' + change)}</li>
      ))}
    </ul>
  );
}
