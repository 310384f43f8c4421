// The waiting room: each urgency against its target, and the most urgent open exams.

import {examHref} from '../common/address';
import type {Urgency as UrgencyName} from '../common/api_types';
import {addTexts, placeName, tr} from '../common/labels';
import {urgencies} from '../common/states';
import {durationText} from '../common/time';
import type {Row} from '../common/types';
import {Button} from '../design/controls';
import {Badge, Panel, type Tone} from '../design/layout';
import {numeric, Table, type Column} from '../design/table';
import {Urgency} from '../exam/context';
import {Side} from '../exam/facts';
import {countOf} from '../exam/lists';
import {examName} from '../exam/wording';
import {stateText, stateTone} from '../search/cells';
import {searchHref} from '../search/filters';
import {UrgencyCode} from '../worklist/columns';
import {openSheet} from './handover_sheet';
import {ExamLink} from './parts';
import {hasTask, isUndecided, standingOf, waitingSince, type Standing} from './situation';
import type {DutyView, ViewProps} from './view';

const texts = addTexts({
  duty_room: ['Salle d’attente', 'Waiting room'],
  duty_waiting: ['à lire', 'to be read'],
  duty_oldest: ['Attente {0}', 'Longest wait {0}'],
  duty_target: ['cible {0}', 'target {0}'],
  duty_others: ['{0} en lecture · {1} en amont', '{0} being read · {1} not ready'],
  duty_ok: ['dans les temps', 'on target'],
  duty_requested: ['à réguler', 'to regulate'],
  duty_regulation: ['non régulé', 'not regulated'],
  duty_unregulated: ['En attente d’un régulateur : {0}', 'Waiting for a regulator: {0}'],
  duty_tight: ['tendu', 'near target'],
  duty_late: ['EN RETARD', 'OVERDUE'],
  duty_unlisted: ['inconnu', 'unknown'],
  duty_open_exams: ['Examens ouverts', 'Open exams'],
  duty_open_shown: ['Les {0} plus urgents sont affichés.', 'The {0} most urgent ones are shown.'],
  duty_sheet: ['Tous les examens ouverts', 'All open exams'],
  duty_column_wait: ['Depuis', 'For'],
  duty_withdrawn: ['à relire', 'to be read again'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const verdictTones: Record<Standing['verdict'], Tone> = {
  ok: 'good',
  requested: 'neutral',
  regulation: 'warn',
  tight: 'warn',
  unlisted: 'warn',
  late: 'bad',
};
const openExamsShown = 20;

export function UrgencyTiles({view}: ViewProps) {
  return (
    <ul className="duty-room" aria-label={tr('duty_room')}>
      {urgencies.map((urgency) => (
        <li key={urgency} data-urgency={urgency}>
          <UrgencyTile urgency={urgency} standing={standingOf(view, urgency)} />
        </li>
      ))}
    </ul>
  );
}

function UrgencyTile({urgency, standing}: {urgency: UrgencyName; standing: Standing}) {
  const {waiting, beingRead, upstream, oldestMs, targetMs, isPartial, verdict} = standing;
  const tone = verdictTones[verdict];
  const wait = [
    waiting > 0 && tr('duty_oldest', (isPartial ? '≥ ' : '') + durationText(oldestMs)),
    targetMs > 0 && tr('duty_target', durationText(targetMs)),
  ];
  return (
    <a className={'duty-tile tone-' + tone} href={searchHref({urgency, state: 'open'})}>
      <span className="duty-tile-head row">
        <Urgency value={urgency} />
        <span className="duty-verdict">{tr(`duty_${verdict}`)}</span>
      </span>
      <span>
        <b className="duty-figure">{waiting}</b> {tr('duty_waiting')}
      </span>
      <small className="duty-tile-others">{tr('duty_others', beingRead, upstream)}</small>
      <span className="duty-meter">
        <span style={{width: `${targetMs ? Math.min(100, (100 * oldestMs) / targetMs) : 0}%`}} />
      </span>
      <small className="duty-tile-wait">{wait.filter(Boolean).join(' · ')}</small>
    </a>
  );
}

function stateCell(row: Row) {
  if (hasTask(row, 'new_report')) return <Badge tone="bad">{tr('duty_withdrawn')}</Badge>;
  return <Badge tone={stateTone(row.state)}>{stateText(row.state)}</Badge>;
}

function columnsOf({now, exams}: DutyView): Column<Row>[] {
  const isLate = ({exam}: Row) => exams.find((one) => one.exam === exam)?.waits?.some((one) => one.alert);
  return [
    {title: tr('search_column_urgency'), cell: (row) => <UrgencyCode value={row.urgency} />},
    {title: tr('number'), cell: (row) => <ExamLink exam={row.exam} />, from: 'tablet'},
    {
      title: tr('search_column_procedure'),
      cell: (row) => (
        <>
          {examName(row)} <Side exam={row} />{' '}
          {row.flags.includes('vital_procedure') && <Badge tone="bad">{tr('flag_vital_procedure')}</Badge>}
          {isUndecided(row) && row.flags.includes('urgency_lowered') && (
            <Badge tone="bad">{tr('flag_urgency_lowered')}</Badge>
          )}
        </>
      ),
    },
    {title: tr('search_column_hospital'), cell: (row) => placeName(row.establishment), from: 'tablet'},
    {title: tr('search_column_state'), cell: stateCell},
    numeric(tr('duty_column_wait'), (row) => (
      <span className={isLate(row) ? 'bad' : undefined}>{durationText(now - waitingSince(row))}</span>
    )),
  ];
}

export function OpenExamsPanel({view}: ViewProps) {
  const total = countOf(view.room, {});
  const rows = view.room.rows.slice(0, openExamsShown);
  const all = (
    <Button label={`${tr('duty_sheet')} ${total}`} hint="l" isSmall onClick={() => openSheet(view)} />
  );
  return (
    <Panel title={tr('duty_open_exams')} isFlush region="open-exams" actions={total > 0 && all}>
      {total === 0 && <p className="duty-calm">{tr('duty_open_none')}</p>}
      {total > 0 && (
        <Table
          caption={tr('duty_room')}
          columns={columnsOf(view)}
          rows={rows}
          keyOf={(row) => row.exam}
          hrefOf={(row) => examHref(row.exam)}
        />
      )}
      {total > rows.length && <p className="duty-calm">{tr('duty_open_shown', rows.length)}</p>}
    </Panel>
  );
}
