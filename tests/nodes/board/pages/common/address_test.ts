import assert from 'node:assert/strict';

import {test} from 'vitest';

import {href, parseAddress} from 'pages/common/address';

test('any item and value survives the address', () => {
  for (const text of ['LYS-7K2Q', 'a/b?c=d&e#f', '100 %', 'Hôpital +\n']) {
    const address = {section: 'exams', item: text, query: {hospital: text}};
    assert.deepEqual(parseAddress(href(address.section, address.item, address.query)), address);
  }
});

test('empty parts are left out', () => {
  assert.equal(href('exams', '', {state: ''}), '#exams');
  assert.deepEqual(parseAddress(''), {section: '', item: '', query: {}});
});

test('a broken escape stays as typed', () => {
  assert.equal(parseAddress('#exam/%E').item, '%E');
});
