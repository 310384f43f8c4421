import assert from 'node:assert/strict';

import {test} from 'vitest';

import {
  actionCounts,
  importFile,
  isWithinLimits,
  sentOptions,
  subjectsOf,
  uploadKibMax,
  withoutFlags,
} from 'pages/admin/import_rules';
import {currentTab} from 'pages/admin/rules';

test('a site lead lands on the import, and only an administrator imports the directory', () => {
  assert.equal(currentTab('', ['site_lead']), 'tables');
  assert.deepEqual(subjectsOf(['duty_head', 'site_lead']), ['roster']);
  assert.deepEqual(subjectsOf(['administrator']), ['roster', 'directory']);
});

test('a file is sent byte for byte, and the largest fits a request', () => {
  assert.equal(importFile('a.csv', Uint8Array.of(0x44, 0xe9, 0x00, 0xff)).content, 'ROkA/w==');
  const largest = new Uint8Array(uploadKibMax * 1024);
  assert.ok(isWithinLimits([{size: largest.length}]));
  assert.ok(!isWithinLimits([{size: largest.length}, {size: 1}]));
  assert.ok(JSON.stringify(importFile('a.csv', largest)).length < 1020 * 1024);
});

test('a period is sent only when it is whole, also when the import only adds: dates may lack a year', () => {
  const march = {from: '2027-03-01', to: '2027-03-31'};
  assert.deepEqual(sentOptions(march), march);
  assert.deepEqual(sentOptions({from: '', to: '', rename: true}), {rename: true});
  assert.deepEqual(sentOptions({...march, only_add: true}), {...march, only_add: true});
  for (const from of ['', '0002-03-01', '2027-04-01']) assert.equal(sentOptions({...march, from}), null);
});

test('the summary counts only the actions that occur', () => {
  const changes = (['removed', 'added', 'added'] as const).map((action) => ({
    action,
    table: 'shifts' as const,
    subject: '',
    detail: '',
  }));
  assert.deepEqual(actionCounts(changes), [
    {action: 'added', count: 2},
    {action: 'removed', count: 1},
  ]);
});

test('messages are shown without their command-line flags', () => {
  assert.equal(withoutFlags('all cells (choose it (--sheet 2))'), 'all cells (choose it)');
  assert.equal(withoutFlags('a period (--from, --to) or add (--add) (3)'), 'a period or add (3)');
});
