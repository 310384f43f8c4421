// Formats of times and durations.

import {tr} from './labels';

/** "0:48", "12 min", "3 h 05". */
export function age(ms: number) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const two = (n: number) => String(n).padStart(2, '0');
  if (seconds < 600) return `${Math.floor(seconds / 60)}:${two(seconds % 60)}`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 86400) return `${Math.floor(seconds / 3600)} h ${two(Math.floor(seconds / 60) % 60)}`;
  return `${tr('days', Math.floor(seconds / 86400))}  ${Math.floor(seconds / 3600) % 24} h`;
}

/** For a sentence, where "4:05" would read as a time of day. */
export function ageInWords(ms: number) {
  if (ms < 60000) return `${Math.max(0, Math.floor(ms / 1000))} s`;
  return ms < 600000 ? `${Math.floor(ms / 60000)} min` : age(ms);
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
export function moment(at: string | number) {
  if (!at) return '';
  const day = new Date(at);
  const today = new Date();
  if (day.toDateString() === today.toDateString()) return clock(at);
  const date = day.toLocaleDateString('fr-FR');
  return `${day.getFullYear() === today.getFullYear() ? date.slice(0, 5) : date} ${clock(at)}`;
}
