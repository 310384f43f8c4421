// The changes that the duty head or a site lead can make to the roster.

import type {ShiftRow} from '../common/api_types';
import {hasRole} from '../common/roles';
import type {Situation} from './situation';

const hourMs = 3600000;

/** "2026-12-24T20:00" on this machine's clock, as a browser's field wants it. */
export function localTime(at: string | number) {
  const time = new Date(at);
  return new Date(time.getTime() - time.getTimezoneOffset() * 60000).toISOString().slice(0, 16);
}

/** A new shift ends on the hour, four to five hours from now. */
export const defaultEnd = (now: number) => (Math.ceil(now / hourMs) + 4) * hourMs;

/** All readers. Those who are connected and have no shift now come first: they can begin at once. */
export function readerNames({roster, readers, directory}: Situation): string[] {
  const onShift = new Set(roster.shifts.filter((one) => one.state !== 'to come').map((one) => one.reader));
  const connected = new Set(readers.map((one) => one.reader));
  const place = (name: string) => (onShift.has(name) ? 2 : Number(!connected.has(name)));
  const {compare} = new Intl.Collator();
  return (directory?.people ?? [])
    .filter((one) => hasRole(one, 'reader'))
    .map((one) => one.name)
    .sort((a, b) => place(a) - place(b) || compare(a, b));
}

/** A shift as the command `set_shift` names it. */
export function commandShift({reader, site, from, until}: ShiftRow) {
  return {person: reader, site, from, until};
}

/** @param typed as in localTime() */
export function utcHours(typed: Record<string, string>) {
  return {from: new Date(typed.from).toISOString(), until: new Date(typed.until).toISOString()};
}

/** The shifts that run now, absent readers first, and the later ones. */
export function splitShifts(shifts: ShiftRow[]) {
  return {
    current: shifts
      .filter((one) => one.state !== 'to come')
      .sort((a, b) => a.state.localeCompare(b.state) || a.site.localeCompare(b.site)),
    later: shifts.filter((one) => one.state === 'to come'),
  };
}
