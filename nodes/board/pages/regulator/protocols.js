// Which protocols of the catalogue fit a request, the likeliest first. Draws nothing.

/** @typedef {import('../common/types').Card} Card */
/** @typedef {import('../common/types').Directory['protocols'][0]} Protocol */

/**
 * The beginnings of its words, without accents: "crânien" and "Crâne" meet.
 * @param {string} text
 */
export function stems(text) {
  const plain = text.normalize('NFD').replace(/[\u0300-\u036f]/g, '').toLowerCase();
  return plain.split(/[^a-z0-9]+/)
      .filter((word) => word.length > 1)
      .map((word) => word.slice(0, 4));
}

/**
 * @param {Protocol} protocol
 * @param {Card} card
 */
function isOfKind(protocol, card) {
  const kind = card.modality === 'DX' ? 'CR' : card.modality;
  return !kind || kind === 'UNKNOWN' || protocol.modality === kind;
}

/**
 * @param {Protocol} protocol
 * @param {Card} card
 */
function isOfRegion(protocol, card) {
  return !card.region || !protocol.region || protocol.region === card.region;
}

/**
 * @param {Protocol} protocol
 * @param {Card} card
 */
function score(protocol, card) {
  const asked = new Set(stems(card.procedure || ''));
  const context = (card.sealed && card.sealed.context) || [];
  const said = new Set(stems(context.map((one) => one.text).join(' ')));
  const name = stems(protocol.name);
  const isChild = card.age_class === 'child' || card.age_class === 'infant';
  let points = isOfRegion(protocol, card) ? 8 : 0;
  points += 2 * name.filter((word) => asked.has(word)).length;
  if (asked.has(stems(protocol.code)[0])) points += 3;
  if (said.has(stems(protocol.code)[0])) points += 3;
  if (protocol.skill === 'paediatric') points += isChild ? 6 : -12;
  // It would call a reader out of his bed: only when more speaks for it.
  if (protocol.vital) points -= 1;
  return points;
}

/**
 * Those that fit modality and region, the likeliest first, and all others.
 * @param {Protocol[]} protocols
 * @param {Card} card
 * @returns {{fitting: Protocol[], others: Protocol[]}}
 */
export function choose(protocols, card) {
  const by = new Map(protocols.map((one) => [one, score(one, card)]));
  const sorted = protocols.slice().sort((a, b) => Number(by.get(b)) - Number(by.get(a)));
  const fits = (/** @type {Protocol} */ one) => isOfKind(one, card) && isOfRegion(one, card);
  const fitting = sorted.filter(fits).slice(0, 7);
  return {fitting, others: sorted.filter((one) => !fitting.includes(one))};
}

/**
 * Is it for another examination than the one that was asked?
 * @param {Protocol} protocol
 * @param {Card} card
 */
export function isDoubtful(protocol, card) {
  const isWhole = protocol.region === 'whole_body' || card.region === 'whole_body';
  return !isOfKind(protocol, card) || (!isWhole && !isOfRegion(protocol, card));
}
