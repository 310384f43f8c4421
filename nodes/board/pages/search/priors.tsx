// The other exams of the patient whom a reader is reading, open or closed.

import {useMemo} from 'react';

import {tr} from '../common/labels';
import type {Link} from '../common/link';
import {Button} from '../design/controls';
import {ResultTable, useSearch} from './results';

/** @param props patient: their number; the priors are fetched again when the hospital corrects it */
export function Priors({link, number, patient}: {link: Link; number: string; patient: string}) {
  const criteria = useMemo(() => ({priors_of: number, size: 5}), [number, patient]);
  const [results, onMore] = useSearch(criteria);
  return (
    <div className="part" data-region="priors">
      <h2>{tr('priors_title')}</h2>
      {results.error && (
        <p className="warn">
          {tr('priors_failed')} <Button label={tr('priors_retry')} onClick={onMore} />
        </p>
      )}
      <ResultTable
        results={results}
        onMore={onMore}
        link={link}
        hasPatient={false}
        emptyText={tr('priors_none')}
      />
    </div>
  );
}
