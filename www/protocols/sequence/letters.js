// The picture "Letters": a row of letters for each replica. Arrows lead from an insertion to the neighbours between which
// it was typed.

import { CLIENT_SIZE, drawCard, drawClient } from "../../run/picture/cards.js";
import { centreOf, clamp, grown, pointsAlong } from "../../run/picture/geometry.js";
import { lineLayout } from "../../run/picture/layout.js";
import { focusIndex, focusOf, historyOf, lettersOf, shifted, authorOf, stretchStart } from "./document.js";
import { drawEditable } from "./editable.js";
import { authorColour, cardLook, drawConflict, typistsOf, waitingWords } from "./replicas.js";
import { texts } from "./texts.js";
import { quoted } from "./words.js";

/** @typedef {import("./document.js").Edit} Edit */
/** @typedef {import("./document.js").Letter} Letter */
/** The boxes of a row's letters by ID, and of its two ends. @typedef {{ cells: Map<string | null, Box>, start: Box, end: Box }} Row */

const CAPTION = 22;
const ROW_MIN = 26;
/** A row in which the user can type has a card of this width, or on a phone a field of this height above its letters. */
const TYPED = { rowMin: 90, width: 230, height: 34 };
const [CELL_MIN, CELL_MAX] = [20, 54];
const END_WIDTH = 38;
const WIDTH_MIN = 680;
const FOOT = 40;

/** @type {Picture<SequenceView>} */
export const letters = {
  title: "Letters",
  draw(drawing, moment) {
    const { area, isNarrow } = drawing;
    const { origins } = historyOf(moment);
    const edits = focusOf(moment).flatMap((id) => origins.get(id)?.edit ?? []);
    const top = Math.max(1, edits.length) * CAPTION + 8;
    const height = area.height - top - (isNarrow ? FOOT : 0);
    if (height / moment.nodes.length < (drawing.desk ? TYPED.rowMin : ROW_MIN))
      return texts.draw(drawing, moment);
    const longest = Math.max(...moment.nodes.map(({ id }) => lettersOf(moment, id).length));
    // Clients and messages use the room at the left, or below on a phone.
    const most = area.width * (isNarrow ? 1 : 0.86);
    const width = Math.min(most, Math.max(WIDTH_MIN, (drawing.desk ? 340 : 220) + longest * (CELL_MAX + 6)));
    const left = Math.max(area.width - most, (area.width - width) / 2);
    const rows = { x: area.x + left, y: area.y + top, width, height };
    edits.forEach((edit, k) => {
      const style = { size: isNarrow ? 13 : 17, bold: true, colour: authorColour(authorOf(edit.id)) };
      const at = { x: rows.x, y: area.y + (k + 0.5) * CAPTION };
      drawing.text(captions(moment, edit), at, { ...style, room: rows.width });
    });
    const seats = lineLayout(
      drawing,
      moment,
      { width: rows.width, height: 150 },
      { area: rows, vertical: true, gap: 8 },
    );
    for (const [id, box] of seats) drawReplica(drawing, moment, id, box, { edits, longest });
    const margin = isNarrow
      ? { ...area, y: area.y + area.height - FOOT + 8, height: FOOT - 8 }
      : { ...area, width: left - 8 };
    drawTypists(drawing, moment, margin);
    drawConflict(drawing, moment);
  },
};

/** Lines up the clients in the margin beside or below the rows. @param {Drawing} drawing @param {Moment} moment @param {Box} margin */
function drawTypists(drawing, moment, margin) {
  const ids = typistsOf(moment);
  const [across, down] = drawing.isNarrow
    ? [Math.min(CLIENT_SIZE.width + 6, margin.width / ids.length), 0]
    : [0, Math.min(CLIENT_SIZE.height + 8, margin.height / ids.length)];
  const width = across ? across * 0.94 : Math.min(CLIENT_SIZE.width, margin.width);
  const height = down ? down * 0.8 : CLIENT_SIZE.height;
  ids.forEach((id, k) =>
    drawClient(drawing, moment, id, { x: margin.x + k * across, y: margin.y + k * down, width, height }),
  );
}

/** Says where an insertion was typed, from the longest wording to the shortest. @param {Moment} moment @param {Edit} edit */
function captions(moment, { id, text, left, right }) {
  const name = (/** @type {string} */ neighbour) => {
    const letter = historyOf(moment).origins.get(neighbour)?.text ?? "";
    return letter === " " ? "a space" : quoted(letter, 1);
  };
  const place = `between ${left ? name(left) : "the start"} and ${right ? name(right) : "the end"}`;
  const what = quoted(text ?? "", 16);
  return [`Node ${authorOf(id)} typed ${what} ${place}`, `${what} ${place}`];
}

