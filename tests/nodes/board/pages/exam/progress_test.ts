import assert from 'node:assert/strict';

import {test} from 'vitest';

import {agoText, countdown, timelineRows} from 'pages/exam/progress';

const at = '2026-03-02T06:00:00Z';
const after = (minutes: number) => Date.parse(at) + minutes * 60e3;

test('a deadline warns in its last minutes, and then counts the delay', () => {
  assert.deepEqual(
    [-20, -4.5, 12].map((minutes) => Object.values(countdown(at, after(minutes))).join(' ')),
    ['À signer dans 20 min neutral', 'À signer dans 4 min warn', 'En retard de 12 min bad'],
  );
});

test('a timeline leaves out bookkeeping and folds repeats', () => {
  const events = ['ImagesProgress', 'TaskOpened', 'ImagesProgress', 'ExamReady'];
  const rows = timelineRows(events.map((event, index) => ({event, index, at, by: ''})));
  assert.deepEqual(
    rows.map((row) => [row.event, row.count]),
    [
      ['ImagesProgress', 2],
      ['ExamReady', 1],
    ],
  );
});

test('a prior’s age has the unit that suits it', () => {
  assert.deepEqual(
    [5, 1500, 3 * 1440, 250 * 1440, 800 * 1440].map((minutes) => agoText(at, after(minutes))),
    ['il y a 5 min', 'il y a 25 h', 'il y a 3 jours', 'il y a 8 mois', 'il y a 2 ans'],
  );
});

test('what happened in a local room is shown at its time, not at its import', () => {
  const item = (event: string, minutes: number) => ({
    index: 1,
    at: new Date(after(minutes)).toISOString(),
    event,
    by: '',
  });
  const rows = timelineRows([item('ExamReady', 0), item('ExamDelivered', 9), item('ExamCopied', 4)]);
  assert.deepEqual(
    rows.map((row) => row.event),
    ['ExamReady', 'ExamCopied', 'ExamDelivered'],
  );
});
