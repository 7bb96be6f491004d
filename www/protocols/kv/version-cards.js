// The versions that a node stores for a key, side by side: each with its value, and its vector below.

import { centreOf, columnsOf, rowsOf } from "../../run/picture/geometry.js";
import { textWidth, wrapText } from "../../run/picture/measure.js";
import { originOf, valueWords } from "./events.js";
import { colourOfWrite, isReplaced } from "./scene.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./clocks.js").Vector} Vector */
/** @typedef {import("../../run/picture/drawing.js").CellLook} CellLook */
/** `fault`: what is wrong with it, longest first. @typedef {{ text: string, longer?: string, sizeMax?: number, colour: Colour, look: CellLook, write?: import("./history.js").Write, fault?: string[] }} Card */
/** What a table of vectors needs of a scene. @typedef {Pick<Scene, "columns" | "writerColumns" | "isDotted"> & { writes: { dot: { counter: number } }[] }} Columns */

const GAP = 8;
/** A narrower card has only its value. */
const CARD_WIDTH_MIN = 58;
const CHIP = { width: 58, height: 22 };
export const HEADER = 17;
/** The room for the names of a vector's rows. */
const ROW_NAMES = 44;
const LOST_MAX = 2;

/** The words on a version's card. @param {unknown} value */
export const cardText = (value) => (value === null ? "tombstone" : valueWords(value));

/** The text of a version's card. A number stands with its key if there is room. @param {Scene} scene @param {unknown} value @param {boolean} [hasKey] whether any value does */
export const textsOf = ({ key }, value, hasKey = false) => ({
  text: cardText(value),
  longer: typeof value === "number" || (hasKey && value !== null) ? `${key} = ${cardText(value)}` : undefined,
});

/** Draws a value as large as fits, on several lines if necessary. @param {Drawing} drawing @param {Box} box @param {Card} card */
export function drawValue(drawing, box, { colour, look, longer, sizeMax = box.height * 0.6, ...card }) {
  const room = box.width - (box.width > 100 ? 14 : 6);
  const text = longer && textWidth(longer, 17, true) <= room ? longer : card.text;
  const sizes = [24, 20, 17, 15, 13].filter((size) => size === 13 || size <= sizeMax);
  const linesAt = (/** @type {number} */ size) =>
    textWidth(text, size, true) <= room ? [text] : wrapText(text, room, size, true);
  const fits = (/** @type {number} */ size) =>
    linesAt(size).join(" ") === text && linesAt(size).length * (size + 2) <= box.height - 4;
  const size =
    sizes.find((each) => each > 15 && linesAt(each).length === 1 && fits(each)) ?? sizes.find(fits);
  if (!size) return drawing.cell(box, text, { colour, look, size: 13 });
  drawing.cell(box, "", { colour, look });
  const { x, y } = centreOf(box);
  linesAt(size).forEach((line, k, { length }) => {
    const at = { x, y: y + (k - (length - 1) / 2) * (size + 2) };
    drawing.text(line, at, { size, bold: true, align: "middle", colour: look === "solid" ? "on" : colour });
  });
  return box;
}

/** Returns the cards of a node: its versions, and in red those that it has lost. @param {Scene} scene @param {number} id @returns {Card[]} */
export function cardsAt(scene, id) {
  const { versions = [], owed = [] } = scene.keptBy(id) ?? {};
  const flaws = scene.flaws.filter(({ nodes }) => nodes.includes(id));
  /** @type {Card[]} */
  const stored = versions.map(({ id: version, value }) => {
    const write = scene.history.writes.get(version);
    const card = {
      write,
      ...textsOf(scene, value, scene.isFree && versions.length === 1),
      colour: colourOfWrite(write),
    };
    if (versions.some(({ read }) => read.includes(version)))
      return {
        ...card,
        colour: "bad",
        look: "open",
        fault: ["Replaced, but still stored", "Should be gone", "Replaced"],
      };
    if (flaws.some((flaw) => flaw.kind === "undeleted" && flaw.write === write))
      return { ...card, colour: "bad", look: "solid", fault: ["Deleted, but back again", "Was deleted"] };
    if (flaws.some(({ kind }) => kind === "same vector")) return { ...card, colour: "bad", look: "solid" };
    return { ...card, look: owed.length > 0 ? "dashed" : isReplaced(scene, version) ? "open" : "solid" };
  });
  const lost = new Set(flaws.flatMap(({ kind, write }) => (kind === "lost" ? write : [])));
  for (const { write } of stored) if (write) lost.delete(write);
  /** @type {Card[]} */
  const gone = [...lost].slice(-LOST_MAX).map((write) => ({
    ...{ write, ...textsOf(scene, write.value), colour: "bad", look: "dashed" },
    fault:
      scene.options.resolver === "lww"
        ? [`Dropped: timestamp ${timestampOf(write)}`, `Dropped: ${timestampOf(write)}`, "Dropped"]
        : ["Dropped", "Lost"],
  }));
  return [...stored, ...gone].sort((a, b) => (a.write?.number ?? 0) - (b.write?.number ?? 0));
}

