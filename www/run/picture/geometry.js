// Points, boxes and curves.

/** @typedef {[start: Point, control: Point, end: Point]} Curve a quadratic Bézier curve */
/** @typedef {[start: Point, end: Point]} Segment a straight line */

/** @param {Box} box @returns {Point} */
export const centreOf = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });

/** @param {Point} centre @param {Size} size @returns {Box} */
export const boxAround = ({ x, y }, { width, height }) => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

/** Grows a box on all sides. A negative margin shrinks it. @param {Box} box @param {number} across @returns {Box} */
export const grown = ({ x, y, width, height }, across, down = across) => ({
  x: x - across,
  y: y - down,
  width: Math.max(0, width + 2 * across),
  height: Math.max(0, height + 2 * down),
});

/** The smallest box that contains all the boxes. @param {Box[]} boxes @returns {Box} */
export function boundsOf(boxes) {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const width = Math.max(...boxes.map((box) => box.x + box.width)) - x;
  return { x, y, width, height: Math.max(...boxes.map((box) => box.y + box.height)) - y };
}

/** @param {Box} a @param {Box} b */
export const overlap = (a, b) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** @param {Box} box @param {Point} point */
export const contains = (box, { x, y }) =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;

/** @param {Box} outer @param {Box} inner */
export const encloses = (outer, inner) =>
  contains(outer, inner) && contains(outer, { x: inner.x + inner.width, y: inner.y + inner.height });

/** @param {Point} a @param {Point} b */
export const distance = (a, b) => Math.hypot(b.x - a.x, b.y - a.y);

/** The distance between the edges of two boxes. @param {Box} a @param {Box} b */
export const gapBetween = (a, b) =>
  Math.hypot(
    Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width),
    Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height),
  );

/** @param {number} value @param {number} low @param {number} high */
export const clamp = (value, low, high) => Math.max(low, Math.min(high, value));

/** @param {Point} a @param {Point} b @param {number} share 0 at `a`, 1 at `b` @returns {Point} */
export const between = (a, b, share) => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });

/** The point of a box that is nearest to another point. @param {Box} box @param {Point} point @returns {Point} */
export const nearestIn = (box, { x, y }) => ({
  x: clamp(x, box.x, box.x + box.width),
  y: clamp(y, box.y, box.y + box.height),
});

/** Where the line from a point in a box to another point leaves the box. @param {Box} box @param {Point} from @param {Point} to */
export function exitOf(box, from, to) {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const across = dx === 0 ? Infinity : ((dx > 0 ? box.x + box.width : box.x) - from.x) / dx;
  const down = dy === 0 ? Infinity : ((dy > 0 ? box.y + box.height : box.y) - from.y) / dy;
  return between(from, to, clamp(Math.min(across, down), 0, 1));
}

/** @param {Point} a @param {Point} b @returns {Curve} */
export const straight = (a, b) => [a, between(a, b, 0.5), b];

/** @param {Curve} curve @param {number} share */
export const pointOn = ([a, control, b], share) =>
  between(between(a, control, share), between(control, b, share), share);

/** The first part of a curve. @param {Curve} curve @param {number} share @returns {Curve} */
export const startOf = (curve, share) => [
  curve[0],
  between(curve[0], curve[1], share),
  pointOn(curve, share),
];

/** Points along a curve, without its ends. @param {Curve} curve @param {number} [gap] in pixels */
export function pointsAlong(curve, gap = 12) {
  const count = Math.ceil((distance(curve[0], curve[1]) + distance(curve[1], curve[2])) / gap);
  return Array.from({ length: Math.max(0, count - 1) }, (_, k) => pointOn(curve, (k + 1) / count));
}

/**
 * Divides a box into equal columns.
 * @param {Box} box
 * @param {number} count
 * @param {number} [gap]
 * @returns {Box[]}
 */
export function columnsOf(box, count, gap = 0) {
  const width = (box.width - gap * (count - 1)) / count;
  return Array.from({ length: count }, (_, k) => ({ ...box, x: box.x + k * (width + gap), width }));
}

/** Divides a box into equal rows. @param {Box} box @param {number} count @param {number} [gap] */
export const rowsOf = (box, count, gap = 0) => columnsOf(transposed(box), count, gap).map(transposed);

/** Swaps the two axes. @param {Box} box @returns {Box} */
export const transposed = ({ x, y, width, height }) => ({ x: y, y: x, width: height, height: width });

/**
 * The part of a line that lies in a box, as shares of the line; null if the line misses the box.
 * @param {Box} box @param {Point} a @param {Point} b
 * @returns {[from: number, to: number] | null}
 */
export function stretchIn(box, a, b) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const [left, right] = [(box.x - a.x) / dx, (box.x + box.width - a.x) / dx];
  const [top, bottom] = [(box.y - a.y) / dy, (box.y + box.height - a.y) / dy];
  // A level or upright line divides by zero. The infinite shares still compare as they should.
  const from = Math.max(0, Math.min(left, right), Math.min(top, bottom));
  const to = Math.min(1, Math.max(left, right), Math.max(top, bottom));
  return from < to ? [from, to] : null;
}

/** The pieces of a line that lie outside all boxes. @param {Box[]} boxes @param {Segment} line @returns {Segment[]} */
export function piecesOutside(boxes, [a, b]) {
  const hidden = boxes.map((box) => stretchIn(box, a, b)).filter((stretch) => stretch !== null);
  /** @type {Segment[]} */
  const pieces = [];
  let start = 0;
  for (const [from, to] of [...hidden.sort((p, q) => p[0] - q[0]), [1, 1]]) {
    if (from > start) pieces.push([between(a, b, start), between(a, b, from)]);
    start = Math.max(start, to);
  }
  return pieces;
}

/** The distance from a point to a line. @param {Segment} line @param {Point} point */
export function distanceToLine([a, b], point) {
  const along = (point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y);
  return distance(point, between(a, b, clamp(along / (distance(a, b) ** 2 || 1), 0, 1)));
}

/** The share of the line from `a` to `b` at which it crosses the line from `c` to `d`, or 0. @param {Point} a @param {Point} b @param {Point} c @param {Point} d */
export function crossingOf(a, b, c, d) {
  const area = (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x);
  const own = ((c.x - a.x) * (d.y - c.y) - (c.y - a.y) * (d.x - c.x)) / area;
  const other = ((c.x - a.x) * (b.y - a.y) - (c.y - a.y) * (b.x - a.x)) / area;
  return own > 0 && own <= 1 && other >= 0 && other <= 1 ? own : 0;
}

/** The shares of a curve at which it crosses straight walls, in order. @param {Curve[]} walls @param {Curve} curve */
export function crossingsOf(walls, curve) {
  if (walls.length === 0) return [];
  const count = distanceToLine([curve[0], curve[2]], curve[1]) < 1 ? 1 : 12;
  const points = Array.from({ length: count + 1 }, (_, k) => pointOn(curve, k / count));
  const shares = [];
  for (const [c, , d] of walls)
    for (let k = 0; k < count; k++) {
      const share = crossingOf(points[k], points[k + 1], c, d);
      if (share > 0) shares.push((k + share) / count);
    }
  return shares.sort((p, q) => p - q);
}
