// The period and the hospital of the statistics page. They are kept in the address.

import {useEffect, useState} from 'react';

import {href, navigate, type Query} from '../common/address';
import {placeOptions, tr} from '../common/labels';
import {useDirectory} from '../common/queries';
import {Field} from '../design/controls';
import {Tabs} from '../design/layout';
import {presetOf, PRESETS, problemOf, type Period} from './period';

/** @param props item: of the page's address. none: the text of the empty choice. */
export function HospitalChoice({item = '', query, none}: {item?: string; query: Query; none: string}) {
  const hospitals = placeOptions(useDirectory()?.establishments);
  return (
    <Field
      label={tr('statistics_hospital')}
      value={query.hospital ?? ''}
      options={[['', none], ...hospitals]}
      onChange={(hospital) => navigate(href('statistics', item, {...query, hospital}))}
    />
  );
}

interface FiltersProps {
  query: Query;
  period: Period;
  mayChooseHospital: boolean;
}

export function Filters({query, period, mayChooseHospital}: FiltersProps) {
  const [typed, setTyped] = useState(period);
  useEffect(() => setTyped(period), [period.from, period.to]);
  const address = (days: Query) => href('statistics', '', {...days, hospital: query.hospital ?? ''});
  const change = (end: keyof Period) => (day: string) => {
    const changed = {...typed, [end]: day};
    setTyped(changed);
    if (!problemOf(changed)) navigate(address({...changed}), true);
  };
  const problem = problemOf(typed);
  return (
    <div className="statistics-filters row inline-fields">
      <Tabs
        label={tr('statistics_period')}
        tabs={PRESETS.map((days) => ({
          label: tr(`statistics_last_${days}`),
          isCurrent: days === presetOf(query),
          href: address({last: String(days)}),
        }))}
      />
      <Field type="date" label={tr('statistics_from')} value={typed.from} onChange={change('from')} />
      <Field type="date" label={tr('statistics_to')} value={typed.to} onChange={change('to')} />
      {mayChooseHospital && <HospitalChoice query={query} none={tr('statistics_all_hospitals')} />}
      {problem && (
        <p className="bad" role="alert">
          {tr(problem)}
        </p>
      )}
    </div>
  );
}
