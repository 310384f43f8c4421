// The statistics page: turnaround, volume and origins of a period, each as a chart, a table and a CSV file.

import './statistics.css';

import {
  BarController,
  BarElement,
  CategoryScale,
  Chart,
  LinearScale,
  Tooltip,
  type ChartConfiguration,
  type Plugin,
} from 'chart.js';
import {useEffect, useMemo, useRef} from 'react';

import {download, href} from '../common/address';
import type {StatisticsReply} from '../common/api_types';
import {language, tr} from '../common/labels';
import {useReply} from '../common/queries';
import type {SectionProps} from '../common/screen';
import {durationText} from '../common/time';
import {Button} from '../design/controls';
import {Icon} from '../design/icons';
import {Empty, EmptyPanel, LegendItem, PageHeader, Panel, Refusal, Stat} from '../design/layout';
import {Table} from '../design/table';
import {token, useTheme} from '../design/theme';
import {csvOf, type Cell} from './csv';
import {cellText, countCell, exportOf, figuresOf, scopeName, type Bars, type Figure} from './figures';
import {Filters} from './filters';
import {dayText, localDay, periodOf, problemOf} from './period';
import {ServiceReportPage} from './service_report';

function exportFile(reply: StatisticsReply, figure: Figure) {
  const {fileName, rows} = exportOf(reply, figure);
  download(fileName, 'text/csv;charset=utf-8', csvOf(rows, language() === 'fr'));
}

function FigurePanel({reply, figure}: {reply: StatisticsReply; figure: Figure}) {
  const title = tr(`statistics_${figure.name}`);
  const hasBars = figure.bars.series.some(({values}) => values.some((value) => value !== null));
  const hasFractions = (column: number) => figure.rows.some((row) => Number(row[column]) % 1 > 0);
  const table = (
    <Table<Cell[]>
      caption={title}
      rows={figure.rows}
      keyOf={(row) => row.slice(0, figure.keyColumns).join()}
      columns={figure.head.map((heading, i) => ({
        title: heading,
        cell: (row) => cellText(row[i], hasFractions(i) ? 1 : 0),
        from: figure.minorColumns?.includes(i) ? 'tablet' : undefined,
        isNumeric: i >= figure.keyColumns,
      }))}
    />
  );
  const csv = (
    <Button
      label="CSV"
      title={tr('statistics_download', title)}
      icon="download"
      kind="quiet"
      isSmall
      onClick={() => exportFile(reply, figure)}
    />
  );
  return (
    <Panel title={title} actions={csv} region={'statistics-' + figure.name}>
      <div className="figure">
        <div>
          {hasBars ? (
            <BarChart bars={figure.bars} label={tr('statistics_chart', title)} />
          ) : (
            <Empty icon="chart" title={tr('statistics_nothing_to_draw')} />
          )}
        </div>
        <div>
          {figure.name === 'turnaround' ? (
            table
          ) : (
            <details>
              <summary className="soft">{tr('show_table')}</summary>
              {table}
            </details>
          )}
          {figure.note && <p className="figure-note">{figure.note}</p>}
        </div>
      </div>
    </Panel>
  );
}

function Totals({reply}: {reply: StatisticsReply}) {
  const {all} = reply;
  const count = (value: number | null) => cellText(countCell(reply, value));
  return (
    <div className="stats" data-region="statistics-totals">
      <Stat
        label={tr('statistics_requests')}
        value={count(all.requests)}
        detail={tr('statistics_unread', count(all.refused), count(all.cancelled))}
      />
      <Stat
        label={tr('statistics_reported')}
        value={count(all.reported)}
        detail={tr('statistics_open_now', count(all.open), count(all.overdue))}
      />
      <Stat
        label={tr('statistics_median')}
        value={all.median_seconds === null ? '–' : durationText(all.median_seconds * 1000)}
        detail={
          all.p90_seconds !== null && tr('statistics_nine_in_ten', durationText(all.p90_seconds * 1000))
        }
      />
      <Stat
        label={tr('statistics_within')}
        value={all.within_target_percent === null ? '–' : `${all.within_target_percent} %`}
        detail={tr('statistics_late_count', count(all.late))}
      />
    </div>
  );
}

function Results({reply, now}: {reply: StatisticsReply; now: number}) {
  const figures = useMemo(() => figuresOf(reply), [reply, language()]);
  const reachesErased =
    reply.retention_days > 0 && reply.from <= localDay(now - reply.retention_days * 86_400_000);
  return (
    <>
      {!reply.complete && (
        <p className="callout" role="alert">
          {tr('statistics_incomplete')}
        </p>
      )}
      {reachesErased && <p className="callout calm">{tr('statistics_retention', reply.retention_days)}</p>}
      {reply.masked_below > 0 && (
        <p className="callout calm">{tr('statistics_masked', reply.masked_below)}</p>
      )}
      {reply.all.requests === 0 ? (
        <EmptyPanel icon="chart" title={tr('statistics_empty')} hint={tr('statistics_empty_hint')} />
      ) : (
        <>
          <Totals reply={reply} />
          <div className="figures panel-grid">
            {figures.map((figure) => (
              <FigurePanel key={figure.name} reply={reply} figure={figure} />
            ))}
          </div>
        </>
      )}
    </>
  );
}

