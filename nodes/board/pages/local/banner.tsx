// The banner of a centre that awaits a confirmation, works alone or returns.

import './local.css';

import {useEffect, useRef, useState} from 'react';

import {href} from '../common/address';
import {useAlarm} from '../common/alarms';
import type {LocalMode, LocalRoom} from '../common/api_types';
import {placeName, tr, trCount} from '../common/labels';
import {call, type Link} from '../common/link';
import {useLinkState, usePolling, useReply} from '../common/queries';
import {chime} from '../common/sound';
import {age, moment} from '../common/time';
import {Button, Dialog, Trouble, useAction} from '../design/controls';
import {notify} from '../design/notices';
import {isFinished, useExamList} from '../exam/lists';
import './labels';
import {useWaitingRequests} from './waiting_requests';

interface BannerProps {
  link: Link;
  local: LocalMode;
}

function ConfirmDialog({site, onClose}: {site: string; onClose: () => void}) {
  const [state, run] = useAction();
  const confirm = () => run(() => call('local/confirm', {}).then(onClose));
  const action = (
    <Button label={tr('local_confirm_now')} kind="main" disabled={state.isBusy} onClick={confirm} />
  );
  return (
    <Dialog title={tr('local_confirm_title', site)} region="confirm-alone" onClose={onClose} actions={action}>
      <p>{tr('local_confirm_how')}</p>
      <p>{tr('local_confirm_risk')}</p>
      <Trouble text={state.text} />
    </Dialog>
  );
}

/** Who may confirm changes as people connect and leave, so it is polled. */
export function ConfirmationBanner({link, local}: BannerProps) {
  const [room, again] = useReply<LocalRoom>(link, 'local');
  usePolling(again);
  const [isAsking, setIsAsking] = useState(false);
  useAlarm(room?.may_confirm ? tr('local_confirm_alarm') : '', 'once');
  const site = placeName(local.site);
  const names = room?.confirmers?.join(', ');
  return (
    <>
      <div className="banner calm local-banner" role="status" data-region="local" data-state={local.state}>
        <span>
          <b>{tr('local_awaiting', site)}</b>{' '}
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
  return (
    <>
      <a href={href('regulate')} className={waiting > 0 ? 'pressing' : undefined} aria-live="polite">
        {waiting > 0 ? trCount('local_to_regulate', waiting) : tr('local_regulate')}
      </a>
      <a href={href('steer')}>{tr('local_steer')}</a>
    </>
  );
}

/** The local room does not list the P0 exams that had no reader at the cut, so this link counts them. */
function SharedRoomLink({link, local, isAtHospital}: BannerProps & {isAtHospital: boolean}) {
  const {rows} = useExamList(link, isAtHospital ? '' : 'p0', () => false, 'shared');
  const unread = rows.filter((row) => !isFinished(row) && !['READING', 'PRELIMINARY'].includes(row.state));
  return (
    <a href={href('shared')}>
      {tr('local_shared_link', moment(local.shared_as_of))}
      {unread.length > 0 && ` · ${tr('local_shared_vital', unread.length)}`}
    </a>
  );
}

export function AloneBanner({link, local, isAtHospital}: BannerProps & {isAtHospital: boolean}) {
  const site = placeName(local.site).toUpperCase();
  const isOpen = local.state === 'open';
  const title = tr(
    isOpen ? 'local_open' : 'local_returning',
    site,
    moment(local.since),
    age(link.now() - local.since),
  );
  const detail = !isOpen
    ? 'local_returning_how'
    : !local.is_active
      ? 'local_open_elsewhere'
      : isAtHospital
        ? 'local_open_hospital'
        : 'local_open_staff';
  return (
    <div className="banner calm local-banner" data-region="local" data-state={local.state}>
      <span>
        <b>{title}</b> <span role="status">{tr(detail)}</span>
      </span>
      {local.is_active && link.hasEvents && (
        <nav aria-label={tr('local_indicator')}>
          {link.role === 'reader' && <ReaderLinks />}
          <SharedRoomLink link={link} local={local} isAtHospital={isAtHospital} />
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
    if (local?.state === 'open' && last?.state !== 'open') chime();
    if (!local && last && last.state !== 'awaiting') {
      notify({key: 'local ended', text: tr('local_ended', placeName(last.site)), tone: 'good'});
    }
  }, [local?.state]);
}
