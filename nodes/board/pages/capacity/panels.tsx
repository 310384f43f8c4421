// The charts and tables of the staffing page.

import {useState} from 'react';

import type {CapacityHistory, CapacityHour, CapacityNight, CapacityPlan} from '../common/api_types';
import {modalityText, tr} from '../common/labels';
import {Badge, Panel, Tabs} from '../design/layout';
import {Table, type Column} from '../design/table';
import {
  hourColumn,
  hourText,
  neededRange,
  nightColumn,
  nightText,
  numberText,
  VERDICT_TONES,
  weekdayText,
} from './figures';
import {Estimate, RangeChart} from './range_chart';

interface PlanProps {
  plan: CapacityPlan;
  tolerance: number;
}

function numeric<T>(title: string, cell: Column<T>['cell'], from?: Column<T>['from']): Column<T> {
  return {title, cell, from, isNumeric: true};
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

export function HoursPanel({plan, tolerance}: PlanProps) {
  const [weekday, setWeekday] = useState(new Date(plan.from).getUTCDay() || 7);
  const title = tr('capacity_hours');
  const hours = plan.hours.filter((hour) => hour.weekday === weekday);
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
      <details>
        <summary>{tr('capacity_table')}</summary>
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
      cell: (row) => <Badge tone={VERDICT_TONES[row.verdict]}>{tr('capacity_verdict_' + row.verdict)}</Badge>,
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

export function NightsPanel({plan, tolerance}: PlanProps) {
  const title = tr('capacity_nights');
  const doubtful = plan.nights.filter(({verdict}) => verdict === 'borderline' || verdict === 'understaffed');
  const verdicts: CapacityNight['verdict'][] =
    plan.staffing === 'roster' ? ['sufficient', 'borderline', 'understaffed'] : ['no_roster'];
  return (
    <Panel title={title} region="capacity-nights">
      <RangeChart
        label={title}
        columns={plan.nights.map((night) => nightColumn(night, tolerance))}
        tones={verdicts.map((name) => [VERDICT_TONES[name], tr('capacity_verdict_' + name)])}
        markLabel={tr('capacity_tolerance')}
      />
      <p className="capacity-note">{tr('capacity_nights_note')}</p>
      {doubtful.length > 0 && (
        <Table caption={title} rows={doubtful} keyOf={(row) => row.date} columns={nightTableColumns()} />
      )}
    </Panel>
  );
}

export function ServicePanel({plan}: {plan: CapacityPlan}) {
  const title = tr('capacity_service');
  return (
    <Panel title={title} region="capacity-service" isFlush>
      <Table<CapacityPlan['urgencies'][number]>
        caption={title}
        rows={plan.urgencies.filter((row) => row.service.exams.high > 0)}
        keyOf={(row) => row.urgency}
        columns={[
          {title: tr('capacity_urgency'), cell: (row) => row.urgency.toUpperCase()},
          numeric(tr('capacity_target'), (row) => `${numberText(row.target_minutes)} min`, 'tablet'),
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

export function ReadingTimesPanel({history}: {history: CapacityHistory}) {
  const title = tr('capacity_reading_times');
  return (
    <Panel title={title} region="capacity-reading-times" isFlush>
      <Table<CapacityHistory['modalities'][number]>
        caption={title}
        rows={history.modalities}
        keyOf={(row) => row.modality}
        columns={[
          {title: tr('capacity_modality'), cell: (row) => modalityText(row.modality)},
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
