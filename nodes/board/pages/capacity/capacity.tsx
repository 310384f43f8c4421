// The staffing page: the readers needed, the understaffed nights, and what a change would do to them.

import {useEffect, useState} from 'react';

import type {Option} from '../actions/form_dialog';
import {href, navigate, type Query} from '../common/address';
import type {
  CapacityHistory,
  CapacityHour,
  CapacityNight,
  CapacityPlan,
  CapacityStudy,
} from '../common/api_types';
import {modalityText, placeOptions, tr, trCount, type LabelKey} from '../common/labels';
import type {Link} from '../common/link';
import {useDirectory, useReply} from '../common/queries';
import type {SectionProps} from '../common/screen';
import {durationText} from '../common/time';
import {Field} from '../design/controls';
import {Badge, Empty, EmptyPanel, PageHeader, Panel, Refusal, Stat, Tabs} from '../design/layout';
import {numeric, Table, type Column} from '../design/table';
import {
  countNights,
  hourColumn,
  hourText,
  neededRange,
  nightColumn,
  nightText,
  numberText,
  scenarioOf,
  VERDICT_TONES,
  weekdayText,
} from './figures';
import {Estimate, RangeChart} from './range_chart';

interface PlanProps {
  plan: CapacityPlan;
  tolerance: number;
}

function hourTableColumns(): Column<CapacityHour>[] {
  return [
    {title: tr('capacity_hour'), cell: (row) => hourText(row.hour)},
    numeric(tr('capacity_arrivals'), (row) => numberText(row.arrivals, 1)),
    numeric(tr('capacity_needed'), (row) => <Estimate range={neededRange(row)} />),
    numeric(tr('capacity_staffed'), (row) => (row.staffed === null ? '–' : numberText(row.staffed, 1))),
    ...[0, 1, 2, 3].map((i) =>
      numeric<CapacityHour>(tr('capacity_only', 'P' + i), (row) => row.by_urgency[i] ?? '–', 'tablet'),
    ),
  ];
}

function HoursPanel({plan, tolerance}: PlanProps) {
  const [weekday, setWeekday] = useState(new Date(plan.from).getUTCDay() || 7);
  const title = tr('capacity_hours');
  const hours = plan.hours.filter((hour) => hour.weekday === weekday);
  const missed = plan.missed_hours.map(
    (one) =>
      `${hourText(one.hour)} (${one.urgency.toUpperCase()}, ${Math.round(one.delayed_percent)}\u00a0%)`,
  );
  const tabs = [1, 2, 3, 4, 5, 6, 7].map((day) => ({
    label: weekdayText(day),
    isCurrent: day === weekday,
    onSelect: () => setWeekday(day),
  }));
  return (
    <Panel title={title} region="capacity-hours">
      <Tabs label={tr('capacity_weekday')} tabs={tabs} />
      <RangeChart
        label={title}
        columns={hours.map(hourColumn)}
        tones={[
          ['info', tr('capacity_needed')],
          ['warn', tr('capacity_lacking')],
        ]}
        markLabel={tr('capacity_staffed')}
        greatest={Math.max(...plan.hours.map((hour) => Math.max(hour.high, hour.staffed ?? 0)))}
      />
      <p className="capacity-note">{tr('capacity_hours_note', tolerance)}</p>
      {missed.length > 0 && <p className="capacity-note">{tr('capacity_missed', missed.join(', '))}</p>}
      <details>
        <summary className="soft">{tr('show_table')}</summary>
        <Table caption={title} rows={hours} keyOf={(row) => String(row.hour)} columns={hourTableColumns()} />
      </details>
    </Panel>
  );
}

function nightTableColumns(): Column<CapacityNight>[] {
  return [
    {title: tr('capacity_night'), cell: (row) => nightText(row.date)},
    {
      title: tr('capacity_verdict'),
      cell: (row) => <Badge tone={VERDICT_TONES[row.verdict]}>{tr(`capacity_verdict_${row.verdict}`)}</Badge>,
    },
    numeric(
      tr('capacity_readers'),
      (row) => [...new Set([row.readers_min, row.readers_max])].join('–'),
      'tablet',
    ),
    numeric(tr('capacity_missing'), (row) => numberText(row.missing_reader_hours)),
    numeric(
      tr('capacity_most_at'),
      (row) => (row.shortest_hour === null ? '–' : hourText(row.shortest_hour)),
      'tablet',
    ),
    numeric(
      tr('capacity_delayed') + ', %',
      (row) =>
        !row.worst_urgency ? (
          '–'
        ) : (
          <>
            {row.worst_urgency.toUpperCase()} · <Estimate range={row.worst_delayed_percent} />
          </>
        ),
      'tablet',
    ),
  ];
}

