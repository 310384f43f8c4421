// The other exams of the patient whom a reader is reading, open or closed.

import {tr} from '../common/labels.js';
import {Button, h} from '../common/ui.js';

import {ResultTable, useSearch} from './results.js';

/**
 * @param {{link: import('../common/link.js').Link, number: string, patient: string}} props
 *     patient: their number; the priors are fetched again when the hospital corrects it
 */
export function Priors({link, number, patient}) {
  const criteria = React.useMemo(() => ({priors_of: number, size: 5}), [number, patient]);
  const [results, onMore] = useSearch(criteria);
  return h(
      'div', {className: 'part', 'data-region': 'priors'}, h('h2', null, tr('priors_title')),
      results.error &&
          h('p', {className: 'warn'}, tr('priors_failed'), ' ',
            h(Button, {label: tr('priors_retry'), onClick: onMore})),
      h(ResultTable, {results, onMore, link, hasPatient: false, emptyText: tr('priors_none')}));
}
