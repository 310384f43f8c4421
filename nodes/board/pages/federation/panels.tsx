// The waiting room, the latest readings, and the diagram's data as tables.

import {hasText, tr} from '../common/labels';
import {age, clock} from '../common/time';
import type {FederationState, FederationStep, FederationWaiting} from '../common/api_types';
import {Panel} from '../design/layout';
import {Table} from '../design/table';
import {centreName, centreStatus} from './status';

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
          ? tr('federation_oldest', age(row.oldest_wait_ms), age(row.target_ms))
          : tr('federation_target', age(row.target_ms))}
      </small>
      <span className="waiting-meter">
        <i style={{width: Math.min(share, 1) * 100 + '%'}} />
      </span>
      <small className="waiting-others">{others.join(' · ')}</small>
    </li>
  );
}

export function WaitingRoom({state}: {state: FederationState}) {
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
    return <span className="latest-route">{tr('federation_local', origin)}</span>;
  return (
    <span className="latest-route">
      {origin}{' '}
      <span role="img" aria-label={tr('federation_read_in')}>
        →
      </span>{' '}
      {centreName(state, step.reading)}
    </span>
  );
}

export function Latest({state}: {state: FederationState}) {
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
              {tr('federation_step_' + step.step)}
            </span>
          </li>
        ))}
      </ol>
    </Panel>
  );
}

export function Tables({state}: {state: FederationState}) {
  const centres = state.centres.map((centre) => ({...centre, ...centreStatus(state, centre)}));
  return (
    <>
      <Table
        caption={tr('federation_centres')}
        rows={centres}
        keyOf={(row) => row.site}
        columns={[
          {title: tr('federation_centre'), cell: (row) => row.name},
          {
            title: tr('federation_column_state'),
            cell: (row) => row.text + (row.isLeader ? ', ' + tr('federation_leader') : ''),
          },
          {title: tr('federation_column_link'), cell: (row) => row.link},
          {title: tr('federation_column_busy'), cell: (row) => row.readers.busy, isNumeric: true},
          {title: tr('federation_column_free'), cell: (row) => row.readers.free, isNumeric: true},
          {title: tr('federation_column_paused'), cell: (row) => row.readers.paused, isNumeric: true},
        ]}
      />
      {state.flows.length > 0 && (
        <Table
          caption={tr('federation_flows')}
          rows={state.flows}
          keyOf={(row) => `${row.origin}>${row.reading}`}
          columns={[
            {title: tr('federation_column_origin'), cell: (row) => centreName(state, row.origin)},
            {title: tr('federation_column_reading'), cell: (row) => centreName(state, row.reading)},
            {title: tr('federation_column_urgency'), cell: (row) => row.urgency?.toUpperCase()},
            {title: tr('federation_column_active'), cell: (row) => row.being_read, isNumeric: true},
            {
              title: tr('federation_column_signed', state.recent_minutes),
              cell: (row) => row.signed,
              isNumeric: true,
            },
          ]}
        />
      )}
    </>
  );
}
