// @vitest-environment jsdom

import assert from 'node:assert/strict';

import {test, vi} from 'vitest';

import {holdsMs} from '../support/fake_board';
import {follow, pass, singleBoard, Workstation} from '../support/workstation';

const signature = {exam: 'A', report: '77', text: 'Hématome sous-dural gauche.'};

test('a signature is repeated unchanged until it is answered, however long that takes', async () => {
  const desk = new Workstation();
  const page = await desk.open(singleBoard);
  desk.home.fail('commands/sign', 'reply', 'on_its_way');
  const signing = follow(page.command('sign', 'reader', signature));
  await pass(100);
  desk.home.kill();
  await pass(120_000);
  assert.deepEqual([signing.state, page.hasUnansweredCommand()], ['pending', true]);
  desk.home.state = 'serving';
  await pass(2000);
  assert.deepEqual([signing.state, page.hasUnansweredCommand()], ['done', false]);
  assert.deepEqual(
    desk.home.requestsTo('commands/sign').map(({body}) => body),
    [signature, signature, signature],
  );
});

test('a signature that a silent board holds goes to the next board without its timeout', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.home.state = 'silent';
  const signing = follow(page.command('sign', 'reader', signature));
  await pass(10_000);
  assert.equal(signing.state, 'done');
  assert.deepEqual(desk.lyon.requestsTo('commands/sign')[0].body, signature);
});

test('a request that a silent board holds is sent again after its timeout', async () => {
  const desk = new Workstation();
  const page = await desk.open(singleBoard);
  desk.home.state = 'silent';
  const sending = follow(page.call('requests', {id: '5'}));
  desk.home.state = 'serving';
  await pass(24_000);
  assert.equal(sending.state, 'pending');
  await pass(2000);
  assert.equal(sending.state, 'done');
});

test("the room's refusal of a signature is final", async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.home.fail('commands/sign', 'reply', 'stale');
  const signing = follow(page.command('sign', 'reader', signature));
  await pass(10_000);
  assert.deepEqual([signing.state, desk.home.requestsTo('commands/sign').length], ['stale', 2]);
});

test('a busy board refuses a first attempt, but cannot refuse one that may have been executed', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.home.fail('requests', 'busy', 'reply', 'busy', 'locked');
  const first = follow(page.call('requests', {id: '5'}));
  await pass(5000);
  const second = follow(page.call('requests', {id: '6'}));
  await pass(5000);
  assert.deepEqual([first.state, second.state], ['busy', 'done']);
});

test('a request whose login ends while it is repeated is unanswered, not refused', async () => {
  const desk = new Workstation();
  const page = await desk.open(singleBoard);
  desk.home.fail('requests', 'reply', 'log_in');
  const sending = follow(page.call('requests', {id: '5'}));
  await pass(5000);
  assert.deepEqual([sending.state, page.access], ['unreachable', ['log_in']]);
  assert.equal(desk.home.requestsTo('requests').length, 2);
});

test("a repeat names its author, and ends when another person's login answers", async () => {
  const desk = new Workstation();
  const page = await desk.open(singleBoard);
  desk.home.fail('commands/sign', 'reply', 'other_person');
  follow(page.call('commands/sign', signature));
  page.actAs('102');
  await pass(5000);
  assert.deepEqual(
    desk.home.requestsTo('commands/sign').map(({headers}) => headers['X-Vigie-Person']),
    ['101', '101'],
  );
});

test.for([
  {timeline: 'has its event', protocol: 'TDM-CRANE', isApplied: true, outcome: 'done'},
  {timeline: 'lacks its event', protocol: '', isApplied: false, outcome: 'unreachable'},
  {timeline: 'has another protocol', protocol: 'TDM-CRANE-IV', isApplied: true, outcome: 'unreachable'},
])('a command without an id is sent once, and is $outcome if the exam $timeline', async (given) => {
  const desk = new Workstation();
  const page = await desk.open();
  const timeline = given.isApplied ? [{event: 'ProtocolAssigned', by: '', at: new Date(), index: 9}] : [];
  desk.home.replies['exams/A'] = {exam: 'A', state: 'PROTOCOLLED', protocol: given.protocol, timeline};
  desk.home.fail('commands/accept', 'reply');
  const accepting = follow(page.command('accept', 'regulator', {exam: 'A', protocol: 'TDM-CRANE'}));
  await pass(30_000);
  assert.deepEqual([accepting.state, desk.home.requestsTo('commands/accept').length], [given.outcome, 1]);
  if (accepting.error) assert.match(accepting.error.message, /not confirmed/);
});

