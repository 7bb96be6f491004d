// Arranges the cards of nodes. A partition moves its groups apart and puts a wall between them.

import { drawWall, groupsOf } from "./cuts.js";
import { boxAround, centreOf, columnsOf, gapBetween, rowsOf, transposed } from "./geometry.js";

/** @typedef {Map<number, Box>} Seats the box of each node's card */

/** The room for a wall between two groups. */
const WALL_GAP = 80;
/** More groups than this get no walls. Their cut links are drawn one by one. */
const GROUPS_MAX = 4;
/** Large clusters use these sizes when the protocol's own cards do not fit. */
const SMALL_SIZES = [
  { width: 112, height: 46 },
  { width: 84, height: 46 },
  { width: 72, height: 28 },
  { width: 38, height: 26 },
  { width: 26, height: 18 },
];

/** The groups of a partition, reduced to the given nodes. @param {Moment} moment @param {number[]} ids */
function groupsAmong(moment, ids) {
  const groups = groupsOf(moment)
    .map((group) => ids.filter((id) => group.includes(id)))
    .filter((group) => group.length > 0);
  return groups.length > GROUPS_MAX || groups.length === 0 ? [ids] : groups;
}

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
  const groups = groupsAmong(moment, ids);
  const weights = groups.map(({ length }) => Math.ceil(Math.sqrt(length - 1)) || 1);
  const rooms = divide(drawing, area, weights, area.width < area.height, WALL_GAP);
  /** @type {[arrange: typeof inRing, size: Size, gap: number][]} */
  const attempts = [];
  for (const size of sizes) attempts.push([inRing, size, gap], [inGrid, size, gap * 1.5]);
  for (const size of sizes.slice(-1)) attempts.push([inRing, size, gap / 3], [inGrid, size, gap / 2]);
  for (const size of SMALL_SIZES) attempts.push([inRing, size, size.height / 4]);
  for (const size of SMALL_SIZES) attempts.push([inGrid, size, size.height / 3]);
  for (const [arrange, size, least] of attempts) {
    const boxes = groups.map(({ length }, k) => arrange(length, rooms[k], size, least));
    if (boxes.every((group) => group !== null)) return seatsOf(drawing, groups.flat(), boxes.flat());
  }
  return seatsOf(
    drawing,
    groups.flat(),
    groups.flatMap(({ length }, k) => packed(length, rooms[k])),
  );
}

/**
 * Arranges nodes side by side, or one above the other. The cards shrink until they fit.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Size} size the largest size of a card
 * @param {{ area?: Box, ids?: number[], gap?: number, vertical?: boolean, wallGap?: number }} [how] `gap`: the least distance
 * @returns {Seats}
 */
export function lineLayout(drawing, moment, size, how = {}) {
  const { area = drawing.area, ids = moment.nodes.map(({ id }) => id), vertical = false } = how;
  const { gap = 12, wallGap = vertical ? 28 : 56 } = how;
  const groups = groupsAmong(moment, ids);
  const rooms = divide(
    drawing,
    area,
    groups.map(({ length }) => length),
    vertical,
    wallGap,
  );
  const slots = groups.flatMap(({ length }, k) => (vertical ? rowsOf : columnsOf)(rooms[k], length));
  const shrunk = (/** @type {number} */ room) => Math.max(room * 0.7, room - gap);
  const boxes = slots.map((slot) =>
    boxAround(centreOf(slot), {
      width: Math.min(size.width, vertical ? slot.width : shrunk(slot.width)),
      height: Math.min(size.height, vertical ? shrunk(slot.height) : slot.height),
    }),
  );
  return seatsOf(drawing, groups.flat(), boxes);
}

/** @param {Drawing} drawing @param {number[]} ids @param {Box[]} boxes @returns {Seats} */
const seatsOf = (drawing, ids, boxes) =>
  new Map(ids.map((id, k) => [id, drawing.ease(`node ${id}`, boxes[k])]));

/**
 * Divides an area in proportion to weights, and draws a wall between the parts.
 * @param {Drawing} drawing
 * @param {Box} area
 * @param {number[]} weights
 * @param {boolean} vertical
 * @param {number} wanted the room for a wall; a small area gives less
 */
function divide(drawing, area, weights, vertical, wanted) {
  const turn = (/** @type {Box} */ box) => (vertical ? transposed(box) : box);
  const whole = turn(area);
  const gap = Math.min(wanted, whole.width / 10);
  const unit = (whole.width - gap * (weights.length - 1)) / weights.reduce((sum, weight) => sum + weight, 0);
  let x = whole.x;
  return weights.map((weight, k) => {
    if (k > 0) drawWall(drawing, turn({ ...whole, x: x - gap / 2, width: 0 }));
    const room = turn({ ...whole, x, width: unit * weight });
    x += unit * weight + gap;
    return room;
  });
}

/** Returns boxes on an ellipse, or null if they come too close. @param {number} count @param {Box} room @param {Size} size @param {number} gap */
function inRing(count, room, size, gap) {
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
function spread(values, length) {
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
function packed(count, room) {
  const columns = Math.ceil(Math.sqrt((count * room.width) / room.height));
  return rowsOf(room, Math.ceil(count / columns), 2)
    .flatMap((row) => columnsOf(row, columns, 2))
    .slice(0, count);
}