/** @param {Drawing} drawing @param {Moment} moment @param {number} id @param {Box} box @param {{ edits: Edit[], longest: number }} shared */
function drawReplica(drawing, moment, id, box, { edits, longest }) {
  const node = moment.nodes[id];
  const hasField = drawing.desk !== null && !drawing.isNarrow;
  const width = drawing.isNarrow ? 28 : hasField ? TYPED.width : 112;
  const height = hasField ? box.height - 12 : Math.min(box.height, 50);
  const card = { x: box.x + 6, y: box.y + (box.height - height) / 2, width, height };
  drawing.on("bands", () => drawing.rect(box, { fill: "panel", stroke: "grid", radius: 10 }));
  const look = cardLook(drawing, moment, node);
  const role = node.glance.waiting > 0 ? waitingWords(moment, id) : look.role;
  const drawField = (/** @type {Box} */ body) => drawEditable(drawing, moment, node, body, { isBare: true });
  drawCard(drawing, node, card, { ...look, role }, hasField ? drawField : undefined);
  drawing.part(`node ${id}`, box);
  const beside = grown({ ...box, x: card.x + width, width: box.width - width - 6 }, -6, 0);
  const above =
    drawing.isNarrow && drawField({ ...beside, y: box.y + 5, height: TYPED.height }) ? TYPED.height + 5 : 0;
  const room = { ...beside, y: box.y + above, height: box.height - above };
  drawing.faded(node.status === "crashed" ? 0.55 : 1, () => {
    const all = lettersOf(moment, id);
    const row = drawRow(drawing, moment, all, room, longest);
    edits.forEach((edit, k) => drawAnchors(drawing, all, row, edit, k === 0 ? box.y + box.height : room.y));
  });
}

/** @param {Drawing} drawing @param {Moment} moment @param {Letter[]} all @param {Box} room @param {number} longest @returns {Row} */
function drawRow(drawing, moment, all, room, longest) {
  const free = room.width - 2 * END_WIDTH;
  const height = clamp(room.height * 0.44, Math.min(CELL_MIN, room.height - 2), CELL_MAX);
  const step = clamp(
    free / Math.max(1, longest),
    Math.max(CELL_MIN, Math.min(height * 0.66, free / 16)),
    height + 6,
  );
  const count = Math.floor(free / step + 0.001);
  const from = all.length > count ? stretchStart(all.length, focusIndex(moment, all), count) : 0;
  const shown = all.slice(from, from + count);
  const y = room.y + (room.height - height) / 2;
  const start = { x: room.x, y, width: END_WIDTH, height };
  const end = { ...start, x: room.x + END_WIDTH + shown.length * step };
  const style = { size: 13, colour: "soft", align: /** @type {const} */ ("middle") };
  drawing.text(from > 0 ? "…" : "start", centreOf(start), style);
  drawing.text(from + count < all.length ? "…" : "end", centreOf(end), style);
  /** @type {Row["cells"]} */
  const cells = new Map();
  shown.forEach(({ id, text, node, deleted }, k) => {
    const box = { x: room.x + END_WIDTH + k * step + 1, y, width: step - 2, height };
    const look = deleted ? "struck" : "solid";
    const size = Math.min(height * 0.6, (step - 5) * 0.95);
    drawing.cell(box, text === "\n" ? "⏎" : text, {
      colour: deleted ? "soft" : authorColour(node),
      look,
      size,
    });
    // Two letters have one ID if a replica has reused its name. The arrows belong to the later letter.
    if (historyOf(moment).origins.get(id ?? "")?.text === text) cells.set(id, box);
  });
  return { cells, start, end };
}

/**
 * Draws arrows from the ends of an insertion to its two neighbours.
 * @param {Drawing} drawing
 * @param {Letter[]} all
 * @param {Row} row
 * @param {Edit} edit
 * @param {number} edge the arrows bend towards this height
 */
function drawAnchors(drawing, all, { cells, start, end }, { id, len, left, right }, edge) {
  const isBelow = edge > start.y;
  const y = isBelow ? start.y + start.height + 2 : start.y - 2;
  if (Math.abs(edge - y) < 10) return;
  for (const [own, neighbour, beyond] of /** @type {const} */ ([
    [id, left, start],
    [shifted(id, len - 1), right, end],
  ])) {
    const from = cells.get(own);
    if (!from) continue;
    if (neighbour && !all.some((letter) => letter.id === neighbour)) {
      drawing.note(`${beyond === start ? "Left" : "Right"} neighbour is missing`, from, {
        colour: "bad",
        optional: true,
      });
      continue;
    }
    const [a, b] = [from, (neighbour && cells.get(neighbour)) || beyond].map((box) => centreOf(box).x);
    const depth = Math.min(1.7 * Math.abs(edge - y), 24 + Math.abs(b - a) * 0.3);
    /** @type {import("../../run/picture/geometry.js").Curve} */
    const curve = [
      { x: a + Math.sign(b - a) * 4, y },
      { x: (a + b) / 2, y: y + (isBelow ? depth : -depth) },
      { x: b, y },
    ];
    drawing.curve(curve, { stroke: authorColour(authorOf(id)), width: 2.5, arrow: true });
    drawing.linePoints.push(...pointsAlong(curve));
  }
}
