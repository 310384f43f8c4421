// An exam's images: the link to the viewer, its studies, and the patient's priors in the PACS.

import {useRef, type MouseEvent} from 'react';

import {useKeys} from '../common/keys';
import {addTexts, modalityText, tr, trCount} from '../common/labels';
import {useDirectory} from '../common/queries';
import type {Exam} from '../common/types';
import {Icon} from '../design/icons';
import {Badge, type Tone} from '../design/layout';
import {joined} from '../worklist/text';
import {compactTimeText, viewerUrl} from './viewer';
import {noteViewed, openViewer} from './viewer_windows';

const texts = addTexts({
  images_count: ['{0} images', '{0} images'],
  images_count_one: ['{0} image', '{0} image'],
  images_none: ['Aucune image signalée', 'No images reported'],
  images_accession: ['n° d’accession {0}', 'accession number {0}'],
  images_growing: ['en cours de réception', 'still arriving'],
  images_quiet: ['reçue', 'received'],
  images_gone: ['SUPPRIMÉE du PACS', 'DELETED from the PACS'],
  images_pacs_priors: ['Dans le PACS', 'In the PACS'],
  images_named_priors: ['{0} antériorités citées par la demande', '{0} priors named in the request'],
  images_named_priors_one: ['{0} antériorité citée par la demande', '{0} prior named in the request'],
  images_references: ['Références DICOM', 'DICOM references'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

function useHospital(exam: Exam | null) {
  return useDirectory()?.establishments.find((one) => one.name === exam?.establishment);
}

/** Empty if the hospital has no viewer, or the exam has nothing by which to find it yet. */
export function useViewerUrl(exam: Exam | null) {
  const template = useHospital(exam)?.viewer;
  return exam?.studies && template ? viewerUrl(template, exam) : '';
}

/** If pop-ups are blocked, or the user asks for another tab, it acts as an ordinary link. */
function viewerLinkProps(exam: string, href: string, isPrior: boolean, onOpen?: () => void) {
  const note = () => noteViewed(exam);
  const onClick = (event: MouseEvent) => {
    if (openViewer(exam, href, isPrior)) event.preventDefault();
    else note();
    onOpen?.();
  };
  return {
    href,
    target: '_blank',
    rel: 'noreferrer',
    onClick,
    onAuxClick: note,
    onContextMenu: note,
    onDragStart: note,
  };
}

interface OpenImagesProps {
  exam: Exam | null;
  /** The exam with which this one is compared. */
  priorOf?: string;
  /** Its keyboard shortcut. */
  hint?: string;
  label?: string;
  isSmall?: boolean;
  onOpen?: () => void;
}

export function OpenImages({
  exam,
  priorOf,
  hint,
  label = tr('open_images'),
  isSmall,
  onOpen,
}: OpenImagesProps) {
  const url = useViewerUrl(exam);
  const link = useRef<HTMLAnchorElement>(null);
  useKeys(hint && url ? [{key: hint.toLowerCase(), label, run: () => link.current?.click()}] : []);
  if (!url || !exam) return null;
  return (
    <a
      className={isSmall ? 'button small' : 'button viewer-link'}
      ref={link}
      {...viewerLinkProps(priorOf ?? exam.exam, url, !!priorOf, onOpen)}>
      <Icon name="image" />
      {label}
      {hint && <kbd aria-hidden>{hint}</kbd>}
    </a>
  );
}

const studyTones: Record<string, Tone> = {growing: 'info', quiet: 'good', gone: 'bad'};

const studyTitle = (study: {modality?: string; description?: string}) =>
  joined(modalityText(study.modality), study.description) || tr('exam');

/** What a reader needs to find the images in their own console. */
function References({exam}: {exam: Exam}) {
  const hospital = useHospital(exam);
  const root = hospital?.wado_root ? hospital.wado_root + '/studies/' : '';
  const lines = [
    hospital?.ae_title && 'AE ' + hospital.ae_title,
    ...(exam.studies ?? []).map((uid) => root + uid),
    ...(exam.priors ?? []).map((uid) => `${tr('priors')} : ${root}${uid}`),
  ].filter(Boolean);
  if (lines.length === 0) return null;
  return (
    <details className="references">
      <summary>{tr('images_references')}</summary>
      <code>{lines.join('\n')}</code>
    </details>
  );
}

export function Studies({exam, isStalled}: {exam: Exam; isStalled?: boolean}) {
  const accessions = exam.accessions.map((one) => tr('images_accession', one));
  return (
    <div data-region="studies">
      <p>{joined(exam.images ? trCount('images_count', exam.images) : tr('images_none'), ...accessions)}</p>
      <ul className="studies">
        {exam.linked_studies?.map((study) => (
          <li key={study.study}>
            <span>
              {studyTitle(study)}
              <small>{joined(compactTimeText(study.date), trCount('images_count', study.images))}</small>
            </span>
            {!isStalled && <Badge tone={studyTones[study.state]}>{tr(`images_${study.state}`)}</Badge>}
          </li>
        ))}
      </ul>
      {!isStalled && <References exam={exam} />}
    </div>
  );
}

export function PacsPriors({exam}: {exam: Exam}) {
  const template = useHospital(exam)?.viewer ?? '';
  const possible = exam.possible_priors ?? [];
  const found = [...(exam.prior_studies ?? []), ...possible];
  const others = (exam.priors ?? []).filter((uid) => !found.some((one) => one.study === uid));
  if (found.length + others.length === 0) return null;
  const viewerLink = (studies: string[]) => {
    const url = viewerUrl(template, {studies});
    return (
      url && (
        <a className="button small" {...viewerLinkProps(exam.exam, url, true)}>
          {tr('view')}
        </a>
      )
    );
  };
  return (
    <div className="part" data-region="pacs-priors">
      <h3>{tr('images_pacs_priors')}</h3>
      <ul className="studies">
        {found.map((prior) => (
          <li key={prior.study}>
            <span>
              <b className="number">{compactTimeText(prior.date)}</b>
              <small>{studyTitle(prior)}</small>
              {possible.includes(prior) && <span className="warn">{tr('study_possible_patient')}</span>}
            </span>
            {viewerLink([prior.study])}
          </li>
        ))}
        {others.length > 0 && (
          <li>
            <span>{trCount('images_named_priors', others.length)}</span>
            {viewerLink(others)}
          </li>
        )}
      </ul>
    </div>
  );
}
