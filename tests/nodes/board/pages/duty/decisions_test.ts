import assert from 'node:assert/strict';

import {test} from 'vitest';

import type {Wait} from 'pages/common/api_types';
import type {DeliveryIncident} from 'pages/common/api_types';
import {alarmOf, decisionsOf, fold} from 'pages/duty/pending_decisions';
import {vitalsOf, type Situation} from 'pages/duty/situation';
import {waitKey} from 'pages/waits/causes';

import {ago, night, row, task, wait} from './night';

const idsOf = (situation: Situation) =>
  decisionsOf(situation).map(
    (one) => (one.kind === 'exam' ? one.causes.map(({name}) => name).join('+') : '') + one.id,
  );

test('decisions are ordered by urgency, and an exam that needs none has none', () => {
  const rows = [
    row('A', {waits: [wait('reader')]}),
    row('B', {waits: [wait('report', {stage: 'owner', alert: undefined})], state: 'READING'}),
    row('C', {tasks: [task('critical_result')], state: 'READING'}),
    row('D', {
      urgency: 'p1',
      flags: ['urgency_lowered'],
      state: 'REQUESTED',
      waits: [wait('regulator', {alert: 'alarm'})],
    }),
    row('E', {urgency: 'p0', state: 'REQUESTED', received_at: ago(1)}),
    row('F', {urgency: 'p0'}),
    row('G', {flags: ['cancel_asked']}),
    row('H'),
    row('I'),
  ];
  const eligibility = new Map<string, Record<string, string[]>>([
    ['H', {skill: ['Anne']}],
    ['I', {not_free: ['Anne']}],
  ]);
  assert.deepEqual(idsOf(night(rows, {eligibility})), [
    'readerF',
    'regulatorD',
    'critical_resultC',
    'cancellationG',
    'readerH',
    'readerA',
  ]);
});

test('undelivered reports are one incident for a hospital, but single tasks for support', () => {
  const rows = ['A', 'B'].map((exam) => row(exam, {state: 'VALIDATED', tasks: [task('undelivered')]}));
  const deliveries = [
    {exam: 'A', establishment: 'ch-gap', urgency: 'p2', since: ago(9), version: 0, state: 'failed'},
    {exam: 'B', establishment: 'ch-gap', urgency: 'p1', since: ago(2), version: 1, state: 'failed'},
  ] as DeliveryIncident[];
  const [only, ...others] = decisionsOf(night(rows, {incidents: {deliveries}}));
  assert.ok(only.kind === 'deliveries' && others.length === 0);
  const {exams, urgency, since, deliveries: listed} = only.incident;
  assert.deepEqual([exams, urgency, since, listed], [['A', 'B'], 'p1', ago(9), deliveries]);
  const support = night(rows, {incidents: {deliveries}, role: 'support', heads: false});
  assert.deepEqual(idsOf(support), ['undeliveredA', 'undeliveredB']);
});

test('a late report is listed once, with or without its task', () => {
  const rows = [row('A', {state: 'DELIVERED', tasks: [task('settle_late')]}), row('B', {state: 'READING'})];
  assert.deepEqual(idsOf(night(rows.map((one) => ({...one, flags: ['late_report']})))).sort(), [
    'late_reportB',
    'settle_lateA',
  ]);
});

test('folding hides the fourth of a group, but never a P0', () => {
  const five = (prefix: string, more: object) => [1, 2, 3, 4, 5].map((i) => row(prefix + i, more));
  const all = decisionsOf(night([...five('V', {urgency: 'p0'}), ...five('L', {waits: [wait('reader')]})]));
  const {shown, folded} = fold(all, []);
  assert.deepEqual([shown.length, [...folded]], [8, [[waitKey('reader'), 2]]]);
  assert.equal(fold(all, [waitKey('reader')]).shown.length, 10);
});

test('a second P0 is a new alarm, and a chime does not repeat', () => {
  const alarm = (...rows: ReturnType<typeof row>[]) => alarmOf(decisionsOf(night(rows)));
  const [first, second] = ['A', 'B'].map((exam) =>
    row(exam, {urgency: 'p0', waits: [wait('reader', {alert: 'alarm'})]}),
  );
  assert.equal(alarm(first)?.isVital, true);
  assert.notEqual(alarm(first)?.id, alarm(first, second)?.id);
  assert.equal(alarm(row('C', {waits: [wait('scan', {stage: 'pager', alert: 'alarm'})]}))?.isVital, true);
  assert.equal(alarm(row('D', {tasks: [task('find_patient')]})), null);
});

test('an exam is one decision, whatever its state and however many waits it has', () => {
  const waits = [wait('hold'), wait('critical_result')];
  const held = row('A', {state: 'HELD', waits, tasks: [task('critical_result')]});
  assert.deepEqual(idsOf(night([held])), ['critical_result+holdA']);
});

test('a P0 without a reader sounds only through its wait', () => {
  const sounds = (waits: Wait[]) => !!alarmOf(decisionsOf(night([row('A', {urgency: 'p0', waits})])));
  assert.deepEqual([sounds([]), sounds([wait('reader', {alert: 'alarm'})])], [false, true]);
});

test('a deferred wait is no decision, even for a P0 or a task', () => {
  const waits = ['reader', 'call_reader'].map((name) =>
    wait(name, {stage: 'not_due', alert: undefined, deferred_until: ago(-5)}),
  );
  assert.deepEqual(
    idsOf(night([row('A', {urgency: 'p0', waits, tasks: [task('call_reader', 'notice')]})])),
    [],
  );
});

test('a P0 in a local room counts as waiting, once', () => {
  const outstanding = [
    {
      kind: 'local_wait',
      site: 'nice',
      establishment: 'chu',
      phone: '',
      exam: 'U',
      urgency: 'p0',
      since: ago(1),
    } as const,
  ];
  for (const rows of [[], [row('U', {urgency: 'p0'})]]) {
    const situation = night(rows, {outstanding});
    assert.deepEqual([idsOf(situation).length, vitalsOf(situation).waiting], [1, 1]);
  }
});
