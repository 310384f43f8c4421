import 'pages/reader/labels';

import assert from 'node:assert/strict';
import test from 'node:test';

import type {Event} from 'pages/common/types';
import {announcementOf, assignmentAfter, soundOf} from 'pages/reader/events';

const event = (kind: string, exam: string, alert = 'notice') => ({kind, exam, alert, at: ''}) as Event;
const held = assignmentAfter(null, event('ReadAccepted', 'A'));

test('only an event of the held exam ends the assignment', () => {
  assert.equal(assignmentAfter(held, event('ReadTakenOver', 'B')), held);
  assert.equal(assignmentAfter(held, event('ReadTakenOver', 'A')), null);
});

test('news of another exam makes no sound while an exam is open', () => {
  const changed = event('ReadTwice', 'B', 'chime');
  assert.deepEqual(
    ['A', 'B', ''].map((open) => soundOf(changed, open)),
    ['', 'once', 'once'],
  );
  assert.equal(soundOf(event('UrgencySet', 'A', 'alarm'), 'A'), 'p0');
});

test('what the workplace shows is not announced again', () => {
  for (const kind of ['ImagesAdded', 'StudyGone', 'ProcedureChanged', 'RequestAmended', 'ReadTakenOver']) {
    assert.equal(announcementOf(held, event(kind, 'A')), null);
  }
  const offer = assignmentAfter(null, event('ReadOffered', 'A'));
  assert.notEqual(announcementOf(offer, event('OfferWithdrawn', 'A')), null);
});

test('what puts a signed report in doubt is a warning, unless a list has the exam', () => {
  for (const kind of ['StudyGone', 'StudyUnlinked', 'ReportLate', 'ChildRead']) {
    assert.equal(announcementOf(held, event(kind, 'B'))?.tone, 'warn');
  }
  assert.equal(announcementOf(held, event('ReadTwice', 'B')), null);
  assert.equal(announcementOf(held, {...event('ReadTwice', 'B'), state: 'CLOSED'})?.tone, 'warn');
});
