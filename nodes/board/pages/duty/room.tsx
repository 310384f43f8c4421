// The waiting room by urgency, and each centre with its service state and its readers.

import {addTexts, placeName, tr, trCount} from '../common/labels';
import {age, clock} from '../common/time';
import type {Json, Row} from '../common/types';
import {Button} from '../design/controls';
import {Side} from '../exam/facts';
import {countOf} from '../exam/lists';
import {openAsk, type Wanted} from './confirm_dialog';
import {classes, standing, type Desk, type Reader, type Shift} from './data';
import {openExam} from './exam_actions';
import {Phone} from './reader_dialogs';

addTexts({
  duty_room: ['Salle d’attente', 'Waiting room'],
  duty_class: ['Classe', 'Urgency'],
  duty_waiting: ['Attendent', 'Waiting'],
  duty_oldest: ['Plus ancien / cible', 'Oldest / target'],
  duty_of: ['/ {0} min', '/ {0} min'],
  duty_read: ['En lecture', 'Being read'],
  duty_word: ['État', 'State'],
  duty_ok: ['ok', 'ok'],
  duty_tight: ['tendu', 'near target'],
  duty_late: ['EN RETARD', 'OVERDUE'],
  duty_before: ['Avant lecture', 'Before reading'],
  duty_readers: ['Lecteurs', 'Readers'],
  duty_counts: [
    '{0} en lecture · {1} · absents : {2} · {3} au repos',
    '{0} reading · {1} · {2} away · {3} resting',
  ],
  duty_free: ['{0} libres', '{0} available'],
  duty_free_one: ['{0} libre', '{0} available'],
  duty_unlisted: ['inconnu', 'unknown'],
  duty_leaving: ['Fin de garde dans l’heure : {0}', 'Shift ends within the hour: {0}'],
  duty_nobody_there: ['Personne à un poste.', 'No reader is connected.'],
  duty_in_READING: ['lit', 'reading'],
  duty_in_PRELIMINARY: ['lit, préliminaire rendu', 'reading, preliminary report sent'],
  duty_in_OFFERED: ['on lui propose', 'has an offer'],
  duty_in_SUSPENDED: ['a mis de côté', 'has set aside'],
  duty_ends: ['garde jusqu’à {0}', 'until {0}'],
  duty_ends_soon: ['FIN DE GARDE dans {0}', 'SHIFT ENDS in {0}'],
  duty_tired: ['{0} h de travail', '{0} h of work'],
  duty_set_away: ['Noter absent', 'Mark as away'],
  duty_away_how: [
    '{0} ne reçoit plus rien, jusqu’à se dire libre.',
    '{0} gets no offers until they mark themselves available.',
  ],
  duty_centre: ['Régler le centre', 'Centre settings'],
  duty_centre_how: [
    'Postes fermés : moins de lecteurs y sont attendus. Dégradé : ses lecteurs sont choisis en dernier.',
    'Closed workstations: fewer readers are expected. Degraded: its readers are chosen last.',
  ],
  duty_closed_posts: ['Postes fermés (sur {0})', 'Closed workstations (of {0})'],
  duty_degraded: ['Fonctionnement', 'Operation'],
  duty_works_normal: ['normal', 'normal'],
  duty_works_degraded: ['dégradé', 'degraded'],
  duty_closed: ['{0} postes fermés', '{0} workstations closed'],
  duty_closed_one: ['{0} poste fermé', '{0} workstation closed'],
  duty_relayed: ['relayé par {0}', 'relayed through {0}'],
  duty_sheet: ['Tous les examens ouverts', 'All open exams'],
});

const wordClass = {ok: 'good', tight: 'warn', unlisted: 'warn', late: 'bad'};
const readingStates = new Set(['READING', 'PRELIMINARY', 'OFFERED', 'SUSPENDED']);
const soon = 3600000;
const longWork = 480; // minutes, from when on readers err more

