// Each centre with its service state and its readers.

import {reasonField} from '../actions/form_dialog';
import type {CentreStatus, ReaderRow} from '../common/api_types';
import {addTexts, placeName, tr, trCount} from '../common/labels';
import {isOneOf} from '../common/states';
import {clock, durationText} from '../common/time';
import {Button} from '../design/controls';
import {Badge, Panel} from '../design/layout';
import {Side} from '../exam/facts';
import {UrgencyCode} from '../worklist/columns';
import {ExamLink, Phone} from './parts';
import {byAvailability, hasExam, leavesSoon, presentShift} from './readers';
import {centreOf, mayManage} from './situation';
import {openAsk, type DutyView, type ViewProps} from './view';

const texts = addTexts({
  duty_readers: ['Lecteurs', 'Readers'],
  duty_counts: ['{0} en lecture · {1} · {2} · {3} au repos', '{0} reading · {1} · {2} · {3} resting'],
  duty_away: ['{0} absents', '{0} away'],
  duty_away_one: ['{0} absent', '{0} away'],
  duty_free: ['{0} libres', '{0} available'],
  duty_free_one: ['{0} libre', '{0} available'],
  duty_leaving: ['Fin de garde dans l’heure : {0}', 'Shift ends within the hour: {0}'],
  duty_nobody_there: ['Aucun lecteur connecté.', 'No reader is connected.'],
  duty_in_READING: ['en lecture', 'reading'],
  duty_in_PRELIMINARY: ['préliminaire rendu', 'preliminary report sent'],
  duty_in_OFFERED: ['examen proposé', 'has an offer'],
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
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** Minutes of work after which readers make more errors. */
const longWorkMinutes = 480;

export function Centres({view, hasReaders}: ViewProps & {hasReaders: boolean}) {
  const {readers, roster, now} = view;
  const count = (state: string) => readers.filter((one) => one.state === state).length;
  const counts = [
    readers.filter(hasExam).length,
    trCount('duty_free', count('free')),
    trCount('duty_away', count('away')),
    count('rest'),
  ];
  const leaving = roster.shifts.filter((one) => one.state === 'present' && leavesSoon(one, now)).length;
  return (
    <Panel title={tr('duty_readers')} count={hasReaders ? readers.length : undefined} region="readers">
      {readers.length > 0 && <p className="duty-summary soft">{tr('duty_counts', ...counts)}</p>}
      {leaving > 0 && <p className="duty-summary warn">{tr('duty_leaving', leaving)}</p>}
      {view.sites.map((site) => (
        <Centre key={site.id} view={view} site={site} hasReaders={hasReaders} />
      ))}
    </Panel>
  );
}

function Centre({view, site, hasReaders}: ViewProps & {site: CentreStatus; hasReaders: boolean}) {
  const own = view.readers.filter((one) => one.site === site.site).sort(byAvailability);
  const tone = !site.in_service ? 'bad' : view.isLive ? 'good' : 'neutral';
  return (
    <section className="duty-centre" aria-label={placeName(site.site)}>
      <div className="duty-line">
        <h3 className={'duty-dot tone-' + tone}>{placeName(site.site)}</h3>
        {!site.in_service && (
          <b className="bad">{`${tr('link_down')} · ${tr(`service_${site.service_problem}`)}`}</b>
        )}
        {site.in_service && site.via && <Badge tone="warn">{tr('duty_relayed', placeName(site.via))}</Badge>}
        {site.closed_posts > 0 && <Badge tone="warn">{trCount('duty_closed', site.closed_posts)}</Badge>}
        {site.degraded && <Badge tone="warn">{tr('duty_works_degraded')}</Badge>}
        <span className="page-actions">
          <Phone number={centreOf(view, site.site)?.phone} />
          {mayManage(view, site.site) && (
            <Button
              label={tr('duty_centre')}
              icon="settings"
              kind="quiet"
              isIconOnly
              isSmall
              onClick={() => openCentre(view, site)}
            />
          )}
        </span>
      </div>
      {hasReaders && own.length === 0 && <p className="duty-summary soft">{tr('duty_nobody_there')}</p>}
      <ul className="duty-list">
        {own.map((reader) => (
          <ReaderLine key={reader.reader} view={view} reader={reader} />
        ))}
      </ul>
    </section>
  );
}

function ReaderLine({view, reader}: ViewProps & {reader: ReaderRow}) {
  const row = view.room.rows.find(({exam}) => exam === reader.exam);
  const since = !isOneOf(reader.state, ['OFFERED']) && view.readingSince.get(reader.exam);
  const shift = presentShift(view, reader);
  const maySetAway = mayManage(view, reader.site) && ['free', 'rest'].includes(reader.state);
  return (
    <li className="row">
      <span className="duty-name">{reader.reader}</span>
      {maySetAway && (
        <Button label={tr('duty_set_away')} kind="quiet" isSmall onClick={() => openAway(view, reader)} />
      )}
      <Badge tone={hasExam(reader) ? 'info' : reader.state === 'free' && view.isLive ? 'good' : 'neutral'}>
        {tr(hasExam(reader) ? `duty_in_${reader.state}` : `mode_${reader.state}`)}
      </Badge>
      <span className="duty-details row">
        {row && (
          <>
            <UrgencyCode value={row.urgency} />
            <ExamLink exam={row.exam} />
            <Side exam={row} />
            {since && <span className="number">{tr('lasting', durationText(view.now - since))}</span>}
          </>
        )}
        {shift &&
          (leavesSoon(shift, view.now) ? (
            <span className="warn">
              {tr('duty_ends_soon', durationText(Date.parse(shift.until) - view.now))}
            </span>
          ) : (
            <span>{tr('duty_ends', clock(shift.until))}</span>
          ))}
        {reader.units >= longWorkMinutes && (
          <span className="warn">{tr('duty_tired', Math.floor(reader.units / 60))}</span>
        )}
      </span>
    </li>
  );
}

function openAway(view: DutyView, {reader}: ReaderRow) {
  openAsk(view, (now) => ({
    title: `${tr('duty_set_away')} · ${reader}`,
    text: tr('duty_away_how', reader),
    fields: [reasonField()],
    confirm: tr('duty_set_away'),
    run: ({reason}) => now.send('set_away', {reader, reason}),
    done: () => `${tr('duty_set_away')} : ${reader}`,
  }));
}

function openCentre(view: DutyView, {site, closed_posts, degraded}: CentreStatus) {
  openAsk(view, (now) => ({
    title: `${tr('duty_centre')} · ${placeName(site)}`,
    text: tr('duty_centre_how'),
    fields: [
      {
        key: 'closed',
        label: tr('duty_closed_posts', centreOf(now, site)?.posts ?? '?'),
        type: 'number',
        value: String(closed_posts),
      },
      {
        key: 'works',
        label: tr('duty_degraded'),
        value: degraded ? 'degraded' : 'normal',
        options: ['normal', 'degraded'].map((one) => [one, tr(`duty_works_${one}`)]),
      },
      reasonField(),
    ],
    confirm: tr('duty_centre'),
    run: ({closed, works, reason}) =>
      now.send('set_site', {site, closed_posts: Number(closed), degraded: works === 'degraded', reason}),
    done: () => `${tr('duty_centre')} : ${placeName(site)}`,
  }));
}
