import assert from 'node:assert/strict';
import test from 'node:test';

import {noticesMax, withNotice} from 'pages/common/notice_list';

const notice = (key, tone = 'info') => ({key, tone, text: key, at: 0});

test('a notice replaces the one with its key', () => {
  const all = [notice('a'), notice('b'), notice('a')].reduce(withNotice, []);
  assert.deepEqual(
    all.map((one) => one.key),
    ['a', 'b'],
  );
});

test('routine notices never displace a warning', () => {
  const routine = Array.from({length: 2 * noticesMax}, (_, i) => notice(String(i)));
  const all = [notice('warning', 'warn'), ...routine].reduce(withNotice, []);
  assert.equal(all.length, noticesMax);
  assert.deepEqual(
    all.slice(0, 2).map((one) => one.key),
    ['warning', String(2 * noticesMax - 1)],
  );
});
