import assert from 'node:assert/strict';

import {test} from 'vitest';

import {hourColumn, rangeText, scenarioOf, ticksTo, weekdayText} from 'pages/capacity/figures';

test('a range is shown only if its rounded bounds differ', () => {
  assert.equal(rangeText({low: 2.6, mean: 4.2, high: 7}), '4 (3–7)');
  assert.equal(rangeText({low: 3.8, mean: 4, high: 4.3}), '4');
});

test('the axis reaches the greatest value in whole steps', () => {
  assert.deepEqual(ticksTo(0), [0, 1]);
  assert.deepEqual(ticksTo(23), [0, 5, 10, 15, 20, 25]);
  assert.deepEqual(ticksTo(100), [0, 20, 40, 60, 80, 100]);
});

test('an hour is marked only if its readers are below the whole range', () => {
  const hour = {weekday: 1, hour: 21, arrivals: 40, readers: 12, low: 11, high: 13, by_urgency: []};
  const tones = [10, 11, null].map((staffed) => hourColumn({...hour, staffed}).tone);
  assert.deepEqual(tones, ['warn', 'info', 'info']);
  assert.equal(weekdayText(hour.weekday), 'lun.');
});

test('only the scenario of an address reaches the board', () => {
  assert.equal(
    scenarioOf({growth: '20', close: '', join_like: 'a&b', other: 'x'}),
    'growth=20&join_like=a%26b',
  );
  assert.equal(scenarioOf({}), '');
});
