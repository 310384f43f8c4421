// The hospitals whose HL7 messages were refused, or whose link fails. Each takes one phone call.

import {useState} from 'react';

import {useAlarm} from '../common/alarms';
import type {LinkIncident, RefusedMessage} from '../common/api_types';
import {placeName, tr} from '../common/labels';
import {command, type Link} from '../common/link';
import {usePolling, useReply} from '../common/queries';
import {dayAndTime} from '../common/time';
import {Button, Trouble, useAction} from '../design/controls';
import {PhoneLink} from '../worklist/columns';
import {joined} from '../worklist/text';

const isRefusalEvent = ({kind}: {kind: string}) => kind === 'OrderRefused' || kind === 'RefusalsChanged';
const keyOf = (one: RefusedMessage) => joined(one.feed, one.control, one.order || one.since);
const linkKey = (one: LinkIncident) => joined(one.establishment, one.feed, one.cause, one.since);
/** The room lists an AI result that has no exam under the feed `IA`. */
const titleOf = (messages: RefusedMessage[]) =>
  tr(messages.every((one) => one.feed === 'IA' && !one.control) ? 'reg_stray_result' : 'reg_hl7_refused');

/** Rings until the messages are dealt with or muted. */
export function useRefusals(link: Link) {
  const [incidents, reload] = useReply(link, 'incidents', isRefusalEvent);
  usePolling(reload, 15_000); // a centre without a quorum sends no events
  const [muted, setMuted] = useState<string[]>([]);
  const messages = incidents?.refused ?? [];
  const links = incidents?.links ?? [];
  const failing = links.filter((one) => one.urgent).map(linkKey);
  const keys = [...messages.map(keyOf), ...failing];
  const alerting = keys.find((key) => !muted.includes(key));
  const title = failing.includes(alerting ?? '') ? tr('reg_hl7_down') : titleOf(messages);
  useAlarm(alerting ? title : '', 'p2', alerting);
  return {messages, links, through: incidents?.as_of, isAlerting: !!alerting, mute: () => setMuted(keys)};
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
          <h2>{titleOf(messages)}</h2>
        </div>
        <span>{establishment ? placeName(establishment) : tr('reg_hl7_unknown', feed)}</span>
        <PhoneLink phone={phone} />
      </header>
      <div className="reg-refusals">
        {messages.map(({since, order, reason}, i) => (
          <div key={i}>{joined(dayAndTime(since), order, reason)}</div>
        ))}
      </div>
      <div className="actions">
        <Button label={tr('reg_hl7_dismiss')} disabled={state.isBusy} onClick={dismiss} />
        {state.text && <Trouble text={state.text} />}
      </div>
    </section>
  );
}

export function FailingLinks({links}: {links: LinkIncident[]}) {
  if (links.length === 0) return null;
  const isUrgent = links.some((one) => one.urgent);
  return (
    <section className={isUrgent ? 'panel attention tone-warn' : 'panel'} data-region="failing-links">
      <div role={isUrgent ? 'alert' : 'status'}>
        <h2>{tr(isUrgent ? 'reg_hl7_down' : 'reg_hl7_watch')}</h2>
      </div>
      <div className="reg-refusals">
        {links.map((one, i) => (
          <div key={i}>
            <b>{placeName(one.establishment)}</b> <PhoneLink phone={one.phone} />{' '}
            {joined(
              tr(`link_${one.cause}`),
              one.since
                ? tr(one.inbound ? 'reg_hl7_inbound' : 'reg_hl7_outbound', dayAndTime(one.since))
                : tr('reg_hl7_expiry', dayAndTime(one.certificate_ends_at)),
              one.feed,
            )}
          </div>
        ))}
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
