import assert from 'node:assert/strict';

import {test} from 'vitest';

import {normalReportFor, normalReports, type NormalReport} from 'pages/reader/normal_reports';
import {
  fieldsOf,
  firstBlank,
  isBlank,
  missingFindings,
  normalEdit,
  normalText,
  phraseEdit,
  selectionAfter,
  skeleton,
  stopFrom,
  templateEdit,
  withoutEmptyParts,
  type Edit,
} from 'pages/reader/report_text';
import {leftoversOf} from 'pages/reader/stock_sentences';

const head = normalReportFor({protocol: 'CRANE-TDM v2', modality: 'CT', region: 'head'}) as NormalReport;
const startOf = (normal: NormalReport) =>
  skeleton(
    'Chute',
    'TDM',
    normal.parts.map(([label]) => label),
  );
const start = startOf(head);
const applied = (text: string, edit: Edit | null) =>
  edit ? text.slice(0, edit.start) + edit.text + text.slice(edit.end) : text;
const at = (index: number) => ({start: index, end: index});

test('a protocol has its own template in any version, unless the exam is of another kind', () => {
  const first = (exam: object) => normalReportFor(exam)?.parts[0][0];
  assert.equal(first({protocol: 'EP-TDM v9', modality: 'CT', region: 'chest'}), 'Artères pulmonaires');
  assert.equal(first({protocol: 'EP-TDM v2', modality: 'CT'}), 'Artères pulmonaires');
  assert.equal(first({protocol: 'LOCAL', modality: 'CT', region: 'chest'}), 'Parenchyme pulmonaire');
  assert.equal(first({protocol: 'POLYTRAUMA v4', modality: 'CT', region: 'head'}), undefined);
  assert.equal(first({protocol: 'CRANE-TDM v2', modality: 'CT', region: 'neck'}), undefined);
  assert.equal(first({modality: 'DX', region: 'chest'}), 'Poumons');
  assert.equal(first({modality: 'CT'}), undefined);
  assert.equal(first({protocol: 'CRANE-TDM v2', modality: 'US', region: 'head'}), undefined);
});

test('no normal report names a side, leaves Latin-1, or assumes an injection as a fallback', () => {
  for (const normal of normalReports) {
    const text = normalText(normal);
    assert.doesNotMatch(text, /gauche|droit|bilatéral|[^\n -ÿ]/i);
    if (normal.isFallback) assert.doesNotMatch(text, /rehaussement|perméable|opacification|contraste/);
    if (normal.region === 'limb') assert.match(text, /\[segment et côté\]/);
    assert.ok(isBlank(startOf(normal)) && !isBlank(text));
  }
});

test('a blank report gets the whole normal text, and keeps its indication', () => {
  const edited = start.replace('Chute', 'Chute sous AVK');
  const text = applied(edited, normalEdit(edited, head));
  assert.equal(text, 'INDICATION :\nChute sous AVK\n\nTECHNIQUE :\nTDM\n\n' + normalText(head));
  assert.equal(normalEdit(text, head), null);
});

test('after a finding, the normal text fills the empty parts and leaves the conclusion empty', () => {
  const typed = start
    .replace('péricérébraux : ', 'péricérébraux : hématome sous-dural')
    .replace('sinus : ', 'sinus :\n- fracture du rocher');
  const text = applied(typed, normalEdit(typed, head));
  assert.match(
    text,
    /- Parenchyme : pas d'autre anomalie\.\n- Espaces péricérébraux : hématome sous-dural\n/,
  );
  assert.match(text, /anomalie\.\n- Os et sinus :\n- fracture du rocher\n\nCONCLUSION :\n$/);
  assert.equal(normalEdit('Texte libre.', head), null);
  const concluded = start + 'Hématome.';
  assert.match(applied(concluded, normalEdit(concluded, head)), /CONCLUSION :\nHématome\.$/);
});

const finding = 'Collection de 4 cm, avec effet de masse.';

