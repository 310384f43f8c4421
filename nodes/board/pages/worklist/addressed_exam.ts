// The address `#ROLE/NUMBER` opens an exam with that role's actions. The exam's own page links to it.

import {useEffect} from 'react';

import {href} from '../common/address';
import {navigate, useAddress} from '../common/router';

/** @param isReady The screen has loaded what `open` needs. */
export function useAddressedExam(role: string, open: (exam: string) => void, isReady = true) {
  const {section, item} = useAddress();
  useEffect(() => {
    if (section !== role || !item || !isReady) return;
    navigate(href(role), true);
    open(item);
  }, [role, section, item, isReady]);
}
