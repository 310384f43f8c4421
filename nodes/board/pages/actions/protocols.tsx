// Shows the board's advice on the protocols for a request: their order, and their risks for this patient.
// The rules are in messages/workflow, which the console uses too.

import type {Protocol} from '../common/api_types';
import {addTexts, hasText, language, modalityText, tr} from '../common/labels';
import type {ProtocolAdvice} from '../common/types';
import {Icon} from '../design/icons';

const texts = addTexts({
  risks_contrast: ['{0} : injection prévue ou possible', '{0}: contrast is or may be given'],
  risks_other: ['{0} : à vérifier', '{0}: check first'],
  protocol_mismatch: [
    '{0} est pour {1}, la demande est {2}. L’hôpital recevrait ce protocole-là.',
    '{0} is for {1}, but the request is for {2}. The hospital would receive this protocol.',
  ],
  risks_seen: ['J’en ai tenu compte', 'I have taken this into account'],
});
declare global {
  interface Texts extends Readonly<typeof texts> {}
}

interface Advised {
  protocols?: ProtocolAdvice;
}

/** The suggested protocols, best first, and all others. */
export function arrangeProtocols(protocols: Protocol[], request: Advised) {
  const codes = request.protocols?.suggested ?? [];
  return {
    suggested: codes.flatMap((code) => protocols.filter((one) => one.code === code)),
    others: protocols.filter((one) => !codes.includes(one.code)),
  };
}

/** Whether the regulator must confirm the protocol: it is for another modality or region. */
export function isDoubtful(protocol: Protocol, request: Advised) {
  return !request.protocols?.fitting.includes(protocol.code);
}

/** "TDM membre": what a protocol must fit. An exam is shown by its `name`. */
function kindText({modality, region}: {modality?: string; region?: string}) {
  const isKnown = region !== 'unknown' && hasText('region_' + region);
  return [modalityText(modality), isKnown && tr(`region_${region}`)].filter(Boolean).join(' ');
}

export function Mismatch({protocol, request}: {protocol: Protocol; request: Parameters<typeof kindText>[0]}) {
  return <p>{tr('protocol_mismatch', protocol.name, kindText(protocol), kindText(request))}</p>;
}

/** @param sources The card and the details: either may be the newer. */
export function risksOf({code, name}: Protocol, sources: (Advised | null)[]) {
  const advice = sources.flatMap((one) => one?.protocols ?? []);
  const all = advice.flatMap((one) => one.risks?.[code] ?? []);
  return {
    title: tr(advice.some((one) => one.contrast?.includes(code)) ? 'risks_contrast' : 'risks_other', name),
    items: [...new Map(all.map((one) => [one.code + one.text, one])).values()],
  };
}

export type Risks = ReturnType<typeof risksOf>;

export function RiskSummary({risks: {title, items}}: {risks: Risks}) {
  if (items.length === 0) return null;
  return (
    <p className="risk-summary" data-region="risks">
      <Icon name="alert" /> <b>{title}</b>
      {' · '}
      {[...new Set(items.map((one) => tr(`context_${one.code}`)))].join(', ')}
    </p>
  );
}

export function RiskList({risks: {title, items}}: {risks: Risks}) {
  if (items.length === 0) return null;
  return (
    <div className="callout risks" data-region="risks">
      <b>{title}</b>
      {items.map((one, i) => (
        <p key={i}>
          {tr('order_line', tr(`context_${one.code}`), '')}
          <b className="warn">{(language() === 'en' && one.text_english) || one.text}</b>
        </p>
      ))}
    </div>
  );
}
