// Draws what a step points at: outlines, notes and the legend.

import { xy } from "./drawing.js";
import { boxAround, contains, gapBetween, grown } from "./geometry.js";
import { textWidth, wordsOf, wrapText } from "./measure.js";
import { drawPointer } from "./pointers.js";
import { findPlace } from "./places.js";

const [HEAD_SIZE, REST_SIZE, LINE] = [15, 13, 19];
/** A note tries these line lengths, in pixels. */
const WIDTHS = [280, 170, 104];
/** A note that is further from its part gets a line to it. */
const LINE_FROM = 22;
/** How far an optional note may be from its part. */
const REACH = 40;

/** Outlines the marked parts, and adds the step's notes to the drawing's own. @param {Drawing} drawing @param {Moment} moment */
export function drawMarks(drawing, { mark, isStep }) {
  const { outline = [], wrong = [], notes = {} } = mark;
  const partOf = (/** @type {string} */ name) => {
    if (isStep && !drawing.parts.has(name))
      drawing.problems.push(`no part “${name}” (it has: ${[...drawing.parts.keys()].join(", ")})`);
    return drawing.parts.get(name);
  };
  for (const name of new Set([...outline, ...wrong])) {
    const box = partOf(name);
    if (box) drawOutline(drawing, box, wrong.includes(name) ? "bad" : "ink");
  }
  const own = drawing.notes.splice(0);
  for (const [name, text] of Object.entries(notes)) {
    const box = partOf(name);
    if (box) drawing.note(text, grown(box, 3), { colour: wrong.includes(name) ? "bad" : "ink" });
  }
  drawing.notes.push(...own);
}

/** @param {Drawing} drawing @param {Box} box @param {Colour} colour */
export function drawOutline(drawing, box, colour) {
  const isCard = box.width > 60 && box.height > 28;
  const style = { stroke: colour, width: 3, radius: box.isRound ? box.height : isCard ? 13 : 8 };
  drawing.on("notes", () => drawing.rect(grown(box, isCard && !box.isRound ? 3.5 : 2), style));
}

/**
 * Draws a small triangle that points up.
 * @param {Drawing} drawing
 * @param {Point} centre
 * @param {Colour} colour
 */
export const drawArrowhead = (drawing, centre, colour) =>
  drawing.path(`M${xy(centre)}m0 -6l6.5 11h-13Z`, { fill: colour, stroke: "paper" });

/** The names of the parts that a mark points at. A picture must keep them in sight. @param {Moment["mark"]} mark */
export const markedParts = ({ outline = [], wrong = [], notes = {} }) => [
  ...outline,
  ...wrong,
  ...Object.keys(notes),
];

/** Places and draws either the optional notes or the others. @param {Drawing} drawing @param {boolean} optional */
export function drawNotes(drawing, optional) {
  // A quiet note stays on one side of a site's frame.
  const edges = drawing.sites.flatMap(({ box }) => [
    ...[box.x, box.x + box.width].map((x) => ({ ...box, x, width: 1 })),
    ...[box.y, box.y + box.height].map((y) => ({ ...box, y, height: 1 })),
  ]);
  for (const { text, near, colour = "ink", isQuiet = false, onPlace } of drawing.notes.filter(
    (note) => Boolean(note.optional) === optional,
  )) {
    const placeOf = (/** @type {string} */ words) => {
      const blocks = WIDTHS.map((room) => blockOf(words, room, isQuiet));
      const space =
        isQuiet && edges.length > 0 ? { ...drawing, taken: [...drawing.taken, ...edges] } : drawing;
      return findPlace(space, blocks, near, optional ? REACH : Infinity);
    };
    // A note that must be shown can do without its second line.
    const place = placeOf(text) ?? (optional ? null : placeOf(text.split("\n")[0]));
    if (!place && !optional) drawing.problems.push(`no room for the note “${text}”`);
    if (!place) continue;
    const isOnLine = drawing.linePoints.some((point) => contains(place, point));
    // A quiet note does not hide the line of a message, unless it is about the user's own card.
    if (isOnLine && isQuiet && !drawing.hasCards) continue;
    if (isOnLine)
      drawing.on("notes", () => drawing.rect(grown(place, 2, 0), { fill: "paper", opacity: 0.85 }));
    const pointer = gapBetween(place, near) > LINE_FROM ? drawPointer(drawing, place, near, colour) : [];
    drawing.on("notes", () => drawNote(drawing, place, near, colour));
    const box = { x: place.x, y: place.y, width: place.width, height: place.height };
    drawing.labels.push({ text, box, pointer });
    onPlace?.(box);
  }
}

