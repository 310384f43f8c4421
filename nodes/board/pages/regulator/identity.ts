// Compares patients field by field, for display. The room decides whether a study matches an exam.

import {hasText, tr} from '../common/labels';
import type {Patient} from '../common/types';
import {folded, frenchDate} from '../worklist/text';

type IdentityField = 'name' | 'given' | 'birth' | 'sex' | 'number';

interface Comparison {
  field: IdentityField;
  /** One for each patient; empty if it is not known. */
  values: string[];
  /** `missing`: the known values agree, but a patient has none. */
  result: 'same' | 'different' | 'missing';
}

/** Scanners write names without accents, hyphens or apostrophes. */
const nameKey = (name = '') =>
  folded(name)
    .replace(/œ/g, 'oe')
    .replace(/æ/g, 'ae')
    .replace(/[^\p{L}\p{N}]/gu, '');

interface Reading {
  text: string;
  /** Two patients agree if they share one of these. */
  keys: (string | undefined)[];
}

const readers: Record<IdentityField, (patient: Patient) => Reading> = {
  name: ({usual_name, birth_name}) => ({
    text: [...new Set([usual_name, birth_name])].filter(Boolean).join(' / '),
    keys: [nameKey(usual_name), nameKey(birth_name)],
  }),
  given: ({given = ''}) => ({text: given, keys: [nameKey(given)]}),
  birth: ({birth_date = ''}) => {
    const text = frenchDate(birth_date) || birth_date;
    return {text, keys: [text]};
  },
  sex: ({sex = ''}) => ({text: hasText('sex_' + sex) ? tr(`sex_${sex}`) : sex, keys: [sex]}),
  number: ({number, former_numbers = []}) => {
    const keys = [number, ...former_numbers].filter(Boolean);
    return {text: keys.join(' / '), keys};
  },
};

export function compareIdentities(patients: (Patient | undefined)[]): Comparison[] {
  const agree = (a: Reading, b: Reading) =>
    a.text === b.text || a.keys.some((key) => key && b.keys.includes(key));
  return (Object.keys(readers) as IdentityField[]).map((field) => {
    const readings = patients.map((patient) => readers[field](patient ?? {}));
    const known = readings.filter((one) => one.text);
    const differs = known.some((a) => known.some((b) => !agree(a, b)));
    return {
      field,
      values: readings.map((one) => one.text),
      result: differs ? 'different' : known.length < readings.length ? 'missing' : 'same',
    };
  });
}

/** Whether the user must state that they checked the identity: it differs, or cannot be compared. */
export function needsIdentityCheck(comparisons: Comparison[]) {
  return comparisons.some(
    ({field, result}) =>
      result === 'different' || (result === 'missing' && ['birth', 'number'].includes(field)),
  );
}
