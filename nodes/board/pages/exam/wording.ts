// Puts Vigie's own words in an order and in an exam's name into the screen's language.

import type {OrderView} from '../common/api_types';
import {hasText, language, tr, labelTable, type LabelKey} from '../common/labels';

export function worded(order?: OrderView): OrderView | undefined {
  return (language() === 'en' && order?.english) || order;
}

export type Named = {name?: string; name_english?: string; procedure?: string};
let formKeys: LabelKey[] | undefined;

/** The hospital's wording stays, unless it is a choice of the request form, in either language. */
export function examName({name = '', name_english = name, procedure = ''}: Named) {
  const [code, wording] = procedure.split('^');
  const shown = language() === 'en' ? name_english : name;
  formKeys ??= Object.keys(labelTable)
    .filter(hasText)
    .filter((key) => key.startsWith('hospital_ask_'));
  const choice = !code && formKeys.find((key) => labelTable[key].includes(wording));
  return choice ? shown.replace(wording, tr(choice)) : shown;
}
