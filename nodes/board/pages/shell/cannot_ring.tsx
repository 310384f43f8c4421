// The one alarm for a screen that cannot ring: it has had no service for 30 seconds, or its session or
// login has ended unasked. It is outside the workspace, to sound on the lock screen and the login form.

import {useEffect, useState} from 'react';

import {useAlarm, useWakefulTab} from '../common/alarms';
import {addTexts, tr} from '../common/labels';
import type {Link} from '../common/link';
import {Signal, useSignal} from '../common/signal';
import {useSoundState} from '../common/sound';
import {Button} from '../design/controls';
import {isLive} from './outage';

const texts = addTexts({
  cannot_ring: ['CET ÉCRAN NE REÇOIT PLUS LES ALERTES : {0}', 'THIS SCREEN NO LONGER RECEIVES ALERTS: {0}'],
  cannot_ring_login: ['session terminée, reconnectez-vous', 'session ended, log in again'],
  cannot_ring_session: ['session interrompue', 'session interrupted'],
  cannot_ring_locked: ['déverrouillez-le', 'unlock it'],
  cannot_ring_service: ['service injoignable', 'the service cannot be reached'],
  cannot_ring_silence: ['Couper l’alarme', 'Silence the alarm'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** The roles that work waits for. The others only watch. */
const alertedRoles = [
  'reader',
  'regulator',
  'assistant',
  'requester',
  'technologist',
  'duty_head',
  'site_lead',
];
const outageMs = 30_000;
/** In localStorage, who is logged in on this browser. In sessionStorage, who relies on this tab to ring. */
const personKey = 'vigie.rings_for';

const changed = new Signal();
let screen: 'none' | 'live' | 'waiting' | 'lost' = 'none';
addEventListener('storage', ({key}) => key === personKey && changed.emit());

/** @param person empty: they have asked to log out */
export function ringFor(person: string) {
  if (person) localStorage.setItem(personKey, person);
  else localStorage.removeItem(personKey);
  changed.emit();
}

export function releaseTab() {
  sessionStorage.removeItem(personKey);
  changed.emit();
}

function isReliedOn() {
  const person = sessionStorage.getItem(personKey);
  return !!person && person === localStorage.getItem(personKey);
}

/** Follows the session of the role's screen. */
export function useRingWatch(person: string, link: Link | null) {
  useEffect(() => {
    if (!link) return undefined;
    const follow = () => {
      const {lost, isAttached, isElsewhere} = link.state;
      screen = lost ? 'lost' : isLive(link) && isAttached ? 'live' : 'waiting';
      if (isElsewhere || !alertedRoles.includes(link.role)) return releaseTab();
      sessionStorage.setItem(personKey, person);
      changed.emit();
    };
    follow();
    const stop = link.stateChanged.subscribe(follow);
    return () => {
      stop();
      screen = 'none';
      changed.emit();
    };
  }, [person, link]);
}

function useHasLasted(holds: boolean, ms: number) {
  const [hasLasted, setHasLasted] = useState(false);
  useEffect(() => {
    setHasLasted(false);
    const timer = holds ? window.setTimeout(() => setHasLasted(true), ms) : 0;
    return () => clearTimeout(timer);
  }, [holds]);
  return holds && hasLasted;
}

/** Why the screen cannot ring; empty if it can, or need not. */
function useCause(access: string) {
  useSignal(changed);
  const isLongOutage = useHasLasted(screen !== 'live' && access !== 'log_in', outageMs);
  if (!isReliedOn()) return '';
  if (access === 'log_in') return 'login';
  if (screen === 'lost') return 'session';
  if (!isLongOutage) return '';
  return access === 'locked' && screen === 'none' ? 'locked' : 'service';
}

/** It floats and lets clicks through: the click that removes it must not move the page. */
function SoundPrompt() {
  const state = useSoundState();
  const isMissed = state === 'missed';
  if (state === 'on' || (!isMissed && !isReliedOn())) return null;
  return (
    <div
      key={state}
      className={isMissed ? 'banner floating' : 'sound-prompt'}
      role={isMissed ? 'alert' : 'status'}
      data-region={'sound-' + state}>
      {tr(`sound_${state}`)}
    </div>
  );
}

/** @param props access: `log_in`, `locked`, another refusal's code, or empty */
export function CannotRing({access}: {access: string}) {
  const cause = useCause(access);
  const [isSilenced, setIsSilenced] = useState(false);
  useEffect(() => setIsSilenced(false), [cause]);
  const title = cause && !isSilenced ? tr('cannot_ring', tr(`cannot_ring_${cause}`)) : '';
  useAlarm(title, 'p1');
  useWakefulTab();
  const silence = () => (cause === 'login' ? releaseTab() : setIsSilenced(true));
  return (
    <>
      {title && (
        <div className="banner cannot-ring" role="alert" data-region="cannot-ring">
          {title} <Button label={tr('cannot_ring_silence')} isSmall onClick={silence} />
        </div>
      )}
      <SoundPrompt />
    </>
  );
}
