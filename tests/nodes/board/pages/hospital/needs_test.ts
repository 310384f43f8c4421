import assert from 'node:assert/strict';

import {test} from 'vitest';

import {vitalRequestState, withDetails} from 'pages/hospital/exam_state';
import {asNewRequest} from 'pages/exam/request_fields';
import {additionOf, duplicateOf, missing, requestOf} from 'pages/hospital/form';
import 'pages/hospital/labels';
import {cutNeed, needsOf} from 'pages/hospital/needs';

const exam = (number, state, more = {}) => ({
  exam: number,
  state,
  received_at: '1',
  flags: [],
  tasks: [],
  timeline: [],
  ...more,
});
const signed = (number, kind, more = {}) =>
  exam(number, 'DELIVERED', {reports: [{report: '7', kind}], ...more});
const kindsOf = (exams, isSeen) => needsOf(exams, () => isSeen, 'me').map((one) => one.kind);

const night = [
  signed('A', 'final'),
  exam('B', 'REFUSED'),
  signed('C', 'correction'),
  exam('D', 'NEEDS_INFO', {open_question: 'Créatinine ?'}),
  signed('E', 'withdrawal'),
  signed('F', 'final', {flags: ['critical']}),
  signed('G', 'final', {parent: 'A'}),
  exam('H', 'READING'),
];

test('the most pressing need comes first', () => {
  assert.deepEqual(kindsOf(night, false), [
    'critical',
    'withdrawn',
    'replaced',
    'question',
    'refused',
    'second',
    'report',
  ]);
});

test('a critical result, a withdrawal and a question cannot be dismissed', () => {
  assert.deepEqual(kindsOf(night, true), ['critical', 'withdrawn', 'question']);
});

test('a report that was read is news again after each change that it ignores', () => {
  const changed = (count) =>
    exam('A', 'DELIVERED', {
      reports: [{report: '7', kind: 'final'}],
      outdated_report: count > 0,
      timeline: Array(count).fill({event: 'ProcedureChanged', at: '2'}),
    });
  const seen = new Set();
  const kinds = [0, 0, 1, 1, 2].map((count) => {
    const [need] = needsOf([changed(count)], (key) => seen.has(key), 'me');
    seen.add(need?.key);
    return need?.kind;
  });
  assert.deepEqual(kinds, ['report', undefined, 'outdated', undefined, 'outdated']);
});

test('a cancellation is news, except to the user who made it', () => {
  const cancelled = (by) => exam('A', 'CANCELLED', {timeline: [{event: 'ExamCancelled', by, at: '2'}]});
  assert.deepEqual(
    [kindsOf([cancelled('me')], false), kindsOf([cancelled('other')], false)],
    [[], ['cancelled']],
  );
});

test('a request for P0 is pending while its task is open, and declined afterwards', () => {
  const timeline = ['UrgencySet', 'TaskOpened'].map((event) => ({event, index: 4}));
  const asked = exam('A', 'READY', {urgency: 'p1', timeline});
  const cases = [{tasks: [{task: 'urgency_asked'}]}, {}, {urgency: 'p0'}, {timeline: timeline.slice(0, 1)}];
  assert.deepEqual(
    cases.map((more) => vitalRequestState({...asked, ...more})),
    ['pending', 'declined', '', ''],
  );
});

test('an unrelated task that was imported with a change of urgency is no request for P0', () => {
  const timeline = ['UrgencySet', 'TaskOpened'].map((event, at) => ({event, index: 4, at: `${at}`}));
  assert.equal(vitalRequestState(exam('A', 'READY', {urgency: 'p1', timeline})), '');
});

test('a limb needs its side, and a man gets no pregnancy', () => {
  const form = {name: 'A', kind: 'CT_limb', question: 'Chute', phone: '1', sex: 'M', pregnancy: 'oui'};
  assert.deepEqual([missing(form), missing({...form, side: 'left'})], [['le côté'], []]);
  const {modality, region, pregnancy} = requestOf(form, {birth_date: ''});
  assert.deepEqual([modality, region, pregnancy], ['CT', 'limb', '']);
});

test('an open exam of the same patient is pointed out', () => {
  const sealed = {patient: {birth_name: 'MARTIN', birth_date: '19590403'}};
  const exams = [exam('A', 'DELIVERED', {sealed}), exam('B', 'READY', {sealed})];
  assert.equal(duplicateOf({name: 'martin '}, {birth_date: '19590403'}, exams).exam, 'B');
  assert.equal(duplicateOf({name: 'martin'}, {birth_date: '19590404'}, exams), undefined);
});