export function Room({desk, onSheet}: {desk: Desk; onSheet: () => void}) {
  const before = ['REQUESTED', 'IN_REGULATION', 'NEEDS_INFO', 'PROTOCOLLED', 'ACQUIRING', 'HELD']
    .map((state) => [state, countOf(desk.room, {states: [state]})])
    .filter(([, count]) => count);
  return (
    <section className="panel" aria-labelledby="duty-room">
      <h2 id="duty-room" tabIndex={-1}>
        {tr('duty_room')}
      </h2>
      <table className="duty-room">
        <thead>
          <tr>
            {['class', 'waiting', 'oldest', 'word', 'read'].map((one) => (
              <th key={one} scope="col">
                {tr('duty_' + one)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {classes.map((one) => (
            <ClassRow key={one} desk={desk} urgency={one} />
          ))}
        </tbody>
      </table>
      {before.length > 0 && (
        <p className="soft">
          {tr('duty_before')}
          {' · '}
          {before.map(([state, count]) => `${tr('state_' + state)} ${count}`).join(' · ')}
        </p>
      )}
      <div className="actions">
        <Button label={`${tr('duty_sheet')} ${countOf(desk.room, {})}`} hint="l" onClick={onSheet} />
      </div>
    </section>
  );
}

function ClassRow({desk, urgency}: {desk: Desk; urgency: string}) {
  const now = standing(desk, urgency);
  const word = now.word as keyof typeof wordClass;
  return (
    <tr>
      <th scope="row">
        <b className={'urgency ' + urgency}>{urgency.toUpperCase()}</b> {tr('urgency_' + urgency)}
      </th>
      <td className="number">
        <b>{String(now.waiting)}</b>
      </td>
      <td>
        <span className="number">{now.waiting ? (now.isPartial ? '≥ ' : '') + age(now.oldest) : '–'}</span>{' '}
        {now.wanted > 0 && <span className="soft number">{tr('duty_of', now.wanted / 60000)}</span>}
      </td>
      <td className={wordClass[word]}>{tr('duty_' + word)}</td>
      <td className="number">{String(now.read)}</td>
    </tr>
  );
}

// Who reads.

export function Readers({desk}: {desk: Desk}) {
  const is = (states: string[]) => desk.readers.filter((one) => states.includes(one.state)).length;
  const counts = [
    is(Array.from(readingStates)),
    trCount('duty_free', is(['free'])),
    is(['away']),
    is(['rest']),
  ];
  const leaving = desk.roster.shifts.filter(
    (one: Shift) => one.state === 'present' && Date.parse(one.until) - desk.now < soon,
  ).length;
  const sites = ((desk.status && desk.status.sites) || []) as Json[];
  return (
    <section className="panel" aria-labelledby="duty-readers">
      <h2 id="duty-readers" tabIndex={-1}>{`${tr('duty_readers')} ${desk.readers.length}`}</h2>
      <p className="soft">{tr('duty_counts', ...counts)}</p>
      {leaving > 0 && <p className="warn">{tr('duty_leaving', leaving)}</p>}
      {sites.map((site) => (
        <Centre key={site.id} desk={desk} site={site} />
      ))}
    </section>
  );
}

function Centre({desk, site}: {desk: Desk; site: Json}) {
  const order = ['free', 'rest', 'away', 'off'];
  const own = desk.readers
    .filter((one) => one.site === site.site)
    .sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state) || a.reader.localeCompare(b.reader));
  const known = desk.directory && desk.directory.sites.find((one) => one.id === site.id);
  const may = desk.heads || (desk.link.role === 'site_lead' && site.site === desk.me.site);
  return (
    <section className="duty-centre" aria-label={placeName(site.site)}>
      <div className="duty-head">
        <h3>{placeName(site.site)}</h3>
        {!site.in_service && (
          <b className="bad">{`${tr('link_down')} · ${tr('service_' + site.service_problem)}`}</b>
        )}
        {site.in_service && site.via && (
          <span className="warn">{tr('duty_relayed', placeName(site.via))}</span>
        )}
        {site.closed_posts > 0 && <span className="warn">{trCount('duty_closed', site.closed_posts)}</span>}
        {site.degraded && <span className="warn">{tr('duty_works_degraded')}</span>}
        {known && known.phone && <Phone number={known.phone} />}
        {may && <Button label={tr('duty_centre')} onClick={() => openCentre(desk, site)} />}
      </div>
      {own.length === 0 && <p className="soft">{tr('duty_nobody_there')}</p>}
      <ul className="duty-list">
        {own.map((one) => (
          <ReaderRow key={one.reader} desk={desk} one={one} may={may} />
        ))}
      </ul>
    </section>
  );
}

function ReaderRow({desk, one, may}: {desk: Desk; one: Reader; may: boolean}) {
  const row = desk.rows.find((exam) => exam.exam === one.exam);
  const isReading = readingStates.has(one.state);
  const word = tr(isReading ? 'duty_in_' + one.state : 'mode_' + one.state);
  return (
    <li>
      <b className="duty-name">{one.reader}</b>
      <span className={one.state === 'free' ? 'good' : 'soft'}>{word}</span>
      {row && <Reading desk={desk} row={row} isOffered={one.state === 'OFFERED'} />}
      <ShiftEnd desk={desk} one={one} />
      {one.units >= longWork && <span className="warn">{tr('duty_tired', Math.floor(one.units / 60))}</span>}
      {may && (one.state === 'free' || one.state === 'rest') && (
        <Button label={tr('duty_set_away')} onClick={() => openAway(desk, one)} />
      )}
    </li>
  );
}

function Reading({desk, row, isOffered}: {desk: Desk; row: Row; isOffered: boolean}) {
  const since = desk.since.get(row.exam);
  return (
    <>
      <b className={'urgency ' + row.urgency} title={tr('urgency_' + row.urgency)}>
        {row.urgency.toUpperCase()}
      </b>
      <Button label={row.exam} title={tr('duty_see')} onClick={() => openExam(desk, row.exam)} />
      <Side exam={row} />
      {since && !isOffered && <span className="number">{age(desk.now - since)}</span>}
    </>
  );
}

/** Who leaves soon is not given a long exam. */
function ShiftEnd({desk, one}: {desk: Desk; one: Reader}) {
  const shift = desk.roster.shifts.find(
    (other: Shift) => other.reader === one.reader && other.state === 'present',
  ) as Shift | undefined;
  if (!shift) return null;
  const left = Date.parse(shift.until) - desk.now;
  return left < soon ? (
    <span className="warn">{tr('duty_ends_soon', age(left))}</span>
  ) : (
    <span className="soft">{tr('duty_ends', clock(shift.until))}</span>
  );
}

function openAway(desk: Desk, one: Reader) {
  openAsk(desk, (now) => ({
    title: `${tr('duty_set_away')} · ${one.reader}`,
    text: tr('duty_away_how', one.reader),
    fields: [{key: 'reason', label: tr('reason')}],
    confirm: tr('duty_set_away'),
    run: (values) => now.send('set_away', {reader: one.reader, reason: values.reason}),
    done: () => `${tr('duty_set_away')} : ${one.reader}`,
  }));
}

function openCentre(desk: Desk, site: Json) {
  const known = desk.directory && desk.directory.sites.find((one) => one.id === site.id);
  const posts = known ? (known as Json).posts : '?';
  const fields: Wanted[] = [
    {
      key: 'closed_posts',
      label: tr('duty_closed_posts', posts),
      type: 'number',
      value: String(site.closed_posts),
    },
    {
      key: 'works',
      label: tr('duty_degraded'),
      value: site.degraded ? 'degraded' : 'normal',
      options: [
        ['normal', tr('duty_works_normal')],
        ['degraded', tr('duty_works_degraded')],
      ],
    },
    {key: 'reason', label: tr('reason')},
  ];
  openAsk(desk, (now) => ({
    title: `${tr('duty_centre')} · ${placeName(site.site)}`,
    text: tr('duty_centre_how'),
    fields,
    confirm: tr('duty_centre'),
    run: (values) =>
      now.send('set_site', {
        site: site.site,
        closed_posts: Number(values.closed_posts),
        degraded: values.works === 'degraded',
        reason: values.reason,
      }),
    done: () => `${tr('duty_centre')} : ${placeName(site.site)}`,
  }));
}

/** How the vital ones stand: the first thing to be seen. */
export function vitals(desk: Desk) {
  const count = (states: string[] | undefined) => countOf(desk.room, {urgency: 'p0', states});
  const listed = desk.rows.filter((row) => row.urgency === 'p0' && row.state === 'READY');
  const oldest = Math.min(...listed.map((row) => Date.parse(row.ready_at)));
  const waiting = count(['READY']),
    offered = count(['OFFERED']);
  return {
    waiting,
    oldest: listed.length ? Math.max(0, desk.now - oldest) : -1,
    offered,
    others: count(undefined) - waiting - offered,
  };
}
