// The logic of the tab that imports and exports spreadsheets. Pure.

import type {ImportChange, ImportFile, ImportRequest, Role} from '../common/api_types';

export type Subject = ImportRequest['into'];

/** In base64 they then fit the board's limit of 1 MiB for a request. */
export const uploadKibMax = 750;
export const uploadFilesMax = 8;

/** What the user may import, the default first. The board and the nodes check it again. */
export function subjectsOf(roles: Role[]): Subject[] {
  return roles.includes('administrator') ? ['roster', 'directory'] : ['roster'];
}

export const exportsOf: Record<Subject, string[]> = {
  roster: ['roster.xlsx', 'roster.csv'],
  directory: ['directory.xlsx', 'people.csv', 'hospitals.csv'],
};

export type Options = Omit<ImportRequest, 'into' | 'files'>;
type Switch = Exclude<keyof Options, 'from' | 'to' | 'sites' | 'blocks'>;

export const switchesOf: Record<Subject, Switch[]> = {
  roster: ['only_add', 'all_centres', 'discard_swaps'],
  directory: ['rename'],
};

/** The options to send. Null: the period lacks a day, ends before it begins, or a year is still being typed. */
export function sentOptions({from = '', to = '', ...switches}: Options): Options | null {
  if (switches.all_centres) delete switches.sites;
  if (!from && !to) return switches;
  return from >= '2000' && from <= to ? {...switches, from, to} : null;
}

/** A message names an option in words, and then its command-line flag in brackets. */
export function withoutFlags(message: string) {
  return message.replace(/ \(--[a-z][a-z\d, -]*\)/g, '');
}

export function toggled(items: string[], item: string) {
  return items.includes(item) ? items.filter((one) => one !== item) : [...items, item];
}

export function isWithinLimits(files: {size: number}[]) {
  const bytes = files.reduce((sum, file) => sum + file.size, 0);
  return files.length <= uploadFilesMax && bytes <= uploadKibMax * 1024;
}

export function importFile(name: string, bytes: Uint8Array): ImportFile {
  return {name, content: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))};
}

const actions: ImportChange['action'][] = ['added', 'changed', 'removed', 'kept'];

/** The actions that occur, each with its number of changes. */
export function actionCounts(changes: ImportChange[]) {
  return actions
    .map((action) => ({action, count: changes.filter((one) => one.action === action).length}))
    .filter(({count}) => count > 0);
}
