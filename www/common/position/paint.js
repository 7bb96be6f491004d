// Paints a position: the system's picture, and on it what a mark points at. It needs no browser.

import { Check, X } from "lucide";
import { escaped } from "../../lib/svg-pen.js";
import { Drawing } from "../../run/picture/drawing.js";
import { boundsOf, centreOf, grown } from "../../run/picture/geometry.js";
import { markupOf } from "../../run/picture/slide.js";

/** @import { BoardMark, BoardPicture, PositionScene } from "./types" */

/** Each step of the search for a scale that fits. */
const SHRINK = 0.96;
/** Cells above each other share an outline if at most this gap is between them. */
const JOINED_GAP = 21;

/** @param {PositionScene} scene @param {Size} size at least `neededSize` @returns {BoardPicture} */
export function paintPosition(scene, size) {
  const picture = { drawing: new Drawing(size), fields: [], spots: [] };
  scene.look.draw(picture, scene);
  drawMark(picture.drawing, scene.mark ?? {});
  return picture;
}

/** The smallest size that holds a picture. A picture that needs more than `width` may need still more once it has that. @param {PositionScene} scene @param {number} width @returns {Size} */
export function neededSize(scene, width) {
  const size = scene.look.sizeFor(scene, width);
  return size.width <= width ? { ...size, width } : neededSize(scene, Math.ceil(size.width));
}

/**
 * Returns the largest scale at which the picture fits into a room, and the size at which to lay it out. At `min` the
 * picture may be larger than the room.
 * @param {PositionScene} scene
 * @param {Size} room
 * @param {{ min?: number, max?: number }} [scales]
 * @returns {{ scale: number, size: Size }}
 */
export function fitInto(scene, room, { min = 0.1, max = 1 } = {}) {
  for (let scale = Math.max(min, max); ; scale = Math.max(min, scale * SHRINK)) {
    const [width, height] = [room.width / scale, room.height / scale];
    const needed = neededSize(scene, width);
    if (scale === min || (needed.width <= width && needed.height <= height))
      return {
        scale,
        size: { width: Math.max(width, needed.width), height: Math.max(height, needed.height) },
      };
  }
}

/** Paints a position for a room that cannot scroll. The drawing may be larger, in the same proportions. @param {PositionScene} scene @param {Size} room */
export const paintStill = (scene, room) => paintPosition(scene, fitInto(scene, room).size);

/** Describes the rows of a picture for a screen reader. @param {BoardPicture} picture */
export function spokenOf({ spots }) {
  const rows = spots.filter(({ kind }) => kind === "node");
  const cellsIn = (/** @type {number} */ row) =>
    spots.filter(({ kind, line }) => kind === "cell" && line === row).map(({ label }) => `${label}.`);
  return rows.flatMap(({ label, line }) => [`${label}.`, ...cellsIn(line)]).join(" ");
}

/** Returns a position as an SVG element in the page's colours. @param {PositionScene} scene @param {Size} room */
export function positionSvg(scene, room) {
  const picture = paintStill(scene, room);
  const { width, height } = picture.drawing;
  const label = escaped(spokenOf(picture));
  return `<svg class="position-still" viewBox="0 0 ${width} ${height}" role="img" aria-label="${label}">${markupOf(picture.drawing)}</svg>`;
}

/** @param {Drawing} drawing @param {BoardMark} mark */
function drawMark(drawing, { outline = [], good = [], wrong = [], band = [], against = [] }) {
  const boxesOf = (/** @type {string[]} */ parts) => parts.flatMap((part) => drawing.parts.get(part) ?? []);
  for (const box of joined(boxesOf(band.map((node) => `node ${node}`))))
    drawing.on("bands", () => drawing.rect(box, { fill: "accent", opacity: 0.12, radius: 12 }));
  const plain = outline.filter((part) => !wrong.includes(part) && !good.includes(part));
  for (const [stroke, parts] of Object.entries({ ink: plain, good, bad: wrong })) {
    const [rows, cells] = [true, false].map((isRow) =>
      boxesOf(parts.filter((part) => part.startsWith("node ") === isRow)),
    );
    const around = joined(cells).map((box) => grown(box, Math.min(6, box.width / 12)));
    for (const box of [...rows.map((row) => grown(row, 0, -1)), ...around])
      drawing.on("notes", () =>
        drawing.rect(box, { stroke, width: 2.5, radius: Math.min(12, box.width / 4) }),
      );
  }
  // Colour alone says nothing, so each has a sign too.
  const rowsOf = (/** @type {number[]} */ nodes) => boxesOf(nodes.map((node) => `node ${node}`));
  for (const box of rowsOf(band)) drawSign(drawing, Check, { x: box.x + 1, y: centreOf(box).y }, "accent");
  for (const box of rowsOf(against)) drawSign(drawing, X, { x: box.x + 1, y: centreOf(box).y }, "bad");
  for (const { x, y, width } of boxesOf(good)) drawSign(drawing, Check, { x: x + width, y: y + 2 }, "good");
  for (const { x, y, width } of boxesOf(wrong)) drawSign(drawing, X, { x: x + width, y: y + 2 }, "bad");
}

/** @param {Drawing} drawing @param {import("../../lib/icons.js").Icon} icon @param {Point} at @param {Colour} colour */
function drawSign(drawing, icon, at, colour) {
  drawing.on("notes", () => {
    drawing.circle(at, 7.5, { fill: colour });
    drawing.icon(icon, at, 11, "on");
  });
}

/** Joins boxes that stand directly above each other. @param {Box[]} boxes */
function joined(boxes) {
  /** @type {Box[]} */
  const all = [];
  for (const box of boxes.toSorted((a, b) => a.x - b.x || a.y - b.y)) {
    const last = all.at(-1);
    const touches =
      last?.x === box.x && Math.abs(last.width - box.width) < 1 && box.y - last.y - last.height <= JOINED_GAP;
    if (touches) all[all.length - 1] = boundsOf([last, box]);
    else all.push(box);
  }
  return all;
}
