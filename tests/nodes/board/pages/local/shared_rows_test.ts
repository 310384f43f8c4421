import assert from 'node:assert/strict';

import {test} from 'vitest';

import {urgentText, urgentWaiting, withSharedRows} from 'pages/local/shared_rows';

const row = (exam, urgency, state, more = {}) => ({
  exam,
  urgency,
  state,
  received_at: '1',
  flags: [],
  ...more,
});
const numbers = (rows) => rows.map((one) => one.exam).join();

test('exams from before the cut stay listed, unless a local copy stands for them', () => {
  const local = [row('U1', 'p2', 'READY', {shared_exam: 'A'}), row('U2', 'p3', 'READY', {shared_exam: 'C'})];
  const shared = [
    row('A', 'p2', 'READY'),
    row('B', 'p0', 'READY'),
    row('C', 'p1', 'PRELIMINARY', {flags: ['critical']}),
  ];
  assert.equal(numbers(withSharedRows(local, shared)), 'B,C,U1,U2');
});

test('urgent shared exams are counted until a reader or the local room has them', () => {
  const shared = [
    row('A', 'p0', 'READY'),
    row('B', 'p0', 'READING'),
    row('C', 'p1', 'OFFERED'),
    row('D', 'p1', 'REQUESTED'),
    row('E', 'p1', 'READY'),
    row('F', 'p2', 'READY'),
  ];
  const local = [row('U1', 'p1', 'DELIVERED', {shared_exam: 'E'})];
  assert.equal(urgentText(urgentWaiting(shared, local)), '1 P0, 2 P1 sans lecteur');
  assert.equal(urgentText([]), '');
  const stranded = row('U2', 'p0', 'HELD', {shared_exam: 'A', flags: ['moved']});
  assert.equal(numbers(urgentWaiting(shared, [...local, stranded])), 'C,D,U2');
});
