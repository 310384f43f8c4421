import assert from 'node:assert/strict';

import {test} from 'vitest';

import {rankBoards, type Service} from 'pages/common/board_ranking';

/** The services of the boards, home first and `*` at the current one; the seconds for which home has suited. */
const table: [string, string, number, {staff: number[]; hospital?: number[]}][] = [
  ['all is well', '*serving serving serving', 0, {staff: [0, 1, 2]}],
  ['home dies', '*down serving serving', 0, {staff: [1, 2]}],
  ['no board answers', '*down down down', 0, {staff: []}],
  ['home has just come back', 'serving serving *serving', 59, {staff: [2, 0, 1]}],
  ['home has served for a minute', 'serving serving *serving', 60, {staff: [0, 2, 1]}],
  ['the second board dies before that', 'serving *down serving', 1, {staff: [0, 2]}],
  ['another board comes back', 'down serving *serving', 0, {staff: [2, 1]}],
  ['home is cut off', '*cut_off serving serving', 0, {staff: [0, 1, 2], hospital: [1, 2, 0]}],
  ['home works alone', '*alone serving down', 0, {staff: [0, 1], hospital: [1, 0]}],
  ['home is cut off with a page that had moved', 'cut_off *down down', 0, {staff: [0]}],
  ['home restarts, without a leader yet', 'cut_off *serving down', 5, {staff: [1, 0]}],
  ['home stays cut off', 'cut_off *serving down', 60, {staff: [0, 1], hospital: [1, 0]}],
  ['the second centre is cut off', 'down *cut_off serving', 0, {staff: [2, 1]}],
  ['no centre has a quorum', 'cut_off *cut_off cut_off', 0, {staff: [0, 1, 2], hospital: [1, 0, 2]}],
  ['only another centre works', '*cut_off cut_off alone', 0, {staff: [0, 2, 1], hospital: [2, 0, 1]}],
];

for (const [name, services, seconds, {staff, hospital = staff}] of table) {
  test('the ranking of boards when ' + name, () => {
    const boards = services
      .split(' ')
      .map((word, index) => ({
        service: word.replace('*', '') as Service,
        isHome: index === 0,
        isCurrent: word.startsWith('*'),
      }));
    const order = (isStaff: boolean) =>
      rankBoards(boards, {isStaff, homeSuitedMs: seconds * 1000}).map((one) => boards.indexOf(one));
    assert.deepEqual({staff: order(true), hospital: order(false)}, {staff, hospital});
  });
}
