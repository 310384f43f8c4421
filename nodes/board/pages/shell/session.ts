// The start and end of a person's use of the page.

import {createRoot} from 'react-dom/client';

import {loadCatalogue} from '../common/labels';
import {actAs, call} from '../common/link';
import {loadDirectory} from '../common/queries';
import type {Me} from '../common/types';
import {flushDrafts, restoreDrafts} from '../drafts/drafts';

export const root = createRoot(document.getElementById('board') as Element);

export async function logOut() {
  await flushDrafts();
  const {url = '/'} = await call<{url?: string}>('logout', {});
  root.unmount();
  location.replace(url);
}

/** Reloads the page, which discards every component and all module state. */
export function startAfresh() {
  root.unmount();
  location.replace('/');
}

/** The only person whom this page ever serves; empty before the first login. */
export let pagePerson = '';

/** @returns null: another person has logged in, and the page is reloading */
export async function identify(): Promise<Me | null> {
  const me = await call<Me>('me', undefined, 'GET', '');
  if (pagePerson && pagePerson !== me.person) {
    startAfresh();
    return null;
  }
  pagePerson = me.person;
  actAs(me.person);
  loadCatalogue(await call('labels'));
  await Promise.all([restoreDrafts(me), loadDirectory().catch(() => null)]);
  flushDrafts();
  return me;
}
