import assert from 'node:assert/strict';

import {test} from 'vitest';

import {loadCatalogue, switchLanguage} from 'pages/common/labels';
import {examName, worded} from 'pages/exam/wording';
import 'pages/hospital/labels';

function inEnglish(check: () => void) {
  loadCatalogue({
    modality: {CT: {fr: 'TDM', en: 'CT'}},
    region: {head: {fr: 'tête', en: 'head'}},
    side: {left: {fr: 'GAUCHE', en: 'LEFT'}},
    context: {side: {fr: 'côté', en: 'side'}},
  });
  Object.assign(globalThis, {document: {documentElement: {}}});
  switchLanguage();
  try {
    check();
  } finally {
    switchLanguage();
    Reflect.deleteProperty(globalThis, 'document');
  }
}

const named = (name: string, procedure = '', name_english?: string) =>
  examName({name, procedure, name_english});

test('only the words that Vigie gave an exam follow the screen', () => {
  assert.equal(named('TDM tête', '', 'CT head'), 'TDM tête');
  assert.equal(named('CT stroke', '^CT stroke^L'), 'Scanner AVC');
  inEnglish(() => {
    assert.equal(named('TDM tête', '', 'CT head'), 'CT head');
    assert.equal(named('Scanner AVC', 'A2^Scanner AVC'), 'Scanner AVC');
    assert.equal(named('Scanner AVC', '^Scanner AVC^L'), 'CT stroke');
  });
});

test('an order follows the screen, if its board sends it in English', () => {
  const french = {question: [], stop: ['Côté'], hazards: [], warnings: [], items: [], changes: [], other: []};
  const order = {...french, english: {...french, stop: ['Side']}};
  assert.deepEqual(worded(order)?.stop, ['Côté']);
  inEnglish(() => {
    assert.deepEqual(worded(order)?.stop, ['Side']);
    assert.deepEqual(worded(french)?.stop, ['Côté']);
  });
});
