// The hospitals whose HL7 messages were refused. Each takes one phone call, and has one card.

import {useState} from 'react';

import {useAlarm} from '../common/alarms';
import type {Incidents, RefusedMessage} from '../common/api_types';
import {placeName, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {useReply} from '../common/queries';
import {moment} from '../common/time';
import {Button, Trouble, useAction} from '../design/controls';
import {PhoneLink} from '../worklist/columns';
import {joined} from '../worklist/text';

const isRefusalEvent = ({kind}: {kind: string}) => kind === 'OrderRefused' || kind === 'RefusalsChanged';
const keyOf = (one: RefusedMessage) => joined(one.feed, one.control, one.order || one.since);

/** Rings until the messages are dealt with or muted. */
export function useRefusals(link: Link) {
  const [incidents] = useReply<Incidents>(link, 'incidents', isRefusalEvent);
  const [muted, setMuted] = useState<string[]>([]);
  const messages = incidents?.refused ?? [];
  const ringing = messages.map(keyOf).find((key) => !muted.includes(key));
  useAlarm(ringing ? tr('reg_hl7_refused') : '', 'p2', ringing);
  return {
    messages,
    through: incidents?.as_of,
    isRinging: !!ringing,
    mute: () => setMuted(messages.map(keyOf)),
  };
}

interface RefusalsProps {
  link: Link;
  messages: RefusedMessage[];
  /** The log index of the list, so that a later refusal is not dismissed unseen. */
  through?: number;
}

function HospitalRefusals({link, messages, through}: RefusalsProps) {
  const [state, run] = useAction();
  const {establishment, feed, phone} = messages[0];
  const dismiss = () =>
    run(() => command('clear_refused_orders', link.role, {hospital: establishment || undefined, through}));
  return (
    <section className="panel attention tone-warn" data-region="refused-messages">
      <header className="row">
        <div role="alert">
          <h2>{tr('reg_hl7_refused')}</h2>
        </div>
        <span>{establishment ? placeName(establishment) : tr('reg_hl7_unknown', feed)}</span>
        <PhoneLink phone={phone} />
      </header>
      <div className="reg-refusals">
        {messages.map(({since, order, reason}, i) => (
          <div key={i}>{joined(moment(since), order, reason)}</div>
        ))}
      </div>
      <div className="actions">
        <Button label={tr('reg_hl7_dismiss')} disabled={state.isBusy} onClick={dismiss} />
        {state.text && <Trouble text={state.text} />}
      </div>
    </section>
  );
}

export function Refusals({messages, ...props}: RefusalsProps) {
  const hospitals = [...new Set(messages.map((one) => one.establishment))];
  return (
    <>
      {hospitals.map((name) => (
        <HospitalRefusals
          key={name}
          messages={messages.filter((one) => one.establishment === name)}
          {...props}
        />
      ))}
    </>
  );
}
