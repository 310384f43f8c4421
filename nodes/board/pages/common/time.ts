// Formats of times and durations.

import {tr} from './labels';

/** Every duration: "48 s", "12 min", "3 h 5 min", "2 j 4 h". None can be taken for a time of day. */
export function durationText(ms: number) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const [minutes, hours, days] = [60, 3600, 86400].map((unit) => Math.floor(seconds / unit));
  const rest = (count: number, unit: string) => (count ? ` ${count} ${unit}` : '');
  if (days) return tr('days', days) + rest(hours % 24, 'h');
  if (hours) return `${hours} h${rest(minutes % 60, 'min')}`;
  return minutes ? `${minutes} min` : `${seconds} s`;
}

/** "21:14", on this machine's clock. */
export function clock(at: string | number) {
  return at ? new Date(at).toLocaleTimeString('fr-FR', {hour: '2-digit', minute: '2-digit'}) : '';
}

/** "23/11/2026", on this machine's clock. */
export function dateText(at: string) {
  return at && new Date(at).toLocaleDateString('fr-FR');
}

/** "25/12 21:14", without the day when it is today's, and with the year when it is another. */
export function dayAndTime(at: string | number) {
  if (!at) return '';
  const day = new Date(at);
  const today = new Date();
  if (day.toDateString() === today.toDateString()) return clock(at);
  const date = day.toLocaleDateString('fr-FR');
  return `${day.getFullYear() === today.getFullYear() ? date.slice(0, 5) : date} ${clock(at)}`;
}

/** That hour of a day on this machine's clock. A text that is no day is left for the board to refuse. */
export function timestampOf(day: string, hour: number) {
  const at = new Date(`${day}T00:00`);
  at.setHours(hour);
  return Number.isNaN(at.getTime()) ? day : at.toISOString();
}
