import assert from 'node:assert/strict';

import {test} from 'vitest';

import {NoticeList} from 'pages/common/notice_list';

const notice = (key, tone = 'info') => ({key, tone, text: key});
const keysOf = (list) =>
  list
    .unread()
    .map((one) => one.key)
    .join('');

test('a cause is shown once, and warnings come first', () => {
  const list = new NoticeList();
  list.set(1, [notice('w', 'warn'), notice('a')]);
  list.set(2, [notice('a'), notice('b')]);
  assert.equal(keysOf(list), 'wba');
  list.set(1, []);
  assert.equal(keysOf(list), 'ba');
});

test('a dismissed notice returns only if its cause ends and returns', () => {
  const list = new NoticeList();
  list.set(1, [notice('a')]);
  list.dismiss('a');
  list.set(1, [notice('a'), notice('b')]);
  assert.equal(keysOf(list), 'b');
  list.set(1, []);
  list.set(1, [notice('a')]);
  assert.equal(keysOf(list), 'a');
});