/** @param {{ id: string }} write */
export const timestampOf = ({ id }) => `${Math.round(originOf(id).at_ms)} ms`;

/** The columns of the widest table of vectors that fits, if any does. @param {Columns} scene @param {number} room */
export function tableIn({ columns: all, writerColumns, writes, isDotted }, room) {
  const widthMin = 10 + 9 * String(Math.max(0, ...writes.map(({ dot }) => dot.counter))).length;
  return [all, writerColumns]
    .flatMap((columns) => {
      const named = Math.max(...columns.map(({ kind, name }) => textWidth(`${kind} ${name}`, 13))) + 5;
      const fit = (/** @type {number} */ left, /** @type {number} */ min, isNamed = true) => {
        const width = Math.min(isNamed ? named + 8 : 32, (room - left) / columns.length);
        return columns.length > 0 && width >= min ? [{ columns, left, width, isNamed }] : [];
      };
      return [
        ...fit(ROW_NAMES, named),
        ...(isDotted ? [] : fit(0, named)),
        ...fit(ROW_NAMES, widthMin, false),
      ];
    })
    .at(0);
}

/**
 * Draws vectors as a small table with a column for each writer, if it fits.
 * @param {Drawing} drawing
 * @param {Columns} scene
 * @param {Box} box
 * @param {{ name: string, vector: Vector, zero?: string }[]} rows
 * @param {Colour} colour
 */
export function drawVector(drawing, scene, box, rows, colour) {
  const table = tableIn(scene, box.width);
  if (!table) return;
  const { columns, left, width, isNamed } = table;
  const x = box.x + (box.width - left - width * columns.length) / 2;
  const height = (box.height - HEADER) / rows.length;
  const soft = { size: 13, colour: "soft" };
  if (!isNamed) drawing.text(columns[0].kind, { x, y: box.y + 8 }, soft);
  columns.forEach(({ kind, name }, k) => {
    const at = { x: x + left + (k + 0.5) * width, y: box.y + 8 };
    drawing.text(isNamed ? `${kind} ${name}` : name, at, { ...soft, align: "middle", room: width });
  });
  rows.forEach(({ name, vector, zero = "0" }, row) => {
    const y = box.y + HEADER + row * height;
    if (left > 0) drawing.text(name, { x, y: y + height / 2 - 1 }, soft);
    columns.forEach(({ actor }, k) => {
      const cell = { x: x + left + k * width + 1, y, width: width - 2, height: height - 2 };
      const count = vector[actor];
      drawing.cell(cell, count ? String(count) : zero, count ? { colour, look: "open" } : { look: "empty" });
    });
  });
}

/** Draws what orders a version: its timestamp, its vector, or its context and dot. @param {Drawing} drawing @param {Scene} scene @param {Box} box @param {Card} card */
function drawOrder(drawing, scene, box, { write, colour, fault }) {
  const middle = { align: /** @type {const} */ ("middle"), room: box.width };
  if (fault) drawing.text(fault, centreOf(box), { ...middle, size: 15, bold: true, colour: "bad" });
  else if (write && scene.options.resolver === "lww")
    drawing.text([`timestamp ${timestampOf(write)}`, timestampOf(write)], centreOf(box), {
      ...middle,
      size: 15,
    });
  else if (write && scene.isDotted) {
    const dot = { name: "dot", vector: { [write.dot.actor]: write.dot.counter }, zero: "" };
    drawVector(drawing, scene, box, [{ name: "read", vector: write.context }, dot], colour);
  } else if (write) drawVector(drawing, scene, box, [{ name: "vector", vector: write.vector }], colour);
}