test('a text from a cut is news again when it becomes final, and needs action when it is replaced', () => {
  const withReports = (...reports) => [exam('A', 'DELIVERED', {reports})];
  const final = {report: '7', kind: 'final'};
  const [{key}] = needsOf(withReports({...final, standing: 'sent_preliminary'}), () => false, 'me');
  const kindsAfter = (...reports) =>
    needsOf(withReports(...reports), (one) => one === key, 'me').map((one) => one.kind);
  assert.deepEqual(kindsAfter(final), ['report']);
  assert.deepEqual(kindsAfter({report: '8', kind: 'final'}, {report: '7', kind: 'late', replaced: true}), [
    'superseded',
  ]);
});

const filled = {id: '1', name: 'MARTIN', kind: 'CT_limb', side: 'left', phone: '04', allergy: 'iode'};

test('a form keeps its request only while its content is the same', () => {
  const idOf = (changes, id = '1') => asNewRequest(requestOf({...filled, ...changes, id}, {})).id;
  assert.equal(idOf({}), idOf({}));
  assert.notEqual(idOf({kind: 'CT_head'}), idOf({}));
  assert.notEqual(idOf({question: 'chute'}), idOf({}));
  assert.notEqual(idOf({name: 'MARTINE'}), idOf({}));
  assert.notEqual(idOf({}, '2'), idOf({}));
});

test('an addition has only what was typed', () => {
  assert.deepEqual(additionOf(filled, {}, {id: '1', allergy: 'iode'}), {allergy: 'iode'});
  assert.equal(additionOf(filled, {}, {kind: 'CT_limb'}).side, 'left');
});

test('a result that was read during a cut does not ring under its new number', () => {
  const critical = {placer_order: 'O', flags: ['critical']};
  const [local, shared] = [signed('U1', 'final', critical), signed('A', 'final', critical)];
  const {kind, key} = cutNeed(local, [], () => false);
  assert.equal(kind, 'critical');
  assert.equal(
    cutNeed(local, [shared], () => false),
    null,
  );
  assert.ok(needsOf([shared], (one) => one === key, 'me')[0].isNoted);
});

const text = 'Fracture gauche.';
const leftKnee = exam('A', 'DELIVERED', {
  reports: [
    {report: '7', kind: 'final', text, parts: [{text}], draft: text, draft_changes: [{before: [{text}]}]},
  ],
  critical_result: {marks: [{finding: 'F', text, settled: true}]},
});

test('a text from across a cut is not shown if its centre has missed a change', () => {
  const own = exam('A', 'READING', {timeline: [{event: 'ProcedureChanged'}]});
  const need = cutNeed(leftKnee, [own], () => false);
  assert.equal(need.kind, 'outdated');
  assert.ok(need.exam.reports[0].misses_change);
  assert.ok(!JSON.stringify(need.exam).includes(text));
});

test('details from before a suspension show no text', () => {
  const row = {exam: 'A', state: 'VALIDATED'};
  assert.equal(withDetails(row, leftKnee).reports[0].text, text);
  assert.ok(!JSON.stringify(withDetails({...row, outdated_report: true}, leftKnee)).includes(text));
});

test('a report that was read is news again when it lacks images, or is valid after a suspension', () => {
  const [{key}] = needsOf([signed('A', 'final')], () => false, 'me');
  const kindsAfter = (later) => needsOf([later], (one) => one === key, 'me').map((one) => one.kind);
  assert.deepEqual(kindsAfter(signed('A', 'final')), []);
  assert.deepEqual(kindsAfter(signed('A', 'final', {timeline: [{event: 'ReportOutdated'}]})), ['report']);
  const reports = [{report: '7', kind: 'final', images_read: 120}];
  assert.deepEqual(kindsAfter(exam('A', 'DELIVERED', {reports})), ['partial']);
});

test('a final report that a senior has changed has its own card', () => {
  assert.deepEqual(kindsOf([leftKnee], false), ['reviewed']);
});

test('a finding that is in no report crosses a cut, unless the hospital already has it', () => {
  const marks = [{finding: 'HSD', text: 'Hématome droit.', at: '2026-01-05T22:00:00Z', settled: false}];
  const own = {exam: 'A', flags: [], tasks: [], reports: []};
  const found = {...own, flags: ['critical'], critical_result: {marks}};
  const isSeen = () => false;
  assert.equal(cutNeed(found, [own], isSeen)?.kind, 'critical');
  assert.equal(cutNeed(found, [found], isSeen), null);
});
