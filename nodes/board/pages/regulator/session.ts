// Connects the regulation screen's state to the board's events, the notices and the alarm.

import {useReducer, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {useMessages} from '../common/queries';
import {chime} from '../common/sound';
import type {Event, Me} from '../common/types';
import {dismissNotices, notify} from '../design/notices';
import {noticeKey, noticeOf} from './notices';
import {RegulationState} from './regulation_state';
import {inState, isVital} from './requests';
import {showStudies} from './studies';

/** Rings while a vital request waits, or any request while the user is idle; otherwise chimes once. */
function useRequestAlarm({requests, ringing, current, lost}: RegulationState) {
  const waiting = inState(requests, 'REQUESTED').filter((one) => ringing.has(one.exam));
  const isUrgent = waiting.some(isVital);
  useAlarm(
    waiting.length ? tr(isUrgent ? 'flag_asked_stat' : 'reg_waiting') : '',
    isUrgent ? 'p0' : current && !lost ? 'once' : 'p2',
    [...ringing].pop(),
  );
}

/** @param onOpen Shows the exam of a notice. */
export function useRegulation(me: Me, link: Link, onOpen: (exam: string) => void) {
  // Mutable, because two messages may arrive between two renders.
  const [state] = useState(() => new RegulationState(me.name));
  const [, render] = useReducer((count: number) => count + 1, 0);
  const announce = (event: Event) => {
    const {exam} = event;
    if (event.kind === 'TaskClosed') dismissNotices((one) => one.key === noticeKey(event));
    if (event.by === me.name) return;
    const notice = noticeOf(event, state.requests.get(exam ?? ''));
    if (notice) notify({...notice, exam, onOpen: exam ? () => onOpen(exam) : showStudies});
    // Stronger alerts ring from the lists of requests and tasks, until they are dealt with.
    if (notice && event.alert === 'chime') chime();
  };
  useMessages(link, (message) => {
    if (message.op !== 'view' && message.op !== 'events') return;
    state.apply(message.events, message.op === 'view');
    if (message.op === 'events') message.events.forEach(announce);
    render();
  });
  useRequestAlarm(state);
  return {
    state,
    choose(exam: string) {
      state.choose(exam);
      dismissNotices((one) => one.exam === exam);
      render();
    },
    leave(exam: string) {
      state.leave(exam);
      render();
    },
    mute() {
      state.ringing.clear();
      render();
    },
  };
}
