// Each figure of the statistics page as a chart's data, and as the table that is shown and exported. Pure.

import {hasText, language, placeName, tr} from '../common/labels';
import type {StatisticsReply} from '../common/api_types';
import type {Cell} from './csv';
import './labels';
import {dayText} from './period';

interface Series {
  label: string;
  /** The number of a `--chart-N` colour. Beyond the last, the colours repeat in a paler shade. */
  colour: number;
  values: (number | null)[];
}

export interface Bars {
  labels: string[];
  series: Series[];
  isHorizontal?: boolean;
  isStacked?: boolean;
  /** A line across each group of horizontal bars. */
  marks?: {label: string; values: number[]};
}

export interface Figure {
  name: 'turnaround' | 'hours' | 'days' | 'flows';
  note?: string;
  bars: Bars;
  head: string[];
  /** How many of the first columns name the row; the others are numbers. */
  keyColumns: number;
  /** The columns that a phone leaves out. */
  minorColumns?: number[];
  rows: Cell[][];
}

const URGENCY_COLOURS = [5, 2, 1, 3];

export function countCell(reply: StatisticsReply, count: number | null) {
  return count ?? '<' + reply.masked_below;
}

export function scopeName({scope}: StatisticsReply) {
  return scope.kind === 'federation' ? tr('statistics_all_hospitals') : placeName(scope.label);
}

export function cellText(cell: Cell, decimals = 0) {
  if (typeof cell === 'number') return cell.toLocaleString(language(), {minimumFractionDigits: decimals});
  if (cell === null) return '–';
  return /^\d{4}-\d\d-\d\d$/.test(cell) ? dayText(cell) : cell;
}

function urgencyName(urgency: string) {
  return urgency.toUpperCase() + (hasText('urgency_' + urgency) ? ' ' + tr(`urgency_${urgency}`) : '');
}

function turnaround(reply: StatisticsReply): Figure {
  const rows = reply.urgencies;
  const minutes = (seconds: number | null) => (seconds === null ? null : Math.round(seconds / 6) / 10);
  const series = (name: 'median' | 'p90', colour: number) => ({
    label: tr(`statistics_series_${name}`),
    colour,
    values: rows.map((row) => minutes(row[`${name}_seconds`])),
  });
  return {
    name: 'turnaround',
    note: tr('statistics_turnaround_note'),
    bars: {
      labels: rows.map((row) => row.urgency.toUpperCase()),
      isHorizontal: true,
      series: [series('median', 1), series('p90', 7)],
      marks: {label: tr('statistics_series_target'), values: rows.map((row) => row.target_seconds / 60)},
    },
    head: [
      'column_urgency',
      'requests',
      'column_reported',
      'column_median',
      'column_p90',
      'column_target',
      'column_within',
    ].map((key) => tr(`statistics_${key}`)),
    keyColumns: 1,
    minorColumns: [1, 2],
    rows: rows.map((row) => [
      urgencyName(row.urgency),
      countCell(reply, row.requests),
      countCell(reply, row.reported),
      minutes(row.median_seconds),
      minutes(row.p90_seconds),
      minutes(row.target_seconds),
      row.within_target_percent,
    ]),
  };
}

interface Volume {
  key: Cell;
  label: string;
  requests: number | null;
  by_urgency?: number[];
}

function volume(reply: StatisticsReply, name: 'hours' | 'days', title: string, rows: Volume[]): Figure {
  const urgencies = reply.masked_below ? [] : reply.urgencies.map((row) => row.urgency.toUpperCase());
  const total = {label: tr('statistics_requests'), colour: 1, values: rows.map((row) => row.requests)};
  const series = urgencies.map((label, i) => ({
    label,
    colour: URGENCY_COLOURS[i],
    values: rows.map((row) => row.by_urgency?.[i] ?? null),
  }));
  return {
    name,
    bars: {labels: rows.map((row) => row.label), isStacked: true, series: series.length ? series : [total]},
    head: [title, total.label, ...urgencies],
    keyColumns: 1,
    rows: rows.map((row) => [row.key, countCell(reply, row.requests), ...(row.by_urgency ?? [])]),
  };
}

function flows(reply: StatisticsReply): Figure {
  const name = (site: string) => placeName(reply.centres.find((one) => one.site === site)?.label ?? site);
  const readers = reply.centres.filter(({site}) => reply.flows.some((flow) => flow.reading === site));
  const from = (origin: string) =>
    readers.map(
      ({site}) => reply.flows.find((flow) => flow.origin === origin && flow.reading === site)?.exams ?? null,
    );
  return {
    name: 'flows',
    note: tr('statistics_flows_note'),
    bars: {
      labels: readers.map(({site}) => name(site)),
      isHorizontal: true,
      isStacked: true,
      series: reply.centres
        .map(({site}, i) => ({label: name(site), colour: i + 1, values: from(site)}))
        .filter(({values}) => values.some(Boolean)),
    },
    head: [tr('statistics_column_reading'), tr('statistics_column_origin'), tr('statistics_column_reported')],
    keyColumns: 2,
    rows: readers.flatMap(({site}) =>
      reply.flows
        .filter((flow) => flow.reading === site)
        .map((flow) => [name(site), name(flow.origin), countCell(reply, flow.exams)]),
    ),
  };
}

export function figuresOf(reply: StatisticsReply): Figure[] {
  const hours = reply.hours.map((row) => ({...row, key: row.hour, label: `${row.hour} h`}));
  const days = reply.days.map((row) => ({...row, key: row.date, label: dayText(row.date).slice(0, 5)}));
  return [
    turnaround(reply),
    volume(reply, 'hours', tr('statistics_column_hour'), hours),
    flows(reply),
    ...(days.length > 1 ? [volume(reply, 'days', tr('statistics_column_day'), days)] : []),
  ];
}

/** Every row repeats whose exams and which period it counts, so that files can be joined. */
export function exportOf(reply: StatisticsReply, figure: Figure): {fileName: string; rows: Cell[][]} {
  const titles = ['column_scope', 'from', 'to', 'column_zone'].map((key) => tr(`statistics_${key}`));
  const context = [scopeName(reply), reply.from, reply.to, reply.zone];
  const parts = ['vigie', tr(`statistics_file_${figure.name}`), reply.from, reply.to];
  if (!reply.complete) parts.push(tr('statistics_file_incomplete'));
  return {
    fileName: parts.join('_') + '.csv',
    rows: [[...figure.head, ...titles], ...figure.rows.map((row) => [...row, ...context])],
  };
}
