// Patients side by side, with their differences marked in colour and in words.

import type {ReactNode} from 'react';

import {addTexts, tr} from '../common/labels';
import type {Patient} from '../common/types';
import {Icon} from '../design/icons';
import {compareIdentities} from './identity';

const texts = addTexts({
  compare_field: ['Identité', 'Identity'],
  compare_name: ['Nom', 'Name'],
  compare_given: ['Prénom', 'Given name'],
  compare_birth: ['Naissance', 'Date of birth'],
  compare_sex: ['Sexe', 'Sex'],
  compare_number: ['IPP', 'Patient no.'],
  compare_different: ['diffère', 'differs'],
  compare_missing: ['non renseigné', 'not stated'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

export interface IdentitySide {
  title: ReactNode;
  detail?: ReactNode;
  patient?: Patient | null;
}

export function IdentityComparison({sides}: {sides: IdentitySide[]}) {
  const comparisons = compareIdentities(sides.map((side) => side.patient ?? undefined));
  return (
    <table className="identities" data-region="identities">
      <thead>
        <tr>
          <th scope="col">
            <span className="visually-hidden">{tr('compare_field')}</span>
          </th>
          {sides.map(({title, detail}, i) => (
            <th key={i} scope="col">
              <b>{title}</b>
              <small>{detail}</small>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {comparisons.map(({field, values, result}) => (
          <tr key={field} className={result} data-field={field}>
            <th scope="row">
              {tr(`compare_${field}`)}
              {result === 'different' && (
                <span className="bad">
                  <Icon name="alert" /> {tr('compare_different')}
                </span>
              )}
            </th>
            {values.map((value, i) => (
              <td key={i}>{value || <span className="soft">{tr('compare_missing')}</span>}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
