import assert from 'node:assert/strict';

import {test} from 'vitest';

import {
  arrowOf,
  BADGE_HEIGHT,
  boxAround,
  curveOf,
  distance,
  fitted,
  layoutOf,
  magnification,
  overlap,
  placeBadges,
  pointOn,
  readerArcs,
  type Box,
  type Layout,
} from 'pages/federation/geometry';

/** The diagram's room on a phone, a tablet, a laptop and a wall screen. */
const ROOMS = [
  [332, 600],
  [710, 700],
  [944, 520],
  [1320, 800],
];

function forEachLayout(check: (layout: Layout, name: string) => void) {
  for (const [width, height] of ROOMS) {
    for (let count = 1; count <= 12; ++count) {
      const scale = magnification(count, width, height);
      check(layoutOf(count, width / scale, height / scale), `${count} centres in ${width} px`);
    }
  }
}

function isInside({left, top, width, height}: Box, layout: Layout) {
  return left >= 0 && top >= 0 && left + width <= layout.width && top + height <= layout.height;
}

const allCurves = (layout: Layout) =>
  layout.places.flatMap((from) => layout.places.map((to) => ({from, to, curve: curveOf(layout, from, to)})));

test('centres and labels stay inside the diagram and clear of each other', () => {
  forEachLayout((layout, name) => {
    const side = 2 * layout.radius;
    const boxes = layout.places.flatMap((place) => [place.label, boxAround(place, side, side)]);
    boxes.forEach((box, i) => {
      assert.ok(isInside(box, layout), `${name}: box ${i} is outside`);
      assert.ok(!boxes.slice(i + 1).some((other) => overlap(box, other)), `${name}: box ${i} overlaps`);
    });
  });
});

test('a flow runs from rim to rim, inside the diagram, and crosses no centre', () => {
  forEachLayout((layout, name) => {
    for (const {from, to, curve} of allCurves(layout)) {
      assert.ok(
        distance(curve[0], from) < layout.radius + 7 && distance(curve[3], to) < layout.radius + 7,
        name,
      );
      for (let share = 0; share <= 1; share += 0.05) {
        const point = pointOn(curve, share);
        assert.ok(isInside(boxAround(point, 4, 4), layout), `${name}: a flow leaves the diagram`);
        assert.ok(
          layout.places.every((place) => distance(point, place) > layout.radius),
          `${name}: a flow crosses a centre`,
        );
      }
      assert.doesNotMatch(Object.values(arrowOf(curve, 4)).join(), /NaN/, name);
    }
  });
});

test('opposite flows take different ways', () => {
  forEachLayout((layout, name) => {
    for (const {from, to, curve} of allCurves(layout).filter((one) => one.from !== one.to)) {
      assert.ok(distance(pointOn(curve, 0.5), pointOn(curveOf(layout, to, from), 0.5)) > 6, name);
    }
  });
});

test('badges never overlap, and with three centres every flow has one', () => {
  forEachLayout((layout, name) => {
    const places = placeBadges(
      layout,
      allCurves(layout).map(({curve}) => ({curve, width: 27})),
    );
    const boxes = places.flatMap((at) => (at ? [boxAround(at, 27, BADGE_HEIGHT)] : []));
    boxes.forEach((box, i) => assert.ok(!boxes.slice(i + 1).some((other) => overlap(box, other)), name));
    if (layout.places.length <= 3) assert.equal(boxes.length, places.length, name);
  });
});

test('the ring has an arc for each reader, or for each kind when they are many', () => {
  const kinds = (counts: number[]) => readerArcs(counts, 40).map(({kind}) => kind);
  assert.deepEqual(kinds([2, 0, 1]), [0, 0, 2]);
  assert.deepEqual(kinds([200, 0, 1]), [0, 2]);
  assert.deepEqual(kinds([0, 0, 0]), []);
  assert.match(readerArcs([1, 0, 0], 40)[0].path, /A40 40 0 1 1/);
});

test('a long name is cut between letters', () => {
  assert.equal(fitted('Lyon', 100, 16), 'Lyon');
  assert.equal(fitted('😀'.repeat(30), 45, 16), '😀😀😀😀…');
});
