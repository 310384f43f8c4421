// The patient's other exams, with their reports. Each is dated and framed, so that it is not taken for today's.

import {useState} from 'react';

import {href} from '../common/address';
import type {SearchRow} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import type {Link} from '../common/link';
import {useExam, useLinkState} from '../common/queries';
import {clock, dateText} from '../common/time';
import type {Exam} from '../common/types';
import {Button} from '../design/controls';
import {ReportTexts} from '../exam/brief';
import {reportsInForce} from '../exam/reports_in_force';
import {ExamDialog} from '../exam/dialog';
import {examText} from '../exam/facts';
import type {FileTab} from '../exam/file_tabs';
import {OpenImages, PacsPriors} from '../exam/images';
import {agoText} from '../exam/progress';
import {useSearch} from './search';

const texts = addTexts({
  prior_of: ['Autre examen · {0} du {1}', 'Another exam · {0} of {1}'],
  prior_no_report: ['Pas de compte rendu : examen {0}.', 'No report. State: {0}.'],
  prior_open: ['Tout le dossier', 'Whole file'],
  prior_images: ['Images du {0}', 'Images of {0}'],
  prior_none: [
    'Aucun autre examen sous cet IPP dans Vigie. Le PACS de l’établissement peut en avoir.',
    'No other exam under this patient number in Vigie. The hospital’s PACS may have some.',
  ],
  prior_no_number: [
    'Sans IPP, les antériorités ne peuvent pas être recherchées.',
    'Priors cannot be searched without a patient number.',
  ],
  prior_failed: ['Antériorités indisponibles.', 'Priors are unavailable.'],
  prior_local: [
    'En autonomie, les examens antérieurs de ce patient ne sont pas listés ici, mais il peut en avoir. Cherchez-les dans le PACS, ou par son IPP :',
    'While the centre works alone, this patient’s earlier exams are not listed here, but there may be some. Look in the PACS, or search by patient number:',
  ],
  prior_incomplete: [
    'Des examens clos peuvent manquer : ce centre reconstruit son index.',
    'Closed exams may be missing: this centre is rebuilding its index.',
  ],
  prior_more: ['Examens plus anciens', 'Older exams'],
  prior_more_hidden: ['Seuls les plus récents sont affichés.', 'Only the newest are shown.'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const sizes = {first: 10, all: 200};
const dayOf = (row: SearchRow) => dateText(row.received_at);

type PriorProps = {row: SearchRow; link: Link; priorOf: string};

function PriorReport({row, link, priorOf}: PriorProps) {
  const [exam, , refused] = useExam(link, row.exam);
  const [isWhole, setIsWhole] = useState(false);
  const reports = exam ? reportsInForce(exam).reverse() : [];
  return (
    <div className="prior-report">
      <p className="prior-mark">{tr('prior_of', row.exam, dayOf(row))}</p>
      {!exam && <p className="soft">{refused?.message ?? tr('loading')}</p>}
      {exam && reports.length === 0 && (
        <p className="soft">{tr('prior_no_report', tr(`state_${exam.state}`))}</p>
      )}
      <ReportTexts reports={reports} />
      <div className="actions">
        <OpenImages exam={exam} priorOf={priorOf} label={tr('prior_images', dayOf(row))} isSmall />
        <Button label={tr('prior_open')} isSmall onClick={() => setIsWhole(true)} />
      </div>
      {isWhole && <ExamDialog number={row.exam} link={link} isReadOnly onClose={() => setIsWhole(false)} />}
    </div>
  );
}

/** A report is fetched, and its access recorded, only when it is unfolded. */
function Prior({row, link, priorOf, isFirst}: PriorProps & {isFirst: boolean}) {
  const [isOpen, setIsOpen] = useState(isFirst && !row.uncertain && !row.withheld);
  return (
    <details
      className="prior"
      data-prior={row.exam}
      open={isOpen}
      onToggle={(event) => setIsOpen((event.target as HTMLDetailsElement).open)}>
      <summary>
        <b className="number">{`${dayOf(row)} ${clock(row.received_at)}`}</b>{' '}
        <span className="soft">{agoText(row.received_at, link.now())}</span>
        <span className="prior-name">{examText(row)}</span>
        {row.uncertain && <span className="prior-name warn">{tr('study_possible_patient')}</span>}
      </summary>
      {isOpen && <PriorReport priorOf={priorOf} row={row} link={link} />}
    </details>
  );
}

/** The priors are searched again when the hospital corrects the patient's number. */
export function usePriorsTab(exam: Exam, link: Link): FileTab {
  const [size, setSize] = useState(sizes.first);
  const patient = exam.sealed?.patient?.number ?? '';
  const isInLocalRoom = !!useLinkState(link).local && exam.flags.includes('local');
  const {results, hasFailed, again} = useSearch({priors_of: exam.exam, size}, `${patient} ${isInLocalRoom}`);
  // Opinions are shown with their exam, and the original of this exam with the request.
  const rows = results?.exams.filter((one) => !one.purpose && one.exam !== exam.parent) ?? [];
  const hasNone = !!results?.complete && !results.next && rows.length === 0;
  const content = (
    <div data-region="priors">
      {hasFailed && isInLocalRoom && (
        <p className="warn">
          {tr('prior_local')} <a href={href('exams')}>{tr('section_exams')}</a>
        </p>
      )}
      {hasFailed && !isInLocalRoom && (
        <p className="warn">
          {tr('prior_failed')} <Button label={tr('retry')} isSmall onClick={again} />
        </p>
      )}
      {results && !results.complete && <p className="warn">{tr('prior_incomplete')}</p>}
      {hasNone && <p className="soft">{tr(patient ? 'prior_none' : 'prior_no_number')}</p>}
      {rows.map((row, index) => (
        <Prior key={row.exam} row={row} link={link} priorOf={exam.exam} isFirst={index === 0} />
      ))}
      {results?.next && size === sizes.first && (
        <Button label={tr('prior_more')} kind="quiet" onClick={() => setSize(sizes.all)} />
      )}
      {results?.next && size === sizes.all && <p className="soft">{tr('prior_more_hidden')}</p>}
      <PacsPriors exam={exam} />
    </div>
  );
  const count = rows.length + (exam.priors?.length ?? 0) + (exam.possible_priors?.length ?? 0);
  return {name: 'priors', count, isEmpty: hasNone && !!patient && count === 0, content};
}
