// A locked screen gets no lists. It sounds for what has changed since its last one.

import {useContext, useRef} from 'react';

import {useAlarm} from '../common/alarms';
import type {Alert, HospitalAlerts} from '../common/api_types';
import {tr, type LabelKey} from '../common/labels';
import type {Link} from '../common/link';
import {usePolling, useReply} from '../common/queries';
import type {Row} from '../common/types';
import {DetachedContext} from '../common/visibility';
import {newestInstruction} from '../waits/causes';
import {concernsHospital} from './use_exams';

type Props = {link: Link; exams: Row[]};
type Latest = HospitalAlerts['exams'][number];
/** The key of its title, and how it sounds. */
type News = [LabelKey, Alert | undefined] | null;

const toPerform = ['PROTOCOLLED', 'ACQUIRING'];
const signed = ['VALIDATED', 'DELIVERED', 'CLOSED'];
const requesterNeeds: Record<string, LabelKey> = {
  NEEDS_INFO: 'hospital_need_question',
  REFUSED: 'hospital_need_refused',
  CANCELLED: 'hospital_need_cancelled',
};

function technologistNews({state, alert}: Latest, known?: Row): News {
  const wasToPerform = toPerform.includes(known?.state ?? '');
  if (state === 'PROTOCOLLED' && !wasToPerform) return ['making_now', alert];
  if (['HELD', 'CANCELLED'].includes(state) && wasToPerform) return ['making_changed_request', alert];
  return state === 'NEEDS_INFO' && state !== known?.state ? ['hospital_need_question', alert] : null;
}

function requesterNews({state, alert, result_index}: Latest, known?: Row): News {
  if (state in requesterNeeds) return state === known?.state ? null : [requesterNeeds[state], alert];
  const isSameText = result_index === known?.result_index;
  if (state === 'PRELIMINARY')
    return state === known?.state && isSameText ? null : ['hospital_need_report', alert];
  const wasSigned = signed.includes(known?.state ?? '');
  if (!signed.includes(state) || (wasSigned && isSameText)) return null;
  const mayBeCorrected = wasSigned && alert === 'chime';
  return ['hospital_need_report', mayBeCorrected ? 'ring' : alert];
}

function newsOf(role: string, latest: Latest, known?: Row): News {
  const news = (role === 'technologist' ? technologistNews : requesterNews)(latest, known);
  const isLoud = !!news && news[1] !== 'chime';
  if (isLoud || latest.instruction <= (known ? newestInstruction(known) : 0)) return news;
  return ['hospital_instruction', latest.urgency === 'p0' ? 'alarm' : 'ring'];
}

/** Renders nothing. */
function Alarms({link, exams}: Props) {
  const [reply, again] = useReply(link, `hospital-alerts?role=${link.role}`, ({exam}) => !!exam);
  const known = new Map(exams.map((one) => [one.exam, one]));
  const all = (reply?.exams ?? []).filter(concernsHospital).flatMap((one) => {
    const news = newsOf(link.role, one, known.get(one.exam));
    const key = [one.exam, signed.includes(one.state), one.result_index].join();
    return news ? [{key, title: tr(news[0]), alert: news[1]}] : [];
  });
  const loud = all.find(({alert}) => alert === 'alarm') ?? all.find(({alert}) => alert === 'ring');
  const chiming = all.filter(({alert}) => alert === 'chime');
  const heard = useRef(new Set<string>()).current;
  chiming.forEach(({key}) => heard.add(key));
  usePolling(() => loud && again()); // a colleague's receipt may come without an event
  useAlarm(loud?.title ?? '', loud?.alert === 'alarm' ? 'p0' : 'p2');
  useAlarm(chiming[0]?.title ?? '', 'once', String(heard.size));
  return null;
}

export function LockedNews(props: Props) {
  return useContext(DetachedContext) ? <Alarms {...props} /> : null;
}
