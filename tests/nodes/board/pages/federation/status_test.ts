import assert from 'node:assert/strict';

import {test} from 'vitest';

import type {FederationCentre, FederationState} from 'pages/common/api_types';
import {centreStatus, STALE_MS, warningOf} from 'pages/federation/status';

function centre(site: string, changes: Partial<FederationCentre> = {}): FederationCentre {
  const readers = {busy: 0, free: 0, paused: 0};
  return {
    site,
    label: site,
    in_service: true,
    service_problem: '',
    is_leader: false,
    degraded: false,
    round_trip_ms: 12,
    via: '',
    readers,
    ...changes,
  };
}

const lost = {in_service: false, service_problem: 'unreachable', round_trip_ms: null} as const;

function stateOf(changes: Partial<FederationState> = {}): FederationState {
  const centres = [centre('lyon', {is_leader: true}), centre('bordeaux'), centre('marseille', lost)];
  return {
    as_of: 1,
    at: '2026-03-01T21:14:07.000Z',
    home: 'lyon',
    served_by: 'lyon',
    in_service: true,
    recent_minutes: 60,
    centres,
    waiting: [],
    flows: [],
    latest: [],
    local_room: {state: 'closed'} as FederationState['local_room'],
    ...changes,
  };
}

const warning = (state: FederationState | null, ageMs = 0, code = '') =>
  warningOf({state, ageMs, refusal: code ? {code, message: 'refusé'} : null});

test('one missed reply is no warning, but several are', () => {
  assert.equal(warning(stateOf(), 2000, 'unreachable'), null);
  assert.match(warning(stateOf(), STALE_MS + 1)?.text ?? '', /^AFFICHAGE FIGÉ depuis/);
  assert.equal(warning(null, STALE_MS + 1)?.text, 'Aucun centre ne répond.');
});

test('a refusal and an ended login show at once', () => {
  assert.deepEqual(warning(stateOf(), 0, 'unauthorised'), {
    text: 'AFFICHAGE FIGÉ : refusé',
    isOutdated: true,
  });
  assert.match(warning(stateOf(), 0, 'log_in')?.text ?? '', /^SESSION TERMINÉE/);
});

test('a centre that is cut off says so, and claims nothing about the others', () => {
  const state = stateOf({served_by: 'marseille', in_service: false});
  assert.match(warning(state)?.text ?? '', /^MARSEILLE EST COUPÉ/);
  assert.deepEqual(
    state.centres.map((one) => centreStatus(state, one).tone),
    ['neutral', 'neutral', 'bad'],
  );
  assert.equal(centreStatus(state, state.centres[0]).isLeader, false);
});

test('the data stays current when another centre replies for the lost home centre', () => {
  const found = warning(stateOf({home: 'marseille'}));
  assert.match(found?.text ?? '', /Marseille, est hors service.*de Lyon/);
  assert.equal(found?.isOutdated, false);
});

test('a link shows only a delay that was measured', () => {
  const state = stateOf();
  const others = [centre('nantes', {round_trip_ms: 0}), centre('lille', {via: 'bordeaux'})];
  assert.deepEqual(
    [...state.centres, ...others].map((one) => centreStatus(state, one).link),
    ['point de mesure', 'liaison 12 ms', '', 'liaison < 1 ms', '12 ms via Bordeaux'],
  );
});
