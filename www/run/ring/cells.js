// Draws the cells of a row or of a client, each with as many of its words as fit.

import { ROW, formHeight } from "../controls/layout.js";
import { boxAround, centreOf, clamp, columnsOf, grown, rowsOf } from "../picture/geometry.js";
import { fitText, textWidth } from "../picture/measure.js";

/** @import { Cell } from "./types" */

/** The least heights of a cell with one line, and with two. */
const [ONE_LINE, TWO_LINES] = [17, 30];
/** Cells that share a column are at least this wide, unless their words are shorter. */
const WIDTH_MIN = 52;
const GAP = 3;

/**
 * Draws cells in a grid. One place stands for those that do not fit.
 * @param {Drawing} drawing
 * @param {Box} box
 * @param {Cell[]} cells
 * @param {number} [total] also counts cells that the caller has left out
 */
export function drawCells(drawing, box, cells, total = cells.length) {
  if (cells.length <= 1) return drawCell(drawing, box, cells[0] ?? {});
  const widest = Math.max(...cells.map(({ text }) => textWidth([text].flat().at(-1) ?? "", 13, true))) + 8;
  const across = (/** @type {number} */ width) => Math.max(1, Math.floor((box.width + GAP) / (width + GAP)));
  const lines = clamp(
    Math.ceil(cells.length / across(widest)),
    1,
    Math.floor((box.height + GAP) / (ONE_LINE + GAP)),
  );
  const count = Math.min(Math.ceil(cells.length / lines), across(Math.min(widest, WIDTH_MIN)));
  const places = rowsOf(box, lines, GAP).flatMap((line) => columnsOf(line, count, GAP));
  // A single place would say only "2 more". It is better spent on the one cell that is not struck out.
  const current = cells.filter(({ look }) => look !== "struck");
  if (places.length === 1 && current.length === 1 && total === cells.length)
    return drawCell(drawing, box, { ...current[0], part: cells.flatMap((cell) => cell.part ?? []) });
  const shown = [...cells];
  if (total > places.length) {
    const at = places.length - (total === cells.length && places.length > 2 ? 2 : 1);
    const more = total - places.length + 1;
    const part = shown.slice(at, at + more).flatMap((cell) => cell.part ?? []);
    shown.splice(at, more, { text: [`${more} more`, `+${more}`], colour: "soft", part });
  }
  shown.forEach((cell, k) => drawCell(drawing, places[k], cell));
}

/**
 * @param {Drawing} drawing
 * @param {Box} box
 * @param {Cell} cell
 */
export function drawCell(
  drawing,
  box,
  { text, sub = [], look, colour = look ? "soft" : "ink", share, isWrong, part = [], forms },
) {
  for (const name of [part].flat()) drawing.part(name, box);
  if (forms) return drawForm(drawing, box, forms);
  if (text === undefined) return drawing.rect(box, { fill: "grid", opacity: 0.6, radius: 5 });
  const [texts, subs] = [[text].flat(), [sub].flat().filter(Boolean)];
  const room = box.width - 2;
  const below = box.height >= TWO_LINES ? fitting([...subs, ""], room, false) : "";
  const joined = below ? [] : texts.flatMap((main) => subs.map((rest) => `${main} · ${rest}`));
  const words = fitting([...joined, ...texts], room, true);
  const largest = Math.min(18, box.height * (below ? 0.36 : 0.55));
  const size = Math.floor(clamp(((room - 8) * 13) / textWidth(words, 13, true), 13, largest));
  if (look) drawing.cell(box, "", { look, colour, content: texts[0] });
  const { x, y } = centreOf(box);
  const style = { align: /** @type {const} */ ("middle"), colour: look === "solid" ? "on" : colour };
  drawing.text(
    words,
    { x, y: below ? y - 7.5 : y },
    { ...style, size, bold: colour !== "soft" || Boolean(look) },
  );
  drawing.text(below, { x, y: y + size / 2 }, { ...style, size: 13 });
  if (share) drawing.rect({ ...box, width: box.width * share }, { fill: colour, opacity: 0.15 });
  if (isWrong) drawing.rect(grown(box, 1.5), { stroke: "bad", width: 3 });
}

/**
 * Prefers a wording that leaves a margin.
 * @param {string[]} texts
 * @param {number} room
 * @param {boolean} bold
 */
const fitting = (texts, room, bold) =>
  texts.find((text) => text && textWidth(text, 13, bold) <= room - 6) ?? fitText(texts, room, 13, bold);

/**
 * @param {Drawing} drawing
 * @param {Box} box
 * @param {import("../controls/types").Form[]} forms
 */
function drawForm(drawing, box, forms) {
  const form = forms.find(
    (each) => !each.fields || (box.height >= ROW && formHeight(drawing, each, box.width) === ROW),
  );
  if (form)
    drawing.control(boxAround(centreOf(box), { width: box.width, height: Math.min(ROW, box.height) }), form);
}
