// The federation view: the centres, the waiting room, and who reads whose exams.

import './federation.css';

import {useEffect, useState, type ReactNode} from 'react';

import {href} from '../common/address';
import type {FederationFlow, FederationState, FederationStep, FederationWaiting} from '../common/api_types';
import {hasText, tr, trCount} from '../common/labels';
import {call, type Refused} from '../common/link';
import {useTicks} from '../common/queries';
import type {SectionProps} from '../common/screen';
import {clock, durationText} from '../common/time';
import {LinkButton} from '../design/controls';
import {PageHeader, Panel} from '../design/layout';
import {numeric, Table} from '../design/table';
import {Diagram} from './diagram';
import {Problems} from './problems';
import {centreName, centreStatus, readerCount, warningOf, type Feed} from './status';

/** A request that has had no reply for so long no longer holds back the next. */
const RETRY_MS = 3000;

/** Asks for the federation's state once a second, while the tab is visible. */
function useFeed(): Feed {
  const [last, setLast] = useState({state: null as FederationState | null, at: performance.now()});
  const [refusal, setRefusal] = useState<Refused | null>(null);
  useTicks();
  useEffect(() => {
    let asked = 0;
    let settled = 0;
    let askedAt = 0;
    const ask = () => {
      if (document.hidden || (settled < asked && performance.now() - askedAt < RETRY_MS)) return;
      const number = ++asked;
      const at = (askedAt = performance.now());
      const settle = (state: FederationState | null, error: Refused | null) => {
        if (number < settled) return;
        settled = number;
        if (state) setLast({state, at});
        setRefusal(error);
      };
      call('federation').then(
        (state) => settle(state, null),
        (error) => settle(null, error),
      );
    };
    ask();
    const timer = setInterval(ask, 1000);
    document.addEventListener('visibilitychange', ask);
    return () => {
      settled = Infinity;
      clearInterval(timer);
      document.removeEventListener('visibilitychange', ask);
    };
  }, []);
  return {state: last.state, ageMs: performance.now() - last.at, refusal};
}

const LATEST_SHOWN = 6;

function WaitingRow({row}: {row: FederationWaiting}) {
  const share = row.oldest_wait_ms / Math.max(row.target_ms, 1);
  const tone = share >= 1 ? 'bad' : share >= 0.5 ? 'warn' : 'info';
  const others = [
    tr('federation_in_regulation', row.in_regulation),
    tr('federation_awaiting_images', row.awaiting_images),
    tr('federation_being_read', row.being_read),
    ...(row.on_hold ? [tr('federation_on_hold', row.on_hold)] : []),
  ];
  const name = 'urgency_' + row.urgency;
  return (
    <li className={'tone-' + tone} data-urgency={row.urgency}>
      <span className={'urgency ' + row.urgency}>
        <b>{row.urgency.toUpperCase()}</b> {hasText(name) && tr(name)}
      </span>
      <span className={row.awaiting_reader ? 'waiting-count' : 'waiting-count none'}>
        <b>{row.awaiting_reader}</b> {tr('federation_awaiting')}
      </span>
      <small className="waiting-age">
        {row.awaiting_reader
          ? tr('federation_oldest', durationText(row.oldest_wait_ms), durationText(row.target_ms))
          : tr('federation_target', durationText(row.target_ms))}
      </small>
      <span className="waiting-meter">
        <i style={{width: Math.min(share, 1) * 100 + '%'}} />
      </span>
      <small className="waiting-others">{others.join(' · ')}</small>
    </li>
  );
}

function WaitingRoom({state}: {state: FederationState}) {
  return (
    <Panel title={tr('federation_waiting')} region="federation-waiting">
      <ul className="federation-waiting">
        {state.waiting.map((row) => (
          <WaitingRow key={row.urgency} row={row} />
        ))}
      </ul>
    </Panel>
  );
}

function Route({state, step}: {state: FederationState; step: FederationStep}) {
  const origin = centreName(state, step.origin);
  if (step.origin === step.reading)
    return <span className="latest-route ellipsis">{tr('federation_local', origin)}</span>;
  return (
    <span className="latest-route ellipsis">
      {origin}{' '}
      <span role="img" aria-label={tr('federation_read_in')}>
        →
      </span>{' '}
      {centreName(state, step.reading)}
    </span>
  );
}

function Latest({state}: {state: FederationState}) {
  return (
    <Panel title={tr('federation_latest')} region="federation-latest">
      {state.latest.length === 0 && (
        <p className="soft">{tr('federation_no_latest', state.recent_minutes)}</p>
      )}
      <ol className="federation-latest">
        {state.latest.slice(0, LATEST_SHOWN).map((step, i) => (
          <li key={i}>
            <time className="soft number" dateTime={step.at}>
              {clock(step.at)}
            </time>
            <span className={'urgency ' + step.urgency}>
              <b>{step.urgency.toUpperCase()}</b>
            </span>
            <Route state={state} step={step} />
            <span className={step.step === 'signed' ? 'good' : 'soft'}>
              {tr(`federation_step_${step.step}`)}
            </span>
          </li>
        ))}
      </ol>
    </Panel>
  );
}

