// Where the federation diagram puts its centres, flows and labels. Pure. Lengths are SVG units, which
// are CSS pixels until a large screen magnifies the whole diagram.

export interface Point {
  x: number;
  y: number;
}
export interface Box {
  left: number;
  top: number;
  width: number;
  height: number;
}

export interface Place extends Point {
  label: Box;
  anchor: 'start' | 'middle' | 'end';
  /** The unit vector towards the loop of the exams that the centre reads itself. */
  loop: Point;
}

export interface Layout {
  width: number;
  height: number;
  radius: number;
  /** Two columns on a narrow screen, otherwise a ring. */
  hasColumns: boolean;
  places: Place[];
}

/** A cubic Bézier curve. */
export type Curve = [Point, Point, Point, Point];

const LABEL_HEIGHT = 38;
export const BADGE_HEIGHT = 22;
const NARROW = 620;
const GAP = 10;

const clamp = (value: number, low: number, high: number) => Math.min(Math.max(value, low), high);
const along = (from: Point, direction: Point, length: number): Point => ({
  x: from.x + direction.x * length,
  y: from.y + direction.y * length,
});
const between = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});
export const distance = (a: Point, b: Point) => Math.hypot(b.x - a.x, b.y - a.y);

function towards(from: Point, to: Point): Point {
  const length = distance(from, to) || 1;
  return {x: (to.x - from.x) / length, y: (to.y - from.y) / length};
}

function turned({x, y}: Point, angle: number): Point {
  return {x: x * Math.cos(angle) - y * Math.sin(angle), y: x * Math.sin(angle) + y * Math.cos(angle)};
}

/** How much a diagram of that many pixels is magnified, so that a wall screen reads from afar. */
export function magnification(count: number, width: number, height: number): number {
  if (count === 1) return clamp(Math.min(width / (NARROW + 1), height / 340), 1, 1.8);
  return clamp(Math.min(width / 820, height / (count > 4 ? 620 : 540)), 1, 2.5);
}

function labelledVertically(
  at: Point,
  radius: number,
  width: number,
  isAbove: boolean,
  loopX: number,
): Place {
  const top = isAbove ? at.y - radius - GAP - LABEL_HEIGHT : at.y + radius + GAP;
  return {
    ...at,
    label: {left: at.x - width / 2, top, width, height: LABEL_HEIGHT},
    anchor: 'middle',
    loop: {x: loopX, y: 0},
  };
}

function labelledBeside(at: Point, radius: number, width: number, isLeft: boolean, loopY: number): Place {
  const left = isLeft ? at.x - radius - GAP - width : at.x + radius + GAP;
  return {
    ...at,
    label: {left, top: at.y - LABEL_HEIGHT / 2, width, height: LABEL_HEIGHT},
    anchor: isLeft ? 'end' : 'start',
    loop: {x: 0, y: loopY},
  };
}

/** Points of a regular polygon, anticlockwise from the top, stretched to fill `box`. */
function polygon(count: number, box: Box): Point[] {
  const first = count === 2 ? Math.PI / 2 : count === 4 ? Math.PI / 4 : 0;
  const points = Array.from({length: count}, (_, i) =>
    turned({x: 0, y: -1}, -first - (2 * Math.PI * i) / count),
  );
  const share = (at: Point, axis: keyof Point) => {
    const all = points.map((point) => point[axis]);
    const low = Math.min(...all),
      span = Math.max(...all) - low;
    return span < 1e-6 ? 0.5 : (at[axis] - low) / span;
  };
  return points.map((at) => ({
    x: box.left + box.width * share(at, 'x'),
    y: box.top + box.height * share(at, 'y'),
  }));
}

