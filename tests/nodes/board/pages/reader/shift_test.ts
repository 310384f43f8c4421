import assert from 'node:assert/strict';

import {test} from 'vitest';

import {shiftCounts} from 'pages/reader/shift';

const now = Date.parse('2026-03-02T06:00:00Z');
const read = (hoursAgo: number, urgency: string, turnaround_ms: number | null) => ({
  urgency,
  turnaround_ms,
  signed_at: new Date(now - hoursAgo * 3600e3).toISOString(),
});

test('a shift runs across midnight, back to a long time without a signature', () => {
  const reads = [
    read(10, 'p0', 100),
    read(1, 'p2', 300),
    read(5, 'p1', null),
    read(24, 'p0', 9),
    {urgency: 'p0', signed_at: ''},
  ];
  assert.deepEqual(shiftCounts(reads, now), {
    count: 3,
    urgentCount: 2,
    medianMs: 200,
    since: reads[0].signed_at,
    isOpenEnded: false,
  });
});

test('last night’s reads do not count tonight', () => {
  const {count, medianMs} = shiftCounts([read(12, 'p0', 1)], now);
  assert.deepEqual([count, medianMs], [0, null]);
});
