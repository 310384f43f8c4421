import assert from 'node:assert/strict';

import {test} from 'vitest';

import type {Why} from 'pages/common/api_types';
import {whySentences} from 'pages/exam/timeline';

const score = {total: 0, idle: 0, skill: 0, territory: 0, continuity: 0, fairness: 0, fatigue: 0, balance: 0};
const candidates = [
  {...score, reader: 'A', total: -20, skill: -30, territory: 10},
  {...score, reader: 'B'},
];

function explained(decision: object, more: object = {}, viewer = 'A') {
  const decisions = [{reader: 'A', relax_step: 0, readers: {}, candidates, ...decision}];
  return whySentences(
    {origin_site: 'lyon', reading_site: 'lyon', decisions, ...more} as unknown as Why,
    viewer,
  ).join(' ');
}

test('a choice between readers names only what favoured the chosen one', () => {
  assert.match(explained({}), /vous étiez en tête\. Ce qui a compté face à B : la surspécialité\.$/);
  assert.match(
    explained({}, {reading_site: 'bordeaux'}, ''),
    /proposé à A\..*centre Lyon, lue au centre Bordeaux/,
  );
});

test('a reader who became free, and the duty head’s choice, are not presented as a ranking', () => {
  assert.match(
    explained({by_reader: true, waiting: 4}),
    /^Vous veniez de vous libérer.*parmi les 4 en attente\.$/,
  );
  assert.equal(
    explained({}, {directed: {by: 'C', reason: 'AVC'}}),
    'Le chef de garde (C) vous l’a confié. Motif : AVC',
  );
});

test('a waiting exam is explained by the present, not by its last offer', () => {
  const waits = {since: '2026-03-02T06:00:00Z', relax_step: 0, reserved_for: '', readers: {}};
  assert.match(explained({}, {waits}), /^L’examen attend.*Aucun radiologue n’est connecté\.$/);
});