function reportHref({scope}: StatisticsReply, mayChooseHospital: boolean) {
  const hospital = scope.kind === 'hospital' ? scope.name : '';
  return href('statistics', 'report', {hospital, own: mayChooseHospital ? '' : '1'});
}

function Overview({link, address: {query}}: SectionProps) {
  const period = periodOf(query, localDay(link.now()));
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const parameters = new URLSearchParams({...period, zone});
  if (query.hospital) parameters.set('hospital', query.hospital);
  const path = problemOf(period) ? '' : (`statistics?${parameters}` as const);
  const [reply, refresh, refusal] = useReply(link, path, () => false);
  // The reply says whether this person is limited to one hospital or area.
  const mayChooseHospital =
    link.role !== 'agency' && (!!query.hospital || reply?.scope.kind === 'federation');
  return (
    <div className="statistics" data-region="statistics">
      <PageHeader
        title={tr('section_statistics')}
        detail={
          reply &&
          tr('statistics_detail', scopeName(reply), dayText(reply.from), dayText(reply.to), reply.zone)
        }>
        {reply && !reply.masked_below && (
          <a className="button" href={reportHref(reply, mayChooseHospital)}>
            <Icon name="document" />
            {tr('statistics_report')}
          </a>
        )}
        <Button label={tr('refresh')} onClick={refresh} />
      </PageHeader>
      <Filters query={query} period={period} mayChooseHospital={mayChooseHospital} />
      <Refusal error={refusal} />
      {reply && <Results reply={reply} now={link.now()} />}
      {path && !reply && !refusal && <p className="empty">{tr('loading')}</p>}
    </div>
  );
}

export function Statistics(props: SectionProps) {
  const {item, query} = props.address;
  return item === 'report' ? <ServiceReportPage link={props.link} query={query} /> : <Overview {...props} />;
}

// A bar chart in the theme's colours. This is the only file that uses Chart.js.

Chart.register(BarController, BarElement, CategoryScale, LinearScale, Tooltip);
Chart.defaults.font.family = 'Inter, system-ui, sans-serif';

const COLOURS = 6;

function colourOf(number: number) {
  return token(`chart-${((number - 1) % COLOURS) + 1}`) + (number > COLOURS ? '73' : '');
}

function marksPlugin(values: number[]): Plugin<'bar'> {
  return {
    id: 'marks',
    afterDatasetsDraw({ctx, scales: {x, y}}) {
      const height = (0.8 * y.height) / values.length;
      ctx.save();
      ctx.fillStyle = token('text');
      values.forEach((value, i) =>
        ctx.fillRect(x.getPixelForValue(value) - 1, y.getPixelForValue(i) - height / 2, 2, height),
      );
      ctx.restore();
    },
  };
}

function configurationOf(bars: Bars): ChartConfiguration<'bar', (number | null)[], string> {
  const ticks = {color: token('soft'), maxRotation: 0};
  const names = {
    stacked: bars.isStacked,
    grid: {display: false},
    border: {color: token('line')},
    ticks: {...ticks, autoSkip: !bars.isHorizontal, autoSkipPadding: 14},
  };
  const amounts = {
    stacked: bars.isStacked,
    suggestedMax: bars.marks && 1.05 * Math.max(...bars.marks.values),
    grid: {color: token('line-soft')},
    border: {display: false},
    ticks: {...ticks, precision: 0, maxTicksLimit: 8},
  };
  return {
    type: 'bar',
    data: {
      labels: bars.labels,
      datasets: bars.series.map(({label, colour, values}) => ({
        label,
        data: values,
        backgroundColor: colourOf(colour),
        maxBarThickness: bars.isHorizontal ? 30 : 56,
        borderRadius: bars.isStacked ? 0 : 2,
        ...(bars.labels.length > 60 && {barPercentage: 1, categoryPercentage: 1}),
      })),
    },
    options: {
      animation: false,
      locale: language(),
      maintainAspectRatio: false,
      indexAxis: bars.isHorizontal ? 'y' : 'x',
      interaction: {mode: 'index', intersect: false, axis: bars.isHorizontal ? 'y' : 'x'},
      scales: bars.isHorizontal ? {x: amounts, y: names} : {x: names, y: amounts},
      plugins: {tooltip: {filter: (item) => item.raw !== null}},
    },
    plugins: bars.marks ? [marksPlugin(bars.marks.values)] : [],
  };
}

function BarChart({bars, label}: {bars: Bars; label: string}) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = useTheme();
  useEffect(() => {
    const chart = new Chart(canvas.current as HTMLCanvasElement, configurationOf(bars));
    return () => chart.destroy();
  }, [bars, theme]);
  return (
    <>
      <ul className="chart-legend legend" aria-hidden="true">
        {bars.series.map((series) => (
          <LegendItem key={series.label} style={{background: colourOf(series.colour)}} text={series.label} />
        ))}
        {bars.marks && <LegendItem className="mark" text={bars.marks.label} />}
      </ul>
      <div className="chart">
        <canvas ref={canvas} role="img" aria-label={label} />
      </div>
    </>
  );
}
