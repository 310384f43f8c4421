// @vitest-environment jsdom

import assert from 'node:assert/strict';

import {test} from 'vitest';

import {follow, pass, Workstation} from '../support/workstation';

test('a reloaded page continues at the board to which it had moved', async () => {
  const desk = new Workstation();
  await desk.open();
  desk.home.kill();
  await pass(1000);
  desk.home.state = 'serving';
  const page = await desk.open();
  await page.call('status');
  assert.deepEqual([page.site(), desk.lyon.requestsTo('status').length], ['lyon', 1]);
});

test('a board that has forgotten the login gets the ticket, and the user notices nothing', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.home.fail('status', 'log_in');
  await page.call('status');
  assert.deepEqual([desk.home.requestsTo('resume').length, page.access], [1, []]);
  desk.home.takesTickets = false;
  desk.home.fail('status', 'log_in');
  await assert.rejects(page.call('status'), {code: 'log_in'});
  assert.deepEqual(page.access, ['log_in']);
});

test('a lock during an outage reaches the next board before it can send a patient', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.boards.forEach((board) => board.kill());
  page.lockHere();
  const query = follow(page.call('exams/A'));
  await pass(3000);
  desk.lyon.state = 'serving';
  await pass(3000);
  assert.deepEqual([page.site(), query.state], ['lyon', 'locked']);
});

test('a lock that no board has heard of outlives its tab', async () => {
  const desk = new Workstation();
  const first = await desk.open();
  desk.boards.forEach((board) => board.kill());
  first.lockHere();
  sessionStorage.clear();
  desk.home.state = 'serving';
  const page = await desk.open();
  await assert.rejects(page.call('exams/A'), {code: 'locked'});
});

test("a logout at another board is repeated at the page's own, before anything else", async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.home.kill();
  await pass(1000);
  page.forgetLogin();
  assert.doesNotMatch(JSON.stringify(sessionStorage), /ticket/);
  desk.home.state = 'serving';
  desk.home.received.length = 0;
  await page.call('me');
  assert.equal(desk.home.received[0].path, 'logout');
});

test("a tab follows the newest move and the lock of its person's other tabs", async () => {
  const desk = new Workstation();
  const page = await desk.open();
  const tabs = desk.channels.get('vigie.place')!;
  const moved = {person: '101', url: desk.bordeaux.url, movedAt: Date.now(), renewedAt: 0, owesLock: false};
  tabs.onmessage({data: {...moved, person: '102'}});
  assert.equal(page.site(), 'marseille');
  tabs.onmessage({data: moved});
  tabs.onmessage({data: {...moved, url: desk.lyon.url, movedAt: moved.movedAt - 1, owesLock: true}});
  assert.equal(page.site(), 'bordeaux');
  await assert.rejects(page.call('exams/A'), {code: 'locked'});
});

test('a tab tells the others where it has moved', async () => {
  const desk = new Workstation();
  await desk.open();
  desk.home.kill();
  await pass(1000);
  assert.partialDeepStrictEqual(desk.channels.get('vigie.place')!.sent.at(-1), {url: desk.lyon.url});
});
