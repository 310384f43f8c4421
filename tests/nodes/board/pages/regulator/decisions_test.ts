import assert from 'node:assert/strict';

import {test} from 'vitest';

import {arrangeProtocols, isDoubtful, risksOf} from 'pages/actions/protocols';
import 'pages/regulator/labels';
import {missingText, readCall, requestOfCall} from 'pages/regulator/phone_form';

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

test('a risk is shown once, whether the card or the details have it', () => {
  const [allergy, answer] = ['allergy', 'answer'].map((code) => ({code, text: 'iode'}));
  const advised = (...risks) => ({protocols: {risks: {[stroke.code]: risks}}});
  const sources = [advised(allergy, answer), advised(allergy), null];
  assert.deepEqual([risksOf(stroke, sources).items, risksOf(head, sources).items], [[allergy, answer], []]);
});
