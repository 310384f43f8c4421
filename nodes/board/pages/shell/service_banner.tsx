// Shows whether the board and its centre are in service. During an outage it tells a hospital to
// phone, and tells everyone else which hospitals are trying to send an order.
import {useEffect, useState, type ReactNode} from 'react';

import {useAlarm} from '../common/alarms';
import {canMove} from '../common/boards';
import {placeName, tr} from '../common/labels';
import {call, type Link} from '../common/link';
import {useDirectory, useLinkState} from '../common/queries';
import {hospitalRoles} from '../common/roles';
import {durationText} from '../common/time';
import type {HospitalTrying} from '../common/types';
import {Button} from '../design/controls';
import {AloneBanner, ConfirmationBanner, useModeNotices} from '../local/banner';
import {worksAlone} from '../local/mode';

const openingMs = 2500; // a socket that is not open yet is no outage
const statusEveryMs = 2000;

/** Green only while a session is open at a centre that is in service. */
export function ServiceIndicator({link}: {link: Link}) {
  const state = useLinkState(link);
  if (state.up && state.centreUp && worksAlone(state))
    return <span className="service-state warn">{tr('local_indicator')}</span>;
  if (!state.majority) return <span className="service-state bad">{tr('link_down')}</span>;
  if (!state.up || (link.hasEvents && !state.isAttached))
    return <span className="service-state">{tr('link_pending')}</span>;
  const text = state.centre ? `${tr('link_ok')} (${placeName(state.centre)})` : tr('link_ok');
  return (
    <span className="service-state ok" title={text}>
      <span>{text}</span>
    </span>
  );
}

function PhoneLink({number}: {number?: string}) {
  return number ? <a href={'tel:' + number.replace(/[^+\d]/g, '')}>{number}</a> : null;
}

/** @param props site: the board's centre */
function PhoneAdvice({site}: {site: string}) {
  const directory = useDirectory();
  const centre = directory && directory.sites.find((one) => one.name === site);
  return (
    <p data-region="phone-instead">
      {tr('phone_instead')} {centre && <PhoneLink number={centre.phone} />}
    </p>
  );
}

/** A cut-off centre has no events, so its status is polled. */
function HospitalsTrying() {
  const directory = useDirectory();
  const [rows, setRows] = useState<HospitalTrying[]>([]);
  useEffect(() => {
    let timer = 0;
    let isMounted = true;
    const poll = () =>
      call('status')
        .then(
          (status) => isMounted && setRows(status.hospitals_trying || []),
          () => {},
        )
        .then(() => {
          if (isMounted) timer = window.setTimeout(poll, statusEveryMs);
        });
    poll();
    return () => {
      isMounted = false;
      clearTimeout(timer);
    };
  }, []);
  const nameOf = (row: HospitalTrying) => row.establishment || row.feed;
  useAlarm(rows.length > 0 ? tr('hospital_trying_alarm') : '', 'once', rows.map(nameOf).join());
  if (rows.length === 0) return null;
  return (
    <ul data-region="hospitals-trying">
      {rows.map((row) => {
        const hospital = directory && directory.establishments.find((one) => one.name === row.establishment);
        return (
          <li key={nameOf(row)}>
            {tr('hospital_trying', placeName(nameOf(row)), durationText(row.first_ms))}{' '}
            {hospital && <PhoneLink number={hospital.phone} />}
          </li>
        );
      })}
    </ul>
  );
}

/**
 * Draws nothing while all is well.
 * @param props site: the board's centre
 */
export function ServiceBanner({link, site}: {link: Link; site: string}) {
  const state = useLinkState(link);
  useModeNotices(link);
  const {local} = state;
  const silentMs = performance.now() - state.receivedAt;
  const isAtHospital = hospitalRoles.includes(link.role);
  const advice = isAtHospital && <PhoneAdvice site={site} />;
  const banner = (...parts: ReactNode[]) => (
    <div className="banner" role="alert" data-region="service">
      {parts}
    </div>
  );
  if (state.lost) {
    return banner(
      state.isElsewhere ? tr('desk_elsewhere') : tr('desk_lost', state.lost),
      ' ',
      <Button label={tr('take_back')} onClick={() => link.takeSession()} />,
    );
  }
  if (!state.up && silentMs >= openingMs)
    return banner(tr('link_lost', durationText(silentMs)), canMove() && '. ' + tr('link_seeking'), advice);
  if (state.isSilent)
    return banner(tr('local_silent'), ' ', link.role === 'reader' && tr('local_silent_reports'), advice);
  const isAwaiting = local?.state === 'awaiting';
  const isServed = state.centreUp && (state.majority || worksAlone(state));
  if (local && !isAwaiting && isServed)
    return <AloneBanner link={link} local={local} isAtHospital={isAtHospital} />;
  // A screen that has moved to another centre is not told that its own is cut off.
  const mayBeCut = !state.majority || !state.centreUp || (!!state.centre && state.centre !== site);
  // The confirmation keeps its place, or a change of centre would close its dialog.
  return (
    <>
      {!state.majority &&
        banner(
          tr('cut_off', state.since ? durationText(link.now() - state.since) : '?'),
          ' ',
          link.role === 'reader' && tr('cut_off_reports'),
          advice || <HospitalsTrying />,
        )}
      {state.majority && !state.centreUp && (
        <div className="banner calm" role="status" data-region="service">
          {tr('centre_lost')}
          {advice}
        </div>
      )}
      {(isAwaiting || (mayBeCut && !isAtHospital)) && (
        <ConfirmationBanner link={link} site={local?.site ?? site} isAwaiting={isAwaiting} />
      )}
    </>
  );
}