function Tables({state}: {state: FederationState}) {
  const centres = state.centres.map((centre) => ({...centre, ...centreStatus(state, centre)}));
  return (
    <>
      <Table<(typeof centres)[number]>
        caption={tr('federation_centres')}
        rows={centres}
        keyOf={(row) => row.site}
        columns={[
          {title: tr('centre'), cell: (row) => row.name},
          {
            title: tr('federation_column_state'),
            cell: (row) => row.text + (row.isLeader ? ', ' + tr('federation_leader') : ''),
          },
          {title: tr('federation_column_link'), cell: (row) => row.link},
          numeric(tr('federation_column_busy'), (row) => row.readers.busy),
          numeric(tr('federation_column_free'), (row) => row.readers.free),
          numeric(tr('federation_column_paused'), (row) => row.readers.paused),
        ]}
      />
      {state.flows.length > 0 && (
        <Table<FederationFlow>
          caption={tr('federation_flows')}
          rows={state.flows}
          keyOf={(row) => `${row.origin}>${row.reading}`}
          columns={[
            {title: tr('federation_column_origin'), cell: (row) => centreName(state, row.origin)},
            {title: tr('federation_column_reading'), cell: (row) => centreName(state, row.reading)},
            {title: tr('federation_column_urgency'), cell: (row) => row.urgency?.toUpperCase()},
            numeric(tr('federation_column_active'), (row) => row.being_read),
            numeric(tr('federation_column_signed', state.recent_minutes), (row) => row.signed),
          ]}
        />
      )}
    </>
  );
}

function summaryOf(state: FederationState) {
  if (!state.in_service) return '';
  const working = state.centres.filter((centre) => centre.in_service).length;
  const readers = state.centres.reduce((sum, centre) => sum + readerCount(centre), 0);
  return `${trCount('federation_summary', working, state.centres.length)} · ${trCount('federation_readers', readers)}`;
}

export function FederationView(props: {isWall: boolean; actions: ReactNode; problems?: ReactNode}) {
  const {isWall, actions, problems} = props;
  const feed = useFeed();
  const {state} = feed;
  const warning = warningOf(feed);
  const isOutdated = !!warning?.isOutdated;
  return (
    <div className={isOutdated ? 'federation outdated' : 'federation'} data-region="federation">
      <PageHeader title={tr('section_federation')} detail={state && summaryOf(state)}>
        {state && (
          <span className={'federation-pulse tone-' + (isOutdated ? 'bad' : 'good')}>
            {tr(isOutdated ? 'federation_not_live' : 'federation_live')}
            <time className="number" dateTime={state.at}>
              {new Date(state.at).toLocaleTimeString('fr-FR')}
            </time>
          </span>
        )}
        {actions}
      </PageHeader>
      {warning && (
        <p className={isOutdated ? 'banner' : 'banner calm'} role="alert" data-region="federation-warning">
          {warning.text}{' '}
          {isWall && feed.refusal?.code === 'log_in' && <a href="#federation">{tr('federation_log_in')}</a>}
        </p>
      )}
      {problems}
      {!state && !warning && <p className="empty">{tr('loading')}</p>}
      {state && (
        <>
          <div className="federation-grid">
            <Panel title={tr('federation_flows')} region="federation-flows">
              <Diagram state={state} />
            </Panel>
            <div className="federation-side">
              <WaitingRoom state={state} />
              <Latest state={state} />
            </div>
          </div>
          <details className={isWall ? 'visually-hidden' : 'panel federation-tables'} open={isWall}>
            <summary>{tr('federation_tables')}</summary>
            <Tables state={state} />
          </details>
        </>
      )}
    </div>
  );
}

const onCallRoles = ['duty_head', 'site_lead', 'support', 'observer', 'administrator'];

/** The wall screen opens in a tab of its own, so that this tab's session and alarms go on. */
export function Federation({me}: SectionProps) {
  const isOnCall = !me.establishment && me.roles.some((role) => onCallRoles.includes(role));
  const url = href('federation', '', {wall: '1'});
  const wall = (
    <LinkButton label={tr('federation_wall')} icon="screen" href={url} target="_blank" rel="noopener" />
  );
  return <FederationView isWall={false} actions={wall} problems={isOnCall && <Problems />} />;
}

/** For a page's link. It opens no session, which would supersede the one at the user's workstation. */
export function PagedView() {
  const leave = <a href="#">{tr('problems_leave')}</a>;
  return (
    <main>
      <h1 className="visually-hidden">Vigie</h1>
      <FederationView isWall={false} actions={leave} problems={<Problems />} />
    </main>
  );
}
