// Finds free space in a drawing.

import { boxAround, centreOf, clamp, crossingOf, grown, overlap } from "./geometry.js";

/** @typedef {Pick<Drawing, "width" | "height" | "area" | "taken" | "linePoints" | "walls">} Space */

/** The space that stays free around a placed box, in pixels. */
export const MARGIN = 4;
/** The distance between the candidates of a search, in pixels. */
const STEP = 12;
/** A line through a box, or a wall between it and its target, counts as this much distance, in pixels. */
const LINE_COST = 120;
/** How far the first search reaches from its target, in pixels. */
const NEARBY = 60;

/** Whether a box is inside the picture and covers nothing. @param {Pick<Drawing, "width" | "height" | "taken">} drawing @param {Box} box */
export function isFree({ width, height, taken }, box) {
  if (box.x < 0 || box.y < 0 || box.x + box.width > width || box.y + box.height > height) return false;
  const padded = grown(box, MARGIN);
  return !taken.some((other) => overlap(padded, other));
}

/**
 * Returns the free box that is nearest to a target, or null.
 * @template {Size} Shape
 * @param {Space} drawing
 * @param {Shape[]} shapes the alternatives, best first
 * @param {Box} near
 * @param {number} [reach] the maximum distance from the target
 * @returns {(Shape & Box) | null}
 */
export function findPlace(drawing, shapes, near, reach = Infinity) {
  for (const radius of reach > NEARBY ? [NEARBY, reach] : [reach]) {
    /** @type {(Shape & Box) | null} */
    let best = null;
    let least = Infinity;
    for (const [rank, shape] of shapes.entries()) {
      const penalty = rank * NEARBY * 2;
      const isTried = shapes
        .slice(0, rank)
        .some(({ width, height }) => width === shape.width && height === shape.height);
      const place = penalty < least && !isTried ? search(drawing, shape, near, radius) : null;
      if (place && place.cost + penalty < least)
        [best, least] = [{ ...shape, ...place.box }, place.cost + penalty];
    }
    if (best) return best;
  }
  return null;
}

/** @param {Space} drawing @param {Size} size @param {Box} near @param {number} radius */
function search(drawing, size, near, radius) {
  const { area, linePoints, walls } = drawing;
  const range = grown(
    near,
    Math.min(radius, drawing.width) + size.width + 3 * MARGIN,
    Math.min(radius, drawing.height) + size.height + 3 * MARGIN,
  );
  const taken = drawing.taken.filter((box) => overlap(box, range));
  const target = centreOf(near);
  const xs = candidates(
    target.x,
    (near.width + size.width) / 2,
    radius,
    area.x + size.width / 2,
    area.x + area.width - size.width / 2,
  );
  const ys = candidates(
    target.y,
    (near.height + size.height) / 2,
    radius,
    area.y + size.height / 2,
    area.y + area.height - size.height / 2,
  );
  const [across, down] = [size.width / 2 + MARGIN, size.height / 2 + MARGIN];
  /** @type {Point | null} */
  let best = null;
  let least = Infinity;
  for (const y of ys) {
    const dy = Math.abs(y - target.y);
    const gapY = Math.max(0, dy - (near.height + size.height) / 2);
    if (gapY > radius || gapY >= least) continue;
    // Only the boxes and lines at this height can be in the way.
    const boxes = taken.filter((box) => box.y < y + down && y - down < box.y + box.height);
    const points = linePoints.filter((point) => Math.abs(point.y - y) <= down);
    for (const x of xs) {
      const dx = Math.abs(x - target.x);
      const gap = Math.sqrt(Math.max(0, dx - (near.width + size.width) / 2) ** 2 + gapY ** 2);
      let cost = gap + 0.15 * Math.min(dx, dy * 2);
      if (gap > radius || cost >= least || isCovered(boxes, x - across, x + across)) continue;
      if (points.some((point) => Math.abs(point.x - x) <= across)) cost += LINE_COST;
      if (cost < least && isBehind(walls, target, { x, y })) cost += LINE_COST;
      if (cost < least) [best, least] = [{ x, y }, cost];
    }
  }
  return best && { box: boxAround(best, size), cost: least };
}

/** Whether a wall stands between a target and a point. A target on the wall has no side. @param {Drawing["walls"]} walls @param {Point} target @param {Point} point */
const isBehind = (walls, target, point) =>
  walls.some((wall) => crossingOf(target, point, wall[0], wall[2]) > 0.01);

/** @param {Box[]} boxes @param {number} left @param {number} right */
function isCovered(boxes, left, right) {
  for (const box of boxes) if (box.x < right && left < box.x + box.width) return true;
  return false;
}

/**
 * The centres to try on one axis: in line with the target, just beside it, and on a grid.
 * @param {number} middle of the target
 * @param {number} touching the distance at which the two boxes touch
 * @param {number} radius
 * @param {number} low
 * @param {number} high
 */
function candidates(middle, touching, radius, low, high) {
  if (low > high) return [];
  const beside = touching + 2 * MARGIN;
  const all = [middle, middle - beside, middle + beside].map((value) => clamp(value, low, high));
  const last = Math.min(high, middle + touching + radius);
  for (let value = Math.max(low, middle - touching - radius); value <= last; value += STEP) all.push(value);
  return all;
}
