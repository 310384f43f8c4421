// The address of an exam in its hospital's viewer, and what makes an open viewer out of date.

interface ImageReferences {
  accession?: string;
  accessions?: string[];
  studies?: string[];
  priors?: string[];
}

/**
 * Fills the directory's `viewer` template. Lists are separated by commas.
 * @returns empty if nothing in the address would identify this exam: a viewer that gets an empty
 *   filter may show another patient
 */
export function viewerUrl(template: string, exam: ImageReferences) {
  const studies = exam.studies ?? [];
  const values: Record<string, string[]> = {
    accession: [exam.accessions?.[0] || exam.accession || ''],
    study: studies.slice(0, 1),
    studies,
    priors: exam.priors ?? [],
  };
  let isIdentified = false;
  const name = '\\{(?:accession|study|studies|priors)\\}';
  const url = template.replace(new RegExp(`${name}(?:,${name})*`, 'g'), (run) => {
    const keys = run.split(',').map((one) => one.slice(1, -1));
    isIdentified ||= keys.some((key) => key !== 'priors' && values[key].some(Boolean));
    return keys
      .flatMap((key) => values[key])
      .filter(Boolean)
      .map(encodeURIComponent)
      .join(',');
  });
  return isIdentified ? url : '';
}

export interface ImageChange {
  /** The log index of the newest change. */
  index: number;
  at: string;
  hasAdded: boolean;
  hasRemoved: boolean;
}

const additions = ['ImagesAdded', 'StudyLinked'];
const removals = ['StudyGone', 'StudyUnlinked'];

type Timeline = {event: string; by?: string}[];
const lastOf = (timeline: Timeline, event: string) => timeline.map((one) => one.event).lastIndexOf(event);

/** Where the newest reading began, if it did so in a local room and went on without a new offer; else -1. */
export function localStartOf(timeline: Timeline) {
  const offer = lastOf(timeline, 'ReadOffered');
  const first = timeline.findIndex(({event}, i) => i > offer && event === 'ReadAccepted');
  const imported = timeline.findIndex(({event}, i) => i > first && event === 'ExamImported');
  const last = lastOf(timeline, 'ReadAccepted');
  const wasInterrupted = first >= 0 && imported >= 0 && imported < last;
  return wasInterrupted && timeline[first].by === timeline[last].by ? first : -1;
}

/**
 * How the images have changed since the current reading began.
 * @param seenIndex the newest change that the reader has dealt with
 */
export function imageChange(
  timeline: {index: number; at: string; event: string}[],
  seenIndex: number,
): ImageChange | null {
  const localStart = localStartOf(timeline);
  const start = localStart >= 0 ? localStart : lastOf(timeline, 'ReadAccepted');
  const changes = timeline
    .slice(start < 0 ? timeline.length : start)
    .filter(({index, event}) => index > seenIndex && [...additions, ...removals].includes(event));
  if (changes.length === 0) return null;
  const {index, at} = changes[changes.length - 1];
  const has = (events: string[]) => changes.some((one) => events.includes(one.event));
  return {index, at, hasAdded: has(additions), hasRemoved: has(removals)};
}

/** "03/04/2026 21:14", from a time as HL7 or DICOM writes it. Anything else is left as it is. */
export function compactTimeText(time: string) {
  const parts = /^(\d{4})(\d\d)(\d\d)(?:(\d\d)(\d\d)[\d.]*)?([+-]\d{4})?$/.exec(time);
  if (!parts) return time;
  const [, year, month, day, hour, minute, zone] = parts;
  return [`${day}/${month}/${year}`, hour && `${hour}:${minute}`, zone].filter(Boolean).join(' ');
}
