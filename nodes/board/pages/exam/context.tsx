// An exam's urgency and clinical context.

import {emphasised, tr} from '../common/labels';
import type {Sealed} from '../common/types';
import {Line} from '../design/layout';

/** An urgency class, in words as well as in colour. */
export function Urgency(props: {value: string}) {
  return (
    <span className={'urgency ' + props.value}>
      <b>{props.value.toUpperCase()}</b> {tr('urgency_' + props.value)}
    </span>
  );
}

/**
 * What the hospital sent, a row per item whatever its code: warnings and the question first, the
 * fields that have no place of their own last.
 */
export function Context(props: {sealed?: Sealed; answers?: string[]; without?: string[]; region?: string}) {
  const warningCodes = emphasised('context', 'warning');
  const isBareCode = (one: {code: string; text: string}) => one.code === 'region' && /^\d+$/.test(one.text);
  // The banner names a known region, so its code would add nothing.
  const hasRegion = !!props.region && props.region !== 'unknown';
  const items = (props.sealed?.context ?? []).filter(
    (one) => !props.without?.includes(one.code) && !(hasRegion && isBareCode(one)),
  );
  const others = items.filter((one) => one.code === 'other' || isBareCode(one));
  const rows = items.filter((one) => !others.includes(one));
  const rank = (code: string) => (warningCodes.includes(code) ? 0 : code === 'question' ? 1 : 2);
  rows.sort((a, b) => rank(a.code) - rank(b.code));
  const answers = (props.answers ?? []).map((text) => ({code: 'answer', text}));
  const labelled = (one: {code: string; text: string}) =>
    one.code === 'other' ? one.text : `${tr('context_' + one.code)} : ${one.text}`;
  return (
    <>
      {rows.concat(answers).map((one, index) => (
        <Line key={index} label={tr('context_' + one.code)}>
          {warningCodes.includes(one.code) ? <span className="warn">{one.text}</span> : one.text}
        </Line>
      ))}
      {others.length > 0 && <Line label={tr('context_other')}>{others.map(labelled).join('\n')}</Line>}
    </>
  );
}
