// Encrypts the filters that may name a patient, for the address. A browser's history outlives a logout, and
// only the person who searched gets this key from the board.

import {noPatient, type PatientFilters} from './filters';

const ivBytes = 12;
/** The text is padded, so that the address does not give away the length of a name. */
const blockBytes = 48;
const encoder = new TextEncoder();
/** Keeps these ciphertexts apart from the drafts, which use the same key. */
const additionalData = encoder.encode('exam list');

const toBase64 = (bytes: Uint8Array) =>
  btoa(String.fromCharCode(...bytes))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=+$/, '');
const fromBase64 = (text: string) =>
  Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (char) => char.charCodeAt(0));

function padded({text, birth_date}: PatientFilters) {
  const bytes = encoder.encode(JSON.stringify([text, birth_date]));
  const all = new Uint8Array(Math.ceil(bytes.length / blockBytes) * blockBytes).fill(' '.charCodeAt(0));
  all.set(bytes);
  return all;
}

/**
 * Browsers offer no encryption over plain HTTP to another machine. The address then holds a random token,
 * which only this object can resolve.
 */
export class FilterCipher {
  private readonly known = new Map<string, PatientFilters>([['', noPatient]]);
  private readonly key: Promise<CryptoKey> | null;

  constructor(hexKey: string | undefined) {
    const bytes = Uint8Array.from(hexKey?.match(/../g) ?? [], (pair) => parseInt(pair, 16));
    this.key =
      hexKey && crypto.subtle
        ? crypto.subtle.importKey('raw', bytes, 'AES-GCM', false, ['encrypt', 'decrypt'])
        : null;
  }

  /** The same filters give the same text, as long as this object lives. */
  async encrypt(filters: PatientFilters): Promise<string> {
    for (const [ciphertext, {text, birth_date}] of this.known)
      if (text === filters.text && birth_date === filters.birth_date) return ciphertext;
    const iv = crypto.getRandomValues(new Uint8Array(ivBytes));
    const algorithm = {name: 'AES-GCM', iv, additionalData};
    const cipher = this.key ? await crypto.subtle.encrypt(algorithm, await this.key, padded(filters)) : [];
    const ciphertext = toBase64(Uint8Array.of(...iv, ...new Uint8Array(cipher)));
    this.known.set(ciphertext, filters);
    return ciphertext;
  }

  /** What seal() or open() has seen already. */
  peek(ciphertext: string) {
    return this.known.get(ciphertext);
  }

  /** @returns null if another person sealed it, or it is damaged */
  async open(ciphertext: string): Promise<PatientFilters | null> {
    if (this.known.has(ciphertext) || !this.key) return this.peek(ciphertext) ?? null;
    try {
      const bytes = fromBase64(ciphertext);
      const algorithm = {name: 'AES-GCM', iv: bytes.slice(0, ivBytes), additionalData};
      const plain = await crypto.subtle.decrypt(algorithm, await this.key, bytes.slice(ivBytes));
      const [text, birth_date] = JSON.parse(new TextDecoder().decode(plain)) as [string, string];
      this.known.set(ciphertext, {text, birth_date});
      return {text, birth_date};
    } catch {
      return null;
    }
  }
}
