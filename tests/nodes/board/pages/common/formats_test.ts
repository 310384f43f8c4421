import assert from 'node:assert/strict';

import {test} from 'vitest';

import {keyFingerprint} from 'pages/common/key_fingerprint';
import {loadCatalogue, placeName, setPlaceNames, trCount, withStateLabels} from 'pages/common/labels';
import {patientAge, patientName} from 'pages/common/patient';
import {durationText} from 'pages/common/time';

test('a duration has the precision that its size needs', () => {
  assert.deepEqual([-5, 48e3, 720e3, 7200e3, 11100e3].map(durationText), [
    '0 s',
    '48 s',
    '12 min',
    '2 h',
    '3 h 5 min',
  ]);
});

test('a name shows the birth name only if it differs', () => {
  assert.equal(patientName({patient: {usual_name: 'A', birth_name: 'B', given: 'c'}}), 'A (B) c');
  assert.equal(patientName({patient: {usual_name: 'A', birth_name: 'A'}}), 'A');
});

test('a birth date that is not a date is shown as the hospital wrote it', () => {
  assert.match(patientAge({patient: {sex: 'F', birth_date: '19590403'}}), /^F \d+ ans · 03\/04\/1959$/);
  assert.equal(patientAge({patient: {birth_date: 'environ 40 ans'}}), 'environ 40 ans');
});

test("the directory's display name comes before a guessed one", () => {
  setPlaceNames([{name: 'ch-exemple', display_name: 'Centre hospitalier d’Exemple'}]);
  assert.equal(placeName('ch-exemple'), 'Centre hospitalier d’Exemple');
  assert.equal(placeName('hopital-de-test'), 'Hôpital de Test');
});

test('French counts of one take the singular', () => {
  assert.equal(trCount('too_long', 1), 'Texte trop long d’un caractère');
});

test('a refusal names a state in French, and leaves other capitals alone', () => {
  loadCatalogue({state: {DELIVERED: {fr: 'remis', en: 'delivered'}}});
  assert.equal(withStateLabels('MARTIN : l’examen est DELIVERED'), 'MARTIN : l’examen est remis');
});

test('a key’s fingerprint is its first eight bytes', () => {
  assert.equal(keyFingerprint('HelloWorld'), '864F D26F B559 F75B');
});
