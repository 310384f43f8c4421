import assert from 'node:assert/strict';

import {test} from 'vitest';

import type {Instruction, Wait} from 'pages/common/api_types';
import {lacksImages, stateLabel} from 'pages/exam/progress';
import {causesOf, newestRows, remediesOf, soundKey} from 'pages/waits/causes';

import {ago, row, wait} from '../duty/night';

test('a wait sounds again at each stage, after a deferral, and with a new instruction', () => {
  const key = (more: Partial<Wait>, number = 2) => {
    const to_hospital = [{number, receipt: 'pending'} as Instruction];
    const exam = row('A', {waits: [wait('call_technologist', more)], to_hospital});
    return soundKey(exam, causesOf(exam)[0]);
  };
  const keys = [key({}), key({}), key({stage: 'pager'}), key({due_at: ago(0)}), key({}, 3)];
  assert.equal(new Set(keys).size, 4);
});

test('an exam of several lists is taken from the newest', () => {
  const late = row('A', {waits: [wait('scan')]});
  assert.deepEqual(newestRows({rows: [late], loadedAt: 2}, {rows: [row('A')], loadedAt: 1}), [late]);
});

test('a row offers each remedy once, and none that needs an editor', () => {
  const waits = ['report', 'final_report'].map((name) => wait(name, {remedies: ['sign', 'take_over']}));
  assert.deepEqual(remediesOf(causesOf(row('A', {waits}))), ['take_over']);
});

test('no label claims images or a delivery that do not exist', () => {
  const bypassed = row('A', {flags: ['bypassed', 'partial']});
  assert.deepEqual(
    [0, 40].map((images) => lacksImages({...bypassed, images})),
    [true, false],
  );
  assert.match(stateLabel({...row('A', {state: 'DELIVERED'}), unopened: true}), /pas encore ouvert/);
});
