import assert from 'node:assert/strict';

import {test} from 'vitest';

import {delaysFurtherReading, preliminaryWarning} from 'pages/local/mode';

const local = {site: 'reunion', state: 'open' as const, is_active: true, since: 1, shared_as_of: 1};
const alone = {local, majority: false};

test('a local exam is preliminary only if the room says so, or once it has been moved', () => {
  assert.equal(preliminaryWarning(alone, {flags: ['local']}), '');
  assert.equal(preliminaryWarning(alone, {flags: ['local', 'goes_preliminary']}), 'local_preliminary');
  assert.equal(preliminaryWarning(alone, {flags: ['local', 'moved']}), 'local_preliminary');
});

test('a shared exam is preliminary only while the centre works alone without the shared room', () => {
  assert.equal(preliminaryWarning(alone, {flags: []}), 'local_preliminary_stored');
  assert.equal(preliminaryWarning({local, majority: true}, {flags: []}), '');
  assert.equal(preliminaryWarning({local: null, majority: false}, {flags: []}), '');
});

test('in a later cut, an exam that was imported is a shared one', () => {
  const warning = (more) => preliminaryWarning(alone, {exam: 'A', flags: ['local'], ...more});
  assert.equal(warning({epoch: {origin: '0', index: '12'}}), 'local_preliminary_stored');
  assert.equal(warning({epoch: {origin: 0, index: 0}, local_exam: 'B'}), 'local_preliminary_stored');
  assert.equal(warning({epoch: {origin: '1799', index: '3'}}), '');
  assert.equal(warning({epoch: {origin: 0, index: 0}, local_exam: 'A'}), '');
});

test('a reader delays a further reading only while it waits in a local room that is returning', () => {
  const delays = (room, flags, state) =>
    delaysFurtherReading({local: {...local, state: room}}, {flags, opinions: [{state}]});
  assert.equal(delays('returning', ['local'], 'READY'), true);
  assert.equal(delays('open', ['local'], 'READY'), false);
  assert.equal(delays('returning', [], 'READY'), false);
  assert.equal(delays('returning', ['local'], 'READING'), false);
});
