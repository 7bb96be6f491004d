// A short text as a row of cells, with the index or the ID of each letter below it. A step asks for this with
// `"focus": { "tags": "index" }` or `"id"`. In free play, a large card has such a strip below its field.

import { textWidth } from "../../run/picture/measure.js";
import { stretchStart } from "./document.js";
import { authorColour } from "./replicas.js";

/** @typedef {import("./document.js").Letter} Letter */

const STEP = { min: 28, max: 60 };
const TAG = 24;

/** The height of a strip. */
export const STRIP = 40;
/** The height of its letters, and the width of the dots at its ends. */
const [LETTER, DOTS] = [23, 14];

/** The width for each letter, the same on all cards. Returns 0 if a text is too long. @param {Map<number, Box>} bodies @param {(id: number) => Letter[]} lettersAt */
export function taggedStep(bodies, lettersAt) {
  const limits = [...bodies].flatMap(([id, body]) => [body.width / lettersAt(id).length, body.height - TAG]);
  const step = Math.min(STEP.max, ...limits);
  return step >= STEP.min ? step : 0;
}

/**
 * Draws the letters around an index in one low row, each above its ID. Dots stand for the others.
 * @param {Drawing} drawing
 * @param {Letter[]} letters
 * @param {number} index
 * @param {Box} box
 */
export function drawStrip(drawing, letters, index, box) {
  const longest = letters.reduce((most, { id }) => (id && id.length > most.length ? id : most), "0:0");
  const step = textWidth(longest.replaceAll(/\d/g, "0"), 13) + 3;
  const count = Math.floor((box.width - 2 * DOTS) / step);
  const from = stretchStart(letters.length, index, count);
  const left = box.x + (from > 0 ? DOTS : 0);
  const style = { size: 13, colour: "soft", align: /** @type {const} */ ("middle") };
  const y = box.y + LETTER / 2;
  if (from > 0) drawing.text("…", { x: left - DOTS / 2, y }, style);
  letters.slice(from, from + count).forEach(({ id, text, node, deleted }, k) => {
    const cell = { x: left + k * step + 1, y: box.y, width: step - 2, height: LETTER };
    const colour = deleted ? "soft" : authorColour(node);
    drawing.cell(cell, text.replace("\n", "⏎"), { colour, look: deleted ? "struck" : "open", size: 15 });
    drawing.text(id ?? "", { x: left + (k + 0.5) * step, y: y + STRIP / 2 }, style);
  });
  if (from + count < letters.length) drawing.text("…", { x: left + count * step + DOTS / 2, y }, style);
}

/**
 * Draws a node's letters. Each is the part "letter K at N", where K also counts tombstones.
 * @param {Drawing} drawing
 * @param {number} node
 * @param {Letter[]} letters
 * @param {Box} body
 * @param {{ step: number, tags: string }} how
 */
export function drawTagged(drawing, node, letters, body, { step, tags }) {
  const left = body.x + (body.width - step * letters.length) / 2;
  const y = body.y + (body.height - step - TAG) / 2;
  let index = 0;
  letters.forEach(({ id, text, node: author, deleted }, k) => {
    const cell = { x: left + k * step + 2, y, width: step - 4, height: step };
    const colour = deleted || author < 0 ? "soft" : authorColour(author);
    drawing.cell(cell, text, { colour, look: deleted ? "struck" : "solid", size: step * 0.6 });
    const tag = tags === "id" ? (id ?? "") : deleted ? "" : String(index++);
    const below = { x: cell.x + cell.width / 2, y: y + step + TAG / 2 };
    drawing.text(tag, below, { size: step >= 50 ? 16 : 13, align: "middle", room: step });
    drawing.part(`letter ${k} at ${node}`, { ...cell, height: step + TAG });
  });
}
