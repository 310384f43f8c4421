import assert from 'node:assert/strict';

import {test} from 'vitest';

import {compareIdentities, needsIdentityCheck} from 'pages/regulator/identity';
import {callForStudy} from 'pages/regulator/phone_form';
import {canTakeStudy, groupStudies, studyDate} from 'pages/regulator/study_list';

const patient = {
  birth_name: 'LEBŒUF-D’ARC',
  given: 'Éléonore',
  birth_date: '19590403',
  sex: 'F',
  number: '71',
};
const fieldsThat = (result, ...others) =>
  compareIdentities([patient, ...others.map((other) => ({...patient, ...other}))])
    .filter((one) => one.result === result)
    .map((one) => one.field);

test('the way in which a scanner writes a name is no difference', () => {
  assert.deepEqual(fieldsThat('different', {birth_name: 'LEBOEUF DARC', given: 'ELEONORE'}), []);
  assert.deepEqual(fieldsThat('different', {usual_name: 'MARTIN', number: '99', former_numbers: ['71']}), []);
});

test('each field that differs is marked, in any alphabet and for a second patient', () => {
  assert.deepEqual(fieldsThat('different', {birth_date: '19590304', number: '071'}), ['birth', 'number']);
  assert.deepEqual(fieldsThat('different', {}, {sex: 'M'}), ['sex']);
  assert.equal(compareIdentities([{birth_name: '王'}, {birth_name: '李'}])[0].result, 'different');
});

test('an identity that cannot be compared needs a check, like one that differs', () => {
  const needsCheck = (other) => needsIdentityCheck(compareIdentities([patient, other]));
  assert.deepEqual(fieldsThat('missing', {number: ''}), ['number']);
  assert.deepEqual(
    [patient, {...patient, sex: ''}, {...patient, number: ''}, {...patient, given: 'Anne'}, undefined].map(
      needsCheck,
    ),
    [false, false, true, true, true],
  );
});

test('doubts come before offers, and images that ring before those that do not yet', () => {
  const groups = groupStudies([
    {key: 'offer', status: 'offered'},
    {key: 'doubt', status: 'doubt'},
    {key: 'new', status: 'unrequested'},
    {key: 'old', status: 'unrequested', alerted: true},
    {key: 'gone', status: 'dismissed'},
  ]);
  assert.deepEqual(
    Object.values(groups).map((list) => list.map((one) => one.key)),
    [['doubt', 'offer'], ['old', 'new'], ['gone']],
  );
});

test('a study date may lack its time, or be absent', () => {
  assert.deepEqual(['20260105221403', '20260105', ''].map(studyDate), ['05/01/2026 22:14', '05/01/2026', '']);
});

test('a signed exam can take a study, but no archived or cancelled one, and no opinion', () => {
  const rows = [{state: 'DELIVERED'}, {archived: true}, {state: 'CANCELLED'}, {purpose: 'opinion'}];
  assert.deepEqual(rows.map(canTakeStudy), [true, false, false, false]);
});

test('a request for images under two patients starts with neither', () => {
  const study = (count) => ({establishment: 'ch-gap', patients: Array(count).fill({sealed: {patient}})});
  assert.deepEqual([callForStudy(study(1)).birth, callForStudy(study(2)).name], ['03/04/1959', '']);
});
