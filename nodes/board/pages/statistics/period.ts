// The period of the statistics page, as its address states it: `last=30` days, or `from` and `to`. Pure.

import type {Query} from '../common/address';

/** Days such as 2026-03-01, both included. */
export interface Period {
  from: string;
  to: string;
}

export const PRESETS = [1, 7, 30, 365];
const DAY_MS = 86_400_000;

const written = (ms: number) => new Date(ms).toISOString().slice(0, 10);

/** The day that this machine's calendar shows at that time. */
export function localDay(ms: number) {
  return written(ms - new Date(ms).getTimezoneOffset() * 60_000);
}

/** How many days up to today; 0 if the address names its days. */
export function presetOf(query: Query) {
  if (query.from || query.to) return 0;
  return PRESETS.find((days) => String(days) === query.last) ?? 7;
}

export function periodOf(query: Query, today: string): Period {
  const days = presetOf(query);
  if (!days) return {from: query.from ?? query.to, to: query.to ?? today};
  return {from: written(Date.parse(today) - (days - 1) * DAY_MS), to: today};
}

/** The key of the text that says what is wrong; empty if nothing is. The node checks again. */
export function problemOf({from, to}: Period) {
  const isDay = (text: string) => Date.parse(text) >= 0 && written(Date.parse(text)) === text;
  if (!isDay(from) || !isDay(to)) return 'statistics_bad_date';
  if (to < from) return 'statistics_bad_order';
  return Date.parse(to) - Date.parse(from) >= 366 * DAY_MS ? 'statistics_bad_length' : '';
}

/** "01/03/2026" */
export function dayText(day: string) {
  return day.split('-').reverse().join('/');
}

/** That day's month and those before it, such as 2026-03, the newest first. */
export function monthsUpTo(day: string, count: number) {
  const [year, month] = day.split('-').map(Number);
  return Array.from({length: count}, (_, back) => written(Date.UTC(year, month - 1 - back)).slice(0, 7));
}

/** "mars 2026"; anything that is no month stays as it is. */
export function monthText(month: string, language: string) {
  const first = Date.parse(month + '-01');
  if (!/^\d{4}-\d\d$/.test(month) || Number.isNaN(first)) return month;
  return new Date(first).toLocaleDateString(language, {month: 'long', year: 'numeric', timeZone: 'UTC'});
}
