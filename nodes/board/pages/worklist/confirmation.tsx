// Confirms what the user has just done. Unlike a notice, it disappears by itself.

import {useEffect, useState} from 'react';

import {Icon} from '../design/icons';
import {Named} from '../design/named';

export function useConfirmation(shownMs = 12000): [string, (text: string) => void] {
  // An object, so that the same text twice starts the timer again.
  const [shown, setShown] = useState({text: ''});
  useEffect(() => {
    if (!shown.text) return undefined;
    const timer = setTimeout(() => setShown({text: ''}), shownMs);
    return () => clearTimeout(timer);
  }, [shown]);
  return [shown.text, (text) => setShown({text})];
}

/** @param props lacksName: the text has only the exam's number. */
export function Confirmation({text, lacksName}: {text: string; lacksName?: boolean}) {
  return (
    <p className="confirmation" role="status">
      {text && <Icon name="check" />}
      {text && lacksName ? <Named text={text} /> : text}
    </p>
  );
}
