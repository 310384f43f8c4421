import assert from 'node:assert/strict';
import test from 'node:test';

import {loadCatalogue} from 'pages/common/labels';
import {actionsOn, commandFields, isComplete} from 'pages/regulator/action_list';
import 'pages/regulator/labels';
import {missingText, readCall, requestOfCall} from 'pages/regulator/phone_form';
import {arrangeProtocols, isDoubtful} from 'pages/regulator/protocols';
import {exchangesOf, risksOf} from 'pages/regulator/risks';

const stroke = {code: 'AVC-TDM v3', name: 'TDM crâne, angio', modality: 'CT', region: 'head', vital: true};
const head = {
  code: 'CRANE-TDM v2',
  name: 'TDM crâne sans injection',
  modality: 'CT',
  region: 'head',
  vital: false,
};
const limb = {code: 'OS-RX v1', name: 'Radiographie', modality: 'CR', region: 'limb', vital: false};
const directory = {protocols: [stroke, head, limb], establishments: [{name: 'ch-gap', phone: '04 92'}]};

test('a few letters make a phone request, and a vital protocol only when it is named', () => {
  const read = (exam) => readCall({hospital: 'gap', exam}, directory);
  assert.deepEqual([read('crane').procedure, read('crane').urgency], [head.name, 'p1']);
  assert.deepEqual([read('avc').procedure, read('avc').urgency], [stroke.name, 'p0']);
  const request = requestOfCall({id: '1'}, read('sinus'));
  assert.deepEqual(
    [request.establishment, request.phone, request.procedure, request.patient.name],
    ['ch-gap', '04 92', 'sinus', 'INCONNU'],
  );
});

test('a phone request needs its hospital, its exam, and the side of a limb', () => {
  const missing = (form) => missingText(form, readCall(form, directory));
  assert.match(missing({hospital: 'pau'}), /l’hôpital/);
  assert.match(missing({hospital: 'gap'}), /l’examen/);
  assert.match(missing({hospital: 'gap', exam: 'radio'}), /le côté/);
  assert.equal(missing({hospital: 'gap', exam: 'radio', side: 'left'}), '');
});

test('protocols follow the advice of the board, and all need confirming without it', () => {
  const request = {protocols: {suggested: [head.code, stroke.code], fitting: [head.code]}};
  assert.deepEqual(arrangeProtocols(directory.protocols, request), {
    suggested: [head, stroke],
    others: [limb],
  });
  assert.deepEqual(
    [isDoubtful(head, request), isDoubtful(limb, request), isDoubtful(head, {})],
    [false, true, true],
  );
});

test('an allergy matters with contrast, a pregnancy always, and so does an alarming answer', () => {
  const safety = {fr: '', en: '', emphasis: 'safety'};
  loadCatalogue({context: {allergy: safety, pregnancy: safety}});
  const sealed = {
    context: [
      {code: 'allergy', text: 'iode'},
      {code: 'pregnancy', text: 'possible'},
    ],
  };
  const codes = (protocol, payloads, exchanges = []) =>
    risksOf(protocol, payloads, exchanges).map((one) => one.code);
  assert.deepEqual(codes(stroke, [sealed, sealed]), ['allergy', 'pregnancy']);
  assert.deepEqual(codes(head, [sealed]), ['pregnancy']);
  const answers = ['non', 'urticaire'].map((answer) => ({question: 'Allergie ?', answer}));
  assert.deepEqual(codes(stroke, [], answers), ['answer']);
});

test('an answer stands beside the question that came before it', () => {
  const asked = (at, text) => ({event: 'InfoRequested', at, text});
  const exam = {
    notes: [asked('1', 'Créatinine ?'), asked('3', 'Côté ?')],
    timeline: [{event: 'InfoProvided', at: '2'}],
    answers: ['80'],
  };
  assert.deepEqual(
    exchangesOf(exam).map((one) => one.question + one.answer),
    ['Créatinine ?80', 'Côté ?'],
  );
});

test('a change of protocol needs a reason, and takes instructions if there are any', () => {
  const exam = {exam: 'A', state: 'PROTOCOLLED', flags: [], allows: ['revise_protocol']};
  const [action, ...others] = actionsOn(exam);
  const values = {protocol: head.code, reason: 'allergie', urgency: 'p2'};
  assert.deepEqual(
    [others, isComplete(action, values), isComplete(action, {...values, reason: ' '})],
    [[], true, false],
  );
  assert.deepEqual(commandFields(action, exam, {...values, instructions: ' sans injection '}), {
    exam: 'A',
    protocol: head.code,
    instructions: 'sans injection',
    reason: 'allergie',
  });
});
