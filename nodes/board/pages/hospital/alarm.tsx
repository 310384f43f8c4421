// The hospital's alarms, and the fixed bar that names them.

import {useState} from 'react';

import {useAlarm} from '../common/alarms';
import {tr} from '../common/labels';
import {Button} from '../design/controls';
import {Icon} from '../design/icons';
import {Pinned} from '../design/pinned';

export interface Alarm {
  key: string;
  /** Also goes to the tab title and the desktop, unlike `patient`. */
  title: string;
  exam: string;
  patient: string;
  isVital?: boolean;
  /** It chimes once, instead of ringing. */
  isOnce?: boolean;
}

/** Rings for each alarm until it is silenced or resolved. */
export function useAlarmSound(alarms: Alarm[]) {
  const [silenced, setSilenced] = useState(new Set<string>());
  const active = alarms.filter((one) => !silenced.has(one.key));
  const alerting = active
    .filter((one) => !one.isOnce)
    .sort((a, b) => Number(!!b.isVital) - Number(!!a.isVital));
  const first = alerting.find(Boolean);
  const chiming = active.find((one) => one.isOnce);
  useAlarm(first?.title ?? '', first?.isVital ? 'p0' : 'p2', first?.key, first);
  useAlarm(chiming?.title ?? '', 'once', chiming?.key, chiming);
  return {alerting, silence: () => setSilenced(new Set([...silenced, ...alarms.map((one) => one.key)]))};
}

export function AlarmBar({alerting, silence}: ReturnType<typeof useAlarmSound>) {
  const first = alerting.find(Boolean);
  const titles = alerting.slice(1).map((one) => one.title.toLowerCase());
  const others = [...new Set(titles)].map(
    (title) => `${title} (${titles.filter((one) => one === title).length})`,
  );
  return (
    <Pinned role="alert">
      {first && (
        <div className={first.isVital ? 'hospital-ring vital' : 'hospital-ring'} data-region="alarm">
          <Icon name="bell" />
          <span>
            <b>{`${first.title}, ${first.patient}`}</b>{' '}
            {alerting.length > 1 && tr('hospital_and_more', others.join(', '))}
          </span>
          <Button label={tr('hospital_heard')} hint="s" isSmall onClick={silence} />
        </div>
      )}
    </Pinned>
  );
}
