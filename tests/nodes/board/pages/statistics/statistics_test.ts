import assert from 'node:assert/strict';

import {test} from 'vitest';

import type {StatisticsReply} from 'pages/common/api_types';
import {csvOf} from 'pages/statistics/csv';
import {exportOf, figuresOf} from 'pages/statistics/figures';
import {monthsUpTo, monthText, periodOf, problemOf} from 'pages/statistics/period';

test('a French file has a byte order mark, semicolons and decimal commas', () => {
  const rows = [['Hôpital "Nord"; B', 12, 7.5, null, '<5', '2026-03-01']];
  assert.equal(csvOf(rows, true), '\ufeff"Hôpital ""Nord""; B";12;"7,5";;"<5";"2026-03-01"\r\n');
  assert.equal(csvOf([['A', 7.5]], false), '\ufeff"A",7.5\r\n');
});

test('no name becomes a formula or a number, whichever separator the spreadsheet assumes', () => {
  const names = [
    '=1+1',
    '+1',
    '-1',
    '@SUM(A1)',
    ' =1',
    '\t=1',
    '＝1',
    '007',
    '1-2',
    'a,=1',
    'a;=1',
    'a\n=1',
    'a,"=1',
    '"=1',
  ];
  for (const name of names) {
    const line = csvOf([[name]], true).slice(1, -2);
    for (const part of line.split(/[,;\t\r\n]/))
      assert.doesNotMatch(part, /^[\s"]*[=+\-@＝\d]/, JSON.stringify(name));
  }
});

test('a period is the last days up to today, or the days that the address names', () => {
  assert.deepEqual(periodOf({}, '2026-03-03'), {from: '2026-02-25', to: '2026-03-03'});
  assert.deepEqual(periodOf({last: '1'}, '2026-03-03'), {from: '2026-03-03', to: '2026-03-03'});
  assert.deepEqual(periodOf({last: '1e9'}, '2026-03-03'), periodOf({}, '2026-03-03'));
  assert.deepEqual(periodOf({from: '2026-01-01'}, '2026-03-03'), {from: '2026-01-01', to: '2026-03-03'});
});

test('a period has real days, in order, and lasts at most a year', () => {
  const problem = (from: string, to: string) => problemOf({from, to}).replace('statistics_bad_', '');
  assert.equal(problem('2028-01-01', '2028-12-31'), '');
  assert.equal(problem('2028-01-01', '2029-01-01'), 'length');
  assert.equal(problem('2026-03-02', '2026-03-01'), 'order');
  for (const day of ['', '2026-02-30', '0002-03-01', 'hier'])
    assert.equal(problem(day, '2026-03-01'), 'date');
});

test('a masked count is exported as such, and has no bar', () => {
  const all = {
    requests: 9,
    open: 0,
    overdue: 0,
    refused: 0,
    cancelled: null,
    reported: 8,
    late: 0,
    median_seconds: 450,
    p90_seconds: 600,
    within_target_percent: 100,
  };
  const reply: StatisticsReply = {
    as_of: 1,
    from: '2026-03-01',
    to: '2026-03-01',
    zone: 'Europe/Paris',
    complete: false,
    masked_below: 5,
    retention_days: 0,
    scope: {kind: 'area', name: 'PACA', label: 'PACA'},
    all,
    urgencies: [{...all, urgency: 'p1', target_seconds: 1200}],
    hours: [{hour: 0, requests: null}],
    days: [{date: '2026-03-01', requests: 9}],
    centres: [
      {site: 'lyon', label: 'lyon'},
      {site: 'bod', label: 'Bordeaux'},
    ],
    flows: [
      {origin: 'lyon', reading: 'bod', exams: 6},
      {origin: 'bod', reading: 'bod', exams: null},
    ],
  };
  const [turnaround, hours, flows, days] = figuresOf(reply);
  assert.deepEqual(turnaround.rows, [['P1', 9, 8, 7.5, 10, 20, 100]]);
  assert.deepEqual([hours.rows, hours.bars.series[0].values, days], [[[0, '<5']], [null], undefined]);
  assert.deepEqual(flows.bars.series, [{label: 'Lyon', colour: 1, values: [6]}]);
  const {fileName, rows} = exportOf(reply, flows);
  assert.equal(fileName, 'vigie_origines_2026-03-01_2026-03-01_incomplet.csv');
  assert.deepEqual(rows[2], [
    'Bordeaux',
    'Bordeaux',
    '<5',
    'PACA',
    '2026-03-01',
    '2026-03-01',
    'Europe/Paris',
  ]);
});

test('the months of the report run back over the new year', () => {
  assert.deepEqual(monthsUpTo('2027-01-31', 3), ['2027-01', '2026-12', '2026-11']);
  assert.equal(monthText('2026-12', 'fr'), 'décembre 2026');
  assert.equal(monthText('soon', 'fr'), 'soon');
});
