// An exam's urgency.

import {tr} from '../common/labels';

/** An urgency class, in words as well as in colour. */
export function Urgency(props: {value: string}) {
  return (
    <span className={'urgency ' + props.value}>
      <b>{props.value.toUpperCase()}</b> {tr(`urgency_${props.value}`)}
    </span>
  );
}
