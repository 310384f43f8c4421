// What the federation view says about each centre and about its own data. Pure.

import {placeName, tr} from '../common/labels';
import {clock} from '../common/time';
import type {FederationCentre, FederationState} from '../common/api_types';
import type {Tone} from '../design/layout';
import './labels';

/** Replies come every second, and a change of node takes less than this. */
export const STALE_MS = 4000;

export interface Feed {
  state: FederationState | null;
  /** Since the last reply, or since the first request. */
  ageMs: number;
  /** Why the latest request failed. */
  refusal: {code: string; message: string} | null;
}

export interface Warning {
  text: string;
  /** What is displayed is not the present state. */
  isOutdated: boolean;
}

export function centreName(state: FederationState, site: string) {
  return placeName(state.centres.find((centre) => centre.site === site)?.label ?? site);
}

const silenceCodes = ['unreachable', 'timeout', 'no_leader', 'busy'];
/** The network is not their cause. */
const ownProblems = ['halted', 'disk_stalled', 'quarantined', 'not_founded'];

export function warningOf({state, ageMs, refusal}: Feed): Warning | null {
  const outdated = (text: string) => ({text, isOutdated: true});
  if (refusal?.code === 'log_in') return outdated(tr('federation_logged_out'));
  if (refusal && !silenceCodes.includes(refusal.code))
    return outdated(tr('federation_refused', refusal.message));
  if (ageMs > STALE_MS)
    return outdated(state ? tr('federation_stale', clock(state.at)) : tr('federation_no_reply'));
  if (!state) return null;
  const server = centreName(state, state.served_by);
  const problem = state.centres.find((centre) => centre.site === state.served_by)?.service_problem ?? '';
  if (!state.in_service && ownProblems.includes(problem))
    return outdated(tr('federation_out_of_service', server.toUpperCase(), tr(`federation_state_${problem}`)));
  const local = state.local_room;
  if (local.state === 'open' && !state.in_service)
    return outdated(tr('federation_alone', server.toUpperCase(), clock(local.since), local.exams));
  if (!state.in_service) return outdated(tr('federation_cut_off', server.toUpperCase()));
  const home = state.centres.find((centre) => centre.site === state.home);
  if (!home || home.in_service) return null;
  return {text: tr('federation_home_down', centreName(state, home.site), server), isOutdated: false};
}

export interface CentreStatus {
  name: string;
  text: string;
  tone: Tone;
  isLeader: boolean;
  /** The link's delay; empty if there is no measurement. */
  link: string;
}

function linkText(state: FederationState, {site, round_trip_ms: ms, via}: FederationCentre) {
  if (site === state.served_by) return state.centres.length > 1 ? tr('federation_origin_of_delays') : '';
  if (ms === null) return '';
  const delay = ms < 1 ? '< 1' : ms;
  return via ? tr('federation_delay_via', delay, centreName(state, via)) : tr('federation_delay', delay);
}

/** A node that is cut off cannot tell whether the others work. */
export function centreStatus(state: FederationState, centre: FederationCentre): CentreStatus {
  const isKnown = state.in_service || centre.site === state.served_by;
  const local = (centre.site === state.served_by && state.local_room.state) || 'closed';
  const [key, tone]: [string, Tone] =
    local !== 'closed'
      ? ['local_' + local, local === 'awaiting' ? 'bad' : 'warn']
      : !isKnown
        ? ['unknown', 'neutral']
        : !centre.in_service
          ? [centre.service_problem, 'bad']
          : centre.degraded
            ? ['degraded', 'warn']
            : ['in_service', 'good'];
  return {
    name: centreName(state, centre.site),
    text: tr(`federation_state_${key}`),
    tone,
    isLeader: state.in_service && centre.is_leader,
    link: linkText(state, centre),
  };
}

export function readerCount({readers}: FederationCentre) {
  return readers.busy + readers.free + readers.paused;
}