function NightsPanel({plan, tolerance}: PlanProps) {
  const title = tr('capacity_nights');
  const doubtful = plan.nights.filter(({verdict}) => verdict === 'borderline' || verdict === 'understaffed');
  const verdicts: CapacityNight['verdict'][] =
    plan.staffing === 'roster' ? ['sufficient', 'borderline', 'understaffed'] : ['no_roster'];
  return (
    <Panel title={title} region="capacity-nights">
      <RangeChart
        label={title}
        columns={plan.nights.map((night) => nightColumn(night, tolerance))}
        tones={verdicts.map((name) => [VERDICT_TONES[name], tr(`capacity_verdict_${name}`)])}
        markLabel={tr('capacity_tolerance')}
      />
      <p className="capacity-note">{tr('capacity_nights_note')}</p>
      {doubtful.length > 0 && (
        <Table caption={title} rows={doubtful} keyOf={(row) => row.date} columns={nightTableColumns()} />
      )}
    </Panel>
  );
}

function ServicePanel({plan}: {plan: CapacityPlan}) {
  const title = tr('capacity_service');
  return (
    <Panel title={title} region="capacity-service" isFlush>
      <Table<CapacityPlan['urgencies'][number]>
        caption={title}
        rows={plan.urgencies.filter((row) => row.service.exams.high > 0)}
        keyOf={(row) => row.urgency}
        columns={[
          {title: tr('field_urgency'), cell: (row) => row.urgency.toUpperCase()},
          numeric(tr('capacity_target'), (row) => durationText(row.target_minutes * 60000), 'tablet'),
          numeric(tr('capacity_mean_turnaround'), (row) => (
            <Estimate range={row.service.turnaround_minutes} />
          )),
          numeric(tr('capacity_on_time'), (row) => <Estimate range={row.service.on_time_percent} />),
          numeric(tr('capacity_reachable'), (row) => numberText(row.service.reachable_percent), 'tablet'),
        ]}
      />
    </Panel>
  );
}

function ReadingTimesPanel({history}: {history: CapacityHistory}) {
  const title = tr('capacity_reading_times');
  return (
    <Panel title={title} region="capacity-reading-times" isFlush>
      <Table<CapacityHistory['modalities'][number]>
        caption={title}
        rows={history.modalities}
        keyOf={(row) => row.modality}
        columns={[
          {title: tr('modality'), cell: (row) => modalityText(row.modality)},
          numeric(tr('capacity_readings'), (row) => (
            <>
              {row.too_few && <Badge tone="warn">{tr('capacity_too_few')}</Badge>} {numberText(row.readings)}
            </>
          )),
          numeric(tr('capacity_median'), (row) => (
            <Estimate range={{low: row.p10_minutes, mean: row.median_minutes, high: row.p90_minutes}} />
          )),
        ]}
      />
    </Panel>
  );
}

/** Asks again while the board computes. @param path empty: no request */
function useStudy(link: Link, path: 'capacity' | `capacity?${string}` | '') {
  const [reply, again, refusal] = useReply(link, path, () => false);
  useEffect(() => {
    if (reply?.state === 'computing') again();
  }, [reply, again]);
  return {study: refusal ? undefined : reply?.study, refusal};
}

/** Only a whole date starts a study: a year is typed digit by digit. */
function FirstDay({query}: {query: Query}) {
  const [typed, setTyped] = useState(query.from ?? '');
  useEffect(() => setTyped(query.from ?? ''), [query.from]);
  const change = (from: string) => {
    setTyped(from);
    if (!from || from >= '2000') navigate(href('capacity', '', {...query, from}));
  };
  return <Field label={tr('capacity_from')} type="date" value={typed} onChange={change} />;
}

function ScenarioForm({query}: {query: Query}) {
  const directory = useDirectory();
  const choice = (name: string, label: string, none: string, options: Option[]) => (
    <Field
      label={label}
      value={query[name] ?? ''}
      options={[['', none], ...options]}
      onChange={(value) => navigate(href('capacity', '', {...query, [name]: value}))}
    />
  );
  const growths = [-20, -10, 10, 20, 30, 50].map((percent): Option => [
    String(percent),
    `${percent > 0 ? '+' : '−'}${Math.abs(percent)} %`,
  ]);
  const hospitals = placeOptions(directory?.establishments);
  const joining = hospitals.map(([name, text]): Option => [name, tr('capacity_join_like', text)]);
  return (
    <div className="capacity-scenario inline-fields">
      <FirstDay query={query} />
      {choice('growth', tr('capacity_growth'), tr('capacity_unchanged'), growths)}
      {choice('join_like', tr('capacity_join'), tr('capacity_none'), joining)}
      {choice('close', tr('capacity_close'), tr('capacity_none'), placeOptions(directory?.sites))}
    </div>
  );
}

