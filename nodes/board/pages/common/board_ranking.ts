// Which board a page should use. Pure.

/** `cut_off`: its node has no quorum. `down`: it does not answer, or has no node. */
export type Service = 'serving' | 'alone' | 'cut_off' | 'down';

export interface Candidate {
  service: Service;
  isHome: boolean;
  isCurrent: boolean;
}

export interface Situation {
  /** False at a hospital. */
  isStaff: boolean;
  /** For how long the page has seen its own board suit it, without a break. */
  homeSuitedMs: number;
}

const steadyMs = 60_000;

/** Staff stay with their cut-off centre, because they may have to work alone. */
export function suitsAsHome(service: Service, isStaff: boolean) {
  return isStaff ? service !== 'down' : service === 'serving';
}

/** The usable boards, the best first. Among equals the page stays, or else keeps their order. */
export function rankBoards<T extends Candidate>(boards: T[], {isStaff, homeSuitedMs}: Situation): T[] {
  const isSuitableHome = (one: T) => one.isHome && suitsAsHome(one.service, isStaff);
  const preferences: ((one: T) => boolean)[] = [
    (one) => isSuitableHome(one) && homeSuitedMs >= steadyMs,
    (one) => one.isCurrent && one.service === 'serving', // a home that has just come back may fail again
    isSuitableHome,
    (one) => one.service === 'serving',
    (one) => one.service === 'alone',
    (one) => one.service === 'cut_off',
  ];
  const rank = (one: T) => preferences.findIndex((holds) => holds(one));
  return boards
    .filter((one) => rank(one) >= 0)
    .sort((a, b) => rank(a) - rank(b) || Number(b.isCurrent) - Number(a.isCurrent));
}
