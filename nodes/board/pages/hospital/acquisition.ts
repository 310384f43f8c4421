// The technologist's work: which exams are to be performed, what rings, and the dose.

import {offers} from '../actions/actions';
import {tr} from '../common/labels';
import {isOneOf} from '../common/states';
import {clock} from '../common/time';
import {lacksImages} from '../exam/progress';
import type {Alarm} from './alarm';
import {isHandedOver, nameOf, since, type HospitalExam} from './exam_state';
import type {IsSeen} from './needs';

const stoppedShownMs = 2 * 3600 * 1000;

export function isToPerform(exam: HospitalExam) {
  return exam.state === 'PROTOCOLLED' || exam.state === 'ACQUIRING' || lacksImages(exam);
}

/** Its images have gone to the radiologists. */
export function isPerformed(exam: HospitalExam) {
  return !exam.parent && !!exam.ready_at && !isToPerform(exam) && !isOneOf(exam.state, ['CANCELLED', 'HELD']);
}

/** The exam was accepted and then stopped, so a technologist may be about to perform it. */
export function isStopped(exam: HospitalExam, now: number) {
  const isRecent = now - Date.parse(since(exam)) < stoppedShownMs;
  const isOff = exam.state === 'HELD' || (exam.state === 'CANCELLED' && isRecent);
  return isOff && !!exam.protocol && exam.reason !== 'joined';
}

export function stopKey(exam: HospitalExam) {
  return `${exam.exam} stopped ${since(exam)}`;
}

/** An exam that the day service reads is performed all the same. */
export function stopText(exam: HospitalExam) {
  return isHandedOver(exam) ? tr('making_still', exam.given_to || tr('making_day')) : tr('making_stop');
}

/** What a reader still wants from the technologist; empty if nothing. */
export function imagesWanted(exam: HospitalExam) {
  const {state, timeline = [], notes = []} = exam;
  if (lacksImages(exam)) return tr('exam_no_images');
  if (state !== 'ACQUIRING') return '';
  // A declined exam is acquired again only if the reader declined its images.
  const last = timeline
    .filter((one) => ['ExamReady', 'ImagesWanted', 'ReadDeclined'].includes(one.event))
    .pop();
  if (last?.event === 'ReadDeclined') return tr('making_unreadable', clock(last.at));
  const asked = notes.filter((one) => one.event === 'ImagesWanted').pop();
  return asked ? `${asked.text} (${asked.by}, ${clock(asked.at)})` : '';
}

export function protocolKey(exam: HospitalExam) {
  return `${exam.exam} protocol ${exam.protocol_version}`;
}

/** Not every hospital acknowledges protocols, but a changed one is shown as new to all. */
export function isProtocolNew(exam: HospitalExam, isSeen: IsSeen) {
  const {protocol_version = 0, protocol_acked = 0} = exam;
  return protocol_acked < protocol_version || (protocol_version > 1 && !isSeen(protocolKey(exam)));
}

export function alarmOf(exam: HospitalExam, key: string, title: string): Alarm {
  return {key, title, exam: exam.exam, patient: nameOf(exam), isVital: exam.alert === 'alarm'};
}

/** New text alone is read at the start, without an alarm. */
export const hasChanged = (exam: HospitalExam) =>
  exam.flags.includes('unacked_change') && !exam.only_new_text;

/** An exam to perform rings when it arrives, and again when its protocol, urgency or request changes. */
export function alarmsToPerform(exam: HospitalExam): Alarm[] {
  const alarmsFor = (about: unknown[], title: string) => [
    alarmOf(exam, [exam.exam, ...about].join(' '), title),
  ];
  if (hasChanged(exam))
    return alarmsFor(
      ['changed', exam.revision, exam.modality, exam.side, exam.procedure],
      tr('making_changed_request'),
    );
  if (exam.flags.includes('cancel_asked')) return alarmsFor(['cancel asked'], tr('making_cancel_asked'));
  if (imagesWanted(exam)) return alarmsFor([imagesWanted(exam)], tr('making_more'));
  if (exam.state !== 'PROTOCOLLED' || !exam.protocol_version) return [];
  return alarmsFor(['perform', exam.urgency, exam.protocol_version], tr('making_now'));
}

/** The number of images that the PACS holds for the exam, and whether more are arriving. */
export function pacsProgress({linked_studies = []}: HospitalExam) {
  return {
    images: linked_studies.reduce((sum, study) => sum + study.images, 0),
    isGrowing: linked_studies.some((study) => study.state === 'growing'),
    isDeleted: linked_studies.some((study) => study.state === 'gone'),
  };
}

export function parseImageCount(typed: string) {
  return /^\s*[1-9]\d{0,5}\s*$/.test(typed) ? Number(typed) : null;
}

export const doseBytes = 256;

export function usesXRays({modality}: HospitalExam) {
  return ['CT', 'CR', 'DX', 'XA', 'MG', 'PT'].includes(modality);
}

/** The dose can follow the images, because a PACS gateway completes an exam without the technologist. */
export function canRecordDose(exam: HospitalExam) {
  return offers(exam, 'record_dose') && usesXRays(exam) && !!exam.ready_at && !isToPerform(exam);
}

/** A scanner states the dose-length product in one unit. Radiography units differ, so the user chooses. */
export function doseUnits(modality: string) {
  return modality === 'CT' ? ['mGy.cm'] : ['', 'cGy.cm²', 'dGy.cm²', 'mGy.cm²', 'Gy.cm²', 'µGy.m²', 'mGy'];
}

export interface Dose {
  value: string;
  unit: string;
  device: string;
}

/**
 * The dose as the report states it. A text that is more than a number is taken as typed.
 * @returns Empty without a dose; null if a number has no unit.
 */
export function doseText({value, unit, device}: Dose) {
  const typed = value.trim();
  if (!typed) return '';
  const isNumber = /^[\d\s.,]+$/.test(typed);
  if (isNumber && !unit) return null;
  // The report is in French, whatever the screen's language.
  const quantity = unit === 'mGy.cm' ? 'PDL ' : unit.endsWith('²') ? 'PDS ' : '';
  const dose = isNumber ? `${quantity}${typed} ${unit}` : typed;
  return device.trim() ? `${dose} ; appareil : ${device.trim()}` : dose;
}
