// The administration screen's logic: its tabs, filters and dates. Pure.

import type {Query} from '../common/address';
import type {AuditCriteria, AuditKind, KeyRow, Role} from '../common/api_types';
import {timestampOf} from '../common/time';
import {localDay} from '../statistics/period';
import {folded} from '../worklist/text';

/** The nodes enforce access. These lists choose the first tab, and let the others say who may open them. */
export const tabRoles = {
  keys: ['administrator'],
  feeds: ['administrator', 'support', 'duty_head'],
  audit: ['auditor'],
  directory: ['administrator', 'support', 'duty_head', 'auditor'],
  tables: ['administrator', 'duty_head', 'site_lead'],
  expiries: ['administrator', 'support', 'duty_head', 'site_lead'],
};
export type TabName = keyof typeof tabRoles;
export const tabNames = Object.keys(tabRoles) as TabName[];

export function mayOpen(tab: TabName, roles: Role[]) {
  return roles.some((role) => tabRoles[tab].includes(role));
}

/** The tab that the address names, or else the first that the user may open. */
export function currentTab(item: string, roles: Role[]): TabName {
  return tabNames.find((tab) => tab === item) ?? tabNames.find((tab) => mayOpen(tab, roles)) ?? 'directory';
}

/** Whether each word of the filter is in one of the texts, whatever its case and accents. */
export function matches(filter: string, texts: (string | number | undefined)[]) {
  const all = folded(texts.join('\n'));
  return folded(filter)
    .split(/\s+/)
    .every((word) => all.includes(word));
}

const stateOrder: KeyRow['state'][] = ['expiring', 'pending', 'valid', 'expired', 'revoked'];
const isUsable = (key: KeyRow) => key.state !== 'expired' && key.state !== 'revoked';

/**
 * Those that expire soon come first.
 * @param state empty: the keys that are or will be valid
 */
export function listedKeys(keys: KeyRow[], filter: string, state: string) {
  return keys
    .filter((key) => (state ? state === 'all' || key.state === state : isUsable(key)))
    .filter(
      (key) => matches(filter, [key.person]) || String(key.id) === filter || key.public.startsWith(filter),
    )
    .sort(
      (a, b) =>
        stateOrder.indexOf(a.state) - stateOrder.indexOf(b.state) || a.person.localeCompare(b.person, 'fr'),
    );
}

/** The person's accounts that a new one replaces. An expired one counts, since it could be extended. */
export function replacedKeys(keys: KeyRow[], person: number) {
  return keys.filter((key) => key.person_id === person && key.kind === 'account' && key.state !== 'revoked');
}

/** The key within a pasted `public = "KEY"` or `vigie key confirm` command; otherwise the text. */
export function publicKeyIn(text: string) {
  return /public = "([^"]{40})"/.exec(text)?.[1] ?? text.trim();
}

/** "2026-11-23", on this machine's clock. */
export function dayOf(at: number, daysLater = 0) {
  const day = new Date(at);
  day.setDate(day.getDate() + daysLater);
  return localDay(day.getTime());
}

export const auditKinds: AuditKind[] = [
  'read',
  'command',
  'login',
  'attach',
  'delivery',
  'audit',
  'witness',
  'trail',
];

/** The address's filters. Without any, the screen shows today. */
export function auditFilters(query: Query, now: number): Query {
  const names = ['exam', 'order', 'person', 'kind', 'from', 'until', 'hospital', 'stated'];
  const filters = Object.fromEntries(names.map((name) => [name, query[name] ?? '']));
  return Object.values(filters).some(Boolean) ? filters : {...filters, from: dayOf(now)};
}

/** Both days are included. */
export function auditCriteria(filters: Query, page: string): AuditCriteria {
  return {
    exam: filters.exam.trim() || undefined,
    order: filters.order.trim() || undefined,
    person_id: filters.person ? Number(filters.person) : undefined,
    hospital: filters.hospital || undefined,
    with_reason: !!filters.stated || undefined,
    kind: (filters.kind as AuditKind) || undefined,
    from: filters.from ? timestampOf(filters.from, 0) : undefined,
    until: filters.until ? timestampOf(filters.until, 24) : undefined,
    newest_first: true,
    page: page || undefined,
  };
}
