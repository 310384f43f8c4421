// The period and the hospital of the statistics page. They are kept in the address.

import {useEffect, useState} from 'react';

import {href, navigate, type Query} from '../common/address';
import {placeName, tr} from '../common/labels';
import {useDirectory} from '../common/queries';
import {Field} from '../design/controls';
import {Tabs} from '../design/layout';
import {presetOf, PRESETS, problemOf, type Period} from './period';

/** Options for a list of hospitals, by their real names. */
export function useHospitals() {
  return (useDirectory()?.establishments ?? [])
    .map(({name}): [string, string] => [name, placeName(name)])
    .sort((a, b) => a[1].localeCompare(b[1]));
}

function HospitalChoice({query}: {query: Query}) {
  const hospitals = useHospitals();
  return (
    <Field
      label={tr('statistics_hospital')}
      value={query.hospital ?? ''}
      options={[['', tr('statistics_all_hospitals')], ...hospitals]}
      onChange={(hospital) => navigate(href('statistics', '', {...query, hospital}))}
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
  const change = (changed: Period) => {
    setTyped(changed);
    if (!problemOf(changed)) navigate(address({...changed}), true);
  };
  const problem = problemOf(typed);
  return (
    <div className="statistics-filters row inline-fields">
      <Tabs
        label={tr('statistics_period')}
        tabs={PRESETS.map((days) => ({
          label: tr('statistics_last_' + days),
          isCurrent: days === presetOf(query),
          href: address({last: String(days)}),
        }))}
      />
      <Field
        type="date"
        label={tr('statistics_from')}
        value={typed.from}
        onChange={(from) => change({...typed, from})}
      />
      <Field
        type="date"
        label={tr('statistics_to')}
        value={typed.to}
        onChange={(to) => change({...typed, to})}
      />
      {mayChooseHospital && <HospitalChoice query={query} />}
      {problem && (
        <p className="bad" role="alert">
          {tr(problem)}
        </p>
      )}
    </div>
  );
}
