// A copy in the browser of each draft that the board has not confirmed yet, so that text survives a
// reload while the board is down. It is encrypted with a key that the board gives only to its
// author, and removed as soon as the board has the text. Needs HTTPS or localhost.

import {personalKey, randomId} from '../common/link';

const page = randomId();
const lockWaitMs = 300;
let key: CryptoKey | null = null;
let isOpen = false;
/** The newest write of each slot: an encryption that ends after a later write is dropped. */
const newest: Map<string, object> = new Map();

const prefix = () => personalKey('vigie.unsaved') + '.';
const toHex = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
const fromHex = (hex: string) => Uint8Array.from(hex.match(/../g) || [], (pair) => parseInt(pair, 16));

/** @returns whether the browser has stored it */
export async function stash(slot: string, entry: object): Promise<boolean> {
  if (!key) return false;
  newest.set(slot, entry);
  const iv = crypto.getRandomValues(new Uint8Array(12));
  const plain = new TextEncoder().encode(JSON.stringify(entry));
  const sealed = new Uint8Array(await crypto.subtle.encrypt({name: 'AES-GCM', iv}, key, plain));
  if (newest.get(slot) !== entry) return false;
  try {
    localStorage.setItem(`${prefix()}${page}.${slot}`, toHex(iv) + toHex(sealed));
    return true;
  } catch (error) {
    return false; // the storage is full
  }
}

export function unstash(slot: string) {
  if (newest.delete(slot)) localStorage.removeItem(`${prefix()}${page}.${slot}`);
}

/** @param item its name in localStorage */
async function recover<T>(item: string, secret: CryptoKey, restore: (entry: T) => Promise<void>) {
  const bytes = fromHex(localStorage.getItem(item) || '');
  const plain = await crypto.subtle.decrypt(
    {name: 'AES-GCM', iv: bytes.slice(0, 12)},
    secret,
    bytes.slice(12),
  );
  await restore(JSON.parse(new TextDecoder().decode(plain)));
  localStorage.removeItem(item);
}

/** Enables the stash, and hands over what closed pages of the same person have left in it. */
export async function openStash<T>(hexKey: string | undefined, restore: (entry: T) => Promise<void>) {
  if (isOpen || !hexKey || !crypto.subtle || !navigator.locks) return;
  isOpen = true;
  const secret = await crypto.subtle.importKey('raw', fromHex(hexKey), 'AES-GCM', false, [
    'encrypt',
    'decrypt',
  ]);
  key = secret;
  navigator.locks.request('vigie.page.' + page, () => new Promise(() => {}));
  for (const item of Object.keys(localStorage).filter((name) => name.startsWith(prefix()))) {
    const owner = item.slice(prefix().length).split('.')[0];
    if (owner === page) continue;
    // The lock is granted once the owning page is closed; an open page saves its own text. An entry
    // that cannot be decrypted is under another key of this person, and stays.
    const recovered = navigator.locks
      .request('vigie.page.' + owner, () => recover(item, secret, restore))
      .catch(() => {});
    await Promise.race([recovered, new Promise((resolve) => setTimeout(resolve, lockWaitMs))]);
  }
}
