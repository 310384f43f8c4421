// The exam list's filters. A choice applies at once, and a typed text with Enter.

import {useEffect, useMemo, useState} from 'react';

import type {Option} from '../actions/form_dialog';
import type {ExamState} from '../common/api_types';
import {modalityText, placeOptions, tr} from '../common/labels';
import {useDirectory} from '../common/queries';
import {hasRole} from '../common/roles';
import {urgencies} from '../common/states';
import type {Directory} from '../common/types';
import {Button, Field, submitting} from '../design/controls';
import {Icon} from '../design/icons';
import {stateText} from './cells';
import {countFilters, isWholeDay, noFilters, type Filters} from './filters';

type Choice = 'hospital' | 'reader' | 'modality' | 'urgency' | 'state';

const modalities = ['CT', 'MR', 'CR,DX', 'US', 'XA', 'NM', 'PT', 'MG', 'OT'];
const states: ExamState[][] = [
  ['REQUESTED', 'IN_REGULATION'],
  ['NEEDS_INFO'],
  ['PROTOCOLLED'],
  ['ACQUIRING'],
  ['READY', 'OFFERED'],
  ['READING', 'PRELIMINARY', 'SUSPENDED'],
  ['HELD'],
  ['VALIDATED', 'DELIVERED', 'CLOSED'],
  ['REFUSED'],
  ['CANCELLED'],
];

const firstOf = (list: string) => list.split(',')[0];
const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

function optionsOf(directory: Directory | null): Record<Choice, Option[]> {
  const {compare} = new Intl.Collator();
  const readers = directory?.people.filter((one) => hasRole(one, 'reader')) ?? [];
  return {
    hospital: placeOptions(directory?.establishments),
    reader: readers.sort((a, b) => compare(a.name, b.name)).map(({id, name}) => [String(id), name]),
    modality: modalities.map((one) => [one, modalityText(firstOf(one))]),
    urgency: urgencies.map((one) => [one, `${one.toUpperCase()} ${tr(`urgency_${one}`)}`]),
    state: [
      ['open', tr('search_open')],
      ['finished', tr('search_finished')],
      ...states.map((one): Option => [one.join(), capitalised(stateText(one[0]))]),
    ],
  };
}

interface FilterBarProps {
  filters: Filters;
  onChange: (filters: Filters) => void;
  /** False for roles that may only track exams. */
  seesPatients: boolean;
  /** False for a hospital's staff, who see no other. */
  choosesHospital: boolean;
}

export function FilterBar({filters, onChange, seesPatients, choosesHospital}: FilterBarProps) {
  const directory = useDirectory();
  const options = useMemo(() => optionsOf(directory), [directory]);
  const [draft, setDraft] = useState(filters);
  const [isUnfolded, setIsUnfolded] = useState(false);
  useEffect(() => setDraft(filters), [filters]);
  const apply = (wanted: Filters) => {
    setDraft(wanted);
    if (isWholeDay(wanted.from) && isWholeDay(wanted.until)) onChange({...wanted, page: ''});
  };
  const submit = submitting(() => apply(draft));
  const field = (key: Choice | 'text' | 'birth_date' | 'from' | 'until') => ({
    label: tr(`search_${key}`),
    value: draft[key],
    onChange: (value: string) => apply({...draft, [key]: value}),
  });
  const choice = (key: Choice) => {
    // An address may hold a value that is not among the options, such as a reader who has left.
    const isOther = draft[key] && !options[key].some(([value]) => value === draft[key]);
    const other: Option[] = isOther ? [[draft[key], tr('search_other')]] : [];
    return <Field {...field(key)} options={[['', tr('search_any')], ...options[key], ...other]} />;
  };
  const count = countFilters(filters);
  return (
    <form className={isUnfolded ? 'filter-bar unfolded' : 'filter-bar'} role="search" onSubmit={submit}>
      <div className="filter-quick">
        <label>
          <span className="visually-hidden">{tr('search_text')}</span>
          <Icon name="search" />
          <input
            type="search"
            autoComplete="off"
            spellCheck={false}
            maxLength={100}
            autoFocus={matchMedia('(hover: hover)').matches}
            placeholder={tr(seesPatients ? 'search_text_hint' : 'search_text_hint_tracking')}
            value={draft.text}
            onChange={({target: {value: text}}) => (text ? setDraft : apply)({...draft, text})}
          />
        </label>
        <Button label={tr('search')} kind="main" />
        <span className="filter-toggle">
          <Button
            label={tr('search_filters') + (count ? ` (${count})` : '')}
            icon="settings"
            isPressed={isUnfolded}
            onClick={() => setIsUnfolded(!isUnfolded)}
          />
        </span>
        <Button
          label={tr('search_mine')}
          icon="user"
          title={tr('search_mine_hint')}
          isPressed={draft.mine !== ''}
          onClick={() => apply({...draft, mine: draft.mine ? '' : '1'})}
        />
        {count > 0 && (
          <Button label={tr('search_clear')} icon="close" kind="quiet" onClick={() => apply(noFilters)} />
        )}
      </div>
      <div className="filter-fields">
        {seesPatients && (
          <Field
            label={tr('search_birth_date')}
            placeholder={tr('search_birth_date_hint')}
            value={draft.birth_date}
            onChange={(birth_date) => (birth_date ? setDraft : apply)({...draft, birth_date})}
          />
        )}
        {choice('state')}
        {choice('urgency')}
        {choice('modality')}
        {choosesHospital && choice('hospital')}
        {choice('reader')}
        <Field {...field('from')} type="date" />
        <Field {...field('until')} type="date" />
      </div>
    </form>
  );
}
