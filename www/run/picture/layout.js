// Arranges the cards of nodes. They keep their places in a partition, unless its groups interleave.

import { boxAround, centreOf, columnsOf, gapBetween, rowsOf, transposed } from "./geometry.js";
import { sidesAlong, sidesOf } from "./sides.js";
import { divideOf } from "./wall-shapes.js";

/** @typedef {Map<number, Box>} Seats the box of each node's card */

/** A line of cards leaves at most this much room for a wall. */
const WALL_GAP_MAX = 28;
/** More nodes than this may stand in a grid, where a group cannot wrap around. */
const TURNED_MAX = 9;
/** Large clusters use these sizes when the protocol's own cards do not fit. */
const SMALL_SIZES = [
  { width: 112, height: 46 },
  { width: 84, height: 46 },
  { width: 72, height: 28 },
  { width: 38, height: 26 },
  { width: 26, height: 18 },
];

/**
 * Arranges nodes in a ring, or in a grid if a ring does not fit. It uses the largest size that leaves room for messages.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Size[]} sizes largest first
 * @param {{ area?: Box, ids?: number[], gap?: number }} [how] `gap`: the least distance between cards of these sizes
 * @returns {Seats}
 */
export function ringLayout(drawing, moment, sizes, how = {}) {
  const { area = drawing.area, ids = moment.nodes.map(({ id }) => id), gap = 36 } = how;
  const boxes = ringOf(ids.length, area, sizes, gap);
  drawing.wallRooms.push(area);
  return seatsOf(drawing, orderOf(moment, ids, boxes), boxes);
}

/** @param {number} count @param {Box} area @param {Size[]} sizes @param {number} gap */
function ringOf(count, area, sizes, gap) {
  /** @type {[arrange: typeof inRing, size: Size, gap: number][]} */
  const attempts = [];
  for (const size of sizes) attempts.push([inRing, size, gap], [inGrid, size, gap * 1.5]);
  for (const size of sizes.slice(-1)) attempts.push([inRing, size, gap / 3], [inGrid, size, gap / 2]);
  for (const size of SMALL_SIZES) attempts.push([inRing, size, size.height / 4]);
  for (const size of SMALL_SIZES) attempts.push([inGrid, size, size.height / 3]);
  for (const [arrange, size, least] of attempts) {
    const boxes = arrange(count, area, size, least);
    if (boxes) return boxes;
  }
  return packed(count, area);
}

/**
 * Arranges nodes side by side, or one above the other. The cards shrink until they fit.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Size} size the largest size of a card
 * @param {{ area?: Box, ids?: number[], gap?: number, vertical?: boolean, wallGap?: number }} [how] `gap`: the least distance; `wallGap`: the same at a wall
 * @returns {Seats}
 */
export function lineLayout(drawing, moment, size, how = {}) {
  const { area = drawing.area, ids = moment.nodes.map(({ id }) => id), vertical = false } = how;
  const { gap = 12, wallGap = vertical ? 28 : 56 } = how;
  const turn = (/** @type {Box} */ box) => (vertical ? transposed(box) : box);
  const [room, most] = [turn(area), turn({ x: 0, y: 0, ...size })];
  const widthAt = (/** @type {number} */ pitch) => Math.min(most.width, Math.max(pitch * 0.7, pitch - gap));
  const order = orderOf(moment, ids);
  const sides = sidesAlong(moment, order);
  const walls = sides.filter((side, k) => k > 0 && side !== sides[k - 1]).length;
  // Cards that stand too close make room for a wall.
  const usual = room.width / ids.length;
  const wanted = Math.min(wallGap, WALL_GAP_MAX, room.width / 10);
  const extra = walls > 0 && usual - widthAt(usual) < wanted ? Math.max(0, wanted - gap) : 0;
  const pitch = (room.width - walls * extra) / ids.length;
  let x = room.x - pitch / 2;
  const boxes = sides.map((side, k) => {
    x += pitch + (k > 0 && side !== sides[k - 1] ? extra : 0);
    const card = { width: widthAt(pitch), height: Math.min(most.height, room.height) };
    return turn(boxAround({ x, y: centreOf(room).y }, card));
  });
  drawing.wallRooms.push(area);
  return seatsOf(drawing, order, boxes);
}

/**
 * The nodes in the order of their seats. If groups interleave, no wall can part them without crossing links that work.
 * Then as few nodes as possible swap their seats.
 * @param {Moment} moment
 * @param {number[]} ids
 * @param {Box[]} [ring] the seats, unless they are in a line
 */
