// A typed date of birth. The forms send it as it is, and show how the board reads it.

import {useEffect, useState} from 'react';

import type {BirthDate} from '../common/api_types';
import {addTexts, tr} from '../common/labels';
import {call, type Refused} from '../common/link';
import {patientAge} from '../common/patient';

const texts = addTexts({
  birth_how: ['jour/mois/année', 'day/month/year'],
  birth_wrong: ['date non comprise', 'invalid date'],
  birth_year: ['année {0} seule · environ {1}', 'year {0} only · about {1}'],
  birth_words: ['pas une date : gardé tel quel', 'not a date: kept as typed'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

const typingPauseMs = 200;
const unknownBirth: BirthDate = {birth_date: ''};
/** The last reading, so that sending a form needs no query first. It holds for the day. */
const last: {key: string; birth: BirthDate | null} = {key: '', birth: null};

/** Resolves to null if the board refuses the date. */
export async function readBirthDate(text = '') {
  if (!text.trim()) return unknownBirth;
  const key = `${new Date().toDateString()} ${text}`;
  if (last.key === key) return last.birth;
  const birth = await call('birth-date', {text}).catch((error: Refused) => {
    if (error.code !== 'bad_value') throw error;
    return null;
  });
  Object.assign(last, {key, birth});
  return birth;
}

function hintOf(birth: BirthDate | null) {
  if (!birth) return tr('birth_wrong');
  if (!birth.birth_date) return tr('birth_how');
  if (birth.years === undefined) return tr('birth_words');
  const age = patientAge({patient: birth});
  return birth.birth_date.length === 4 ? tr('birth_year', birth.birth_date, age) : age;
}

/** The board's latest reading, and the field's hint. The hint never describes an earlier text. */
export function useBirthDate(typed = '') {
  const [read, setRead] = useState<{typed: string; birth: BirthDate | null}>({
    typed: '',
    birth: unknownBirth,
  });
  useEffect(() => {
    let isCurrent = true;
    const timer = setTimeout(async () => {
      const birth = await readBirthDate(typed).catch(() => unknownBirth);
      if (isCurrent) setRead({typed, birth});
    }, typingPauseMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [typed]);
  const current = read.typed === typed ? read.birth : unknownBirth;
  return {birth: read.birth ?? unknownBirth, hint: hintOf(current), isRefused: !current};
}
