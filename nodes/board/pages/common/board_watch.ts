// Observes the boards, and moves the page to the one that ranks first.
//
// Heartbeats tell the state of the current board. The page probes when its socket closes, when heartbeats
// stop, and all the time while it is away from home. Only a silent board costs a timeout.

import {rankBoards, suitsAsHome, type Service} from './board_ranking';
import {
  allBoards,
  boardChanged,
  canMove,
  currentBoard,
  homeBoard,
  isStaff,
  moveTo,
  timeout,
  type Board,
} from './boards';

const reportLastsMs = 3000;
const retryMs = 1000;
const probeTimeoutMs = 4000;
const recheckTimeoutMs = 1500;
/** Lets all pages prefer the same board, without a wait for a silent one. */
const stragglerMs = 300;

let report: {service: Service; at: number} | null = null;
let homeSuitsSince = Infinity;
let timer = 0;
let isChecking = false;
const holds = new Set<object>();

/** Postpones a move away from a board that serves, until the returned function is called. */
export function holdBoard() {
  const hold = {};
  holds.add(hold);
  return () => void holds.delete(hold);
}

const reported = () => (report && performance.now() - report.at < reportLastsMs ? report.service : null);
const isSettled = (service: Service) => currentBoard() === homeBoard() && suitsAsHome(service, isStaff());

async function probe({url}: Board, ms = probeTimeoutMs): Promise<Service> {
  const state = await fetch(url + '/readyz', {cache: 'no-store', signal: timeout(ms)})
    .then((answer) => answer.json())
    .catch(() => ({}));
  if (state.has_leader) return 'serving';
  if (state.works_alone) return 'alone';
  return state.has_node ? 'cut_off' : 'down';
}

async function currentService(ms?: number) {
  const probed = reported() ?? (await probe(currentBoard(), ms));
  return reported() ?? probed;
}

function survey(boards: Board[], found: Map<Board, Service>) {
  return new Promise((done) => {
    const probes = boards.map(async (board) => {
      found.set(board, await probe(board));
      if (found.get(board) === 'serving') setTimeout(done, stragglerMs);
    });
    Promise.all(probes).then(done);
  });
}

function ranking(found: Map<Board, Service>) {
  const candidates = allBoards().map((board) => ({
    board,
    service: found.get(board) ?? 'down',
    isHome: board === homeBoard(),
    isCurrent: board === currentBoard(),
  }));
  const situation = {isStaff: isStaff(), homeSuitedMs: performance.now() - homeSuitsSince};
  return rankBoards(candidates, situation).map(({board}) => board);
}

async function moveToBest() {
  const current = currentBoard();
  const service = await currentService();
  if (isSettled(service)) return;
  const found = new Map([[current, service]]);
  await survey(service === 'serving' ? [homeBoard()] : allBoards().filter((one) => one !== current), found);
  const doesHomeSuit = suitsAsHome(found.get(homeBoard()) ?? 'down', isStaff());
  homeSuitsSince = doesHomeSuit ? Math.min(homeSuitsSince, performance.now()) : Infinity;
  for (const board of ranking(found)) {
    if (board === current) return;
    // The workstation's own network may have come back between the probes.
    const isStillBest = async () => {
      found.set(current, await currentService(recheckTimeoutMs));
      const isHeld = holds.size > 0 && found.get(current) === 'serving';
      return current === currentBoard() && !isHeld && ranking(found)[0] === board;
    };
    try {
      return await moveTo(board, isStillBest);
    } catch {
      found.delete(board);
    }
  }
}

/** Not an interval: in a hidden tab, those fire once a minute. */
function checkIn(ms: number) {
  clearTimeout(timer);
  timer = window.setTimeout(check, ms);
}

async function check() {
  if (isChecking) return;
  if (!canMove()) return checkIn(retryMs);
  isChecking = true;
  const before = report;
  await moveToBest().finally(() => (isChecking = false));
  const hasFailedMeanwhile = before && !report;
  checkIn(hasFailedMeanwhile ? 0 : reported() ? reportLastsMs : retryMs);
}

/** What a heartbeat has shown of the current board. */
export function reportService(service: Service) {
  report = {service, at: performance.now()};
  if (isSettled(service)) checkIn(reportLastsMs);
  else check();
}

/** The socket has closed. */
export function doubtBoard() {
  report = null;
  check();
}

export function watchBoards() {
  boardChanged.subscribe(() => {
    report = null;
    homeSuitsSince = Infinity;
  });
  check();
}
