// The shapes of walls between groups of boxes: a straight line where one fits, and otherwise a fence around a group.

import {
  between,
  boundsOf,
  centreOf,
  clamp,
  contains,
  gapBetween,
  grown,
  overlap,
  stretchIn,
} from "./geometry.js";

/** @typedef {import("./geometry.js").Segment} Segment */
/** A straight line between two groups. The first lies where `normal · point < offset`. @typedef {{ normal: Point, offset: number, gap: number }} Divide */

/** The directions that a straight wall may have. */
const NORMALS = Array.from({ length: 120 }, (_, k) => {
  const exact = (/** @type {number} */ value) => (Math.abs(value) < 1e-9 ? 0 : value);
  return { x: exact(Math.cos((k * Math.PI) / 60)), y: exact(Math.sin((k * Math.PI) / 60)) };
});
/** A straight wall wants this much room between the groups, in pixels. */
const ROOM = 16;
/** A fence around more boxes than this has too many corners, so any straight wall is better. */
const FENCED_MAX = 4;
/** A fence keeps this distance from its cards, if their neighbours allow it. */
export const PAD = 16;
/** A fence that comes this near to the picture's edge is open there. */
const EDGE = 30;
/** The same for the lower edge, where pictures keep room for legends, and for the sides, where a phone has the nodes' roles. */
const [FOOT, SIDE] = [64, 76];

/**
 * Returns the walls between groups of boxes. `isWhole` is false if some group needs several fences.
 * @param {Box[][]} groups
 * @param {Box} room straight walls end at its edges
 * @param {Box} picture
 */
export function wallsBetween(groups, room, picture) {
  /** @type {Segment[]} */
  const lines = [];
  /** @type {Divide[]} */
  const divides = [];
  let rest = groups.toSorted((a, b) => a.length - b.length);
  const allBut = (/** @type {Box[][]} */ all, /** @type {Box[]} */ own) => all.filter((each) => each !== own);
  while (rest.length > 1) {
    const straight = rest.map((own) => divideWithRoom(own, allBut(rest, own).flat()));
    const k = straight.findIndex(Boolean);
    const divide = straight[k];
    if (!divide) break;
    lines.push(...lineOf(divide, room, divides));
    divides.push(divide);
    rest = allBut(rest, rest[k]);
  }
  // One group stays outside all fences: one that no single fence encloses, or else the largest.
  const fences = rest.length < 2 ? [] : rest.map((own) => plotsOf(own, allBut(groups, own).flat(), picture));
  const outside = fences.findLast(({ isWhole }) => !isWhole) ?? fences.at(-1);
  const built = fences.filter((fence) => fence !== outside);
  for (const fence of built) lines.push(...outlineOf(fence, picture));
  return { lines, isWhole: built.every(({ isWhole }) => isWhole) };
}

/**
 * The straight line that leaves the most room between two groups. It is upright or level if that is nearly as good. Its
 * `gap` is negative if no line separates the groups.
 * @param {Box[]} own
 * @param {Box[]} others
 * @returns {Divide}
 */
export function divideOf(own, others) {
  /** How far boxes reach in a direction. @param {Box[]} boxes @param {number} dx @param {number} dy */
  const reach = (boxes, dx, dy) => {
    let most = -Infinity;
    for (const { x, y, width, height } of boxes)
      most = Math.max(most, dx * (dx > 0 ? x + width : x) + dy * (dy > 0 ? y + height : y));
    return most;
  };
  const worth = (/** @type {Divide} */ { normal, gap }) =>
    gap > 0 && normal.x * normal.y === 0 ? gap * 1.4 : gap;
  return NORMALS.map((normal) => {
    const [near, far] = [reach(own, normal.x, normal.y), -reach(others, -normal.x, -normal.y)];
    return { normal, offset: (near + far) / 2, gap: far - near };
  }).reduce((best, next) => (worth(next) > worth(best) ? next : best));
}

/** Returns null if a straight wall would graze cards that a fence keeps clear of. @param {Box[]} own @param {Box[]} others */
function divideWithRoom(own, others) {
  const divide = divideOf(own, others);
  if (divide.gap > 0 && own.length > FENCED_MAX) return divide;
  const nearest = Math.min(...own.map((box) => Math.min(...others.map((other) => gapBetween(box, other)))));
  return divide.gap > 0 && divide.gap >= Math.min(ROOM, nearest * 0.6) ? divide : null;
}

/** The part of a line that lies in a room, and beyond the earlier lines. @param {Divide} divide @param {Box} room @param {Divide[]} earlier @returns {Segment[]} */
function lineOf({ normal, offset }, room, earlier) {
  const far = 2 * (room.x + room.y + room.width + room.height);
  const [a, b] = [-far, far].map((along) => ({
    x: normal.x * offset - normal.y * along,
    y: normal.y * offset + normal.x * along,
  }));
  let [from, to] = stretchIn(room, a, b) ?? [0, 0];
  for (const other of earlier) {
    const [p, q] = [a, b].map(({ x, y }) => other.normal.x * x + other.normal.y * y - other.offset);
    if (p < 0 && q > 0) from = Math.max(from, p / (p - q));
    if (p > 0 && q < 0) to = Math.min(to, p / (p - q));
  }
  return from < to ? [[between(a, b, from), between(a, b, to)]] : [];
}

