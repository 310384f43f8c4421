import assert from 'node:assert/strict';

import {test} from 'vitest';

import {firstLanguage} from 'pages/common/labels';

test('the language is the first that the board has, else English', () => {
  assert.equal(firstLanguage([undefined, null, 'de-CH', 'FR-ch', 'en']), 'fr');
  assert.equal(firstLanguage(['en', 'fr']), 'en');
  assert.equal(firstLanguage(['frr', 'ja']), 'en');
});
