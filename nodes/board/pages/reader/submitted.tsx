// A signed report that waits for a review or a region, and its return to a reader.

import {addTexts, tr} from '../common/labels';
import type {Link} from '../common/link';
import {usePolling} from '../common/queries';
import type {Exam, Me} from '../common/types';
import {Button} from '../design/controls';
import {Panel} from '../design/layout';
import {ExamBrief} from '../exam/brief';
import {useExamList} from '../exam/lists';
import type {Opened} from './reading';

const texts = addTexts({
  reader_submitted: ['Signés, en attente d’un confrère', 'Signed, awaiting a colleague'],
  reader_submitted_how: [
    'Votre texte est parti en préliminaire et attend un confrère. Une nouvelle signature le remplace.',
    'Your text was sent as preliminary and awaits a colleague. Signing again replaces it.',
  ],
  reader_returned: [
    'À SIGNER DE NOUVEAU : l’hôpital n’a que le préliminaire.',
    'TO SIGN AGAIN: the hospital has only the preliminary report.',
  ],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export function SubmittedList({me, link, onOpen}: {me: Me; link: Link; onOpen: (opened: Opened) => void}) {
  const list = useExamList(link, 'PRELIMINARY', ({kind}) => kind.startsWith('Report'));
  const rows = list.rows.filter((row) => row.submitted && row.reader === me.name);
  usePolling(() => rows.length > 0 && list.reload());
  if (rows.length === 0) return null;
  return (
    <Panel title={tr('reader_submitted')} count={rows.length} region="submitted">
      {rows.map((row) => (
        <div key={row.exam} className="report-header row">
          <ExamBrief link={link} row={row} />
          <Button
            label={tr('reader_open', row.exam)}
            isSmall
            onClick={() => onOpen({exam: row.exam, epoch: {}, card: null})}
          />
        </div>
      ))}
    </Panel>
  );
}

export function Returned({exam}: {exam: Exam | null}) {
  if (!exam?.timeline.some(({event}) => event === 'ReportReturned')) return null;
  return (
    <p className="callout" data-region="returned">
      {tr('reader_returned')}
    </p>
  );
}
