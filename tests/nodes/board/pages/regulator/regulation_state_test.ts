import assert from 'node:assert/strict';

import {test} from 'vitest';

import 'pages/regulator/labels';
import {noticesOf} from 'pages/regulator/notices';
import {RegulationState} from 'pages/regulator/regulation_state';
import {inState, totalOf} from 'pages/regulator/requests';
import {arrangeTasks} from 'pages/regulator/task_list';

const at = (minute) => `2026-01-05T22:0${minute}:00Z`;
const submitted = (exam, urgency = 'p2', minute = 0, more = {}) => ({
  kind: 'RequestSubmitted',
  state: 'REQUESTED',
  exam,
  urgency,
  at: at(minute),
  card: {exam, urgency, flags: [], received_at: at(minute), ...more},
});
const claimed = (exam, by) => ({kind: 'RegulationClaimed', state: 'IN_REGULATION', exam, by, at: at(5)});

function opened(...events) {
  const state = new RegulationState('me');
  state.apply(events, true);
  return state;
}

test('a request that asks for P0 comes first, then urgency, then arrival', () => {
  const {requests} = opened(
    submitted('late', 'p2', 2),
    submitted('early', 'p2', 1),
    submitted('urgent', 'p1', 3),
    submitted('vital', 'p2', 4, {alert: 'alarm'}),
  );
  assert.deepEqual(
    inState(requests, 'REQUESTED').map((one) => one.exam),
    ['vital', 'urgent', 'early', 'late'],
  );
});

test('a vital claim that another request pushes off the screen rings, and is the next to open', () => {
  const state = opened(submitted('routine'), submitted('stroke', 'p0', 1), submitted('call', 'p1', 2));
  const waiting = () => state.waiting().map((one) => one.exam);
  state.apply([claimed('stroke', 'me'), claimed('call', 'me')], false);
  state.choose('stroke');
  assert.deepEqual([waiting(), [...state.alerting]], [['call', 'routine'], []]);
  state.choose('call');
  state.apply([{...claimed('stroke', 'hospital'), kind: 'RequestAmended'}], false);
  assert.deepEqual([waiting(), [...state.alerting]], [['stroke', 'routine'], ['stroke']]);
  state.choose('stroke');
  state.leave('stroke');
  assert.deepEqual([waiting(), [...state.alerting]], [['call', 'routine'], []]);
});

test('a stroke whose claim has lapsed goes on ringing when it is put away', () => {
  const state = opened(submitted('stroke', 'p0'), claimed('stroke', 'me'));
  state.apply([{...submitted('stroke', 'p0'), kind: 'RegulationReleased'}], false);
  state.leave('stroke');
  assert.deepEqual([...state.alerting], ['stroke']);
});

test('a resemblance is listed after every other task', () => {
  const row = (exam, urgency, task) => ({exam, urgency, flags: [], tasks: [{due_at: at(0), ...task}]});
  const {others} = arrangeTasks([
    row('similar', 'p0', {task: 'phoned_before', alert: 'chime', only_similar: true}),
    row('critical', 'p2', {task: 'critical_result', alert: 'notice'}),
  ]);
  assert.deepEqual(
    others.map((one) => one.row.exam),
    ['critical', 'similar'],
  );
});

test('a request that moves up from a backlog rings only if it is vital', () => {
  const state = opened();
  const backlog = [submitted('routine'), submitted('vital', 'p0')];
  const deferred = backlog.map((one) => ({...one, text: 'deferred'}));
  state.apply([...deferred, submitted('new')], false);
  assert.equal(state.requests.size, 3);
  assert.deepEqual([...state.alerting], ['vital', 'new']);
});

