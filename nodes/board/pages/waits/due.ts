// Polls the waits that have reached the user's role, and sounds them.

import {useEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import type {DueAlerts} from '../common/api_types';
import {call, isLocked, type Link} from '../common/link';
import {usePolling} from '../common/queries';
import {chimeUnlessRecent} from '../common/sound';
import type {Event, Row} from '../common/types';
import {useExamList, type ExamList} from '../exam/lists';
import {causesOf, soundKey, waitText, type Cause} from './causes';

/** A longer list is only polled, so that a backlog does not cost the node a second full list each second. */
const followedRowsMax = 100;
const heardMax = 10000;

export function useDueList(link: Link) {
  const endsWait = ({exam}: Event) =>
    list.rows.length <= followedRowsMax && list.rows.some((row) => row.exam === exam);
  const list: ExamList = useExamList(link, 'due', endsWait);
  usePolling(list.reload);
  return list;
}

/** A locked screen gets no lists, so it asks only what should sound. Null while it is unlocked. */
function useLockedAlerts(link: Link) {
  const [alerts, setAlerts] = useState<DueAlerts['alerts'] | null>(null);
  usePolling(() => {
    if (!isLocked()) return setAlerts(null);
    const keepLast = () => {};
    return call(`due-alerts?role=${link.role}`).then((reply) => setAlerts(reply.alerts), keepLast);
  });
  return isLocked() ? alerts : null;
}

/** Chimes once for each wait and stage. The screens ring for louder causes themselves, unless locked. */
export function useWaitChimes(link: Link, exams: Row[]) {
  const locked = useLockedAlerts(link);
  const all: (Cause & {exam: string; key: string})[] =
    locked?.map(({exam, wait, due_at, stage, instruction, alert}) => ({
      key: [exam, wait, due_at, stage, instruction].join(' '),
      exam,
      name: wait,
      alert,
    })) ??
    exams.flatMap((row) => causesOf(row).map((one) => ({...one, exam: row.exam, key: soundKey(row, one)})));
  const chiming = all.filter((one) => one.alert === 'chime');
  const heard = useRef(new Set<string>()).current;
  const [newest, setNewest] = useState('');
  useEffect(() => {
    const unheard = chiming.find(({key}) => !heard.has(key));
    if (!unheard) return;
    if (heard.size > heardMax) heard.clear();
    chiming.forEach(({key}) => heard.add(key));
    setNewest(unheard.key);
    chimeUnlessRecent();
  });
  const shown = chiming.find(({key}) => key === newest);
  useAlarm(shown ? waitText(shown.name) : '', '', newest, shown && {exam: shown.exam});
  const loud = locked?.find(({alert}) => alert === 'alarm') ?? locked?.find(({alert}) => alert === 'ring');
  useAlarm(loud ? waitText(loud.wait) : '', loud?.alert === 'alarm' ? 'p0' : 'p1');
}
