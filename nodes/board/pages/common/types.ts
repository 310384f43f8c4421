// The types of the board's API.

export type Json = {[key: string]: any};

export type Alert = 'notice' | 'chime' | 'ring' | 'alarm';

export type Catalogue = {[group: string]: {[name: string]: {fr: string; en: string; emphasis?: string}}};

/** Protocol codes: those to offer, best first, and those that need no confirmation. */
export interface ProtocolAdvice {
  suggested: string[];
  fitting: string[];
}

export interface HospitalTrying {
  establishment: string;
  feed: string;
  attempts: number;
  first_ms: number;
  last_ms: number;
}

export interface Epoch {
  origin?: string | number;
  index?: string | number;
}

export interface Patient {
  usual_name?: string;
  birth_name?: string;
  given?: string;
  birth_date?: string;
  sex?: string;
  number?: string;
  ins?: string;
  status?: string;
  validated?: boolean;
  visit?: string;
  former_numbers?: string[];
}
export interface Sealed {
  patient?: Patient;
  requester?: {name?: string; given?: string; rpps?: string};
  callback_phone?: string;
  procedure?: string;
  exam_time?: string;
  cut?: boolean;
  context?: {code: string; text: string}[];
  documents?: {label: string; type: string; size_bytes: number}[];
}
export interface Card {
  exam: string;
  epoch?: Epoch;
  state: string;
  urgency: string;
  modality: string;
  region?: string;
  age_class?: string;
  flags: string[];
  establishment?: string;
  placer_order?: string;
  procedure?: string;
  protocol?: string;
  studies?: string[];
  images: number;
  received_at?: string;
  ready_at?: string;
  deadline?: string;
  offered_until?: string;
  callback_phone?: string;
  sealed?: Sealed;
  parent?: string;
  purpose?: string;
  priors?: string[];
  answers?: string[];
  side?: string;
  alert?: Alert;
  protocols?: ProtocolAdvice;
  withheld?: string;
}
export interface Event {
  kind: string;
  said: string;
  urgency: string;
  state?: string;
  index?: string;
  at: string;
  exam?: string;
  session?: string;
  by?: string;
  site?: string;
  epoch?: Epoch;
  text?: string;
  card?: Card;
  mode: string;
  alert?: Alert;
}
export interface Task {
  task: string;
  owner: string;
  due_at: string;
  overdue: boolean;
  alert?: Alert;
  may_close?: boolean;
}
export interface Row {
  exam: string;
  id: string;
  establishment: string;
  placer_order: string;
  accession: string;
  modality: string;
  urgency: string;
  asked_urgency: string;
  state: string;
  origin_site: string;
  reading_site: string;
  reader: string;
  epoch: Epoch;
  received_at: string;
  ready_at: string;
  deadline_at: string;
  wait_ms: number;
  parent: string;
  purpose: string;
  tasks: Task[];
  flags: string[];
  allows: string[];
  side: string;
  region: string;
  procedure: string;
  alert?: Alert;
  withheld?: string;
}
export interface Report {
  report: string;
  version: number;
  kind: string;
  author: string;
  site: string;
  at: string;
  index?: number;
  critical?: string;
  settled: boolean;
  text?: string;
}
export interface Note {
  at: string;
  event: string;
  said?: string;
  by: string;
  text: string;
}
export interface Opinion {
  exam: string;
  purpose: string;
  state: string;
  question: string;
  asked_by: string;
  reader: string;
  text: string;
  at: string;
}
export interface Exam extends Row {
  protocol: string;
  age_class: string;
  answers: string[];
  protocol_version: number;
  protocol_acked: number;
  callback_phone: string;
  reason: string;
  critical: string;
  given_to: string;
  images: number;
  studies: string[];
  accessions: string[];
  priors: string[];
  reserved_for: string;
  children: string[];
  sealed?: Sealed;
  notes: Note[];
  opinions?: Opinion[];
  findings: {engine: string; version: string; finding: string; raised: boolean; at: string}[];
  reports: Report[];
  deliveries: {
    recipient: string;
    version: number;
    owner: string;
    state: string;
    since: string;
    detail: string;
  }[];
  timeline: {index: number; at: string; event: string; said?: string; by: string; site: string}[];
  signed_at: string;
  delivered_at: string;
  protocols?: ProtocolAdvice;
  archived?: boolean;
}

/** What a board's socket says. */
export type Message =
  | {op: 'beat'; mark: number; now: string; locked: boolean; holds_ms?: number}
  | {op: 'view' | 'events'; cursor: number; mode?: string; locked?: boolean; events: Event[]}
  | {op: 'attached'; site: string}
  | {op: 'centre'; site: string; up: boolean; text: string}
  | {op: 'majority'; has_leader: boolean; since: number | null}
  | {op: 'lost'; code: string; text?: string}
  | {op: 'logged_out'; why?: string}
  | {op: 'lease_over' | 'ask' | 'locked' | 'unlocked'};

export interface LinkState {
  up: boolean; // the board answers
  heard: number; // when it did last, by performance.now()
  centre: string; // whose node the board speaks to
  centreUp: boolean;
  isAttached: boolean; // a session is open on the current connection
  majority: boolean; // false: the centre is out of service
  since: number; // since when, UTC in ms
  heldUntil: number; // what is in hand is nobody else's until then, by performance.now(); 0: not
  lost: string; // why this desk is no longer this page's; empty: it is
}

export interface Me {
  name: string;
  person: string;
  roles: string[];
  establishment: string;
  site: string;
  federation: string;
  lock_after_ms: number;
  now: string;
  draft_key?: string;
  has_account: boolean;
  second_factor: {required: boolean; totp: boolean; oidc: boolean};
  accounts: {state: string; text: string};
}

export interface Directory {
  version: number;
  sites: {id: number; name: string; code: string; phone: string}[];
  establishments: {
    id: number;
    name: string;
    phone: string;
    viewer?: string;
    wado_root?: string;
    ae_title?: string;
  }[];
  people: {id: number; name: string; roles: number; site?: string; establishment?: string}[];
  protocols: {
    code: string;
    name: string;
    modality: string;
    region: string;
    skill: string;
    vital: boolean;
    expected_minutes: number;
  }[];
}
