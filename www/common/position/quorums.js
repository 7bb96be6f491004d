// A table of quorums. Each is a column with a dot for each member, and its outcome below.

import { centreOf, clamp } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { HEAD, MARGIN } from "./rows.js";
import { nameOf } from "./sheet.js";

/** @import { BoardPicture, Sheet } from "./types" */
/**
 * @typedef {object} Column
 * @property {string} part
 * @property {number[]} nodes
 * @property {number[]} [deciding] the members whose state decides the outcome; by default all
 * @property {string[]} outcome from the longest text to the shortest
 * @property {Colour} colour
 * @property {boolean} [isOpen] whether the outcome is drawn hollow
 * @property {string} label for a screen reader
 */
/** How many columns a table has, and how wide each must be. @typedef {{ count: number, width: number }} Shape */

/** The height of the outcomes. */
export const OUTCOME = 36;
/** A table below the picture has its own low rows, and names them. */
const [LOW_ROW, NAMES] = [16, 56];
const COLUMN_MAX = 56;

/** The width that a column needs for these outcomes. @param {string[]} outcomes */
export const columnWidth = (outcomes) =>
  clamp(Math.max(0, ...outcomes.map((text) => textWidth(text, 13, true))) + 12, 28, 120);

/** @param {Shape} shape @param {number} width of the picture */
const columnsPerBlock = (shape, width) => Math.max(1, Math.floor((width - 2 * MARGIN - NAMES) / shape.width));

/** @param {Sheet} sheet */
const blockHeight = ({ rows }) => rows.length * LOW_ROW + OUTCOME + 6;

/** The height of a table below the picture. @param {Sheet} sheet @param {Shape} shape @param {number} width */
export const heightBelow = (sheet, shape, width) =>
  HEAD + Math.ceil(shape.count / columnsPerBlock(shape, width)) * blockHeight(sheet);

/**
 * Draws the table beside the nodes' rows, which it continues.
 * @param {BoardPicture} picture
 * @param {Column[]} columns
 * @param {Box} box as high as the rows
 * @param {Sheet} sheet
 * @param {string[]} title
 */
export function drawBeside(picture, columns, box, sheet, title) {
  const widest = Math.max(COLUMN_MAX, columnWidth(columns.map(({ outcome }) => outcome[0])) + 12);
  const width = Math.min(widest, box.width / columns.length);
  picture.drawing.text(title, { x: box.x + 4, y: box.y - HEAD / 2 }, { colour: "soft", room: box.width - 4 });
  columns.forEach((column, k) => drawColumn(picture, column, { ...box, x: box.x + k * width, width }, sheet));
}

/**
 * Draws the table below the nodes' rows, in as many blocks as it needs.
 * @param {BoardPicture} picture
 * @param {Column[]} columns
 * @param {number} top
 * @param {Sheet} sheet
 * @param {string[]} title
 * @param {Shape} shape
 */
export function drawBelow(picture, columns, top, sheet, title, shape) {
  const { drawing } = picture;
  const blocks = Math.ceil(columns.length / columnsPerBlock(shape, drawing.width));
  const across = Math.ceil(columns.length / blocks);
  const room = drawing.width - 2 * MARGIN;
  const width = Math.min(Math.max(COLUMN_MAX, shape.width), (room - NAMES) / across);
  drawing.text(title, { x: MARGIN + 6, y: top + HEAD / 2 }, { colour: "soft", room: room - 6 });
  columns.forEach((column, k) => {
    const y = top + HEAD + Math.floor(k / across) * blockHeight(sheet);
    for (const node of k % across === 0 ? sheet.rows.keys() : []) {
      const at = { x: MARGIN + 6, y: y + (node + 0.5) * LOW_ROW };
      drawing.text(nameOf(sheet, node), at, { size: 13, colour: "soft", room: NAMES - 8 });
    }
    const x = MARGIN + NAMES + (k % across) * width;
    drawColumn(picture, column, { x, y, width, height: sheet.rows.length * LOW_ROW }, sheet);
  });
}

/** @param {BoardPicture} picture @param {Column} column @param {Box} box @param {Sheet} sheet */
function drawColumn({ drawing, spots }, column, box, { rows }) {
  const { part, nodes, deciding = nodes, outcome, colour, isOpen, label } = column;
  const pitch = box.height / rows.length;
  const dot = (/** @type {number} */ node) => ({ x: centreOf(box).x, y: box.y + (node + 0.5) * pitch });
  const radius = clamp(Math.min(pitch, box.width) * 0.2, 4, 8);
  const cell = { x: box.x + 3, y: box.y + box.height + 4, width: box.width - 6, height: OUTCOME - 8 };
  for (const node of rows.keys()) drawing.circle(dot(node), 1.5, { fill: "mark" });
  drawing.line(dot(Math.min(...nodes)), { x: dot(0).x, y: cell.y }, { stroke: colour, width: 2 });
  for (const node of nodes)
    drawing.circle(dot(node), radius, {
      fill: deciding.includes(node) ? colour : "panel",
      stroke: colour,
      width: 2,
    });
  drawing.cell(cell, outcome, { colour, look: isOpen ? "open" : "solid", size: 13 });
  const whole = drawing.part(part, {
    x: box.x + 2,
    y: box.y,
    width: box.width - 4,
    height: box.height + OUTCOME - 3,
  });
  spots.push({
    kind: "answer",
    part,
    box: { ...whole, x: box.x, width: box.width },
    label,
    line: rows.length,
  });
}
