import 'pages/reader/labels';

import assert from 'node:assert/strict';
import test from 'node:test';

import type {Event} from 'pages/common/types';
import {assignmentAfter, noticeOf, soundOf} from 'pages/reader/events';

const event = (kind: string, exam: string, alert = 'notice') => ({kind, exam, alert, at: ''}) as Event;
const held = assignmentAfter(null, event('ReadAccepted', 'A'));

test('only an event of the held exam ends the assignment', () => {
  assert.equal(assignmentAfter(held, event('ReadTakenOver', 'B')), held);
  assert.equal(assignmentAfter(held, event('ReadTakenOver', 'A')), null);
});

test('news of another exam makes a notice, and no sound while an exam is open', () => {
  const changed = event('ProcedureChanged', 'B', 'chime');
  assert.equal(noticeOf(held, changed)?.tone, 'warn');
  assert.deepEqual(
    ['A', 'B', ''].map((open) => soundOf(changed, open)),
    ['', 'once', 'once'],
  );
  assert.equal(soundOf(event('UrgencySet', 'A', 'alarm'), 'A'), 'p0');
});

test('late images make a notice only for an exam that is no longer on the screen', () => {
  assert.equal(noticeOf(held, event('ImagesAdded', 'A')), null);
  assert.match(noticeOf(held, event('ImagesAdded', 'B'))?.text ?? '', /^B : les images ont changé/);
});
