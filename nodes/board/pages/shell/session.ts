// The start and end of a person's use of the page.

import {createRoot} from 'react-dom/client';

import {
  canMove,
  forgetLogin,
  homeBoard,
  lockHere,
  pause,
  rememberLogin,
  notifyOtherBoards,
} from '../common/boards';
import {loadCatalogue} from '../common/labels';
import {actAs, call} from '../common/link';
import {loadDirectory} from '../common/queries';
import type {Me} from '../common/types';
import {flushDrafts, forgetSavedDrafts, restoreDrafts} from '../drafts/drafts';
import {releaseTab, ringFor} from './cannot_ring';

export const root = createRoot(document.getElementById('board') as Element);

export async function lock(me: Me) {
  if (me.ticket && me.has_account) lockHere();
  else await call('lock', {});
  notifyOtherBoards('lock');
  await call('me');
}

/** The user may walk away, so the screen locks if the board keeps them waiting. */
export async function logOut() {
  const timeoutMs = 2000;
  ringFor('');
  setTimeout(lockHere, timeoutMs);
  await Promise.race([flushDrafts(), ...(canMove() ? [pause(timeoutMs)] : [])]);
  const notified = notifyOtherBoards('logout');
  const {url = '/'} = await call('logout', {});
  forgetLogin();
  forgetSavedDrafts();
  root.unmount();
  releaseTab();
  await notified;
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
  const me = await call('me', undefined, 'GET', '');
  if (pagePerson && pagePerson !== me.person) {
    forgetLogin();
    startAfresh();
    return null;
  }
  pagePerson = me.person;
  actAs(me.person);
  ringFor(me.person);
  rememberLogin(me);
  if (canMove() && import.meta.env.PROD) navigator.serviceWorker?.register('/worker.js').catch(() => {});
  loadCatalogue(await call('labels'));
  await Promise.all([restoreDrafts(me), loadDirectory().catch(() => null)]);
  flushDrafts();
  return {...me, site: homeBoard().site};
}
