// Arranges the directory's protocols by the board's advice for a request. The ranking itself is in
// actors/core/presentation/protocols.cpp, which the console uses too.

/** @typedef {{protocols?: import('../common/types').ProtocolAdvice}} Advised a card, or an exam */
/** @typedef {import('../common/types').Directory['protocols'][0]} Protocol */

/**
 * @param {Protocol[]} protocols
 * @param {Advised} request
 * @returns {{fitting: Protocol[], others: Protocol[]}} fitting: the suggested ones, best first
 */
export function choose(protocols, request) {
  const suggested = request.protocols ? request.protocols.suggested : [];
  return {
    fitting: suggested.flatMap((code) => protocols.filter((one) => one.code === code)),
    others: protocols.filter((one) => !suggested.includes(one.code))
  };
}

/**
 * Whether the regulator must confirm the protocol: it is for another modality or region.
 * @param {Protocol} protocol
 * @param {Advised} request
 */
export function isDoubtful(protocol, request) {
  return !request.protocols || !request.protocols.fitting.includes(protocol.code);
}