/** What the findings state, apart from `finding`, the neutral words and the fields that the reader fills. */
const otherStatements = (text: string) =>
  text
    .slice(text.indexOf('RÉSULTATS :'), text.indexOf('CONCLUSION :'))
    .replace(finding, '')
    .replace(/^RÉSULTATS :|^- .+? :|pas d'autre anomalie\.|(rachis |Appendice )?\[.*\]\./gm, '')
    .trim();

/** The text with the finding in each part in turn, above and below the parts, and in the conclusion. */
function withFinding(text: string, {parts}: NormalReport) {
  const lines = parts.map(([label]) => text.split('\n').find((one) => one.startsWith(`- ${label} :`)) ?? '');
  return [
    ...lines.map((line) => text.replace(line, `${line} ${finding}`)),
    text.replace('RÉSULTATS :\n', `$&${finding}\n`),
    text.replace('\nCONCLUSION', `\n${finding}\n$&`),
    text + finding,
  ];
}

test('wherever a finding is typed in any template, filling the rest denies nothing', () => {
  for (const normal of normalReports) {
    for (const typed of withFinding(startOf(normal), normal)) {
      const text = applied(typed, normalEdit(typed, normal));
      assert.equal(otherStatements(text), '');
      assert.equal(withoutEmptyParts(text), text.trim());
      assert.ok(text.includes(finding) && !text.includes(normal.conclusion));
      assert.doesNotMatch(text, /exploré : pas/);
      assert.equal(leftoversOf(text, normal, []), null);
    }
  }
});

test('wherever a finding is added to any normal report, its denials are offered for removal', () => {
  for (const normal of normalReports) {
    for (const typed of withFinding(normalText(normal), normal)) {
      const text = leftoversOf(typed, normal, [])?.text ?? typed;
      assert.equal(otherStatements(text), '');
      assert.ok(text.includes(finding));
    }
  }
});

test('a filled field, a deletion and a personal template are no findings', () => {
  for (const normal of normalReports) {
    const text = normalText(normal)
      .replace(/\[fin.*\]/, 'non vu')
      .replace(/\[.*\]/, 'genou droit');
    assert.equal(leftoversOf(text, normal, []), null);
    assert.equal(leftoversOf(text.replace(/^- .*\n/m, ''), normal, []), null);
    assert.equal(leftoversOf(text + ' Bien à vous.', normal, ['Bien à vous.']), null);
    if (text.includes('non vu')) assert.ok(leftoversOf(text.replace('non vu', 'perforé'), normal, []));
  }
});

test('only the empty parts of a template are left out of the signed text', () => {
  const text = '- Parenchyme : \n- Vaisseaux :\nthrombus\n- Os : \n\n- Lésions :\n';
  assert.equal(withoutEmptyParts(text), '- Vaisseaux :\nthrombus\n\n- Lésions :');
  assert.ok(!isBlank(start + '\nRÉSULTATS :\nFracture.'));
});

test('a copy of the other regions is no finding, unless the reader has written above it', () => {
  const region = 'RÉGION THORAX - LECTURE : X (RPPS 1)\nRÉSULTATS :\nPneumothorax.';
  const pasted = (text: string) => applied(start, {...at(firstBlank(start)), text});
  for (const copy of [region, `COMPTE RENDU INCOMPLET. Lecture en cours : AUTRES RÉGIONS.\n\n${region}`]) {
    assert.equal(missingFindings(pasted(copy)), 'only_copy');
    assert.equal(missingFindings(pasted('Contusion.\n' + copy)), '');
  }
  assert.equal(missingFindings(start), 'blank');
  assert.equal(missingFindings(region), '', 'a reviewer starts from the whole report');
});

test('a personal template replaces only what is untouched', () => {
  assert.match(
    applied(start, templateEdit(start, start, 'RAS.', 0)),
    /Chute.*RÉSULTATS :\nRAS\.\n\nCONCLUSION :\n$/s,
  );
  const whole = 'TECHNIQUE :\nHélice\nRÉSULTATS :\nRAS\nConclusion : RAS';
  assert.equal(applied(start, templateEdit(start, start, whole, 0)), 'INDICATION :\nChute\n\n' + whole);
  for (const typed of [start + 'Hématome.', start.replace('TDM', 'TDM injectée'), 'Libre'])
    assert.equal(applied(typed, templateEdit(typed, start, whole, typed.length)), typed + whole);
});

test('an abbreviation is a whole word before the cursor', () => {
  const phrases = [
    {abbreviation: 'hsd', text: 'hématome de [taille] mm'},
    {abbreviation: '.hsd', text: 'long'},
  ];
  const edit = phraseEdit('Un hsd', at(6), phrases) as Edit;
  assert.equal(applied('Un hsd', edit), 'Un hématome de [taille] mm');
  assert.deepEqual(selectionAfter(edit), {start: 15, end: 23});
  assert.equal(phraseEdit('.hsd', at(4), phrases)?.text, 'long');
  assert.equal(phraseEdit('éhsd', at(4), phrases), null);
  assert.equal(phraseEdit('hsdx', at(3), phrases), null);
  assert.equal(phraseEdit('hsd', {start: 0, end: 3}, phrases), null);
});

test('Tab visits fields, empty parts and the empty conclusion, and ends at both ends', () => {
  const text = 'RÉSULTATS :\n- Os : [a][b] score [0-5]\n- Plèvre : \n\nCONCLUSION :\n';
  const visit = (from: number, isBackwards: boolean) => {
    const seen = [];
    for (let stop = stopFrom(text, at(from), isBackwards); stop; stop = stopFrom(text, stop, isBackwards))
      seen.push(text.slice(stop.start, stop.end) || stop.start);
    return seen;
  };
  const part = text.indexOf('\n\nCONCLUSION');
  assert.deepEqual(visit(0, false), ['[a]', '[b]', part, text.length]);
  assert.deepEqual(visit(text.length, true), [part, '[b]', '[a]']);
  assert.equal(fieldsOf('[1] ]a[ b\nc] [').length, 0);
});
