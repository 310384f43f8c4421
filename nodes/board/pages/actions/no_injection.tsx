// The tick box that withdraws an injection without free wording.

import {addTexts, tr} from '../common/labels';
import {Check} from '../design/controls';

const texts = addTexts({protocol_no_injection: ['Ne pas injecter', 'Do not inject']});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

/** The room recognises this sentence and the technologist reads it, so it is never translated. */
const noInjection = 'Ne pas injecter.';

/** Adds or removes the first sentence of a protocol's instructions. */
export function NoInjection({value, onChange}: {value: string; onChange: (value: string) => void}) {
  return (
    <Check
      label={tr('protocol_no_injection')}
      isOn={value.startsWith(noInjection)}
      onChange={(isOn) =>
        onChange(isOn ? `${noInjection} ${value}` : value.slice(noInjection.length).trimStart())
      }
    />
  );
}
