// An autocomplete field. The arrow keys select a match; Tab or Enter moves on.

import {useRef, useState} from 'react';

/** more: also found by it */
export type Option = {value: string; text: string; more?: string};

const shown = 6;

/** Those in which a word begins with each word that was typed; first whose own code does. */
export function found(options: Option[], typed: string) {
  const plain = (text: string) =>
    text
      .normalize('NFD')
      .replace(/[\u0300-\u036f]/g, '')
      .toLowerCase();
  const wanted = plain(typed)
    .split(/[^a-z0-9]+/)
    .filter(Boolean);
  if (!wanted.length) return [];
  const all = options.filter((one) => {
    const words = plain(`${one.text} ${one.more || ''}`).split(/[^a-z0-9]+/);
    return wanted.every((part) => words.some((word) => word.startsWith(part)));
  });
  const isNamed = (one: Option) => Number(plain(one.value).startsWith(wanted[0]));
  return all.sort((a, b) => isNamed(b) - isNamed(a));
}

let nextId = 1;
/** @param props otherwise: said when none fits */
export function Pick({
  label,
  options,
  typed,
  onType,
  chosen,
  onChoose,
  isFirst,
  otherwise,
}: {
  label: string;
  options: Option[];
  typed: string;
  onType: (typed: string) => void;
  chosen: Option | undefined;
  onChoose: (value: string) => void;
  isFirst?: boolean;
  otherwise: string;
}) {
  const id = useRef('pick-' + nextId++).current;
  const all = found(options, typed).slice(0, shown);
  const [isOpen, setIsOpen] = useState(false);
  const at = all.findIndex((one) => !!chosen && one.value === chosen.value);
  const press = (event: any) => {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (!step || !all.length) return;
    event.preventDefault();
    onChoose(all[(Math.max(at, 0) + step + all.length) % all.length].value);
  };
  const isShown = isOpen && !!typed && all.length > 0;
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
        aria-expanded={isShown}
        aria-controls={id + '-list'}
        aria-autocomplete="list"
        aria-activedescendant={isShown && at >= 0 ? `${id}-${at}` : undefined}
        aria-describedby={id + '-chosen'}
        onChange={(event: any) => onType(event.target.value)}
        onFocus={() => setIsOpen(true)}
        onBlur={() => setIsOpen(false)}
        onKeyDown={press}
      />
      <small id={id + '-chosen'} className={chosen ? 'good' : ''}>
        {chosen ? `→ ${chosen.text}` : typed ? otherwise : ' '}
      </small>
      <ul id={id + '-list'} role="listbox" aria-label={label} hidden={!isShown}>
        {all.map((one, i) => (
          <li
            key={one.value}
            id={`${id}-${i}`}
            role="option"
            aria-selected={i === at}
            // Before the field loses the focus, and the list with it.
            onMouseDown={(event: any) => {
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

/** What is chosen as long as the typed letters fit it, else the first that they fit. */
export function chosenOf(options: Option[], typed: string, value: string) {
  const all = found(options, typed);
  return all.find((one) => one.value === value) || all[0];
}
