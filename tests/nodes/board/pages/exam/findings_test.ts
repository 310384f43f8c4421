import assert from 'node:assert/strict';

import {test} from 'vitest';

import {describeFinding} from 'pages/exam/findings';

const described = (more: object) =>
  describeFinding({engine: 'e', version: '1', finding: '', raised: false, ...more});

test('only a negative result reads as negative', () => {
  for (const more of [
    {verdict: 'doubt', subject: 'fracture'},
    {verdict: 'unknown'},
    {verdict: 'newer'},
    {finding: 'unrecognised', verdict: 'positive'},
  ]) {
    assert.equal(described(more).tone, 'warn');
    assert.doesNotMatch(described(more).text, /Négatif|Positif/);
  }
  assert.equal(described({verdict: 'negative', subject: 'fracture'}).text, 'Négatif (recherche : fracture)');
  assert.match(described({verdict: 'unknown', value: 'ERR'}).detail, /« ERR »/);
});
