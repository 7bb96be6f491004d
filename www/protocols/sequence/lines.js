// Draws the text of a replica in lines, coloured by author, with its tombstones struck out.

import { centreOf } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { stretchStart } from "./document.js";
import { authorColour } from "./replicas.js";
import { drawTagged, taggedStep } from "./tagged.js";

/** @typedef {import("./document.js").Letter} Letter */
/** Adjacent letters with one look. `x` and `width` are in units of the font size. @typedef {Omit<Letter, "id"> & { x: number, width: number, line: number }} Piece */

const FONT_SIZES = [64, 44, 36, 30, 25, 21, 18, 15];
const LINE = 1.35;
/** The width of an average letter, in units of the font size. */
const AVERAGE = 0.5;
/** The author of a letter that any node may have typed. */
export const UNKNOWN_AUTHOR = -2;
const DOTS = { id: null, text: "…", node: -1, deleted: false };

/**
 * Draws each node's text into the body of its card, all in one size. Returns the pieces that have an author.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {Map<number, Box>} bodies
 * @param {(id: number) => Letter[]} lettersAt
 * @param {(letters: Letter[]) => number} focusIn returns the index that must be in sight
 */
export function drawTexts(drawing, moment, bodies, lettersAt, focusIn) {
  const size = fontSize(lettersAt, bodies);
  const tags = moment.mark.focus?.tags;
  const step = tags ? taggedStep(bodies, lettersAt) : 0;
  const cards = drawing.taken.length;
  const shown = [...bodies].flatMap(([id, body]) => {
    const pieces = body.height < size ? [] : fitted(focusIn, lettersAt(id), body, size);
    const isDown = moment.nodes[id].status === "crashed";
    drawing.faded(isDown ? 0.55 : 1, () =>
      step
        ? drawTagged(drawing, id, lettersAt(id), body, { step, tags })
        : drawPieces(drawing, pieces, body, size),
    );
    if (pieces.length === 0 && body.height >= size)
      drawing.text("Empty", centreOf(body), { colour: "soft", align: "middle", room: body.width });
    return pieces.filter(({ node }) => node >= 0);
  });
  // The words lie inside the cards, so the search for free places can skip them.
  drawing.taken.length = cards;
  return shown;
}

/** Draws the letters around an index in one small line. @param {Drawing} drawing @param {Letter[]} letters @param {number} index @param {Box} line */
export function drawExcerpt(drawing, letters, index, line) {
  const size = FONT_SIZES[FONT_SIZES.length - 1];
  drawPieces(
    drawing,
    fitted(() => index, letters, line, size),
    line,
    size,
  );
}

/** The largest size at which all texts fit. @param {(id: number) => Letter[]} lettersAt @param {Map<number, Box>} bodies */
function fontSize(lettersAt, bodies) {
  const fits = (/** @type {number} */ size) =>
    [...bodies].every(([id, body]) => {
      const letters = lettersAt(id);
      return (
        body.height >= size * LINE &&
        letters.length <= 1.3 * capacity(body, size) &&
        wrapped(letters, body, size)
      );
    });
  const isRoomy = [...bodies.values()].every(({ width }) => width > 280);
  return FONT_SIZES.slice(0, isRoomy ? -1 : undefined).find(fits) ?? (isRoomy ? 18 : 15);
}

/** @param {Box} body @param {number} size */
const linesIn = (body, size) => Math.max(1, Math.floor(body.height / (size * LINE)));
/** About how many letters fit. @param {Box} body @param {number} size */
const capacity = (body, size) => Math.floor((linesIn(body, size) * body.width) / (size * AVERAGE));

/** Lays out the whole text, or else the stretch around the latest edit. @param {(letters: Letter[]) => number} focusIn @param {Letter[]} letters @param {Box} body @param {number} size */
function fitted(focusIn, letters, body, size) {
  const most = Math.ceil(1.3 * capacity(body, size));
  const whole = letters.length <= most && wrapped(letters, body, size);
  if (whole) return whole;
  const index = focusIn(letters);
  for (let count = capacity(body, size); count > 0; count = Math.floor(count * 0.88)) {
    const from = stretchStart(letters.length, index, count);
    const stretch = letters.slice(from, from + count);
    if (from > 0) stretch.unshift(DOTS);
    if (from + count < letters.length) stretch.push(DOTS);
    const pieces = wrapped(stretch, body, size);
    if (pieces) return pieces;
  }
  return [];
}

/** Breaks letters into lines, at spaces if possible. Returns null if they do not fit. @param {Letter[]} letters @param {Box} body @param {number} size */
function wrapped(letters, body, size) {
  const room = body.width / size;
  const shown = letters.map(({ text }) => (text === "\n" ? "⏎" : /\s/.test(text) ? " " : text));
  const widths = shown.map((text) => textWidth(text, 1, true));
  /** @type {Piece[]} */
  const pieces = [];
  let [x, line] = [0, 0];
  letters.forEach((letter, k) => {
    const startsWord = shown[k - 1] === " " && shown[k] !== " ";
    let needed = widths[k];
    for (let end = k + 1; startsWord && end < shown.length && shown[end - 1] !== " "; end++)
      needed += widths[end];
    if (x > 0 && x + (needed <= room ? needed : widths[k]) > room) [x, line] = [0, line + 1];
    const last = pieces.at(-1);
    // SVG drops spaces at the start of a text, so each word is a piece of its own.
    if (last?.line === line && last.node === letter.node && last.deleted === letter.deleted && !startsWord) {
      last.text += shown[k];
      last.width += widths[k];
    } else
      pieces.push({ text: shown[k], node: letter.node, deleted: letter.deleted, x, width: widths[k], line });
    x += widths[k];
  });
  return line < linesIn(body, size) ? pieces : null;
}

/** @param {Drawing} drawing @param {Piece[]} pieces @param {Box} body @param {number} size */
function drawPieces(drawing, pieces, body, size) {
  const lines = (pieces.at(-1)?.line ?? 0) + 1;
  const top = body.y + (body.height - lines * size * LINE) / 2;
  for (const piece of pieces) {
    const { text, node, deleted, line } = piece;
    const [x, width] = [body.x + piece.x * size, piece.width * size];
    const y = top + (line + 0.5) * size * LINE;
    const colour =
      deleted || node === DOTS.node ? "faint" : node === UNKNOWN_AUTHOR ? "ink" : authorColour(node);
    const tint = { x, y: y - size * 0.6, width, height: size * 1.2 };
    if (!deleted && node >= 0) drawing.rect(tint, { fill: colour, opacity: 0.1, radius: 0 });
    drawing.text(text.trim(), { x, y }, { size, bold: true, colour });
    const through = y + size * 0.08;
    if (deleted)
      drawing.line({ x, y: through }, { x: x + width, y: through }, { stroke: "bad", width: size / 14 });
  }
}