function fewCentres(count: number, width: number, available: number): Layout {
  const isNarrow = width < NARROW;
  const radius = isNarrow ? 34 : count === 1 ? 64 : 50;
  const height = isNarrow ? (count > 2 ? 440 : 240) : Math.max(available, count > 2 ? 460 : 300);
  const side = isNarrow ? 84 : Math.max(160, (width - 1.15 * height) / 2);
  const edge = radius + GAP + LABEL_HEIGHT + 4;
  const labelWidth = Math.min(2 * side - 8, width - 2 * side - 8, 260);
  const points = polygon(count, {left: side, top: edge, width: width - 2 * side, height: height - 2 * edge});
  const places = points.map((at) =>
    labelledVertically(at, radius, labelWidth, at.y < height / 2 - 1, at.x < width / 2 - 1 ? -1 : 1),
  );
  // The flows of the right-hand side arrive where the top centre's loop would otherwise end.
  if (count === 3) places[0].loop = turned(places[0].loop, -0.3);
  return {width, height, radius, hasColumns: false, places};
}

function ring(count: number, width: number, available: number): Layout {
  const radius = 30,
    labelWidth = 150;
  const height = Math.max(available, 56 * count, 500);
  const side = Math.max(radius + GAP + labelWidth + 4, (width - 1.25 * height) / 2);
  const edge = radius + GAP + LABEL_HEIGHT + 4;
  const points = polygon(count, {left: side, top: edge, width: width - 2 * side, height: height - 2 * edge});
  const places = points.map((at) => {
    const isLeft = at.x < width / 2 - 1,
      isHigh = at.y < height / 2;
    if (Math.abs(at.x - width / 2) < 1) return labelledVertically(at, radius, labelWidth, isHigh, 1);
    return labelledBeside(at, radius, labelWidth, isLeft, isHigh ? -1 : 1);
  });
  return {width, height, radius, hasColumns: false, places};
}

function columns(count: number, width: number): Layout {
  const radius = 24,
    side = 68,
    row = 2 * radius + LABEL_HEIGHT + 3 * GAP;
  const places = Array.from({length: count}, (_, i) => {
    const at = {x: i % 2 ? width - side : side, y: GAP + radius + (row * i) / 2};
    return labelledVertically(at, radius, 2 * side - 4, false, i % 2 ? 1 : -1);
  });
  return {width, height: (row * (count + 1)) / 2, radius, hasColumns: true, places};
}

/** The layout is as high as `available`, or higher if the centres need it. A narrow one ignores it. */
export function layoutOf(count: number, width: number, available: number): Layout {
  if (count <= 4) return fewCentres(count, width, available);
  return width < NARROW + 60 ? columns(count, width) : ring(count, width, available);
}

function loopOf(place: Place, radius: number): Curve {
  const reach = 1.5 * radius + 30;
  const [out, back] = [turned(place.loop, -0.5), turned(place.loop, 0.5)];
  return [
    along(place, out, radius + 4),
    along(place, out, reach),
    along(place, back, reach),
    along(place, back, radius + 5),
  ];
}

/**
 * From the rim of one centre to the rim of another. The curve keeps to its right, so that opposite
 * flows do not overlap, and among many centres it bends inwards, clear of the centres between.
 */
export function curveOf(layout: Layout, from: Place, to: Place): Curve {
  if (from === to) return loopOf(from, layout.radius);
  const middle = between(from, to, 0.5),
    isCrowded = layout.places.length > 4;
  const hub = {x: layout.width / 2, y: layout.hasColumns ? middle.y : layout.height / 2};
  const pull = layout.hasColumns ? 1 : isCrowded ? 0.55 : 0;
  const bend = isCrowded ? 16 : clamp(distance(from, to) * 0.15, 28, 80);
  const control = along(between(middle, hub, pull), turned(towards(from, to), Math.PI / 2), bend);
  const start = along(from, towards(from, control), layout.radius + 5);
  const end = along(to, towards(to, control), layout.radius + 6);
  if (!layout.hasColumns) return [start, between(start, control, 2 / 3), between(end, control, 2 / 3), end];
  // Labels are below the centres, so flows leave and arrive sideways.
  const inwards = (place: Place) => ({x: -place.loop.x, y: 0});
  const [out, back] = [turned(inwards(from), 0.25), turned(inwards(to), -0.25)];
  const reach = layout.width / 2 - Math.min(from.x, layout.width - from.x) + (from.y < to.y ? 10 : -10);
  return [
    along(from, out, layout.radius + 5),
    along(from, out, reach),
    along(to, back, reach),
    along(to, back, layout.radius + 6),
  ];
}