/** The ground that a fence encloses: all `plots`, without what is `foreign`. @param {Box[]} own @param {Box[]} others @param {Box} picture */
function plotsOf(own, others, picture) {
  let [across, down] = [PAD, PAD];
  for (const a of own)
    for (const b of others) {
      const dx = Math.max(a.x - b.x - b.width, b.x - a.x - a.width);
      const dy = Math.max(a.y - b.y - b.height, b.y - a.y - a.height);
      if (dx > dy) across = clamp(dx / 2, 0.5, across);
      else down = clamp(dy / 2, 0.5, down);
    }
  // A fence that is tight on one axis is about as tight on the other, where a row's cells may follow.
  const most = Math.max(PAD / 2.5, Math.min(across, down));
  [across, down] = [Math.min(across, most), Math.min(down, most)];
  const { pairs, isWhole } = neighboursAmong(own, others);
  const plots = [...own, ...pairs].map((box) => toEdges(grown(box, across, down), others, picture));
  return { plots, foreign: others.map((box) => grown(box, across, down)), isWhole };
}

/** Joins boxes to their nearest neighbours, never through another group's box. @param {Box[]} own @param {Box[]} others */
function neighboursAmong(own, others) {
  const links = own
    .flatMap((a, k) => own.slice(0, k).map((b, j) => ({ a, b, k, j, gap: gapBetween(a, b) })))
    .sort((p, q) => p.gap - q.gap);
  let tree = own.map((_, k) => k);
  let apart = own.length - 1;
  const pairs = [];
  for (const { a, b, k, j } of links) {
    const both = boundsOf([a, b]);
    const [kept, merged] = [tree[k], tree[j]];
    // Further pairs keep the links within the group inside the fence.
    if (kept === merged && !others.some((box) => overlap(box, both))) pairs.push(both);
    if (kept === merged || others.some((box) => stretchIn(box, centreOf(a), centreOf(b)))) continue;
    tree = tree.map((root) => (root === merged ? kept : root));
    apart--;
    pairs.push(both);
  }
  return { pairs, isWhole: apart === 0 };
}

/** Extends a box beyond each edge of the picture that it comes near, unless another is in the way. @param {Box} box @param {Box[]} others @param {Box} picture */
function toEdges(box, others, { width, height }) {
  const [right, bottom] = [box.x + box.width, box.y + box.height];
  const strips = [
    box.x < SIDE && { ...box, x: -1, width: box.x + 1 },
    box.y < EDGE && { ...box, y: -1, height: box.y + 1 },
    right > width - SIDE && { ...box, x: right, width: width + 1 - right },
    bottom > height - FOOT && { ...box, y: bottom, height: height + 1 - bottom },
  ].filter((strip) => strip !== false);
  return boundsOf([box, ...strips.filter((strip) => !others.some((other) => overlap(strip, other)))]);
}

/** The outline of some ground, as level and upright lines. @param {{ plots: Box[], foreign: Box[] }} ground @param {Box} picture @returns {Segment[]} */
function outlineOf({ plots, foreign }, picture) {
  const near = foreign.filter((box) => plots.some((plot) => overlap(grown(plot, -0.1), box)));
  const boxes = [...plots, ...near];
  /** @param {number[]} values @param {number} end */
  const cutsAt = (values, end) =>
    [...new Set([0, end, ...values].map((value) => Math.round(clamp(value, 0, end))))].sort((a, b) => a - b);
  const xs = cutsAt(
    boxes.flatMap(({ x, width }) => [x, x + width]),
    picture.width,
  );
  const ys = cutsAt(
    boxes.flatMap(({ y, height }) => [y, y + height]),
    picture.height,
  );
  const inside = xs.slice(1).map((x, column) =>
    ys.slice(1).map((y, row) => {
      const point = { x: (x + xs[column]) / 2, y: (y + ys[row]) / 2 };
      return plots.some((box) => contains(box, point)) && !near.some((box) => contains(box, point));
    }),
  );
  const upright = bordersOf(xs, ys, (column, row) => inside[column][row]);
  const level = bordersOf(ys, xs, (row, column) => inside[column][row]);
  return [
    ...upright,
    ...level.map((line) => /** @type {Segment} */ (line.map(({ x, y }) => ({ x: y, y: x })))),
  ];
}

/** The upright lines of a grid that have ground on exactly one side. @param {number[]} xs @param {number[]} ys @param {(column: number, row: number) => boolean} isInside */
function bordersOf(xs, ys, isInside) {
  /** @type {Segment[]} */
  const lines = [];
  for (let column = 1; column < xs.length - 1; column++)
    for (let row = 0; row < ys.length - 1; row++) {
      if (isInside(column - 1, row) === isInside(column, row)) continue;
      const [start, end] = [ys[row], ys[row + 1]].map((y) => ({ x: xs[column], y }));
      const last = lines.at(-1);
      if (last?.[1].x === start.x && last[1].y === start.y) last[1] = end;
      else lines.push([start, end]);
    }
  return lines;
}
