// @vitest-environment jsdom

import assert from 'node:assert/strict';

import {act, fireEvent, render, renderHook, screen} from '@testing-library/react';
import {createElement} from 'react';
import {test} from 'vitest';

import {pass, singleBoard, Workstation} from '../support/workstation';

type Raised = [title: string, sound: string, id?: string, subject?: {exam: string; patient: string}];

async function openScreen() {
  const desk = new Workstation();
  const page = await desk.open(singleBoard);
  const alarms = await import('pages/common/alarms');
  alarms.setScreenTitle('Lecture');
  /** Mounts a component with this alarm. */
  const raise = (...first: Raised) => {
    const {rerender, unmount} = renderHook((now: Raised) => alarms.useAlarm(...now), {initialProps: first});
    return {change: (...next: Raised) => rerender(next), end: unmount};
  };
  /** The different sounds of the next ten seconds. */
  const ringing = async () => {
    desk.heard();
    await pass(10_000);
    return [...new Set(desk.heard())];
  };
  return {desk, page, raise, ringing};
}

test('a P0 rings at once and every 1.5 seconds, until its cause ends', async () => {
  const {desk, raise, ringing} = await openScreen();
  const alarm = raise('P0 proposé', 'p0');
  assert.deepEqual([desk.heard(), document.title], [['vital'], '(!) P0 proposé · Lecture']);
  await pass(60_000);
  assert.equal(desk.heard().length, 40);
  alarm.change('', 'p0');
  assert.deepEqual([await ringing(), document.title], [[], 'Lecture']);
});

test('the most urgent alarm rings, and the other resumes when it ends', async () => {
  const {raise, ringing} = await openScreen();
  raise('Question', 'p2');
  assert.deepEqual(await ringing(), ['chime']);
  const vital = raise('P0 proposé', 'p0');
  raise('Message', 'once');
  assert.deepEqual([await ringing(), document.title], [['vital'], '(!) P0 proposé · Lecture']);
  vital.end();
  assert.deepEqual([await ringing(), document.title], [['chime'], '(!) Question · Lecture']);
});

test('the end of one P0 does not silence another with the same title', async () => {
  const {raise, ringing} = await openScreen();
  const first = raise('P0 proposé', 'p0', 'A');
  raise('P0 proposé', 'p0', 'B');
  first.end();
  assert.deepEqual(await ringing(), ['vital']);
});

test('an alarm whose exam becomes a P0 changes its sound', async () => {
  const {raise, ringing} = await openScreen();
  raise('Demande', 'p2', 'A').change('Demande', 'p0', 'A');
  assert.deepEqual(await ringing(), ['vital']);
});

test('a single chime sounds again for another id, and not for another render', async () => {
  const {desk, raise} = await openScreen();
  const alarm = raise('Compte rendu', 'once', 'A', {exam: 'A', patient: 'MOREL'});
  alarm.change('Compte rendu', 'once', 'A', {exam: 'A', patient: 'MOREL'});
  await pass(30_000);
  assert.deepEqual(desk.heard(), ['chime']);
  alarm.change('Compte rendu', 'once', 'B');
  assert.deepEqual(desk.heard(), ['chime']);
});

test('the desktop shows a ringing alarm until it ends, without the patient', async () => {
  const {desk, raise} = await openScreen();
  const alarm = raise('P0 proposé', 'p0', 'A', {exam: 'A', patient: 'MOREL'});
  const [shown] = desk.notifications;
  assert.deepEqual([shown.title, shown.options.requireInteraction], ['P0 proposé', true]);
  assert.doesNotMatch(JSON.stringify(shown) + document.title, /MOREL/);
  alarm.end();
  assert.equal(desk.notifications.size, 0);
});

test('an alarm that the browser blocks is reported as missed, and rings after a click', async () => {
  const {desk, raise, ringing} = await openScreen();
  const {useSoundState} = await import('pages/common/sound');
  desk.audio.state = 'suspended';
  const {result} = renderHook(useSoundState);
  assert.equal(result.current, 'blocked');
  raise('P0 proposé', 'p0');
  assert.deepEqual([await ringing(), result.current], [[], 'missed']);
  act(() => document.body.click());
  assert.deepEqual([await ringing(), result.current], [['vital'], 'on']);
});

test('a screen that gets no alerts for 30 seconds rings, until it is silenced', async () => {
  const {desk, page, ringing} = await openScreen();
  const {CannotRing, ringFor, useRingWatch} = await import('pages/shell/cannot_ring');
  ringFor('101');
  renderHook(() => useRingWatch('101', page.session));
  render(createElement(CannotRing, {access: ''}));
  const outage = async (ms: number) => {
    desk.home.kill();
    await pass(ms);
  };
  await outage(25_000);
  desk.home.state = 'serving';
  await pass(2000);
  await outage(29_000);
  assert.deepEqual(desk.heard(), []);
  assert.deepEqual(await ringing(), ['chime']);
  fireEvent.click(screen.getByRole('button'));
  assert.deepEqual(await ringing(), []);
  desk.home.state = 'serving';
  await pass(2000);
  await outage(30_000);
  assert.deepEqual(await ringing(), ['chime'], 'the next outage rings again');
});
