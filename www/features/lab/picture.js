// The picture of a replica in the lab: the tree of its letters, or their identifiers.

import { drawDrop, drawLetters, treeLayer } from "../../common/letters/picture.js";
import { toneOf } from "../../lib/color.js";
import { html, nothing, svg } from "../../lib/dom.js";

/** @typedef {import("../../types.js").LabRow} LabRow */
/** @typedef {import("../../common/letters/picture.js").Layer} Layer */

/** The maximum number of elements to draw or list. */
export const ROWS_MAX = 200;
/** The picture fills this box, and scrolls if its letters need more room. */
const WIDTH_MAX = 760;
const HEIGHT = 300;
/** The margins beside the picture on a phone. */
const MARGINS = 68;
const STEP_MIN = 26;
const STEP_MAX = 62;
/** The sizes of a box with one digit of an identifier. */
const DIGIT = { width: 54, heightMin: 26, heightMax: 52 };

/** Whether the algorithm keeps its letters in a tree. The others give each letter an identifier. @param {LabRow[]} rows */
export const isTree = (rows) => rows.some((row) => row.origin);

/** @param {LabRow[]} rows */
export function drawPicture(rows) {
  if (rows.length === 0) return html`<p class="soft">Type at a replica, and its letters appear here.</p>`;
  if (rows.length > ROWS_MAX) return html`<p class="soft">The picture shows at most ${ROWS_MAX} letters.</p>`;
  const letters = rows.map((row) => ({ ...row, tone: toneOf(row.site), parent: row.origin?.parent ?? null }));
  if (!isTree(rows)) return drawLetters(letters, identifierLayer(rows), "The identifiers of the letters");
  const layer = treeLayer(letters, { step: stepOf(rows.length, STEP_MIN), height: HEIGHT });
  return drawLetters(letters, layer, "The tree of the letters");
}

/** @param {number} value @param {number} min @param {number} max */
const clamp = (value, min, max) => Math.max(min, Math.min(value, max));
/** The distance between letters. @param {number} count @param {number} min */
const stepOf = (count, min) => clamp(Math.min(WIDTH_MAX, innerWidth - MARGINS) / count, min, STEP_MAX);

/** Draws each identifier, such as `12.A·7.B #3`, as a column of digits. Neighbours share a box for a common prefix. @param {LabRow[]} rows @returns {Layer} */
function identifierLayer(rows) {
  const paths = rows.map(({ id }) => id.split(" ")[0].split("·"));
  const levels = Math.max(...paths.map((path) => path.length));
  const step = stepOf(rows.length, DIGIT.width);
  const stepY = clamp(HEIGHT / levels, DIGIT.heightMin, DIGIT.heightMax);
  const x = (/** @type {number} */ k) => step * (k + 0.5);
  const bottom = stepY * levels;
  const prefix = (/** @type {number} */ k, /** @type {number} */ level) =>
    paths[k]?.slice(0, level + 1).join();
  const box = (/** @type {number} */ k, /** @type {number} */ level) => {
    if (prefix(k - 1, level) === prefix(k, level)) return nothing;
    let end = k + 1;
    while (prefix(end, level) === prefix(k, level)) end++;
    const [digit, site] = paths[k][level].split(".");
    const tone = toneOf("ABC".indexOf(site) + 1);
    return svg`<g class="lab-node tone-${tone}">
      <rect x=${step * k + 3} y=${stepY * level + 2} width=${step * (end - k) - 6} height=${stepY - 6} rx="8" />
      <text x=${x(k)} y=${stepY * (level + 0.5) - 1} font-size="14">${digit}${site}</text>
    </g>`;
  };
  const drops = paths.map((path, k) => drawDrop(x(k), stepY * path.length, bottom));
  return { step, bottom, shapes: [drops, paths.map((path, k) => path.map((_, level) => box(k, level)))] };
}
