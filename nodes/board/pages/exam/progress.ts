// An exam over time: the rows of its timeline, its deadline, and the age of an earlier exam.

import type {TimelineItem} from '../common/api_types';
import {addTexts, eventLabel, tr, trCount} from '../common/labels';
import {isOneOf} from '../common/states';
import {durationText} from '../common/time';
import type {Exam, Row} from '../common/types';
import type {Tone} from '../design/layout';

const texts = addTexts({
  deadline_left: ['À signer dans', 'Due in'],
  deadline_over: ['En retard de', 'Overdue by'],
  exam_unopened: ['signé, pas encore ouvert par l’hôpital', 'signed, not yet opened by the hospital'],
  exam_no_images: ['Passé aux radiologues, AUCUNE IMAGE REÇUE', 'With the radiologists, NO IMAGES RECEIVED'],
  ago_minutes: ['il y a {0} min', '{0} min ago'],
  ago_hours: ['il y a {0} h', '{0} h ago'],
  ago_days: ['il y a {0} jours', '{0} days ago'],
  ago_months: ['il y a {0} mois', '{0} months ago'],
  ago_years: ['il y a {0} ans', '{0} years ago'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

type Known = Row & Partial<Exam>;

/** A hospital can report a scan without counting its images. A list's row knows neither. */
export function hasImages({images, images_complete, linked_studies = [], timeline = []}: Known) {
  const isReported = images_complete || timeline.some(({event}) => event === 'ImagesAdded');
  return !!images || isReported || linked_studies.some((study) => study.images > 0);
}

/** The duty head has sent it to the readers before any image. */
export function lacksImages(exam: Known) {
  const {flags, state, parent, timeline} = exam;
  const isWithReaders = isOneOf(state, ['READY', 'OFFERED', 'READING', 'SUSPENDED']);
  if (!isWithReaders || parent || !flags.includes('partial') || hasImages(exam)) return false;
  const first = timeline?.find(({event}) => event === 'ExamBypassed' || event === 'ExamReady');
  return flags.includes('bypassed') || first?.event === 'ExamBypassed';
}

/** Where an exam stands, for its hospital. */
export const progressText = (exam: Known) =>
  tr(lacksImages(exam) ? 'exam_no_images' : `progress_${exam.state}`);

/** The exam of a hospital without a feed is DELIVERED before anybody there has seen its report. */
export function stateLabel({state, unopened}: Known) {
  return tr(state === 'DELIVERED' && unopened ? 'exam_unopened' : `state_${state}`);
}

interface TimelineRow extends TimelineItem {
  label: string;
  /** How often it happened in a row. */
  count: number;
  isMilestone: boolean;
}

/** Bookkeeping that accompanies another item. */
const hidden = ['TaskOpened', 'TaskClosed', 'DeliveryOwed', 'MessagesRead'];
/** The room does these by itself, and records whose command happened to cause them. */
const automatic = ['ExamReady', 'ExamRelaxed', 'ExamWithoutReader', 'ExamDelivered', 'ExamClosed'];
const milestones = ['RequestSubmitted', 'ProtocolAssigned', 'ExamReady', 'ReportValidated', 'ExamDelivered'];

export function timelineRows(timeline: TimelineItem[]): TimelineRow[] {
  const rows: TimelineRow[] = [];
  const stops = timeline.filter((one) => one.event === 'ProcedureChanged').map((one) => one.index);
  const repeatsStop = (one: TimelineItem) => one.event === 'RequestAmended' && stops.includes(one.index);
  const shown = timeline.filter((one) => !hidden.includes(one.event) && !repeatsStop(one));
  // An import appends what happened in a local room.
  for (const item of shown.sort((a, b) => Date.parse(a.at) - Date.parse(b.at))) {
    const by = automatic.includes(item.event) ? '' : item.by;
    const last = rows[rows.length - 1];
    if (last?.event === item.event && last.by === by) {
      last.count++;
      continue;
    }
    const text = eventLabel(item);
    const label = text.charAt(0).toUpperCase() + text.slice(1);
    rows.push({...item, by, label, count: 1, isMilestone: milestones.includes(item.event)});
  }
  return rows;
}

const minuteMs = 60_000;
const soonMs = 5 * minuteMs;

export function countdown(deadline: string, now: number): {label: string; time: string; tone: Tone} {
  const left = Date.parse(deadline) - now;
  if (left < 0) return {label: tr('deadline_over'), time: durationText(-left), tone: 'bad'};
  return {label: tr('deadline_left'), time: durationText(left), tone: left < soonMs ? 'warn' : 'neutral'};
}

/** "il y a 8 mois". */
export function agoText(at: string, now: number) {
  const minutes = Math.max(0, Math.floor((now - Date.parse(at)) / minuteMs));
  const days = Math.floor(minutes / 1440);
  if (minutes < 60) return trCount('ago_minutes', minutes);
  if (days < 2) return trCount('ago_hours', Math.floor(minutes / 60));
  if (days < 61) return trCount('ago_days', days);
  if (days < 731) return trCount('ago_months', Math.floor(days / 30.44));
  return trCount('ago_years', Math.floor(days / 365.25));
}