export function pointOn([a, b, c, d]: Curve, share: number): Point {
  const [ab, bc, cd] = [between(a, b, share), between(b, c, share), between(c, d, share)];
  return between(between(ab, bc, share), between(bc, cd, share), share);
}

const written = (point: Point) => `${point.x.toFixed(1)} ${point.y.toFixed(1)}`;

/** SVG paths of a flow: its line, which stops short of the tip, and its arrowhead. */
export function arrowOf([start, first, second, tip]: Curve, thickness: number): {line: string; head: string} {
  const back = towards(tip, second),
    across = turned(back, Math.PI / 2);
  const base = along(tip, back, 7 + thickness * 1.2),
    half = 3.5 + thickness * 0.75;
  return {
    line: `M${written(start)}C${written(first)} ${written(second)} ${written(base)}`,
    head: `M${written(tip)}L${written(along(base, across, half))}L${written(along(base, across, -half))}Z`,
  };
}

/** Grows slowly, so that one exam is visible beside a thousand. */
export function thicknessOf(exams: number, radius: number): number {
  return Math.min(1.5 + 1.1 * Math.log2(Math.max(exams, 1)), radius / 6);
}

export function overlap(a: Box, b: Box): boolean {
  return (
    a.left < b.left + b.width &&
    b.left < a.left + a.width &&
    a.top < b.top + b.height &&
    b.top < a.top + a.height
  );
}

export function boxAround({x, y}: Point, width: number, height: number): Box {
  return {left: x - width / 2, top: y - height / 2, width, height};
}

/** A place on each curve for a badge of that width, the first ones first; null: there is no room. */
export function placeBadges(layout: Layout, wanted: {curve: Curve; width: number}[]): (Point | null)[] {
  const taken = layout.places.flatMap((place) => [
    place.label,
    boxAround(place, 2 * layout.radius, 2 * layout.radius),
  ]);
  return wanted.map(({curve, width}) => {
    for (const share of [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]) {
      const at = pointOn(curve, share),
        box = boxAround(at, width + 2, BADGE_HEIGHT + 2);
      if (box.left < 0 || box.left + box.width > layout.width || taken.some((other) => overlap(box, other)))
        continue;
      taken.push(box);
      return at;
    }
    return null;
  });
}

/**
 * The ring around a centre, clockwise from the top: one arc for each reader, or for each kind of
 * reader once they are too many to count. `kind` is the position in `counts`.
 */
export function readerArcs(counts: number[], radius: number): {kind: number; path: string}[] {
  const total = counts.reduce((sum, count) => sum + count, 0);
  const parts = counts.flatMap((count, kind) =>
    total > 24 ? (count ? [{kind, count}] : []) : Array.from({length: count}, () => ({kind, count: 1})),
  );
  const rim = (angle: number) => written(turned({x: 0, y: -radius}, angle));
  let done = 0;
  return parts.map(({kind, count}) => {
    const span = (2 * Math.PI * count) / total,
      gap = Math.min(3 / radius, span / 2);
    const from = (2 * Math.PI * done) / total + gap / 2,
      to = from + span - gap;
    done += count;
    return {kind, path: `M${rim(from)}A${radius} ${radius} 0 ${to - from > Math.PI ? 1 : 0} 1 ${rim(to)}`};
  });
}

/** Cuts `text` to about `width`, at a font of `size`. */
export function fitted(text: string, width: number, size: number): string {
  const letters = [...text],
    room = Math.floor(width / (size * 0.54));
  return letters.length <= room
    ? text
    : letters
        .slice(0, room - 1)
        .join('')
        .trimEnd() + '…';
}
