// The way of a message from one card to another: a straight line, or an arc around the cards in between.

import {
  between,
  centreOf,
  contains,
  crossingsOf,
  distance,
  exitOf,
  grown,
  pointsAlong,
  straight,
} from "./geometry.js";
import { areApart, cardsOf } from "./walls.js";

/** @typedef {import("./geometry.js").Curve} Curve */

/** The two directions of a link lie this far from its middle, in pixels. */
const LANE = 9;
/** A shorter line has no room for a label, so an arc is better. */
const LENGTH_MIN = 70;
/** The same between two discs, whose labels have room beside them. */
const BETWEEN_DISCS = 24;
/** Among more cards than this, all routes are straight. */
const ARCS_UP_TO = 14;
/** Crossing a wall is as bad as this many hidden points of a route. */
const WALL_COST = 3;

/** A cache. @type {WeakMap<Drawing, Map<string, Curve | null>>} */
const known = new WeakMap();

/** The name of the part at one end of a flight. Clients have negative numbers. @param {number} end */
export const endName = (end) => (end < 0 ? `client ${-end - 1}` : `node ${end}`);

/**
 * Returns the route between two parts, or null if one is not drawn.
 * @param {Drawing} drawing
 * @param {string} from
 * @param {string} to
 * @param {number} [shortest] a straight line must be this long
 */
export function routeOf(drawing, from, to, shortest = LENGTH_MIN) {
  const routes = known.get(drawing) ?? new Map();
  known.set(drawing, routes);
  const key = `${from}>${to} ${shortest}`;
  if (!routes.has(key)) routes.set(key, findRoute(drawing, from, to, shortest));
  return /** @type {Curve | null} */ (routes.get(key));
}

/** @param {Drawing} drawing @param {string} from @param {string} to @param {number} shortest @returns {Curve | null} */
function findRoute(drawing, from, to, shortest) {
  const [a, b] = [from, to].map((name) => drawing.ports.get(name) ?? drawing.parts.get(name));
  if (!a || !b || a === b) return null;
  const direct = line(a, b);
  if (drawing.parts.has(`node ${ARCS_UP_TO}`)) return direct;
  // The corners of a disc's box hide nothing.
  const cards = [...cardsOf(drawing), ...drawing.rows.values()].map((box) =>
    grown(box, box.isRound ? -box.height / 7 : -1),
  );
  const walls = (/** @type {Curve} */ curve) => crossingsOf(drawing.walls, curve).length;
  // A route within one side keeps off the walls. A route between two sides does not sneak around them.
  const isThrough = areApart(drawing, from, to) || walls(direct) % 2 === 1;
  const costOf = (/** @type {Curve} */ curve) =>
    pointsAlong(curve).filter(
      (point) => !contains(drawing.area, point) || cards.some((card) => contains(card, point)),
    ).length +
    WALL_COST * (isThrough ? Number(walls(curve) === 0) : walls(curve));
  const least = a.isRound && b.isRound ? BETWEEN_DISCS : shortest;
  if (distance(direct[0], direct[2]) >= least && costOf(direct) === 0) return direct;
  const curves = [...arcs(a, b), direct];
  const costs = curves.map(costOf);
  return curves[costs.indexOf(Math.min(...costs))];
}

/** @param {Box} a @param {Box} b */
function line(a, b) {
  const [p, q] = [centreOf(a), centreOf(b)];
  const lane = Math.min(LANE, a.height / 4, b.height / 4, a.width / 4, b.width / 4) / (distance(p, q) || 1);
  const [start, end] = [p, q].map(({ x, y }) => ({ x: x + (q.y - p.y) * lane, y: y + (p.x - q.x) * lane }));
  /**
   * @param {Box} box
   * @param {Point} from
   * @param {Point} to
   * @param {number} gap
   */
  const exit = (box, from, to, gap) =>
    box.isRound
      ? between(from, to, Math.min(0.45, box.width / 2 / (distance(from, to) || 1)))
      : exitOf(grown(box, gap), from, to);
  return straight(exit(a, start, end, 2), exit(b, end, start, 3));
}

/** Arcs on both sides of the direct line. The two directions of a link prefer opposite sides, and have lanes of their own on the same side. @param {Box} a @param {Box} b */
function arcs(a, b) {
  const [p, q] = [centreOf(a), centreOf(b)];
  const length = distance(p, q) || 1;
  const normal = { x: (q.y - p.y) / length, y: (p.x - q.x) / length };
  const step = (/** @type {Point} */ { x, y }, /** @type {number} */ far) => ({
    x: x + normal.x * far,
    y: y + normal.y * far,
  });
  const reach = 56 + length * 0.14;
  return [1, -1, 0.5, -0.5].map((side) => {
    const [start, end] = [a, b].map((box) =>
      exitOf(grown(box, 2), centreOf(box), step(centreOf(box), side * 1e4)),
    );
    // An arc leaves and arrives a little off the middle, so that arrivals and departures stay apart.
    const inset = Math.min(0.2, 10 / length);
    const control = step(between(start, end, 0.5), side * reach - (side < 0 ? 4 * LANE : 0));
    return /** @type {Curve} */ ([between(start, end, inset), control, between(end, start, inset)]);
  });
}
