// What the editor does to a report's text: the skeleton, the normal report, templates, phrases, and the
// places where Tab stops. No function here removes text that the reader has typed.

import type {Phrase} from '../common/api_types';
import {normalReports, regionParts, segmentLabel, type NormalReport} from './normal_reports';

export interface Span {
  start: number;
  end: number;
}

/** Replaces a span of the text. */
export interface Edit extends Span {
  text: string;
}

const headings = ['INDICATION', 'TECHNIQUE', 'RÉSULTATS', 'CONCLUSION'];
const headingPattern = new RegExp(`^(?:${headings.join('|')}) :`);
export const headingAt = (text: string, heading: string) => text.search(new RegExp(`^${heading} :`, 'm'));
const knownLabels = new Set([
  ...normalReports.flatMap((one) => one.parts.map(([label]) => label)),
  ...Object.values(regionParts).flat(),
]);

const findingsText = (lines: string[], conclusion: string) =>
  `RÉSULTATS :\n${lines.join('\n')}\n\nCONCLUSION :\n${conclusion}`;

/** The text with which a report starts. It states no finding. */
export function skeleton(indication: string, technique: string, labels: string[]) {
  const parts = labels.map((label) => `- ${label} : `);
  return `INDICATION :\n${indication}\n\nTECHNIQUE :\n${technique}\n\n${findingsText(parts, '')}`;
}

export function normalText({parts, conclusion}: NormalReport) {
  return findingsText(
    parts.map(([label, normal]) => `- ${label} : ${normal}`),
    conclusion,
  );
}

function linesOf(text: string) {
  let start = 0;
  return text.split('\n').map((line) => {
    const span = {line, start, end: start + line.length};
    start = span.end + 1;
    return span;
  });
}

/** The lines "- Plèvre :" that have no text, neither after the colon nor on the next line. */
function emptyParts(text: string) {
  const lines = linesOf(text);
  return lines.flatMap(({line, start, end}, i) => {
    const label = /^\s*- (.+) :\s*$/.exec(line)?.[1];
    const next = lines[i + 1]?.line ?? '';
    const nextLabel = /^\s*- (.+?) :/.exec(next)?.[1] ?? '';
    const isContinued = !!next.trim() && !knownLabels.has(nextLabel) && !headingPattern.test(next);
    return label && knownLabels.has(label) && !isContinued ? [{label, start, end}] : [];
  });
}

/** The text to sign: without the parts of the skeleton that were left empty. */
export function withoutEmptyParts(text: string) {
  const empty = new Set(emptyParts(text).map((one) => one.start));
  return linesOf(text)
    .filter((one) => !empty.has(one.start))
    .map((one) => one.line)
    .join('\n')
    .trim();
}

/** Whether the text has the skeleton's headings, and nothing under RÉSULTATS or CONCLUSION. */
export function isBlank(text: string) {
  const at = headingAt(text, 'RÉSULTATS');
  return at >= 0 && /^RÉSULTATS :\s*(CONCLUSION :)?$/.test(withoutEmptyParts(text.slice(at)));
}

/**
 * Why the text cannot be sent; empty if it has findings. A pasted copy of a split exam's other regions
 * is none, and the room would take the skeleton above it for the reader's own text.
 */
export function missingFindings(text: string) {
  if (isBlank(text)) return 'blank';
  const [own] = text.split(/COMPTE RENDU INCOMPLET\. |(?:RÉGION .*|AUTRES RÉGIONS) - LECTURE : /);
  return isBlank(own) ? 'only_copy' : '';
}

/** Where typing starts: at the end of the first line of the findings, or of a text without any. */
export function firstBlank(text: string) {
  const heading = 'RÉSULTATS :\n';
  const at = text.indexOf(heading);
  return at < 0 ? text.length : (text + '\n').indexOf('\n', at + heading.length);
}

export const nothingElse = "pas d'autre anomalie.";

/**
 * A blank report gets the whole normal text. Once the reader has written something, only the empty
 * parts are filled, with words that deny no finding, and the conclusion is left to the reader.
 * @returns null if there is nothing to fill
 */
