// The studies that belong to no exam: how they are grouped, and how they are described.

import type {SearchRow, Study, UnmatchedStudy} from '../common/api_types';
import {modalityText, tr, trCount} from '../common/labels';
import {isOneOf} from '../common/states';
import {frenchDate, joined} from '../worklist/text';

/** These tasks are shown with their study, and not among the other tasks. */
export const studyTasks = ['study_identity', 'study_offered', 'study_gone'];

export function groupStudies(studies: UnmatchedStudy[]) {
  const having = (status: string) => studies.filter((one) => one.status === status);
  const unrequested = having('unrequested');
  return {
    candidates: [...having('doubt'), ...having('offered')],
    unrequested: [...unrequested.filter((one) => one.alerted), ...unrequested.filter((one) => !one.alerted)],
    dismissed: having('dismissed'),
  };
}

/** "03/04/2026 21:14", by the scanner's clock. */
export function studyDate(date: string) {
  const time = /^\d{8}(\d\d)(\d\d)/.exec(date);
  return frenchDate(date) + (time ? ` ${time[1]}:${time[2]}` : '');
}

export function studyName({modality, description}: Study) {
  return joined(modalityText(modality), description) || tr('reg_study');
}

export function studyNumbers({date, accession}: Study) {
  return joined(studyDate(date), accession && tr('reg_study_accession', accession));
}

export function studyProgress({state, images}: Study) {
  return state === 'gone'
    ? tr('study_gone')
    : joined(trCount('images_count', images), state !== 'none' && tr(`study_${state}`));
}

/** Whether a search result is an exam that can take a study. The room has the last word. */
export function canTakeStudy(row: SearchRow) {
  return !row.archived && !row.purpose && !isOneOf(row.state, ['REFUSED', 'CANCELLED', 'CLOSED']);
}