function historyText(key: LabelKey, {history}: CapacityStudy) {
  return tr(key, history.days, history.readings, history.days_wanted, history.readings_wanted);
}

function Warnings({study, plan}: {study: CapacityStudy; plan: CapacityPlan}) {
  const unread = plan.service.unread.mean;
  const warnings = [
    study.history.complete && study.history.quality === 'limited' && historyText('capacity_limited', study),
    plan.staffing === 'history' && tr('capacity_no_roster'),
    !plan.targets_met && tr('capacity_not_met'),
    plan.readers_peak > plan.posts && tr('capacity_posts', plan.readers_peak, plan.posts),
    unread >= 1 && tr('capacity_unread', numberText(unread)),
  ];
  return (
    <>
      {warnings.filter(Boolean).map((text) => (
        <p key={String(text)} className="callout">
          {text}
        </p>
      ))}
      {plan.roster_continues_to && (
        <p className="callout calm">{tr('capacity_roster_continues', nightText(plan.roster_continues_to))}</p>
      )}
    </>
  );
}

function Totals({plan, baseline, exams}: {plan: CapacityPlan; baseline?: CapacityPlan; exams: number}) {
  const stat = (label: string, value: (of: CapacityPlan) => string, detail: string, isBad = false) => (
    <Stat
      label={label}
      value={value(plan)}
      tone={isBad ? 'bad' : 'neutral'}
      detail={
        <>
          {detail}
          {baseline && (
            <span className="capacity-baseline">{tr('capacity_without_change', value(baseline))}</span>
          )}
        </>
      }
    />
  );
  const {low, high} = plan.service.turnaround_minutes;
  return (
    <div className="stats" data-region="capacity-totals">
      {stat(
        tr('capacity_short_nights'),
        (of) => (of.staffing === 'roster' ? String(countNights(of, 'understaffed')) : '–'),
        plan.staffing === 'roster'
          ? tr('capacity_of_nights', plan.nights.length, countNights(plan, 'borderline'))
          : tr('capacity_verdict_no_roster'),
        countNights(plan, 'understaffed') > 0,
      )}
      {stat(
        tr('capacity_turnaround'),
        (of) => `${numberText(of.service.turnaround_minutes.mean, 1)} min`,
        tr('capacity_between', numberText(low, 1), numberText(high, 1)),
      )}
      {stat(
        tr('capacity_reader_hours'),
        (of) => numberText(of.reader_hours_per_week),
        trCount('capacity_peak', plan.readers_peak),
      )}
      {stat(
        tr('capacity_per_day'),
        (of) => numberText(of.exams_per_day),
        tr('capacity_measured', numberText(exams)),
      )}
    </div>
  );
}

function Results({study, baseline}: {study: CapacityStudy; baseline?: CapacityPlan}) {
  const {plan, history, tolerance_percent: tolerance} = study;
  if (!plan) {
    const hint = historyText('capacity_insufficient_hint', study);
    return <EmptyPanel icon="chart" title={tr('capacity_insufficient')} hint={hint} />;
  }
  return (
    <>
      <Warnings study={study} plan={plan} />
      <Totals plan={plan} baseline={baseline} exams={history.exams} />
      <div className="capacity-panels panel-grid">
        <NightsPanel plan={plan} tolerance={tolerance} />
        <HoursPanel plan={plan} tolerance={tolerance} />
        <ServicePanel plan={plan} />
        <ReadingTimesPanel history={history} />
      </div>
    </>
  );
}

export function Capacity({link, address: {query}}: SectionProps) {
  const scenario = scenarioOf(query);
  const days = scenarioOf({from: query.from});
  const isChanged = scenario !== days;
  const today = useStudy(link, days ? `capacity?${days}` : 'capacity');
  const changed = useStudy(link, isChanged ? `capacity?${scenario}` : '');
  const {study, refusal} = isChanged ? changed : today;
  const plan = study?.plan;
  return (
    <div className="capacity" data-region="capacity">
      <PageHeader
        title={tr('capacity_title')}
        detail={
          study &&
          plan &&
          tr('capacity_detail', nightText(plan.from), nightText(plan.to), study.history.days, study.zone)
        }
      />
      {(scenario || today.study?.plan) && <ScenarioForm query={query} />}
      <Refusal error={refusal} />
      {study && !study.history.complete && <p className="callout">{tr('capacity_incomplete')}</p>}
      {study && <Results study={study} baseline={isChanged ? today.study?.plan : undefined} />}
      {!study && !refusal && (
        <div className="panel" role="status">
          <Empty icon="clock" title={tr('capacity_computing')} hint={tr('capacity_computing_hint')} />
        </div>
      )}
    </div>
  );
}
