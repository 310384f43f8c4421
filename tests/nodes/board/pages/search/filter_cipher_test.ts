import assert from 'node:assert/strict';

import {test} from 'vitest';

import {FilterCipher} from 'pages/search/filter_cipher';

const [ownKey, otherKey] = ['01', '02'].map((byte) => byte.repeat(32));
const patient = {text: 'Lefèvre Éléonore', birth_date: '03/04/1959'};

test('only the same person reads a patient from an address', async () => {
  const ciphertext = await new FilterCipher(ownKey).encrypt(patient);
  assert.match(ciphertext, /^[\w-]+$/);
  assert.doesNotMatch(Buffer.from(ciphertext, 'base64url').toString(), /Lef|1959/);
  assert.deepEqual(await new FilterCipher(ownKey).open(ciphertext), patient);
  assert.equal(await new FilterCipher(otherKey).open(ciphertext), null);
  assert.equal(await new FilterCipher(ownKey).open('%' + ciphertext), null);
});

test('an address does not show how long a name is', async () => {
  const cipher = new FilterCipher(ownKey);
  const [short, long] = [await cipher.encrypt({text: 'Li', birth_date: ''}), await cipher.encrypt(patient)];
  assert.equal(short.length, long.length);
  assert.equal(await cipher.encrypt(patient), long);
  assert.equal(await cipher.encrypt({text: '', birth_date: ''}), '');
});

test('without a key an address holds a token for this page only', async () => {
  const cipher = new FilterCipher(undefined);
  const token = await cipher.encrypt(patient);
  assert.deepEqual(await cipher.open(token), patient);
  assert.equal(await new FilterCipher(undefined).open(token), null);
});
