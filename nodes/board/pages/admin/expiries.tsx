// Everything that ends soon or has ended. An administrator extends many rows at once.

import {useState} from 'react';

import {FormDialog, type Option} from '../actions/form_dialog';
import type {Expiry} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import {call} from '../common/link';
import {usePolling, useReply} from '../common/queries';
import {clock, dateText, timestampOf} from '../common/time';
import {Button, Check, Field} from '../design/controls';
import {Badge, Empty, Line, Panel} from '../design/layout';
import type {Column} from '../design/table';
import {Filters, Pending, Rows, useStep, type TabProps} from './parts';
import {dayOf, matches} from './rules';

const texts = addTexts({
  admin_tab_expiries: ['Échéances', 'Expiries'],
  admin_only_expiries: ['Réservé aux responsables du service', 'For those who run the service'],
  admin_how_expiries: [
    'Votre écran vous prévient de vos échéances.',
    'Your screen warns you of your own expiries.',
  ],
  expiry_title: ['Expiré, ou expire sous 60 jours', 'Ended, or ending within 60 days'],
  expiry_none: ['Aucune échéance', 'Nothing ends'],
  expiry_of: ['Concerne', 'Of'],
  expiry_filter: ['Filtrer par nom', 'Filter by name'],
  expiry_end: ['Échéance (heure locale)', 'End (local time)'],
  expiry_ended: ['expiré', 'ended'],
  expiry_alerts: ['nécessaire au service', 'the service needs it'],
  expiry_all: ['Tous', 'All'],
  expiry_account: ['Compte', 'Account'],
  expiry_key: ['Clé', 'Key'],
  expiry_token: ['Jeton d’un programme', 'Program’s token'],
  expiry_qualification: ['Qualification de régulateur', 'Regulator qualification'],
  expiry_privilege: ['Habilitation', 'Privilege'],
  expiry_agreement: ['Convention', 'Agreement'],
  expiry_certificate: ['Certificat', 'Certificate'],
  expiry_calendar: ['Calendrier', 'Calendar'],
  expiry_roster: ['Tableau de garde', 'Roster'],
  expiry_select: ['Cocher les non expirés', 'Select all that have not ended'],
  expiry_clear: ['Tout décocher', 'Clear the selection'],
  expiry_extend: ['Prolonger ({0})', 'Extend ({0})'],
  expiry_count: ['{0}, jusqu’au {1}', '{0}, until {1}'],
  expiry_check: [
    'Ne prolongez que les personnes encore en poste, et les formations et conventions renouvelées.',
    'Extend only people who still work here, and training and agreements that were renewed.',
  ],
  expiry_done: ['Échéances prolongées : {0}.', 'Expiries extended: {0}.'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const dateAndTime = (at: string) => at && `${dateText(at)} ${clock(at)}`;
const kindsOf = (rows: Expiry[]) => [...new Set(rows.map((row) => row.kind))];

interface ExtendProps {
  rows: Expiry[];
  now: number;
  onClose: () => void;
  onDone: (text: string) => void;
}

/** Keys end at noon. The other kinds have only a date, which means midnight UTC. */
function ExtendDialog({rows, now, onClose, onDone}: ExtendProps) {
  const [day, setDay] = useState(dayOf(now, 365));
  const until = day > dayOf(now) ? timestampOf(day, 12) : '';
  const extend = () =>
    call('expiries/extend', {ids: rows.map((row) => row.id), until}).then(() =>
      onDone(tr('expiry_done', rows.length)),
    );
  const summary = (kind: Expiry['kind']) => {
    const own = rows.filter((row) => row.kind === kind);
    const end = own[0].id.startsWith('key:') ? until : until.slice(0, 10) + 'T00:00Z';
    return (
      <Line key={kind} label={tr(`expiry_${kind}`)}>
        {tr('expiry_count', own.length, dateAndTime(end))}
      </Line>
    );
  };
  return (
    <FormDialog
      title={tr('expiry_extend', rows.length)}
      onClose={onClose}
      confirm={tr('save')}
      isBlocked={!until}
      onConfirm={extend}>
      <p className="callout">{tr('expiry_check')}</p>
      <Field label={tr('admin_until')} type="date" value={day} onChange={setDay} />
      {until ? <dl>{kindsOf(rows).map(summary)}</dl> : <p>{tr('admin_until_past')}</p>}
    </FormDialog>
  );
}

export function ExpiriesTab({me, link, address}: TabProps) {
  const [list, again, refused] = useReply(link, 'expiries', (event) => event.kind === 'DirectoryApplied');
  const [ticked, setTicked] = useState<string[]>([]);
  const {step, open, outcome, ...ending} = useStep<Expiry[]>(() => {
    setTicked([]);
    again();
  });
  usePolling(again, 60_000);
  if (!list) return <Pending refused={refused} />;
  const {q = '', kind = ''} = address.query;
  const mayExtend = me.roles.includes('administrator');
  const hasEnded = (row: Expiry) => !!row.until && row.until <= list.now;
  const rank = (row: Expiry) => (row.alerts ? Number(row.kind !== 'token') : 2 + Number(hasEnded(row)));
  const rows = list.expiries
    .filter((row) => (!kind || row.kind === kind) && matches(q, [row.subject]))
    .sort((a, b) => rank(a) - rank(b));
  const chosen = rows.filter((row) => ticked.includes(row.id));
  const current = rows.filter((row) => row.id && !hasEnded(row)).map((row) => row.id);
  const tick = (id: string, isOn: boolean) =>
    setTicked(isOn ? [...ticked, id] : ticked.filter((one) => one !== id));
  const columns: Column<Expiry>[] = [
    {
      title: tr('expiry_of'),
      cell: ({id, subject}) =>
        mayExtend && id ? (
          <Check label={subject} isOn={ticked.includes(id)} onChange={(isOn) => tick(id, isOn)} />
        ) : (
          subject
        ),
    },
    {title: tr('admin_type'), cell: (row) => tr(`expiry_${row.kind}`) + (row.detail && ` (${row.detail})`)},
    {title: tr('expiry_end'), cell: (row) => dateAndTime(row.until)},
    {
      title: tr('admin_state'),
      cell: (row) => (
        <>
          {hasEnded(row) && <Badge tone={row.alerts ? 'bad' : 'neutral'}>{tr('expiry_ended')}</Badge>}{' '}
          {row.alerts && <Badge tone="warn">{tr('expiry_alerts')}</Badge>}
        </>
      ),
    },
  ];
  const options = [...new Set(['', ...kindsOf(list.expiries), kind])].map((one): Option => [
    one,
    tr(`expiry_${one || 'all'}`),
  ]);
  const actions = chosen.length ? (
    <>
      <Button label={tr('expiry_clear')} isSmall onClick={() => setTicked([])} />
      <Button label={tr('expiry_extend', chosen.length)} kind="main" isSmall onClick={() => open(chosen)} />
    </>
  ) : (
    current.length > 0 && <Button label={tr('expiry_select')} isSmall onClick={() => setTicked(current)} />
  );
  return (
    <>
      {outcome}
      <Panel
        title={tr('expiry_title')}
        count={rows.length}
        isFlush
        region="expiries"
        actions={mayExtend && actions}>
        <Filters
          address={address}
          label={tr('expiry_filter')}
          choice={{name: 'kind', label: tr('admin_type'), options}}
        />
        {list.expiries.length === 0 ? (
          <Empty icon="clock" title={tr('expiry_none')} />
        ) : (
          <Rows
            caption={tr('admin_tab_expiries')}
            columns={columns}
            rows={rows}
            keyOf={(row) => row.id || String(rows.indexOf(row))}
          />
        )}
      </Panel>
      {step && <ExtendDialog rows={step} now={Date.parse(list.now)} {...ending} />}
    </>
  );
}
