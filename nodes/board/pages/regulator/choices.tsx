// The choice of protocol and urgency, each option with its key.

import {useId, type ReactNode} from 'react';

import type {Protocol, Urgency} from '../common/api_types';
import {tr} from '../common/labels';
import {urgencies} from '../common/states';
import {Field} from '../design/controls';
import {classes} from '../worklist/text';

export const protocolKeys = 'abcdefg';

interface ChoiceProps {
  group: string;
  hint?: string;
  title?: string;
  isChosen: boolean;
  isDisabled?: boolean;
  onChoose: () => void;
  children: ReactNode;
}

function Choice({group, hint, title, isChosen, isDisabled, onChoose, children}: ChoiceProps) {
  return (
    <label className={classes('reg-choice', isChosen && 'chosen')} title={title}>
      <input type="radio" name={group} checked={isChosen} disabled={isDisabled} onChange={onChoose} />
      <span>{children}</span>
      {hint && <kbd aria-hidden>{hint}</kbd>}
    </label>
  );
}

interface ProtocolChoiceProps {
  suggested: Protocol[];
  others: Protocol[];
  code: string;
  onChoose: (code: string) => void;
}

export function ProtocolChoice({suggested, others, code, onChoose}: ProtocolChoiceProps) {
  const group = useId();
  return (
    <fieldset className="reg-choices choices inline-fields">
      <legend>{tr('field_protocol')}</legend>
      {suggested.map((one, i) => (
        <Choice
          key={one.code}
          group={group}
          hint={protocolKeys[i]?.toUpperCase()}
          title={one.code}
          isChosen={one.code === code}
          onChoose={() => onChoose(one.code)}>
          {one.name}
        </Choice>
      ))}
      {others.length > 0 && (
        <Field
          label={tr('reg_other_protocols')}
          value={others.some((one) => one.code === code) ? code : ''}
          onChange={(wanted) => wanted && onChoose(wanted)}
          options={[['', '–'], ...others.map((one): [string, string] => [one.code, one.name])]}
        />
      )}
    </fieldset>
  );
}

interface UrgencyChoiceProps {
  urgency: string;
  /** The protocol is always P0. */
  isFixed?: boolean;
  hintPrefix?: string;
  onChoose: (urgency: Urgency) => void;
}

export function UrgencyChoice({urgency, isFixed, hintPrefix = '', onChoose}: UrgencyChoiceProps) {
  const group = useId();
  return (
    <fieldset className="reg-choices choices inline-fields across">
      <legend>{tr('field_urgency')}</legend>
      {urgencies.map((one, i) => (
        <Choice
          key={one}
          group={group}
          hint={hintPrefix + i}
          isChosen={one === urgency}
          isDisabled={isFixed && one !== 'p0'}
          onChoose={() => onChoose(one)}>
          <b>{one.toUpperCase()}</b> {tr(`urgency_${one}`)}
        </Choice>
      ))}
      {isFixed && <p className="warn">{tr('reg_always_vital')}</p>}
    </fieldset>
  );
}
