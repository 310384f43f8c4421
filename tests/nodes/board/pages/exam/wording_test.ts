import assert from 'node:assert/strict';
import test from 'node:test';

import {loadCatalogue, switchLanguage} from 'pages/common/labels';
import {examName, orderText} from 'pages/exam/wording';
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

const named = (name: string, procedure = '') => examName({name, procedure, modality: 'CT', region: 'head'});

test('only the words that Vigie gave an exam follow the screen', () => {
  assert.equal(named('TDM tête'), 'TDM tête');
  assert.equal(named('CT stroke', '^CT stroke^L'), 'Scanner AVC');
  inEnglish(() => {
    assert.equal(named('TDM tête'), 'CT head');
    assert.equal(named('TDM tête', 'A1^TDM tête^CCAM'), 'TDM tête');
    assert.equal(named('TDM tête (IRM tête)', 'IRM tête'), 'CT head (IRM tête)');
    assert.equal(named('Scanner AVC', 'A2^Scanner AVC'), 'Scanner AVC');
    assert.equal(named('Scanner AVC', '^Scanner AVC^L'), 'CT stroke');
  });
});

test('an order’s labels, answers and times follow the screen, and free text does not', () => {
  assert.equal(orderText('Côté : Non'), 'Côté : Non');
  inEnglish(() => {
    assert.equal(orderText('Côté : non précisé → GAUCHE'), 'Side: not stated → LEFT');
    assert.equal(orderText('Non, le 30/12/2026 à 09:45'), 'No, on 30/12/2026 at 09:45');
    assert.equal(orderText('avant le 30/12/2026'), 'before 30/12/2026');
    for (const text of ['', 'Iode : choc', 'Non calmée, côté gauche', 'opérée le 30/12/2026'])
      assert.equal(orderText(text), text);
  });
});
