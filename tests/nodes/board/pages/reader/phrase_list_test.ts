import assert from 'node:assert/strict';

import {test} from 'vitest';

import {entriesOf, parseExport, templatesFor, withEntry, withImported} from 'pages/reader/phrase_list';

const own = {
  phrases: [{abbreviation: 'ep', text: 'embolie'}],
  templates: [{name: 'ep', protocol: 'EP-TDM v2', text: 'modèle'}],
};

test('a change touches one entry, although a phrase and a template may share a name', () => {
  const phrase = entriesOf(own)[1];
  assert.deepEqual(withEntry(own, phrase, null), {...own, phrases: []});
  assert.deepEqual(withEntry(own, phrase, {...phrase, name: 'a'}).phrases, [
    {abbreviation: 'a', text: 'embolie'},
  ]);
});

test('an import adds entries and replaces none', () => {
  const phrases = [
    {abbreviation: 'ep', text: 'autre'},
    {abbreviation: 'a', text: 'x\r\ny'},
  ];
  const imported = parseExport(JSON.stringify({phrases, templates: []}));
  assert.ok(imported);
  assert.deepEqual(withImported(own, imported).phrases, [{abbreviation: 'a', text: 'x\ny'}, ...own.phrases]);
  for (const bad of ['', 'null', '{}', '{"phrases": [7], "templates": []}'])
    assert.equal(parseExport(bad), null);
});

test('a template follows its protocol to a new version', () => {
  assert.deepEqual(
    ['EP-TDM v3', 'CRANE-TDM v2', ''].map((code) => templatesFor(own, code).length),
    [1, 0, 0],
  );
});
