import assert from 'node:assert/strict';

import {test} from 'vitest';

import {compactTimeText, imageChange, viewerUrl} from 'pages/exam/viewer';

test('a viewer’s address gets every study and prior, escaped', () => {
  const exam = {accessions: ['A&1 {study}'], studies: ['1.2', '1.3'], priors: ['0.9']};
  assert.equal(
    viewerUrl('v?a={accession}&s={study}&all={studies},{priors}', exam),
    'v?a=A%261%20%7Bstudy%7D&s=1.2&all=1.2,1.3,0.9',
  );
  assert.equal(viewerUrl('v?s={studies},{priors}', {studies: ['1.2']}), 'v?s=1.2');
});

test('there is no address that does not identify the exam', () => {
  assert.equal(viewerUrl('v?s={studies},{priors}', {accession: 'A1', priors: ['0.9']}), '');
});

test('images have changed only if they did during this reading, and since the last reload', () => {
  const events = ['ReadAccepted', 'ImagesAdded', 'ReadAccepted', 'StudyGone', 'ImagesAdded'];
  const timeline = events.map((event, i) => ({event, index: i + 1, at: 't'}));
  assert.equal(imageChange(timeline.slice(0, 3), 0), null);
  assert.deepEqual(imageChange(timeline, 0), {index: 5, at: 't', hasAdded: true, hasRemoved: true});
  assert.equal(imageChange(timeline, 4)?.hasRemoved, false);
  assert.equal(imageChange(timeline, 5), null);
});

test('a change of the images outlasts a move from a local room, but not a new offer', () => {
  const changeAfter = (...more: string[]) => {
    const events = ['ReadAccepted', 'StudyGone', 'ReadReleased', 'ExamImported', ...more];
    const timeline = events.map((event, i) => ({event, index: i + 1, at: 't'}));
    return imageChange(timeline, 0);
  };
  assert.equal(changeAfter('ReadAccepted')?.hasRemoved, true);
  assert.equal(changeAfter('ReadOffered', 'ReadAccepted'), null);
});

test('a DICOM date is shown in the French order', () => {
  assert.deepEqual(['20260403', '20260403211400', 'hier'].map(compactTimeText), [
    '03/04/2026',
    '03/04/2026 21:14',
    'hier',
  ]);
});
