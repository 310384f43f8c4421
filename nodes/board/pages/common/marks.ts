// The person's "seen" set, which all boards share. They store a hash of each key.

import {call} from './link';

const marksPerRequest = 200;
const marks = new Set<string>();
const unsent = new Set<string>();

/** FNV-1a, because Web Crypto is asynchronous and needs HTTPS. */
function markOf(key: string) {
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(key))
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(16).padStart(16, '0');
}

export const isMarked = (key: string) => marks.has(markOf(key));

/**
 * Marks the keys at once, and sends all marks that the board lacks.
 * @returns whether it has them now
 */
export async function mark(keys: string[]) {
  for (const key of keys) [marks, unsent].forEach((set) => set.add(markOf(key)));
  while (unsent.size > 0) {
    const batch = [...unsent].slice(0, marksPerRequest);
    if (!(await call('seen', {marks: batch}).catch(() => null))) return false;
    batch.forEach((one) => unsent.delete(one));
  }
  return true;
}

/** @returns whether the board answered */
export async function loadMarks() {
  const reply = await call('seen').catch(() => null);
  reply?.marks.forEach((one) => marks.add(one));
  return !!reply;
}
