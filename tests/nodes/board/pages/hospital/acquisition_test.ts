import assert from 'node:assert/strict';

import {test} from 'vitest';

import {
  alarmsToPerform,
  doseText,
  isStopped,
  pacsProgress,
  parseImageCount,
  stopKey,
} from 'pages/hospital/acquisition';
import {lateHospitalWait, mayBeInjected} from 'pages/waits/causes';

const exam = {exam: 'A', state: 'PROTOCOLLED', urgency: 'p2', modality: 'CT', flags: [], protocol_version: 1};

test('a dose has its unit and its device', () => {
  const dose = (value, unit, device = '') => doseText({value, unit, device});
  assert.equal(dose(' 850,5 ', 'mGy.cm', 'Scanner 2'), 'PDL 850,5 mGy.cm ; appareil : Scanner 2');
  assert.equal(dose('12', 'cGy.cm²'), 'PDS 12 cGy.cm²');
  assert.equal(dose('CTDIvol 45 mGy', 'mGy.cm'), 'CTDIvol 45 mGy');
  assert.equal(dose('12', ''), null);
  assert.equal(dose('', 'mGy.cm', 'Scanner 2'), '');
});

test('the images of all linked studies are counted', () => {
  const linked_studies = [
    {images: 24, state: 'quiet'},
    {images: 3, state: 'growing'},
  ];
  assert.deepEqual(pacsProgress({linked_studies}), {images: 27, isGrowing: true, isDeleted: false});
});

test('an image count is a positive whole number', () => {
  assert.deepEqual([' 540', '0', '1,5', '', '1234567'].map(parseImageCount), [540, null, null, null, null]);
});

test('a silenced exam rings again for a new protocol, urgency or side', () => {
  const changed = {flags: ['unacked_change']};
  const cases = [
    {},
    {protocol_version: 2},
    {urgency: 'p1'},
    {...changed, side: 'left'},
    {...changed, side: 'right'},
  ];
  assert.equal(new Set(cases.map((more) => alarmsToPerform({...exam, ...more})[0].key)).size, cases.length);
  assert.deepEqual(alarmsToPerform({...exam, state: 'ACQUIRING'}), []);
});

test('a cancellation stops the technologist only if the exam had a protocol and was not merged', () => {
  const cancelled = {...exam, state: 'CANCELLED', protocol: 'P', received_at: '2026-01-05T22:00:00Z'};
  const now = Date.parse('2026-01-05T22:30:00Z');
  assert.deepEqual(
    [{}, {protocol: ''}, {reason: 'joined'}].map((more) => isStopped({...cancelled, ...more}, now)),
    [true, false, false],
  );
});

const [early, later] = ['2027-01-02T10:00:00Z', '2027-01-02T15:00:00Z'];

test('a hold lasts, and its reminder is no new stop', () => {
  const held = {...exam, state: 'HELD', protocol: 'P', waits: [{wait: 'hold', since: early}]};
  assert.equal(stopKey({...held, timeline: [{event: 'ExamHeld', at: later}]}), stopKey(held));
  assert.ok(isStopped(held, Date.parse(later)));
});

test('only a scan after the change may have been injected against it', () => {
  const change = {kind: 'protocol', needs_person: true, receipt: 'pending', at: later};
  const warns = (ready_at: string) => mayBeInjected({ready_at, to_hospital: [change]});
  assert.deepEqual(['', early, later].map(warns), [false, false, true]);
});

test('a scan becomes late without a new row', () => {
  const row = {waits: [{wait: 'scan', stage: 'not_due', due_at: later}]};
  assert.ok(!lateHospitalWait(row, Date.parse(early)));
  assert.ok(lateHospitalWait(row, Date.parse(later)));
});