function orderOf(moment, ids, ring) {
  if (sidesOf(moment).groups.length === 1) return ids;
  const sides = sidesAlong(moment, ids);
  const distinct = [...new Set(sides)];
  /** @param {Box[]} seats @param {number} side */
  const isApart = (seats, side) => {
    const centres = seats.map((box) => boxAround(centreOf(box), { width: 0, height: 0 }));
    const [own, others] = [true, false].map((is) => centres.filter((_, k) => (sides[k] === side) === is));
    return divideOf(own, others).gap > 0;
  };
  if (!interleave(sides) || (ring && distinct.every((side) => isApart(ring, side)))) return ids;
  const grouped = distinct.flatMap((own) => sides.filter((side) => side === own));
  const turns = ring && ids.length <= TURNED_MAX ? ids.map((_, k) => k) : [0];
  const kept = (/** @type {number[]} */ seats) => seats.filter((side, k) => side === sides[k]).length;
  const best = [
    ...turns.map((k) => [...grouped.slice(k), ...grouped.slice(0, k)]),
    grouped.toReversed(),
  ].reduce((most, next) => (kept(next) > kept(most) ? next : most));
  const movers = ids.flatMap((id, k) => (best[k] === sides[k] ? [] : [{ id, side: sides[k] }]));
  return ids.map((id, k) => {
    if (best[k] === sides[k]) return id;
    const next = movers.findIndex(({ side }) => side === best[k]);
    return movers.splice(next, 1)[0].id;
  });
}

/** Whether two sides alternate, as in a, b, a, b. @param {number[]} sides */
function interleave(sides) {
  /** The sides that have begun, and that no earlier side has ended by going on. @type {number[]} */
  const open = [];
  return sides.some((side, k) => {
    if (sides.indexOf(side) === k) open.push(side);
    if (!open.includes(side)) return true;
    open.length = open.indexOf(side) + 1;
    return false;
  });
}

/** @param {Drawing} drawing @param {number[]} ids @param {Box[]} boxes @returns {Seats} */
const seatsOf = (drawing, ids, boxes) =>
  new Map(ids.map((id, k) => [id, drawing.motion.ease(`node ${id}`, boxes[k])]));

/** Returns boxes on an ellipse, or null if they come too close. @param {number} count @param {Box} room @param {Size} size @param {number} gap */
export function inRing(count, room, size, gap) {
  if (size.width > room.width || size.height > room.height) return null;
  // Two nodes face each other along the longer side. Four stand in the corners.
  const isWide = room.width / size.width > room.height / size.height;
  const start = count === 4 ? -0.375 : count === 2 && isWide ? -0.5 : -0.25;
  const angles = Array.from({ length: count }, (_, k) => 2 * Math.PI * (start + k / count));
  const across = Math.min(room.width - size.width, Math.max(3.6 * size.width, 2 * room.height));
  const [xs, ys] = [
    spread(angles.map(Math.cos), across),
    spread(angles.map(Math.sin), room.height - size.height),
  ];
  const { x, y } = centreOf(room);
  const boxes = angles.map((_, k) => boxAround({ x: x + xs[k], y: y + ys[k] }, size));
  const isApart = (/** @type {Box} */ box, /** @type {number} */ k) =>
    [1, 2].every((step) => step >= count || gapBetween(box, boxes[(k + step) % count]) >= gap);
  return boxes.every(isApart) ? boxes : null;
}

/** Scales values so that they span a length around 0. @param {number[]} values @param {number} length */
export function spread(values, length) {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => (high - low < 0.001 ? 0 : ((value - low) / (high - low) - 0.5) * length));
}

/** Returns boxes in rows, or null if they do not fit. @param {number} count @param {Box} room @param {Size} size @param {number} gap */
function inGrid(count, room, size, gap) {
  const most = Math.floor((room.width + gap) / (size.width + gap));
  const rows = Math.ceil(count / most);
  // One row would hide the messages between its nodes.
  if (most < 1 || (rows === 1 && count > 2) || rows * (size.height + gap) - gap > room.height) return null;
  const columns = Math.ceil(count / rows);
  const places = Array.from({ length: count }, (_, k) => [k % columns, Math.floor(k / columns)]);
  const xs = spread(
    places.map(([column]) => column),
    room.width - size.width,
  );
  const ys = spread(
    places.map(([, row]) => row),
    room.height - size.height,
  );
  const { x, y } = centreOf(room);
  return places.map((_, k) => boxAround({ x: x + xs[k], y: y + ys[k] }, size));
}

/** Returns boxes that are as small as they must be. @param {number} count @param {Box} room */
export function packed(count, room) {
  const columns = Math.ceil(Math.sqrt((count * room.width) / room.height));
  return rowsOf(room, Math.ceil(count / columns), 2)
    .flatMap((row) => columnsOf(row, columns, 2))
    .slice(0, count);
}
