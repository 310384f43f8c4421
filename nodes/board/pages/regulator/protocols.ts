// Arranges the directory's protocols by the board's advice for a request. The ranking itself is in
// messages/workflow/protocols.cpp, which the console uses too.

import type {Protocol} from '../common/api_types';
import type {ProtocolAdvice} from '../common/types';

interface Advised {
  protocols?: ProtocolAdvice;
}

export const instructionsBytes = 1024;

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
