// The line from a note to the part that it is about. It goes around texts and cells.

import { xy } from "./drawing.js";
import {
  centreOf,
  distance,
  grown,
  nearestIn,
  overlap,
  piecesOutside,
  pointsAlong,
  straight,
  stretchIn,
} from "./geometry.js";

/** @typedef {import("./geometry.js").Segment} Segment */

/** A larger box is a row or a panel, which a line may cross. */
const CELL_MAX = { width: 140, height: 90 };
/** How far beside its part a line with a corner may run, in pixels. */
const DETOURS = [6, 12, 20, 32, 48, 72, 100];

/**
 * Draws the line, and returns its pieces.
 * @param {Drawing} drawing
 * @param {Box} note
 * @param {Box} part
 * @param {Colour} colour
 */
export function drawPointer(drawing, note, part, colour) {
  const cells = drawing.taken.filter(
    ({ width, height }) =>
      Math.min(width, height) > 4 && width <= CELL_MAX.width && height <= CELL_MAX.height,
  );
  const texts = drawing.texts.map(({ box }) => grown(box, 2));
  const obstacles = [...texts, ...cells.filter((box) => !overlap(box, part))];
  const ways = waysBetween(part, grown(note, 3));
  const isClear = (/** @type {Point[]} */ way) =>
    linesOf(way).every(([a, b]) => !obstacles.some((box) => stretchIn(box, a, b)));
  const isInside = (/** @type {Point} */ { x, y }) =>
    x > 0 && y > 0 && x < drawing.width && y < drawing.height;
  // Without a clear way, the straight line passes behind what is in its way.
  const way = ways.find((each) => each.every(isInside) && isClear(each)) ?? ways[0];
  const pieces = linesOf(way).flatMap((line) => piecesOutside(obstacles, line));
  // On this layer, the labels of messages cover the line.
  drawing.on("live", () => {
    drawing.path(pieces.map(([a, b]) => `M${xy(a)}L${xy(b)}`).join(""), { stroke: colour, width: 1.2 });
  });
  drawing.on("notes", () => drawing.circle(way[0], 2.5, { fill: colour }));
  for (const [a, b] of pieces) drawing.linePoints.push(...pointsAlong(straight(a, b)));
  return pieces;
}

/** @param {Point[]} way @returns {Segment[]} */
const linesOf = (way) => way.slice(1).map((point, k) => [way[k], point]);

/** The straight way, and then those with corners, shortest first. @param {Box} part @param {Box} note @returns {Point[][]} */
function waysBetween(part, note) {
  const start = nearestIn(part, centreOf(note));
  const { x, y } = centreOf(part);
  const bent = DETOURS.flatMap((far) => [
    ...[part.x - far, part.x + part.width + far].map((beside) => [
      { x: beside, y },
      { x: beside, y: nearestIn(note, { x, y }).y },
    ]),
    ...[part.y - far, part.y + part.height + far].map((beside) => [
      { x, y: beside },
      { x: nearestIn(note, { x, y }).x, y: beside },
    ]),
  ]).map(([first, second]) => [nearestIn(part, first), first, second, nearestIn(note, second)]);
  const lengthOf = (/** @type {Point[]} */ way) =>
    linesOf(way).reduce((sum, [a, b]) => sum + distance(a, b), 0);
  return [[start, nearestIn(note, start)], ...bent.sort((a, b) => lengthOf(a) - lengthOf(b))];
}
