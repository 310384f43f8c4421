import assert from 'node:assert/strict';

import {test} from 'vitest';

import {combine, covers} from 'pages/drafts/draft_versions';

test('another tab’s text is kept unless this one contains it or was edited from it', () => {
  const mine = {text: 'Début. Suite.', branch: 'a', edit: 5};
  const kept = (theirs: object) => combine(mine, theirs).others?.map((one) => one.text);
  assert.deepEqual(kept({text: 'Début. Fracture.', branch: 'b'}), ['Début. Fracture.']);
  assert.deepEqual(kept({text: 'Début.', branch: 'b'}), []);
  assert.deepEqual(kept({text: 'Effacé', branch: 'a', edit: 4}), []);
});

test('a draft covers another only if it has all of its versions', () => {
  const old = {text: 'Effacé', branch: 'a', edit: 4};
  const edited = {text: 'Début.', branch: 'a', edit: 5};
  assert.ok(covers(edited, old));
  assert.ok(!covers(old, edited));
  assert.ok(!covers(null, old));
  assert.ok(!covers(edited, {...old, others: [{text: 'Fracture.', branch: 'b'}]}));
});