/** Breaks a note into lines. @param {string} text @param {number} room @param {boolean} isQuiet */
function blockOf(text, room, isQuiet) {
  const lines = text.split("\n").flatMap((part, k) => {
    const bold = k === 0 && !isQuiet;
    const size = bold ? HEAD_SIZE : REST_SIZE;
    const longest = Math.max(...wordsOf(part).map((word) => textWidth(word, size, bold)));
    return wrapText(part, Math.min(WIDTHS[0], Math.max(room, longest)), size, bold).map((words) => ({
      words,
      size,
      bold,
    }));
  });
  const width = Math.max(...lines.map(({ words, size, bold }) => textWidth(words, size, bold)));
  return { lines, width, height: lines.length * LINE };
}

/** @param {Drawing} drawing @param {ReturnType<typeof blockOf> & Box} place @param {Box} near @param {Colour} colour */
function drawNote(drawing, place, near, colour) {
  const isLeft = place.x + place.width <= near.x;
  place.lines.forEach(({ words, size, bold }, k) => {
    const at = { x: isLeft ? place.x + place.width : place.x, y: place.y + (k + 0.5) * LINE };
    drawing.text(words, at, {
      size,
      bold,
      colour: bold ? colour : "soft",
      align: isLeft ? "end" : "start",
      halo: true,
    });
  });
  drawing.take(place);
}

/**
 * An entry of the legend that explains only a look, such as "committed", has the tone of each term or ballot among such cells.
 * @param {Drawing} drawing
 * @param {Drawing["key"][number]} entry
 */
function coloursOf({ cells }, { look, colour }) {
  const alike = cells.filter((cell) => /^t\d/.test(cell.colour) && cell.look.startsWith(`${look} `));
  return colour === "soft" && alike.length > 0 ? [...new Set(alike.map((cell) => cell.colour))] : [colour];
}

/** Draws the legend near the lower right corner, if there is room. @param {Drawing} drawing */
export function drawKey(drawing) {
  const { key, area } = drawing;
  if (key.length === 0) return;
  const colours = key.map((entry) => coloursOf(drawing, entry));
  const samples = colours.map(({ length }) => Math.max(16, length * 11 - 1));
  const widths = key.map(({ text }, k) => samples[k] + 6 + textWidth(text, REST_SIZE));
  // Without room for all, the first entries go.
  const shapes = key.slice(0, 3).map((_, first) => ({
    first,
    isRow: true,
    width: widths.slice(first).reduce((sum, width) => sum + width + 14, -14),
    height: 20,
  }));
  shapes.splice(1, 0, { first: 0, isRow: false, width: Math.max(...widths), height: key.length * 20 });
  const corner = boxAround({ x: area.x + area.width, y: area.y + area.height }, { width: 0, height: 0 });
  const place = findPlace(drawing, shapes, corner, 12);
  if (!place) return;
  let { x, y } = place;
  key.forEach(({ look, colour, text, sign = "" }, k) => {
    if (k < place.first) return;
    if (look === "arrowhead") drawArrowhead(drawing, { x: x + 10, y: y + 10 }, colour);
    else
      colours[k].forEach((each, n, { length }) => {
        const box = { x: x + n * 11, y: y + 2, width: length > 1 ? 10 : 16, height: 16 };
        drawing.cell(box, length > 1 ? "" : sign, { look, colour: each });
      });
    drawing.text(text, { x: x + samples[k] + 6, y: y + 10 }, { size: REST_SIZE, colour: "soft" });
    if (place.isRow) x += widths[k] + 14;
    else y += 20;
  });
  drawing.take(place);
}
