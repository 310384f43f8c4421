// An autocomplete field. The arrow keys select a match; Tab or Enter moves on.

import {useId, useState, type KeyboardEvent} from 'react';

import {matchingOptions, type Option} from './matching';

const matchesMax = 6;

interface PickerProps {
  label: string;
  options: Option[];
  typed: string;
  chosen: Option | undefined;
  /** Shown when no option matches. */
  noMatchText: string;
  isFirst?: boolean;
  onType: (typed: string) => void;
  onChoose: (value: string) => void;
}

export function Picker({label, options, typed, chosen, noMatchText, isFirst, onType, onChoose}: PickerProps) {
  const id = useId();
  const [hasFocus, setHasFocus] = useState(false);
  const matches = matchingOptions(options, typed).slice(0, matchesMax);
  const index = matches.findIndex((one) => one.value === chosen?.value);
  const isOpen = hasFocus && matches.length > 0;
  const move = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (!step || matches.length === 0) return;
    event.preventDefault();
    onChoose(matches[(Math.max(index, 0) + step + matches.length) % matches.length].value);
  };
  return (
    <div className="field reg-pick">
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        value={typed}
        autoFocus={isFirst}
        data-first={isFirst}
        autoComplete="off"
        spellCheck={false}
        role="combobox"
        aria-expanded={isOpen}
        aria-controls={id + '-list'}
        aria-autocomplete="list"
        aria-activedescendant={isOpen && index >= 0 ? `${id}-${index}` : undefined}
        aria-describedby={id + '-chosen'}
        onChange={(event) => onType(event.target.value)}
        onFocus={() => setHasFocus(true)}
        onBlur={() => setHasFocus(false)}
        onKeyDown={move}
      />
      <small id={id + '-chosen'} className={chosen ? 'good' : undefined}>
        {chosen ? `→ ${chosen.text}` : typed && noMatchText}
      </small>
      <ul id={id + '-list'} role="listbox" aria-label={label} hidden={!isOpen}>
        {matches.map((one, i) => (
          <li
            key={one.value}
            id={`${id}-${i}`}
            role="option"
            aria-selected={i === index}
            // A click would come after the field has lost the focus and the list has closed.
            onMouseDown={(event) => {
              event.preventDefault();
              onChoose(one.value);
            }}>
            {one.text}
          </li>
        ))}
      </ul>
    </div>
  );
}
