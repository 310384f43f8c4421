// Arranges the directory's protocols by the board's advice for a request. The ranking itself is in
// actors/core/presentation/protocols.cpp, which the console uses too.

import type {Directory, ProtocolAdvice} from '../common/types';

/** a card, or an exam */
export type Advised = {protocols?: ProtocolAdvice};

export type Protocol = Directory['protocols'][0];

/** @returns fitting: the suggested ones, best first */
export function choose(protocols: Protocol[], request: Advised): {fitting: Protocol[]; others: Protocol[]} {
  const suggested = request.protocols ? request.protocols.suggested : [];
  return {
    fitting: suggested.flatMap((code) => protocols.filter((one) => one.code === code)),
    others: protocols.filter((one) => !suggested.includes(one.code)),
  };
}

/** Whether the regulator must confirm the protocol: it is for another modality or region. */
export function isDoubtful(protocol: Protocol, request: Advised) {
  return !request.protocols || !request.protocols.fitting.includes(protocol.code);
}
