// Turns unread messages into notices. They come from a query, so they return after a reload and go
// once a colleague has read the message.

import './labels';

import {useEffect, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {placeName, tr, trCount} from '../common/labels';
import type {Link} from '../common/link';
import {useMessages, usePolling, useReply} from '../common/queries';
import {useNotices} from '../design/notices';
import {joined} from '../worklist/text';
import {addresseeOf} from './conversation';

const roles = ['requester', 'technologist', 'regulator', 'reader', 'duty_head'];

/** Renders nothing. */
export function UnreadNotices({link}: {link: Link}) {
  const path = roles.includes(addresseeOf(link.role)) ? (`exams?of=messages&role=${link.role}` as const) : '';
  const [reply, again] = useReply(link, path, ({kind}) => /^(Message|Read|LeaseExpired)/.test(kind));
  const isAtHospital = ['requester', 'technologist'].includes(link.role);
  const [alerted, setAlerted] = useState('');
  useMessages(link, (message) => {
    const event =
      message.op === 'events' &&
      message.events.find((one) => one.kind === 'MessagePosted' && one.alert && one.alert !== 'notice');
    if (event) setAlerted(`${event.exam} ${event.index}`);
  });
  const rows = reply?.exams.filter((row) => row.unread) ?? [];
  usePolling(() => rows.length > 0 && again());
  useNotices(
    rows.map(({exam, establishment, unread = 0}) => ({
      key: `messages ${exam} ${unread}`,
      exam,
      text: joined(trCount('thread_count', unread), exam, !isAtHospital && placeName(establishment)),
      tone: 'info',
    })),
  );
  useEffect(() => {
    setAlerted((before) => (rows.some(({exam}) => before.startsWith(exam + ' ')) ? before : ''));
  }, [reply]);
  useAlarm(alerted && tr('thread_alarm'), 'once', alerted, {exam: alerted.split(' ')[0]});
  return null;
}
