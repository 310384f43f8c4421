// The banner of a centre that awaits a confirmation, works alone or returns.

import './local.css';

import {useEffect, useRef, useState} from 'react';

import {FormDialog} from '../actions/form_dialog';
import {href, useAddress} from '../common/address';
import {useAlarm} from '../common/alarms';
import type {LocalMode, LocalRoom} from '../common/api_types';
import {placeName, tr, trCount} from '../common/labels';
import {call, type Link} from '../common/link';
import {useDirectory, useLinkState, usePolling, useReply} from '../common/queries';
import {chime} from '../common/sound';
import {durationText, dayAndTime} from '../common/time';
import {Button, Trouble, useAction} from '../design/controls';
import {announce, withdraw} from '../design/notices';
import {PhoneLink} from '../worklist/columns';
import {SharedRoomLink} from './shared_waiting';
import {useLocalRoomPolling} from './stored_changes';
import {useWaitingRequests} from './waiting_requests';
import './labels';

interface BannerProps {
  link: Link;
  local: LocalMode;
}

function ConfirmDialog({site, onClose}: {site: string; onClose: () => void}) {
  const others = useDirectory()?.sites.filter((one) => one.name !== site) ?? [];
  return (
    <FormDialog
      title={tr('local_confirm_title', placeName(site))}
      region="confirm-alone"
      onClose={onClose}
      confirm={tr('local_confirm_now')}
      onConfirm={() => call('local/confirm', {}).then(onClose)}>
      <div className="callout">
        <b>{tr('local_confirm_phone')}</b>
        <ul>
          {others.map(({name, phone}) => (
            <li key={name}>
              {placeName(name)} <PhoneLink phone={phone} />
            </li>
          ))}
        </ul>
      </div>
      <p>{tr('local_confirm_how')}</p>
      <p>{tr('local_confirm_risk')}</p>
    </FormDialog>
  );
}

interface ConfirmationBannerProps {
  link: Link;
  site: string;
  isAwaiting: boolean;
}

/** Who may confirm changes as people connect and leave, so it is polled. Early in a cut only they see it. */
export function ConfirmationBanner({link, site, isAwaiting}: ConfirmationBannerProps) {
  const [room, again] = useReply(link, 'local');
  usePolling(again);
  const [isAsking, setIsAsking] = useState(false);
  useAlarm(isAwaiting && room?.may_confirm ? tr('local_confirm_alarm') : '', 'once');
  if (!isAwaiting && !room?.may_confirm) return null;
  const names = room?.confirmers?.join(', ');
  return (
    <>
      <div
        className="banner calm local-banner row"
        role="status"
        data-region="local"
        data-state={isAwaiting ? 'awaiting' : 'closed'}>
        <span>
          <b>{tr('local_awaiting', placeName(site))}</b>{' '}
          {room && !room.may_confirm && (names ? tr('local_confirmers', names) : tr('local_no_confirmer'))}
        </span>
        {room?.may_confirm && (
          <Button label={tr('local_confirm')} isSmall onClick={() => setIsAsking(true)} />
        )}
      </div>
      {isAsking && <ConfirmDialog site={site} onClose={() => setIsAsking(false)} />}
    </>
  );
}

function ReaderLinks() {
  const waiting = useWaitingRequests();
  const {section} = useAddress();
  const current = (name: string) => (section === name ? 'page' : undefined);
  return (
    <>
      <a
        href={href('regulate')}
        className={waiting > 0 ? 'pressing' : undefined}
        aria-current={current('regulate')}
        aria-live="polite">
        {tr('local_regulate')}
        {waiting > 0 && ` · ${trCount('local_to_regulate', waiting)}`}
      </a>
      <a href={href('steer')} aria-current={current('steer')}>
        {tr('local_steer')}
      </a>
    </>
  );
}

/** What the closing of the local room still waits for. */
function Closing({room}: {room: LocalRoom}) {
  const [state, run] = useAction();
  const {steady_in_ms: wait, exams, stored_messages: messages} = room;
  if (wait === undefined) return null;
  return (
    <>
      <span role="timer">
        {exams + messages > 0 ? tr('local_left', exams, messages) : tr('local_empty')}{' '}
        {wait > 0 ? tr('local_closes_in', durationText(wait)) : tr('local_closes_when_empty')}
      </span>
      {room.may_return && wait > 0 && (
        <Button
          label={tr('local_return')}
          isSmall
          disabled={state.isBusy}
          onClick={() => run(() => call('local/return', {}))}
        />
      )}
      {state.text && <Trouble text={state.text} />}
    </>
  );
}

export function AloneBanner({link, local, isAtHospital}: BannerProps & {isAtHospital: boolean}) {
  const site = placeName(local.site).toUpperCase();
  const room = useLocalRoomPolling(link);
  const isOpen = local.state === 'open';
  const title = tr(
    isOpen ? 'local_open' : 'local_returning',
    site,
    dayAndTime(local.since),
    durationText(link.now() - local.since),
  );
  const detail = !isOpen
    ? 'local_returning_how'
    : !local.is_active
      ? 'local_open_elsewhere'
      : isAtHospital
        ? 'local_open_hospital'
        : 'local_open_staff';
  return (
    <div className="banner calm local-banner row" data-region="local" data-state={local.state}>
      <span>
        <b>{title}</b>{' '}
        <span role="status" className={detail === 'local_open_staff' ? 'local-hint' : undefined}>
          {tr(detail)}
        </span>
      </span>
      {room && !isAtHospital && <Closing room={room} />}
      {local.is_active && link.hasEvents && (
        <nav aria-label={tr('local_indicator')}>
          {link.role === 'reader' && <ReaderLinks />}
          <SharedRoomLink link={link} local={local} />
        </nav>
      )}
    </div>
  );
}

/** Chimes when the centre begins to work alone, and leaves a notice when that has ended. */
export function useModeNotices(link: Link) {
  const {local} = useLinkState(link);
  const before = useRef(local);
  useEffect(() => {
    const last = before.current;
    before.current = local;
    if (local?.state === 'open' && (!last || last.state === 'awaiting')) chime();
    if (local) withdraw('local ended');
    if (!local && last && last.state !== 'awaiting') {
      announce({key: 'local ended', text: tr('local_ended', placeName(last.site)), tone: 'good'});
    }
  }, [local?.state]);
}
