// The numbers and chart columns of the staffing page.

import './labels';

import type {Query} from '../common/address';
import type {CapacityHour, CapacityNight, CapacityPlan, CapacityRange} from '../common/api_types';
import {language, tr} from '../common/labels';

export interface ChartColumn extends CapacityRange {
  label: string;
  /** The tooltip. */
  title: string;
  tone: 'info' | 'warn' | 'bad';
  /** A line across the column. */
  mark: number | null;
}

export const VERDICT_TONES = {
  sufficient: 'info',
  borderline: 'warn',
  understaffed: 'bad',
  no_roster: 'warn',
} as const;

export function numberText(value: number, decimals = 0) {
  return value.toLocaleString(language(), {minimumFractionDigits: decimals, maximumFractionDigits: decimals});
}

/** "11–14"; empty if both bounds round to the same number. */
export function boundsText({low, high}: CapacityRange) {
  const bounds = [numberText(low), numberText(high)];
  return bounds[0] === bounds[1] ? '' : bounds.join('–');
}

export function rangeText(range: CapacityRange) {
  return numberText(range.mean) + (boundsText(range) && ` (${boundsText(range)})`);
}

export function hourText(hour: number) {
  return language() === 'fr' ? `${hour} h` : `${String(hour).padStart(2, '0')}:00`;
}

export function dateText(day: string, format: Intl.DateTimeFormatOptions) {
  return new Date(day + 'T12:00:00Z').toLocaleDateString(language() === 'fr' ? 'fr' : 'en-GB', {
    ...format,
    timeZone: 'UTC',
  });
}

export function nightText(day: string) {
  return dateText(day, {weekday: 'short', day: 'numeric', month: 'short'});
}

/** @param weekday 1 is Monday, as 1 January 2024 was. */
export function weekdayText(weekday: number) {
  return dateText(`2024-01-0${weekday}`, {weekday: 'short'});
}

export function neededRange(hour: CapacityHour): CapacityRange {
  return {low: hour.low, mean: hour.readers, high: hour.high};
}

export function hourColumn(hour: CapacityHour): ChartColumn {
  const staffed = hour.staffed === null ? '' : ` · ${tr('capacity_staffed')} ${numberText(hour.staffed, 1)}`;
  return {
    ...neededRange(hour),
    label: String(hour.hour),
    title: `${hourText(hour.hour)} · ${tr('capacity_needed')} ${rangeText(neededRange(hour))}${staffed}`,
    tone: hour.staffed !== null && Math.round(hour.staffed) < hour.low ? 'warn' : 'info',
    mark: hour.staffed,
  };
}

export function nightColumn(night: CapacityNight, tolerance: number): ChartColumn {
  const verdict = tr(`capacity_verdict_${night.verdict}`);
  return {
    ...night.worst_delayed_percent,
    label: dateText(night.date, {day: 'numeric'}),
    title: `${nightText(night.date)} · ${verdict} · ${rangeText(night.worst_delayed_percent)} %`,
    tone: VERDICT_TONES[night.verdict],
    mark: tolerance,
  };
}

export function countNights(plan: CapacityPlan, verdict: CapacityNight['verdict']) {
  return plan.nights.filter((night) => night.verdict === verdict).length;
}

/** Whole numbers from 0 to at least `greatest`, in at most five equal steps. */
export function ticksTo(greatest: number) {
  const steps = [1, 10, 100, 1000].flatMap((power) => [power, 2 * power, 5 * power]);
  const step = steps.find((one) => 5 * one >= greatest) ?? Math.ceil(greatest / 5);
  return Array.from({length: Math.max(1, Math.ceil(greatest / step)) + 1}, (_, i) => i * step);
}

/** The query of the first day and the scenario in the address; empty if it has none. */
export function scenarioOf(query: Query) {
  const names = ['from', 'growth', 'join_like', 'close'].filter((name) => query[name]);
  return String(new URLSearchParams(names.map((name) => [name, query[name]])));
}
