// Printing and downloading a report. Both use the PDF that the board makes.

import {addTexts, tr} from '../common/labels';
import {Icon} from '../design/icons';

addTexts({pdf_print: ['Imprimer', 'Print'], pdf_download: ['Télécharger le PDF', 'Download the PDF']});

/** @param version none: the newest; 0: the last preliminary report */
function reportPdfUrl(exam: string, version?: number, reason?: string) {
  const query = new URLSearchParams();
  if (version !== undefined) query.set('version', String(version));
  if (reason) query.set('reason', reason);
  return `/api/v1/exams/${encodeURIComponent(exam)}/report.pdf${String(query) && '?' + query}`;
}

/** Opens the PDF in a new tab, from which the browser prints it. */
export function printReport(exam: string, version?: number) {
  window.open(reportPdfUrl(exam, version), '_blank', 'noopener');
}

interface ReportPdfButtonsProps {
  exam: string;
  version?: number;
  /** The stated reason for access. */
  reason?: string;
  /** Icons only, for a table row. */
  isCompact?: boolean;
}

export function ReportPdfButtons({exam, version, reason, isCompact}: ReportPdfButtonsProps) {
  const href = reportPdfUrl(exam, version, reason);
  const link = (key: string) => ({
    href,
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
    </span>
  );
}