export function normalEdit(text: string, normal: NormalReport): Edit | null {
  if (!text.trim()) return {start: 0, end: text.length, text: normalText(normal)};
  if (isBlank(text)) return {start: headingAt(text, 'RÉSULTATS'), end: text.length, text: normalText(normal)};
  const parts = emptyParts(text);
  // The examined segment is no finding, and only the reader can name it.
  const fill = (label: string) => (label === segmentLabel && new Map(normal.parts).get(label)) || nothingElse;
  if (parts.length === 0) return null;
  const filled = parts.map(
    ({label, end}, i) => `- ${label} : ${fill(label)}${text.slice(end, parts[i + 1]?.start ?? end)}`,
  );
  return {start: parts[0].start, end: parts[parts.length - 1].end, text: filled.join('')};
}

/**
 * A personal template replaces the skeleton from its own first heading on, if that part is untouched.
 * Without a heading it is taken for the findings. Otherwise it is inserted at the cursor.
 */
export function templateEdit(text: string, untouched: string, template: string, cursor: number): Edit {
  const first = headings.find((one) => headingAt(template, one) === 0);
  const heading = first ?? 'RÉSULTATS';
  const start = headingAt(text, heading);
  const isUntouched =
    start >= 0 &&
    (heading === 'RÉSULTATS'
      ? isBlank(text)
      : text.slice(start).trim() === untouched.slice(headingAt(untouched, heading)).trim());
  if (!isUntouched) return {start: cursor, end: cursor, text: template};
  const body = first ? template : `RÉSULTATS :\n${template}`;
  const hasConclusion = /^\s*conclusion/im.test(body);
  return {start, end: text.length, text: hasConclusion ? body : `${body.trimEnd()}\n\nCONCLUSION :\n`};
}

/** The templates whose last line is still in the text; as many as the read-back takes. */
export function templatesIn(text: string, templates: string[]) {
  return templates.filter((one) => text.includes(one.trim().split('\n').pop() ?? '')).slice(0, 8);
}

/** The expansion of the abbreviation that ends at the cursor. */
export function phraseEdit(text: string, {start, end}: Span, phrases: Phrase[]): Edit | null {
  if (start !== end || /[\p{L}\p{N}]/u.test(text.charAt(end))) return null;
  const before = text.slice(0, end);
  const [found] = phrases
    .filter(({abbreviation}) => before.endsWith(abbreviation))
    .filter(({abbreviation}) => !/[\p{L}\p{N}]/u.test(before.charAt(end - abbreviation.length - 1)))
    .sort((a, b) => b.abbreviation.length - a.abbreviation.length);
  return found ? {start: end - found.abbreviation.length, end, text: found.text} : null;
}

/** The fields such as [taille]. The board's read-back warns of the same ones. */
export function fieldsOf(text: string): Span[] {
  return [...text.matchAll(/\[(?!\d)[^[\]\n]*\]/g)].map(({0: field, index}) => ({
    start: index,
    end: index + field.length,
  }));
}

/** Where text goes under a heading that has none. */
function emptySections(text: string): Span[] {
  const lines = linesOf(text);
  return lines.flatMap(({line, end}, i) => {
    if (!headings.some((one) => line.trim() === one + ' :')) return [];
    const next = lines.slice(i + 1).find((one) => one.line.trim());
    if (next && !headingPattern.test(next.line)) return [];
    const at = lines[i + 1] && lines[i + 1] !== next ? lines[i + 1].start : end;
    return [{start: at, end: at}];
  });
}

/** The next or the previous field, empty part or empty section. It does not wrap around. */
export function stopFrom(text: string, {start, end}: Span, isBackwards: boolean): Span | undefined {
  const parts = emptyParts(text).map((one) => ({start: one.end, end: one.end}));
  const stops = [...fieldsOf(text), ...parts, ...emptySections(text)].sort((a, b) => a.start - b.start);
  if (isBackwards) return stops.filter((one) => one.start < start).pop();
  return stops.find((one) => one.start > start || (one.start === start && one.end > end));
}

/** After an edit: its first field, or else its end. */
export function selectionAfter({start, text}: Edit): Span {
  const [field = {start: text.length, end: text.length}] = fieldsOf(text);
  return {start: start + field.start, end: start + field.end};
}
