// Columns with an interval and a reference line each, and a number with its interval.

import './capacity.css';

import type {CapacityRange} from '../common/api_types';
import {tr} from '../common/labels';
import {LegendItem} from '../design/layout';
import {boundsText, numberText, ticksTo, type ChartColumn} from './figures';

export function Estimate({range}: {range: CapacityRange}) {
  const bounds = boundsText(range);
  return (
    <span className="estimate">
      {numberText(range.mean)}
      {bounds && <small> ({bounds})</small>}
    </span>
  );
}

interface RangeChartProps {
  /** For screen readers, which get the numbers from a table. */
  label: string;
  columns: ChartColumn[];
  tones: [ChartColumn['tone'], string][];
  markLabel: string;
  /** The axis reaches at least this, so that several charts can be compared. */
  greatest?: number;
}

export function RangeChart({label, columns, tones, markLabel, greatest = 0}: RangeChartProps) {
  const ticks = ticksTo(Math.max(greatest, ...columns.map(({high, mark}) => Math.max(high, mark ?? 0))));
  const percent = (value: number) => `${(100 * value) / ticks[ticks.length - 1]}%`;
  return (
    <div className="range-chart" role="img" aria-label={label}>
      <ul className="range-legend legend">
        {tones.map(([tone, text]) => (
          <LegendItem key={tone} className={'range-bar is-' + tone} text={text} />
        ))}
        <LegendItem className="range-interval" text={tr('capacity_interval')} />
        <LegendItem className="range-mark" text={markLabel} />
      </ul>
      <div className={columns.length > 14 ? 'range-plot is-dense' : 'range-plot'}>
        {ticks.map((tick) => (
          <span key={tick} className="range-tick" style={{bottom: percent(tick)}}>
            <span>{tick}</span>
          </span>
        ))}
        {columns.map((column, i) => (
          <div key={i} className="range-column" title={column.title}>
            <i className={'range-bar is-' + column.tone} style={{height: percent(column.mean)}} />
            <i
              className="range-interval"
              style={{bottom: percent(column.low), height: percent(column.high - column.low)}}
            />
            {column.mark !== null && <i className="range-mark" style={{bottom: percent(column.mark)}} />}
            <span>{column.label}</span>
          </div>
        ))}
      </div>
    </div>
  );
}
