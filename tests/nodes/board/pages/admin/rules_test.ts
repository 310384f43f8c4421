import assert from 'node:assert/strict';

import {test} from 'vitest';

import {
  auditCriteria,
  auditFilters,
  currentTab,
  listedKeys,
  matches,
  publicKeyIn,
  replacedKeys,
} from 'pages/admin/rules';
import type {KeyRow} from 'pages/common/api_types';

process.env.TZ = 'Europe/Paris';

function key(id: number, person: string, state: KeyRow['state'], kind: KeyRow['kind'] = 'account'): KeyRow {
  return {id, person, person_id: person.length, state, kind, public: '', role: '', from: '', until: ''};
}
const keys = [
  key(1, 'Zoé', 'valid'),
  key(2, 'Zoé', 'revoked'),
  key(3, 'Zoé', 'expired'),
  key(4, 'Zoé', 'expiring', 'token'),
  key(5, 'Émile', 'valid'),
];
const ids = (rows: KeyRow[]) => rows.map((row) => row.id);

test('each role starts on a tab that it may open', () => {
  assert.equal(currentTab('', ['administrator']), 'keys');
  assert.equal(currentTab('nothing', ['support']), 'feeds');
  assert.equal(currentTab('', ['auditor']), 'audit');
  assert.equal(currentTab('audit', ['duty_head']), 'audit');
});

test('a filter needs all its words, in any case and without accents', () => {
  assert.ok(matches('hopital NORD', ['Hôpital Marseille', 'nord']));
  assert.ok(!matches('hopital sud', ['Hôpital Marseille', 'nord']));
  assert.ok(matches('', []));
});

test('keys that expire soon come first, and ended ones only on request', () => {
  assert.deepEqual(ids(listedKeys(keys, '', '')), [4, 5, 1]);
  assert.deepEqual(ids(listedKeys(keys, 'zoe', 'all')), [4, 1, 3, 2]);
  assert.deepEqual(ids(listedKeys(keys, '', 'revoked')), [2]);
});

test('a reset replaces the accounts of that person, and no token', () => {
  assert.deepEqual(ids(replacedKeys(keys, 'Zoé'.length)), [1, 3]);
});

test('a pasted command gives its new key, not the one that it revokes', () => {
  const [fresh, old] = ['n'.repeat(40), 'o'.repeat(40)];
  const command = `vigie key confirm 'anne' 'public = "${fresh}"' && vigie key revoke 'public = "${old}"'`;
  assert.equal(publicKeyIn(command), fresh);
  assert.equal(publicKeyIn(` ${fresh}\n`), fresh);
});

test('an audit query includes both local days, also when the clocks change', () => {
  const {from, until} = auditCriteria(auditFilters({from: '2026-10-25', until: '2026-10-25'}, 0), '');
  assert.deepEqual([from, until], ['2026-10-24T22:00:00.000Z', '2026-10-25T23:00:00.000Z']);
});

test('only an audit query without filters is limited to today', () => {
  const now = Date.parse('2026-11-23T23:30Z');
  assert.equal(auditFilters({}, now).from, '2026-11-24');
  assert.equal(auditFilters({exam: 'LYS-7K2Q'}, now).from, '');
});
