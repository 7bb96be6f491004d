// Draws how a replica orders its letters: the text at the bottom, and above each letter what determines its place.

import { html, nothing, svg } from "../../lib/dom.js";

/**
 * @typedef {object} Letter
 * @property {string} letter
 * @property {string} id
 * @property {number} tone
 * @property {boolean} visible false if it is deleted
 * @property {number | null} parent the index of the letter that it hangs from
 * @property {string[]} [label] the lines below its tile
 * @property {boolean} [isMarked] whether it stands out in the tree
 */
/**
 * What stands above the text. `step` is the distance between letters. `cursor` is the number of letters before the cursor.
 * @typedef {{ step: number, bottom: number, shapes: unknown, cursor?: number }} Layer
 */

/** The height of the row with the text, including the space above it. */
const TEXT_HEIGHT = 76;
/** The height of a label's line. Two lines fit, because the tiles of labelled letters stand higher. */
const LINE_HEIGHT = 12;

/** Returns a visible character for a letter. @param {string} letter */
export const signOf = (letter) => (letter === "\n" ? "¶" : letter);

/** An empty shape would look like no letter. @param {Letter} letter */
const markOf = ({ letter }) => (letter === " " ? "·" : signOf(letter));

/** @param {Letter} letter */
const classOf = ({ tone, visible, isMarked }) =>
  `tone-${tone}${visible ? "" : " gone"}${isMarked ? " marked" : ""}`;
/**
 * The height of the middle of a letter's tile.
 * @param {Letter} letter
 * @param {number} bottom
 */
const tileY = ({ label }, bottom) => bottom + TEXT_HEIGHT - (label ? 45 : 26);

/**
 * @param {Letter[]} letters
 * @param {Layer} layer
 * @param {string} name for screen readers
 */
export function drawLetters(letters, layer, name) {
  const [width, height] = [layer.step * letters.length, layer.bottom + TEXT_HEIGHT];
  const { cursor, step, bottom } = layer;
  const caret =
    cursor === undefined
      ? nothing
      : svg`<path class="lab-cursor" d="M${step * cursor} ${tileY(letters[0], bottom) - 16} v32" />`;
  return html`<svg
    class="lab-picture"
    role="img"
    aria-label=${name}
    width=${width}
    height=${height}
    viewBox="0 0 ${width} ${height}"
  >
    ${layer.shapes} ${letters.map((letter, k) => drawTile(letter, k, layer))} ${caret}
  </svg>`;
}

/**
 * A letter in the row with the text.
 * @param {Letter} letter
 * @param {number} k
 * @param {Layer} layer
 */
function drawTile(letter, k, { step, bottom }) {
  const size = Math.min(step - 4, letter.label ? 24 : 46);
  const [x, y] = [step * (k + 0.5), tileY(letter, bottom)];
  return svg`<g class="lab-tile ${classOf(letter)}">
    <title>${letter.id}</title>
    <rect x=${x - size / 2} y=${y - size / 2} width=${size} height=${size} rx="8" />
    <text x=${x} y=${y} font-size=${size * 0.6}>${markOf(letter)}</text>
    ${letter.label?.map((line, row) => svg`<text class="lab-label" x=${x} y=${y + LINE_HEIGHT * (row + 2)}>${line}</text>`)}
  </g>`;
}

/**
 * The dotted line from a shape down to its letter.
 * @param {number} x
 * @param {number} top
 * @param {number} bottom
 */
export const drawDrop = (x, top, bottom) =>
  svg`<line class="lab-drop" x1=${x} x2=${x} y1=${top} y2=${bottom + 40} />`;

/**
 * In a flat tree, a word that one person has typed stays on one level, so that the forks stand out in a low picture.
 * @param {Letter[]} letters
 * @param {{ step: number, height: number, isFlat?: boolean }} how
 * @returns {Layer}
 */
export function treeLayer(letters, { step, height, isFlat = false }) {
  const continues = (/** @type {number} */ k, /** @type {number} */ parent) =>
    Math.abs(k - parent) === 1 &&
    letters[k].tone === letters[parent].tone &&
    letters.filter((each) => each.parent === parent).length === 1;
  /** @type {(k: number, parent?: number | null) => number} */
  const depthOf = (k, parent = letters[k].parent) =>
    parent === null ? 0 : depthOf(parent) + (isFlat && continues(k, parent) ? 0 : 1);
  const depths = letters.map((_, k) => depthOf(k));
  const deepest = Math.max(...depths);
  const radius = Math.min(step / 2 - 2, 17);
  const stepY = Math.min((height - 2 * radius) / Math.max(deepest, 1), 1.3 * step);
  const x = (/** @type {number} */ k) => step * (k + 0.5);
  const y = (/** @type {number} */ k) => radius + 2 + stepY * depths[k];
  const bottom = 2 * radius + stepY * deepest;
  // A straight edge would cross the words on the child's level.
  const bend = (/** @type {number} */ k, /** @type {number} */ parent) =>
    `H${x(k) - Math.sign(k - parent) * radius} Q${x(k)} ${y(parent)}`;
  const edges = letters.map(({ parent, tone }, k) =>
    parent === null
      ? nothing
      : svg`<path class="lab-edge tone-${tone}" d="M${x(parent)} ${y(parent)} ${isFlat ? bend(k, parent) : "L"} ${x(k)} ${y(k)}" />`,
  );
  const nodes = letters.map(
    (letter, k) => svg`<g class="lab-node ${classOf(letter)}">
      <title>${letter.id}</title>
      <circle cx=${x(k)} cy=${y(k)} r=${radius} />
      <text x=${x(k)} y=${y(k)} font-size=${radius + 2}>${markOf(letter)}</text>
    </g>`,
  );
  const drops = letters.map((_, k) => drawDrop(x(k), y(k), bottom));
  return { step, bottom, shapes: [drops, edges, nodes] };
}