test('a silent request rings when a change moves it up, and a vital one when it returns to the queue', () => {
  const state = opened(submitted('A', 'p1', 0, {rank: 2}), submitted('B'), submitted('C'));
  const amended = (exam, card) => ({...submitted(exam, 'p2', 1, card), kind: 'RequestAmended'});
  state.apply([amended('B', {rank: 1}), amended('C', {rank: 0, alert: 'alarm'})], false);
  assert.equal(inState(state.requests, 'REQUESTED').map((one) => one.exam) + '', 'C,B,A');
  assert.deepEqual([...state.alerting], ['B', 'C']);
  state.apply([claimed('C', 'me'), {kind: 'RegulationReleased', state: 'REQUESTED', exam: 'C'}], false);
  assert.ok(state.alerting.has('C'));
});

test('the length of a long queue is unknown until a list has counted it', () => {
  assert.equal(totalOf(3, 4), 3);
  assert.equal(totalOf(500, undefined), undefined);
  assert.equal(totalOf(500, 20000), 20000);
});

test('only vital requests ring when the page opens, and every later one does until it is claimed', () => {
  const state = opened(submitted('A'), submitted('B', 'p0'));
  state.apply([submitted('C')], false);
  assert.deepEqual([...state.alerting], ['B', 'C']);
  state.apply([claimed('B', 'colleague')], false);
  assert.deepEqual([...state.alerting], ['C']);
});

test('a request that left during a disconnection stops ringing', () => {
  const state = opened(submitted('A', 'p0'));
  state.apply([], true);
  assert.deepEqual([state.requests.size, state.alerting.size], [0, 0]);
});

test('a reload continues with the own claim, and a lost request stays on screen', () => {
  const state = opened(submitted('A'), claimed('A', 'me'), submitted('B'), claimed('B', 'me'));
  assert.deepEqual([state.current.exam, state.lost], ['A', '']);
  state.apply([{kind: 'ExamCancelled', state: 'CANCELLED', exam: 'A', at: at(6)}], false);
  assert.equal(state.current.exam, 'A');
  assert.match(state.lost, /A n’est plus à réguler/);
  state.leave('A');
  assert.equal(state.current, undefined);
});

test('a message on a claimed request does not change who holds it', () => {
  const state = opened(submitted('A'), claimed('A', 'me'));
  state.apply([{kind: 'MessagePosted', state: 'IN_REGULATION', exam: 'A', by: 'hospital', at: at(6)}], false);
  assert.deepEqual([state.current.by, state.lost], ['me', '']);
});

test('only a task that has no card of its own is a notice', () => {
  const tasks = [
    {task: 'identity', alert: 'notice', due_at: ''},
    {task: 'review_change', alert: 'ring', due_at: ''},
  ];
  const notices = noticesOf([{exam: 'A', urgency: 'p1', flags: [], tasks}], () => {});
  assert.deepEqual(
    notices.map((one) => one.key),
    ['task_identity A'],
  );
});

test('a task on a study rings, but is listed with the studies', () => {
  const row = (exam, task, alert) => ({exam, urgency: 'p2', tasks: [{task, alert, due_at: at(0)}]});
  const todos = arrangeTasks([
    row('A', 'study_identity', 'ring'),
    row('B', 'urgency_asked', 'alarm'),
    row('C', 'call_reader', 'chime'),
    row('D', 'undelivered'),
  ]);
  const exams = (list) => list.map((one) => one.row.exam).join('');
  assert.deepEqual([todos.alerting, todos.pressing, todos.others, todos.ofStudies].map(exams), [
    'BA',
    'B',
    'C',
    'A',
  ]);
});

test('an amended request reopens for its holder, and is lost if a colleague took it during a gap', () => {
  const amended = {...submitted('A'), kind: 'RequestAmended', state: 'IN_REGULATION', by: 'hospital'};
  const state = opened(amended);
  state.nameHolder(state.unnamedClaims()[0], 'me');
  state.apply([amended], true);
  assert.deepEqual([state.current.exam, state.lost], ['A', '']);
  state.nameHolder(state.unnamedClaims()[0], 'colleague');
  assert.match(state.lost, /colleague/);
});
