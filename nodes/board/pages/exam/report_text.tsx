// A signed text for those who act on it: the conclusion, what a correction has changed, then the rest.

import type {RegionText, ReportChange, ReportPart, TextRun} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import type {Report} from '../common/types';
import {Line} from '../design/layout';

const texts = addTexts({
  report_split: [
    'LU PAR RÉGIONS : chaque conclusion ne vaut que pour sa région.',
    'READ BY REGION: each conclusion covers only its own region.',
  ],
  corrected_title: ['Ce qui a changé', 'What has changed'],
  corrected_draft: ['Ce que {0} a changé au texte de {1}', 'What {0} changed in the text by {1}'],
  corrected_preliminary: [
    'Ce que {0} a changé au texte de {1}, envoyé en PRÉLIMINAIRE',
    'What {0} changed in the text by {1}, which was sent as PRELIMINARY',
  ],
  corrected_dropped: [
    'Passages du PRÉLIMINAIRE absents de ce compte rendu',
    'Passages of the PRELIMINARY report that this one lacks',
  ],
  corrected_before: ['Avant', 'Before'],
  corrected_after: ['Après', 'After'],
  corrected_removed: ['Supprimé', 'Removed'],
  corrected_added: ['Ajouté', 'Added'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** Lets pasted text wrap between words, as in the PDF. "34 mm" keeps its no-break space. */
export const breakable = (text: string) =>
  text.replace(/([^0-9«<>≤≥])[\u00a0\u2007\u202f](?![:;!?»])/g, '$1 ');

function Wording({label, runs, Mark}: {label: string; runs: TextRun[]; Mark: 'del' | 'ins'}) {
  if (runs.length === 0) return null;
  return (
    <Line label={tr(`corrected_${label}`)}>
      {runs.map(({text, changed}, index) => (changed ? <Mark key={index}>{text}</Mark> : text))}
    </Line>
  );
}

function Corrected({title, changes = []}: {title: string; changes?: ReportChange[]}) {
  if (changes.length === 0) return null;
  return (
    <div className="corrected" data-region="corrected">
      <b>{title}</b>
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

/** As in messages/types/node/region_headings.hpp. */
const isOfRegion = ({heading}: ReportPart) => heading.includes(' - LECTURE : ');

/** A region with a critical finding comes before the others. */
function leadingParts(parts: ReportPart[], regions: RegionText[]) {
  const isMarked = ({heading}: ReportPart) =>
    regions.some((one) => one.critical && heading.includes(one.author));
  const rank = (part: ReportPart) => Number(isOfRegion(part) && !isMarked(part));
  return parts.filter((one) => one.leads).sort((a, b) => rank(a) - rank(b));
}

export function ReportText({report, regions = []}: {report: Report; regions?: RegionText[]}) {
  const {parts = []} = report;
  if (parts.length === 0) return null;
  const isSplit = parts.some(isOfRegion);
  return (
    <div className={isSplit ? 'report-text by-region' : 'report-text'} data-region="report-text">
      {isSplit && <b className="warn">{tr('report_split')}</b>}
      {leadingParts(parts, regions).map(partOf)}
      <Corrected title={tr('corrected_title')} changes={report.changes} />
      <Corrected
        title={tr(
          report.kind === 'final' ? 'corrected_preliminary' : 'corrected_draft',
          report.author,
          report.drafted_by ?? '',
        )}
        changes={report.draft_changes}
      />
      <Corrected title={tr('corrected_dropped')} changes={report.dropped_passages} />
      {parts.filter((one) => !one.leads).map(partOf)}
    </div>
  );
}
