// A signed text for those who act on it: the conclusion, what a correction has changed, then the rest.

import type {ReportPart, TextRun} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import type {Report} from '../common/types';
import {Line} from '../design/layout';

addTexts({
  corrected_title: ['Ce qui a changé', 'What has changed'],
  corrected_before: ['Avant', 'Before'],
  corrected_after: ['Après', 'After'],
  corrected_removed: ['Supprimé', 'Removed'],
  corrected_added: ['Ajouté', 'Added'],
});

/** Lets pasted text wrap between words, as in the PDF. "34 mm" keeps its no-break space. */
export const breakable = (text: string) =>
  text.replace(/([^0-9«<>≤≥])[\u00a0\u2007\u202f](?![:;!?»])/g, '$1 ');

function Wording({label, runs, Mark}: {label: string; runs: TextRun[]; Mark: 'del' | 'ins'}) {
  if (runs.length === 0) return null;
  return (
    <Line label={tr('corrected_' + label)}>
      {runs.map(({text, changed}, index) => (changed ? <Mark key={index}>{text}</Mark> : text))}
    </Line>
  );
}

function Corrected({report: {changes = []}}: {report: Report}) {
  if (changes.length === 0) return null;
  return (
    <div className="corrected" data-region="corrected">
      <b>{tr('corrected_title')}</b>
      {changes.map(({heading, before, after}, index) => (
        <div key={index}>
          <small>{heading}</small>
          <dl>
            <Wording label={after.length > 0 ? 'before' : 'removed'} runs={before} Mark="del" />
            <Wording label={before.length > 0 ? 'after' : 'added'} runs={after} Mark="ins" />
          </dl>
        </div>
      ))}
    </div>
  );
}

const partOf = ({heading, text, leads}: ReportPart, index: number) => (
  <div key={index} className={leads ? 'report-part leads' : 'report-part'}>
    {heading && <small>{heading}</small>}
    <pre>{breakable(text)}</pre>
  </div>
);

export function ReportText({report}: {report: Report}) {
  const {parts = []} = report;
  if (parts.length === 0) return null;
  return (
    <div className="report-text" data-region="report-text">
      {parts.filter((one) => one.leads).map(partOf)}
      <Corrected report={report} />
      {parts.filter((one) => !one.leads).map(partOf)}
    </div>
  );
}
