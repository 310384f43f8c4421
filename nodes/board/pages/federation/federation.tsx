// The federation view: the centres, the waiting room, and who reads whose exams.

import './federation.css';

import type {ReactNode} from 'react';

import {href} from '../common/address';
import {tr, trCount} from '../common/labels';
import type {FederationState} from '../common/api_types';
import {Icon} from '../design/icons';
import {PageHeader, Panel} from '../design/layout';
import {Diagram} from './diagram';
import {useFeed} from './feed';
import {Latest, Tables, WaitingRoom} from './panels';
import {readerCount, warningOf} from './status';

function summaryOf(state: FederationState) {
  if (!state.in_service) return '';
  const working = state.centres.filter((centre) => centre.in_service).length;
  const readers = state.centres.reduce((sum, centre) => sum + readerCount(centre), 0);
  return `${trCount('federation_summary', working, state.centres.length)} · ${trCount('federation_readers', readers)}`;
}

export function FederationView({isWall, actions}: {isWall: boolean; actions: ReactNode}) {
  const feed = useFeed();
  const {state} = feed;
  const warning = warningOf(feed);
  const isOutdated = !!warning?.isOutdated;
  return (
    <div className={isOutdated ? 'federation outdated' : 'federation'} data-region="federation">
      <PageHeader title={tr('federation_title')} detail={state && summaryOf(state)}>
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

/** The wall screen opens in a tab of its own, so that this tab's session and alarms go on. */
export function Federation() {
  const wall = (
    <a className="button" href={href('federation', '', {wall: '1'})} target="_blank" rel="noopener">
      <Icon name="screen" />
      {tr('federation_wall')}
    </a>
  );
  return <FederationView isWall={false} actions={wall} />;
}
