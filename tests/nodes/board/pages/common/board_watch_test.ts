// @vitest-environment jsdom

import assert from 'node:assert/strict';

import {test} from 'vitest';

import {follow, pass, Workstation} from '../support/workstation';

async function movedToLyon() {
  const desk = new Workstation();
  const page = await desk.open();
  desk.home.kill();
  await pass(1000);
  assert.equal(page.site(), 'lyon');
  return {desk, page};
}

test('a page leaves a dead board within a second, with its session and its login', async () => {
  const {desk, page} = await movedToLyon();
  assert.deepEqual([page.session.state.centre, page.session.state.isAttached], ['lyon', true]);
  await page.call('status');
  assert.deepEqual([desk.lyon.requestsTo('status').length, page.access], [1, []]);
});

test('a page leaves a silent board within 10 seconds, and waits for no other silent one', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.home.state = desk.lyon.state = 'silent';
  await pass(10_000);
  assert.equal(page.site(), 'bordeaux');
});

test('a page stays with a board that is only slow', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  for (let round = 0; round < 4; round++) {
    desk.home.state = 'paused';
    const query = follow(page.call('status'));
    await pass(3000);
    assert.equal(query.state, 'pending');
    desk.home.resume();
    await pass(300);
    assert.equal(query.state, 'done');
  }
  assert.deepEqual([page.movedAt(), page.session.state.up], [0, true]);
});

test.for([5000, 8000, 9000, 11_000, 30_000])(
  'a page stays when its own network fails for %i ms',
  async (outageMs) => {
    const desk = new Workstation();
    const page = await desk.open();
    desk.boards.forEach((board) => (board.state = 'silent'));
    await pass(outageMs);
    desk.boards.forEach((board) => (board.state = 'serving'));
    await pass(15_000);
    assert.deepEqual([page.movedAt(), page.session.state.up], [0, true]);
  },
);

test('a page passes over a board that refuses its ticket', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.lyon.takesTickets = false;
  desk.home.kill();
  await pass(1000);
  assert.deepEqual([page.site(), page.access], ['bordeaux', []]);
});

test.for([
  {role: 'reader', state: 'cut_off', site: 'marseille'},
  {role: 'reader', state: 'alone', site: 'marseille'},
  {role: 'requester', state: 'cut_off', site: 'lyon'},
  {role: 'requester', state: 'alone', site: 'lyon'},
] as const)('a $role whose centre is $state uses $site', async ({role, state, site}) => {
  const desk = new Workstation();
  const page = await desk.open({roles: [role]});
  desk.home.state = state;
  await pass(10_000);
  assert.equal(page.site(), site);
});

test('a page returns once its own board has served for a minute without a break', async () => {
  const {desk, page} = await movedToLyon();
  desk.home.state = 'serving';
  await pass(50_000);
  desk.home.kill();
  await pass(5000);
  desk.home.state = 'serving';
  await pass(59_000);
  assert.equal(page.site(), 'lyon');
  await pass(6000);
  assert.deepEqual([page.site(), page.session.state.centre], ['marseille', 'marseille']);
});

test('a page does not return while a signature awaits its answer', async () => {
  const {desk, page} = await movedToLyon();
  desk.home.state = 'serving';
  await pass(55_000);
  desk.lyon.fail('commands/sign', ...Array<string>(30).fill('on_its_way'));
  const signing = follow(page.call('commands/sign', {exam: 'A', report: '77'}));
  await pass(15_000);
  assert.deepEqual([signing.state, page.site()], ['pending', 'lyon']);
  await pass(10_000);
  assert.deepEqual([signing.state, page.site()], ['done', 'marseille']);
  assert.deepEqual(desk.home.requestsTo('commands/sign'), []);
});

test('a page returns at once if the other board fails too', async () => {
  const {desk, page} = await movedToLyon();
  desk.home.state = 'serving';
  desk.lyon.kill();
  await pass(1500);
  assert.equal(page.site(), 'marseille');
});
