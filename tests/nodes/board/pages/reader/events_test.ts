import 'pages/reader/labels';

import assert from 'node:assert/strict';

import {test} from 'vitest';

import type {Event} from 'pages/common/types';
import {announcementOf, soundOf} from 'pages/reader/events';

const event = (kind: string, exam: string, alert = 'notice') => ({kind, exam, alert, at: ''}) as Event;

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
    assert.equal(announcementOf(event(kind, 'A'), 'A', 'A'), null);
  }
});

test('a lost offer is announced whether its event comes before or after the state', () => {
  for (const assigned of ['A', 'B', '']) {
    assert.notEqual(announcementOf(event('OfferWithdrawn', 'A'), assigned, ''), null);
  }
});

test('what puts a signed report in doubt is a warning, unless a list has the exam', () => {
  for (const kind of ['StudyGone', 'StudyUnlinked', 'ReportLate', 'ChildRead']) {
    assert.equal(announcementOf(event(kind, 'B'), 'A', 'A')?.tone, 'warn');
  }
  assert.equal(announcementOf(event('ReadTwice', 'B'), 'A', 'A'), null);
  assert.equal(announcementOf({...event('ReadTwice', 'B'), state: 'CLOSED'}, 'A', 'A')?.tone, 'warn');
});

test('a returned report and a colleague’s critical finding sound while another exam is open', () => {
  for (const kind of ['ReportReturned', 'CriticalRaised']) {
    assert.equal(soundOf(event(kind, 'B', 'chime'), 'A'), 'once');
  }
});
