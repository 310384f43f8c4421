// The patient's latest other exams. A request may repeat one, or follow an injection too closely.

import {addTexts, tr} from '../common/labels';
import type {Link} from '../common/link';
import {usePolling} from '../common/queries';
import type {Card} from '../common/types';
import {examText} from '../exam/facts';
import {agoText} from '../exam/progress';
import {useSearch} from '../reader/search';
import {ExamLink} from '../worklist/columns';
import {joined} from '../worklist/text';

const texts = addTexts({reg_recent: ['Derniers examens de ce patient', 'This patient’s latest exams']});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const shownCount = 3;

export function RecentExams({card, link}: {card: Card; link: Link}) {
  const {results, again} = useSearch({priors_of: card.exam, size: 10}, card.sealed?.patient?.number);
  usePolling(() => results?.exams.length !== 0 && again(), 15000);
  const rows = results?.exams.filter((one) => !one.purpose).slice(0, shownCount) ?? [];
  if (rows.length === 0) return null;
  return (
    <div className="order-changes" data-region="recent-exams">
      <b>{tr('reg_recent')}</b>
      {rows.map((row) => (
        <p key={row.exam}>
          {joined(examText(row), agoText(row.received_at, link.now()), tr(`state_${row.state}`))}{' '}
          <ExamLink exam={row.exam} />
          {row.uncertain && <span className="warn"> {tr('study_possible_patient')}</span>}
        </p>
      ))}
    </div>
  );
}