test('a query follows the page to another board, and fails after 15 seconds without one', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  desk.lyon.replies.status = {served_by: 'lyon'};
  desk.home.kill();
  const first = follow(page.call('status'));
  await pass(2000);
  assert.equal(first.value?.served_by, 'lyon');
  desk.boards.forEach((board) => board.kill());
  const second = follow(page.call('status'));
  await pass(14_000);
  assert.equal(second.state, 'pending');
  await pass(2000);
  assert.equal(second.state, 'unreachable');
});

test('the stated reason for an access stays out of the URL', async () => {
  const desk = new Workstation();
  const page = await desk.open();
  await page.call(page.withReason('exams/A?role=reader', 'avis pour M. Roux'));
  const [{path, headers}] = desk.home.requestsTo('exams/A');
  assert.deepEqual(
    [path, decodeURIComponent(headers['X-Vigie-Reason'])],
    ['exams/A?role=reader', 'avis pour M. Roux'],
  );
});

test('a silent board shows as lost within 7 seconds, and the page reconnects by itself', async () => {
  const desk = new Workstation();
  const {session} = await desk.open(singleBoard);
  desk.home.state = 'silent';
  await pass(4000);
  assert.ok(session.state.up);
  await pass(3000);
  assert.ok(!session.state.up && !session.state.isAttached);
  desk.home.state = 'serving';
  await pass(12_000);
  assert.ok(session.state.up && session.state.isAttached);
});

test('an exam is held from when the heartbeat left, however late its reply comes', async () => {
  const desk = new Workstation();
  const {session} = await desk.open();
  const [socket] = desk.home.sockets;
  const mark = performance.now() - 3000;
  socket.deliver({op: 'beat', mark, now: new Date(), locked: false, holds_ms: holdsMs});
  assert.equal(session.state.heldUntil, mark + holdsMs);
});

test('a screen whose session went elsewhere takes it back only when its user asks', async () => {
  const desk = new Workstation();
  const {session} = await desk.open(singleBoard);
  const takes = () => [...desk.home.sockets].map(({url}) => url.searchParams.get('takes'));
  const reconnect = () => {
    desk.home.sockets.forEach((socket) => socket.close());
    return pass(1500);
  };
  await reconnect();
  assert.deepEqual(takes(), ['own']);
  desk.home.sockets.forEach((socket) => socket.deliver({op: 'lost', code: 'superseded'}));
  await reconnect();
  assert.deepEqual(takes(), ['never']);
  session.takeSession();
  await pass(100);
  assert.deepEqual(takes(), [null]);
});

test('an offline page locks, and then ends its login, at the times that its board gave', async () => {
  const desk = new Workstation();
  desk.home.beat = {locks_ms: 60_000, lock_after_ms: 60_000, ends_ms: 120_000};
  const page = await desk.open(singleBoard);
  desk.home.state = 'silent';
  await pass(30_000);
  dispatchEvent(new KeyboardEvent('keydown'));
  await pass(59_000);
  assert.deepEqual(page.access, []);
  await pass(9000);
  assert.deepEqual(page.access, ['locked']);
  await pass(30_000);
  assert.deepEqual(page.access.slice(0, 2), ['locked', 'log_in']);
});

test('the touch that wakes a computer after its time does not keep the page unlocked', async () => {
  const desk = new Workstation();
  desk.home.beat = {locks_ms: 60_000, lock_after_ms: 60_000};
  const page = await desk.open(singleBoard);
  desk.home.state = 'silent';
  vi.setSystemTime(Date.now() + 3600_000);
  dispatchEvent(new KeyboardEvent('keydown'));
  await pass(2000);
  assert.deepEqual(page.access, ['locked']);
});
