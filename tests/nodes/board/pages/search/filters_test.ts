import assert from 'node:assert/strict';

import {test} from 'vitest';

import {parseAddress} from 'pages/common/address';
import {birthText, pagingOf} from 'pages/search/cells';
import {
  countFilters,
  criteriaOf,
  isWholeDay,
  noFilters,
  plainFilters,
  searchHref,
} from 'pages/search/filters';

test('without a filter the list asks for the newest exams and their number', () => {
  assert.deepEqual(criteriaOf(noFilters, ''), {size: 50, count: true});
  assert.equal(searchHref(noFilters), '#exams');
});

test('the address keeps every filter but those that may name a patient', () => {
  const filters = {...noFilters, text: 'Lefèvre', birth_date: '1959', hospital: 'ch-gap', sort: '-patient'};
  const address = searchHref(filters, 'SEALED');
  assert.equal(address, '#exams?q=SEALED&hospital=ch-gap&sort=-patient');
  assert.deepEqual(plainFilters(parseAddress(address).query), plainFilters(filters));
  assert.equal(countFilters(filters), 3);
});

test('a period includes both of its local days, also when the clocks change', () => {
  const {from, until} = criteriaOf({...noFilters, from: '2026-10-25', until: '2026-10-25'}, '');
  assert.deepEqual([from, until], ['2026-10-24T22:00:00.000Z', '2026-10-25T23:00:00.000Z']);
  assert.deepEqual(['', '2026-01-02', '0202-01-02'].map(isWholeDay), [true, true, false]);
});

test('one choice stands for a status or for states', () => {
  assert.equal(criteriaOf({...noFilters, state: 'open'}, '').status, 'open');
  assert.equal(criteriaOf({...noFilters, state: 'READY,OFFERED'}, '').state, 'READY,OFFERED');
});

test('any page of an address becomes an offset that a node accepts', () => {
  const offsets = ['3', '-4', 'x', '999999'].map((page) => criteriaOf({...noFilters, page}, '').offset);
  assert.deepEqual(offsets, [100, undefined, undefined, 10000]);
});

test('the pager says where the pages end before the rows do', () => {
  assert.deepEqual(pagingOf(2, 51), {first: 51, last: 51, lastPage: 2, isAtLimit: false});
  assert.deepEqual(pagingOf(201, 365000), {first: 10001, last: 10050, lastPage: 201, isAtLimit: true});
});

test('cells show partial birth dates and turnarounds', () => {
  assert.deepEqual(['19590403', '195904', '1959', 'vers 60'].map(birthText), [
    '03/04/1959',
    '04/1959',
    '1959',
    'vers 60',
  ]);
});
