// Points, boxes and curves.

/** @typedef {[start: Point, control: Point, end: Point]} Curve a quadratic Bézier curve */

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
