// The hospital's alarms, and the fixed bar that names them.

import {useEffect, useState} from 'react';

import {useAlarm} from '../common/alarms';
import {useKeys, type Shortcut} from '../common/keys';
import {addTexts, tr} from '../common/labels';
import {Button} from '../design/controls';

/** `title` also goes to the tab and the desktop, `patient` stays on the page. isOnce: one chime. */
export type Alarm = {key: string; title: string; patient: string; isVital?: boolean; isOnce?: boolean};

addTexts({
  hospital_and_more: ['et {0} de plus', 'and {0} more'],
  hospital_heard: ['Couper le son', 'Silence'],
});

/**
 * Rings for each alarm until it is silenced or resolved.
 * @returns those that ring, and what silences them
 */
export function useRinging(alarms: Alarm[]): [Alarm[], () => void] {
  const [heard, setHeard] = useState<Set<string>>(new Set());
  const fresh = alarms.filter((one) => !heard.has(one.key));
  const ringing = fresh
    .filter((one) => !one.isOnce)
    .sort((a, b) => Number(!!b.isVital) - Number(!!a.isVital));
  const [first] = ringing;
  const news = fresh.find((one) => one.isOnce);
  useAlarm(first ? first.title : '', first && first.isVital ? 'p0' : 'p2', first && first.key);
  useAlarm(news ? news.title : '', 'once', news && news.key);
  return [ringing, () => setHeard(new Set([...heard, ...alarms.map((one) => one.key)]))];
}

const toldFor = 20000;

/** What was just done; it goes by itself, the lists have it. */
export function useTold(): [string, (text: string) => void] {
  const [told, setTold] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setTold(''), toldFor);
    return () => clearTimeout(timer);
  }, [told]);
  return [told, setTold];
}

/** Stays in sight: what rings, for who does not hear it, and what was just done. */
export function Top({ringing, onHeard, told}: {ringing: Alarm[]; onHeard: () => void; told: string}) {
  const [first] = ringing;
  return (
    <div className="hospital-top">
      <div role="alert">
        {first && (
          <div className={first.isVital ? 'hospital-ring vital' : 'hospital-ring'} data-region="alarm">
            <b>{`${first.title}, ${first.patient}`}</b>
            {ringing.length > 1 && tr('hospital_and_more', ringing.length - 1)}{' '}
            <Button label={tr('hospital_heard')} hint="s" onClick={onHeard} />
          </div>
        )}
      </div>
      <p role="status" className="hospital-told">
        {told}
      </p>
    </div>
  );
}

/** Keys of something within a dialog: a dialog takes the keys when it opens, and these come after. */
export function DialogKeys({keys}: {keys: Shortcut[]}) {
  const [isOpen, setIsOpen] = useState(false);
  useEffect(() => setIsOpen(true), []);
  return isOpen ? <LateKeys keys={keys} /> : null;
}

function LateKeys({keys}: {keys: Shortcut[]}) {
  useKeys(keys);
  return null;
}
