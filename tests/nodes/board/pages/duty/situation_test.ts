import assert from 'node:assert/strict';

import {test} from 'vitest';

import {addTexts} from 'pages/common/labels';
import type {Event} from 'pages/common/types';
import {textOf} from 'pages/duty/event_text';
import {decisionsOf} from 'pages/duty/pending_decisions';
import {candidatesFor, shortlist} from 'pages/duty/readers';
import {localTime, utcHours} from 'pages/duty/shifts';
import {mayTakeDuty, standingOf, vitalsOf} from 'pages/duty/situation';

import {ago, night, now, reader, row, wait} from './night';

test('an urgency is judged by its longest wait', () => {
  const verdict = (minutes: number) => standingOf(night([row('A', {ready_at: ago(minutes)})]), 'p2').verdict;
  assert.deepEqual([26, 28, 45].map(verdict), ['ok', 'tight', 'late']);
  assert.equal(standingOf(night([row('A', {urgency: 'p0'})]), 'p0').verdict, 'tight');
});

test('a request that waits for a regulator is never on target, and becomes a decision', () => {
  const after = (alert?: 'chime') => {
    const situation = night([row('A', {state: 'REQUESTED', waits: [wait('regulator', {alert})]})]);
    return [standingOf(situation, 'p2').verdict, ...decisionsOf(situation).map((one) => one.id)];
  };
  assert.deepEqual([after(), after('chime')], [['requested'], ['regulation', 'A']]);
});

test('a vital request counts among the P0 exams before it is regulated', () => {
  const stroke = row('A', {state: 'REQUESTED', flags: ['vital_procedure']});
  assert.equal(vitalsOf(night([stroke, row('B')])).others, 1);
});

test('a cut list or a lost connection is never reported as on target', () => {
  const cut = night([row('A'), row('B', {urgency: 'p0'})]);
  cut.room.rows = [];
  assert.equal(standingOf(cut, 'p2').verdict, 'unlisted');
  assert.deepEqual(vitalsOf(cut), {waiting: 1, oldestMs: null, offered: 0, others: 0});
  assert.equal(standingOf(night([], {isLive: false}), 'p2').verdict, 'unlisted');
});

test('the duty can be taken when it is free, offered, or its head is long unreachable', () => {
  const {duty} = night([]);
  const may = (changes: object, role = 'duty_head') =>
    mayTakeDuty(night([], {role, heads: false, duty: {...duty, head_id: 8, ...changes}}));
  assert.deepEqual(
    [{}, {lost_since: ago(4)}].map((one) => may(one)),
    [false, false],
  );
  assert.deepEqual(
    [{head_id: 0}, {offered_to_id: 7}, {lost_since: ago(5)}].map((one) => may(one)),
    [true, true, true],
  );
  assert.equal(may({head_id: 0}, 'site_lead'), false);
});

test('for a P0 the free reader is asked first, and a reader of a P1 is not interrupted', () => {
  const vital = row('V', {urgency: 'p0'});
  const rows = [vital, row('A', {urgency: 'p1', state: 'READING'}), row('B', {state: 'READING'})];
  const readers = [
    reader('Anne', 'READING', 'A'),
    reader('Bruno', 'READING', 'B'),
    reader('Chloé', 'rest'),
    reader('David', 'free'),
    reader('Eva', 'free'),
  ];
  const eligibility = {eligible: ['David'], not_free: ['Anne', 'Bruno', 'Chloé'], skill: ['Eva']};
  const all = candidatesFor(night(rows, {readers}), vital, eligibility);
  assert.deepEqual(
    all.map((one) => one.approach),
    ['free', 'rest', 'aside', 'busy'],
  );
  const names = (place: number, asked = '') =>
    shortlist(all, place, (one) => one.reader.reader === asked).map((one) => one.reader.reader);
  assert.deepEqual(names(1), ['Chloé', 'Bruno', 'David']);
  assert.deepEqual(names(0, 'David'), ['Chloé', 'Bruno', 'David']);
});

test('a shift is typed in local time and sent in UTC', () => {
  assert.equal(localTime(now), '2026-11-23T03:00');
  assert.equal(utcHours({from: localTime(now), until: localTime(now)}).from, ago(0));
});

test('a notice shows a person’s words, and no code', () => {
  addTexts({event_ExamHeld: ['mis en attente', 'put on hold']});
  const text = (note: string) => textOf({kind: 'ExamHeld', exam: 'A', urgency: 'p1', text: note} as Event);
  assert.equal(text('patient agité'), 'mis en attente · A · P1 · patient agité');
  assert.equal(text('some_code'), 'mis en attente · A · P1');
});
