// During a renewal the identity provider gets its own window, so that the screen keeps running. The
// provider sends that window to the board's page, which hands the response over and closes.

import type {Json} from '../common/types';
import {providerResponse, returnKey} from './second_factor';

/** In localStorage, the awaited `state`. Also the channel for a window that has lost its opener. */
const name = 'vigie.provider';

export function isProviderWindow() {
  const {state} = providerResponse();
  if (!state) return false;
  return localStorage.getItem(name) === state || (!!opener && sessionStorage.getItem(returnKey) === null);
}

/** An opener that has moved has another origin. The board's policy names those that it trusts. */
export async function handOverResponse() {
  const response = providerResponse();
  new BroadcastChannel(name).postMessage(response);
  const policy = (await fetch('/')).headers.get('Content-Security-Policy');
  for (const origin of policy?.match(/https?:[^ ;]+/g) ?? []) opener?.postMessage(response, origin);
  close();
}

/** Sends the window to the provider. @returns ends the wait */
export function visitProvider(popup: Window, url: string, onResponse: (response: Json) => void) {
  const state = new URL(url).searchParams.get('state') ?? '';
  const channel = new BroadcastChannel(name);
  const end = () => {
    channel.close();
    removeEventListener('message', take);
    popup.close();
  };
  const take = ({data}: MessageEvent) => {
    if (data?.state !== state) return;
    end();
    onResponse(data);
  };
  localStorage.setItem(name, state);
  channel.onmessage = take;
  addEventListener('message', take);
  popup.location.assign(url);
  return end;
}
