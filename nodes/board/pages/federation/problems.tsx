// The list of problems. A page links to it as `#federation?alert=NAMES&subject=NAME`.

import {useEffect, useState} from 'react';

import {useAddress} from '../common/address';
import type {ListedProblem, ProblemList} from '../common/api_types';
import {tr} from '../common/labels';
import {call} from '../common/link';
import {usePolling, useTicks} from '../common/queries';
import {dayAndTime} from '../common/time';
import {Badge, Panel} from '../design/layout';
import {Phone} from '../duty/parts';

/** Two polls without a reply. */
const OUTDATED_MS = 12000;
const tones = {page: 'bad', ticket: 'warn', warning: 'neutral'} as const;

function Card({row, dutyHead, note}: {row: ListedProblem; dutyHead: string; note: string}) {
  return (
    <li className={'tone-' + tones[row.severity]} data-kind={row.kind}>
      <p>
        <Badge tone={tones[row.severity]}>{tr(`problems_${row.severity}`)}</Badge>{' '}
        {row.urgency?.toUpperCase()} <small>{note}</small>
      </p>
      <h3>
        {row.what}
        {row.until && ` (${dayAndTime(row.until)})`}
      </h3>
      <p>{row.step.split('`').map((part, i) => (i % 2 ? <code key={i}>{part}</code> : part))}</p>
      <p>{tr(`problems_call_${row.role}`, dutyHead && ` (${dutyHead})`)}</p>
      {row.phone && (
        <p>
          {row.subject} <Phone number={row.phone} />
        </p>
      )}
      <small className="soft">{tr('problems_runbook', row.runbook)}</small>
    </li>
  );
}

export function Problems() {
  const {alert = '', subject = ''} = useAddress().query;
  const [{list, askedAt}, setLast] = useState({list: null as ProblemList | null, askedAt: Date.now()});
  const ask = () => {
    const at = Date.now();
    call(`problems?${new URLSearchParams({alert})}`).then(
      (reply) => setLast({list: reply, askedAt: at}),
      () => {}, // the list becomes outdated
    );
  };
  useEffect(ask, [alert]);
  usePolling(ask);
  useTicks();
  const isOutdated = Date.now() - askedAt > OUTDATED_MS;
  const isPaged = (row: ListedProblem) => Number(!!subject && row.subject === subject);
  const rows = [...(list?.problems ?? [])].sort((a, b) => isPaged(b) - isPaged(a));
  const card = (row: ListedProblem, i: number, note: string) => (
    <Card key={i} row={row} dutyHead={list?.duty_head ?? ''} note={note} />
  );
  return (
    <Panel title={tr('problems_title')} region="problems">
      {isOutdated && <p className="banner">{tr('problems_outdated')}</p>}
      <ul className="problems">
        {list?.alerts.map((row, i) => card(row, i, tr('problems_from_page', subject)))}
        {rows.map((row, i) => card(row, i, row.since && tr('problems_since', dayAndTime(row.since))))}
      </ul>
      {!isOutdated && !rows.length && !list?.alerts.length && (
        <p className="soft">{tr(!list ? 'loading' : alert ? 'problems_none_paged' : 'problems_none')}</p>
      )}
    </Panel>
  );
}
