// Turns unread messages into notices. They come from a query, so they return after a reload and go
// once a colleague has read the message.

import './labels';

import {useEffect, useRef, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {placeName, tr, trCount} from '../common/labels';
import type {Link} from '../common/link';
import {useMessages, useReply} from '../common/queries';
import type {Row} from '../common/types';
import {dismissNotices, notify} from '../design/notices';
import {addresseeOf} from './conversation';

const prefix = 'messages ';
const roles = ['requester', 'technologist', 'regulator', 'reader', 'duty_head'];

/** Renders nothing. */
export function UnreadNotices({link}: {link: Link}) {
  const path = roles.includes(addresseeOf(link.role)) ? `exams?of=messages&role=${link.role}` : '';
  const [reply] = useReply<{exams: Row[]}>(link, path, ({kind}) =>
    /^(Message|ReadAccepted|Signed)/.test(kind),
  );
  const isAtHospital = ['requester', 'technologist'].includes(link.role);
  const announced = useRef(new Map<string, number>());
  const [alerted, setAlerted] = useState('');
  useMessages(link, (message) => {
    const event =
      message.op === 'events' &&
      message.events.find((one) => one.kind === 'MessagePosted' && one.alert && one.alert !== 'notice');
    if (event) setAlerted(`${event.exam} ${event.index}`);
  });
  useEffect(() => {
    if (!reply) return;
    const rows = reply.exams.filter((row) => row.unread);
    const counts = new Map(rows.map((row) => [row.exam, row.unread ?? 0]));
    dismissNotices(({key, exam = ''}) => key.startsWith(prefix) && !counts.has(exam));
    for (const {exam, establishment, unread = 0} of rows) {
      if (unread <= (announced.current.get(exam) ?? 0)) continue;
      notify({
        key: prefix + exam,
        exam,
        text: [trCount('thread_count', unread), exam, !isAtHospital && placeName(establishment)]
          .filter(Boolean)
          .join(' · '),
      });
    }
    announced.current = counts;
    setAlerted((before) => (counts.has(before.split(' ')[0]) ? before : ''));
  }, [reply]);
  useAlarm(alerted && tr('thread_alarm'), 'once', alerted);
  return null;
}