/** Splits a box into its upper part and a strip at its bottom. @param {Box} box @param {number} height @returns {[Box, Box]} */
export const splitOff = (box, height) => [
  { ...box, height: box.height - height - 4 },
  { ...box, y: box.y + box.height - height, height },
];

/** The width that the longest of some texts needs in a grid. @param {string[]} texts */
export const widthFor = (texts, size = 13) =>
  Math.max(0, ...texts.map((text) => textWidth(text, size, true))) + 10;

/** Returns the cells of a grid for values. There may be fewer than wanted. @param {Box} box @param {number} count @param {number} widest */
export function chipGrid(box, count, widest) {
  const rowsMax = Math.max(1, Math.floor((box.height + 3) / (CHIP.height + 1)));
  const across = (/** @type {number} */ width) => Math.max(1, Math.floor((box.width + 3) / (width + 3)));
  const needed = Math.ceil(count / rowsMax);
  const columns = Math.min(count, Math.max(across(widest), Math.min(needed, across(CHIP.width))), 4);
  const rows = Math.min(rowsMax, Math.ceil(count / columns));
  return rowsOf(box, rows, 3).flatMap((row) => columnsOf(row, columns, 3));
}

/**
 * Draws values alone, in a grid. The last cell counts those that do not fit.
 * @template {Card} Chip
 * @param {Drawing} drawing
 * @param {Box} box
 * @param {Chip[]} cards
 * @param {(card: Chip) => string} nameOf the name of a card's part
 * @param {Box[]} [cells]
 */
export function drawChips(
  drawing,
  box,
  cards,
  nameOf,
  cells = chipGrid(box, cards.length, widthFor(cards.map(({ text }) => text))),
) {
  const shown = cards.length > cells.length ? cards.slice(0, cells.length - 1) : cards;
  shown.forEach((card, k) => drawing.part(nameOf(card), drawValue(drawing, cells[k], card)));
  const more = cards.length - shown.length;
  const count = shown.length > 0 ? [`${more} more`, `+${more}`] : [`${more} values`, `${more}×`];
  if (more > 0) drawing.cell(cells[shown.length], count, { look: "empty", size: 13 });
}

/** Draws a node's versions of the shown key. Each is the part "version K at N". @param {Drawing} drawing @param {Scene} scene @param {number} id @param {Box} body */
export function drawVersions(drawing, scene, id, body) {
  const cards = cardsAt(scene, id);
  const nameOf = (/** @type {Card} */ { write }) => `version ${write?.number ?? 0} at ${id}`;
  if (cards.length === 0) {
    const isAway = scene.moment.nodes[id].status === "crashed" && scene.replicas.includes(id);
    const style = { colour: "faint", room: body.width };
    return void drawing.text(
      [isAway ? "a replica, no value" : "no value", "no value", "none"],
      centreOf(body),
      { ...style, align: "middle" },
    );
  }
  const row = body.height >= 125 ? 32 : 23;
  const strip = scene.options.resolver === "lww" ? row : HEADER + (scene.isDotted ? 2 * row - 8 : row);
  const boxes = columnsOf(body, cards.length, GAP);
  // The vector of a single writer says little, so a low card gives its room to the value.
  const isPlain = scene.writerColumns.length === 1 && !scene.isDotted;
  const hasStrip = scene.moment.mark.focus?.vectors !== false && body.height >= strip + (isPlain ? 36 : 28);
  const isShared = scene.options.clocks === "server_vv";
  const hasTable = scene.options.resolver === "lww" || tableIn(scene, boxes[0].width);
  if (hasStrip && hasTable && !isShared && boxes[0].width >= CARD_WIDTH_MIN)
    return cards.forEach((card, k) => {
      const [value, order] = splitOff(drawing.part(nameOf(card), boxes[k]), strip);
      drawValue(drawing, value, card);
      drawOrder(drawing, scene, order, card);
    });
  const [values, shared] = hasStrip && isShared ? splitOff(body, strip) : [body];
  drawChips(drawing, values, cards, nameOf);
  if (shared)
    drawVector(drawing, scene, shared, [{ name: "vector", vector: scene.keptBy(id)?.clock ?? {} }], "ink");
  for (const { fault, look } of cards)
    if (fault && !drawing.key.some((entry) => entry.look === look && entry.colour === "bad"))
      drawing.key.push({ look, colour: "bad", text: fault[0].split(":")[0].toLowerCase() });
}
