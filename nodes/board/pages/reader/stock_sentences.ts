// Finds the sentences of the normal report that remain beside a finding which the reader added afterwards.
// It compares whole sentences with the template, and interprets no word.

import {segmentLabel, type NormalReport} from './normal_reports';
import {fieldsOf, headingAt, normalText, nothingElse} from './report_text';

const labelPattern = /^\s*(?:- .+?|RÉSULTATS|CONCLUSION) :\s*/;
const segmentPattern = new RegExp(`^- ${segmentLabel} :[^.\n]*[.]?`, 'm');
const sentencesOf = (text: string) =>
  text
    .split('\n')
    .flatMap((line) => line.replace(labelPattern, '').split(/(?<=\.)\s+|(?<=\.)(?=\p{Lu})/u))
    .map((one) => one.trim())
    .filter(Boolean);

/** "Appendice [fin, non vu ou absent]." with each of its choices. */
function filledIn(sentence: string) {
  const [field = '', choices = ''] = /\[(.*)\]/.exec(sentence) ?? [];
  return [sentence, ...choices.split(/, | ou /).map((one) => sentence.replace(field, one))];
}

/**
 * @param templates The reader's own, whose sentences are no findings.
 * @returns null if the reader has added nothing, or no normal sentence remains. Otherwise those of the
 * findings, and the text without them. The read-back checks the conclusion.
 */
export function leftoversOf(text: string, normal: NormalReport, templates: string[]) {
  const start = Math.max(0, headingAt(text, 'RÉSULTATS'));
  const conclusion = headingAt(text, 'CONCLUSION');
  const end = conclusion > start ? conclusion : text.length;
  const known = [normalText(normal), nothingElse, ...templates].flatMap(sentencesOf).flatMap(filledIn);
  const written = sentencesOf(text.slice(start).replace(segmentPattern, ''));
  if (written.every((one) => known.includes(one))) return null;

  const stock = normal.parts.flatMap(([, part]) => sentencesOf(part)).filter((one) => !fieldsOf(one).length);
  const sentences = sentencesOf(text.slice(start, end)).filter((one) => stock.includes(one));
  const withoutStock = (line: string) => {
    const all = sentencesOf(line);
    const own = all.filter((one) => !stock.includes(one));
    const label = labelPattern.exec(line)?.[0] ?? '';
    return own.length === all.length ? line : label + (own.join(' ') || nothingElse);
  };
  const findings = text.slice(start, end).split('\n').map(withoutStock).join('\n');
  return sentences.length > 0 ? {sentences, text: text.slice(0, start) + findings + text.slice(end)} : null;
}
