import assert from 'node:assert/strict';
import {webcrypto} from 'node:crypto';
import test from 'node:test';

import {FilterSeal} from 'pages/search/sealed_filters';

if (!globalThis.crypto) Object.assign(globalThis, {crypto: webcrypto}); // Node 18

const [ownKey, otherKey] = ['01', '02'].map((byte) => byte.repeat(32));
const patient = {text: 'Lefèvre Éléonore', birth_date: '03/04/1959'};

test('only the same person reads a patient from an address', async () => {
  const sealed = await new FilterSeal(ownKey).seal(patient);
  assert.match(sealed, /^[\w-]+$/);
  assert.doesNotMatch(Buffer.from(sealed, 'base64url').toString(), /Lef|1959/);
  assert.deepEqual(await new FilterSeal(ownKey).open(sealed), patient);
  assert.equal(await new FilterSeal(otherKey).open(sealed), null);
  assert.equal(await new FilterSeal(ownKey).open('%' + sealed), null);
});

test('an address does not show how long a name is', async () => {
  const seal = new FilterSeal(ownKey);
  const [short, long] = [await seal.seal({text: 'Li', birth_date: ''}), await seal.seal(patient)];
  assert.equal(short.length, long.length);
  assert.equal(await seal.seal(patient), long);
  assert.equal(await seal.seal({text: '', birth_date: ''}), '');
});

test('without a key an address holds a token for this page only', async () => {
  const seal = new FilterSeal(undefined);
  const token = await seal.seal(patient);
  assert.deepEqual(await seal.open(token), patient);
  assert.equal(await new FilterSeal(undefined).open(token), null);
});
