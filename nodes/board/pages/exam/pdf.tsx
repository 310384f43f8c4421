// Printing and downloading a report. Both use the PDF that the board makes.

import type {MouseEvent} from 'react';

import {download} from '../common/address';
import {currentBoard} from '../common/boards';
import {addTexts, tr, type LabelKey} from '../common/labels';
import {call, withReason} from '../common/link';
import {useAction} from '../design/controls';
import {Icon} from '../design/icons';

const texts = addTexts({
  pdf_print: ['Imprimer', 'Print'],
  pdf_download: ['Télécharger le PDF', 'Download the PDF'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** @param version none: the newest; 0: the last preliminary report */
function reportPdfPath(exam: string, version?: number) {
  const path = `exams/${encodeURIComponent(exam)}/report.pdf` as const;
  return version === undefined ? path : (`${path}?version=${version}` as const);
}

const openedPdfMs = 600_000;

/** A link cannot send the header with the reason, so the page fetches the file itself. */
async function fetchPdf(
  path: ReturnType<typeof reportPdfPath>,
  name: string,
  isPrinted: boolean,
  reason?: string,
) {
  const pdf = await call(withReason(path, reason));
  if (isPrinted) {
    const url = URL.createObjectURL(pdf);
    setTimeout(() => URL.revokeObjectURL(url), openedPdfMs);
    if (window.open(url, '_blank')) return;
  }
  download(name, pdf.type, pdf);
}

/** Opens the PDF in a new tab, from which the browser prints it. */
export async function printReport(exam: string, version?: number) {
  const path = reportPdfPath(exam, version);
  if (currentBoard().url) return fetchPdf(path, exam + '.pdf', true);
  window.open('/api/v1/' + path, '_blank', 'noopener');
}

interface ReportPdfButtonsProps {
  exam: string;
  version?: number;
  /** The stated reason for access. */
  reason?: string;
  /** Icons only, for a table row. */
  isCompact?: boolean;
  onOpen?: () => void;
}

export function ReportPdfButtons({exam, version, reason, isCompact, onOpen}: ReportPdfButtonsProps) {
  const path = reportPdfPath(exam, version);
  const [state, run] = useAction();
  const link = (key: LabelKey) => ({
    href: '/api/v1/' + path,
    onClick: (event: MouseEvent) => {
      onOpen?.();
      if (!reason) return;
      event.preventDefault();
      const name = `compte-rendu-${exam}-${version ? 'v' + version : 'preliminaire'}.pdf`;
      run(() => fetchPdf(path, name, key === 'pdf_print', reason));
    },
    className: isCompact ? 'button quiet small icon-only' : 'button small',
    ...(isCompact && {title: tr(key), 'aria-label': `${tr(key)} ${exam}`}),
  });
  return (
    <span className="pdf-buttons">
      <a {...link('pdf_print')} target="_blank" rel="noopener">
        <Icon name="print" />
        {!isCompact && tr('pdf_print')}
      </a>
      <a {...link('pdf_download')} download>
        <Icon name="download" />
        {!isCompact && tr('pdf_download')}
      </a>
      {state.text && (
        <span className="warn" role="alert">
          {state.text}
        </span>
      )}
    </span>
  );
}
