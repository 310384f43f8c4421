// A bar chart in the theme's colours. This is the only file that uses Chart.js.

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
import {useEffect, useRef} from 'react';

import {language} from '../common/labels';
import {token, useTheme} from '../design/theme';
import type {Bars} from './figures';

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
    grid: {display: false, borderColor: token('line')},
    ticks: {...ticks, autoSkip: !bars.isHorizontal, autoSkipPadding: 14},
  };
  const amounts = {
    stacked: bars.isStacked,
    suggestedMax: bars.marks && 1.05 * Math.max(...bars.marks.values),
    grid: {color: token('line-soft'), drawBorder: false},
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

export function BarChart({bars, label}: {bars: Bars; label: string}) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = useTheme();
  useEffect(() => {
    const chart = new Chart(canvas.current as HTMLCanvasElement, configurationOf(bars));
    return () => chart.destroy();
  }, [bars, theme]);
  return (
    <>
      <ul className="chart-legend" aria-hidden="true">
        {bars.series.map((series) => (
          <li key={series.label}>
            <i style={{background: colourOf(series.colour)}} />
            {series.label}
          </li>
        ))}
        {bars.marks && (
          <li>
            <i className="mark" />
            {bars.marks.label}
          </li>
        )}
      </ul>
      <div className="chart">
        <canvas ref={canvas} role="img" aria-label={label} />
      </div>
    </>
  );
}
