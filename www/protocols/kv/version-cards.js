// The versions that a node stores for a key, side by side: each with its value, and its vector below.

import { centreOf, clamp, columnsOf, rowsOf } from "../../run/picture/geometry.js";
import { textWidth, wrapText } from "../../run/picture/measure.js";
import { originOf, valueWords } from "./events.js";
import { colourOfWrite, isReplaced } from "./scene.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./clocks.js").Vector} Vector */
/** @typedef {import("../../run/picture/drawing.js").CellLook} CellLook */
/** `fault`: what is wrong with it, longest first. @typedef {{ text: string, longer?: string, colour: Colour, look: CellLook, write?: import("./history.js").Write, fault?: string[] }} Card */
/** @import { Cell, Column } from "../../run/ring/types" */

const CHIP = { width: 58, height: 22 };
/** A row has so many places for versions. A version has the same one in each row, for as long as it lives. */
const PLACES = 3;
const LOST_MAX = 2;

/** The words on a version's card. @param {unknown} value */
export const cardText = (value) => (value === null ? "tombstone" : valueWords(value));

/** The text of a version's card. A number stands with its key if there is room. @param {Scene} scene @param {unknown} value */
export const textsOf = ({ key }, value) => ({
  text: cardText(value),
  longer: typeof value === "number" ? `${key} = ${cardText(value)}` : undefined,
});

/** Draws a value as large as fits, on several lines if necessary. @param {Drawing} drawing @param {Box} box @param {Card} card */
export function drawValue(drawing, box, { colour, look, longer, ...card }) {
  const room = box.width - (box.width > 100 ? 14 : 6);
  const text = longer && textWidth(longer, 17, true) <= room ? longer : card.text;
  const sizes = [24, 20, 17, 15, 13].filter((size) => size === 13 || size <= box.height * 0.6);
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
      ...textsOf(scene, value),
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

/** The width that the longest of some texts needs in a grid. @param {string[]} texts */
const widthFor = (texts) => Math.max(0, ...texts.map((text) => textWidth(text, 13, true))) + 10;

/** Returns the cells of a grid for values. There may be fewer than wanted. @param {Box} box @param {number} count @param {number} widest */
function chipGrid(box, count, widest) {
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
 */
export function drawChips(drawing, box, cards, nameOf) {
  const cells = chipGrid(box, cards.length, widthFor(cards.map(({ text }) => text)));
  const shown = cards.length > cells.length ? cards.slice(0, cells.length - 1) : cards;
  shown.forEach((card, k) => drawing.part(nameOf(card), drawValue(drawing, cells[k], card)));
  const more = cards.length - shown.length;
  const count = shown.length > 0 ? [`${more} more`, `+${more}`] : [`${more} values`, `${more}×`];
  if (more > 0) drawing.cell(cells[shown.length], count, { look: "empty", size: 13 });
}

/**
 * "(1, 0, 2)", below a title that names the columns.
 * @param {{ actor: string }[]} columns
 * @param {Vector} vector
 */
export const vectorWords = (columns, vector) =>
  `(${columns.map(({ actor }) => vector[actor] ?? 0).join(", ")})`;

/**
 * "node 0: 1, node 2: 3", and shorter. It names the counters that are not zero, so it needs no title, and a join changes nothing.
 * @param {Scene["columns"]} columns
 * @param {Vector} vector
 */
function countersOf(columns, vector) {
  const used = columns.filter(({ actor }) => vector[actor] > 0);
  return [
    used.map(({ actor, kind, name }) => `${kind} ${name}: ${vector[actor]}`).join(", ") || "nothing",
    used.map(({ actor, kind, name }) => `${kind[0]}${name}:${vector[actor]}`).join(" ") || "–",
  ];
}

/**
 * What orders a version: its timestamp, its vector, or its context and dot.
 * @param {Scene} scene
 * @param {Card} card
 */
function orderOf({ moment, options, columns, isDotted }, { write }) {
  if (!write || moment.mark.focus?.vectors === false || options.clocks === "server_vv") return [];
  if (options.resolver === "lww") return [`timestamp ${timestampOf(write)}`, timestampOf(write)];
  if (!isDotted) return countersOf(columns, write.vector);
  const [context, dot] = [write.context, { [write.dot.actor]: write.dot.counter }].map((each) =>
    countersOf(columns, each),
  );
  return [
    `read ${context[0]}; dot ${dot[0]}`,
    `read ${context[1]}, dot ${dot[1]}`,
    `${context[1]} dot ${dot[1]}`,
    `dot ${dot[1]}`,
  ];
}

/** How many places a row has. A lesson needs no more than it has writes. @param {Moment} moment */
const placesOf = ({ uses }) =>
  uses && !uses.hasWorkload ? clamp(uses.ops.filter((op) => op.get === undefined).length, 1, PLACES) : PLACES;

/**
 * The versions of the shown key, each as a part named "version K at N". A row has a fixed number of slots, so the grid
 * holds still. Its layout changes only if the node has more versions than slots.
 * @param {Scene} scene
 * @param {boolean} isNarrow
 * @returns {Column[]}
 */
export function versionColumns(scene, isNarrow) {
  const { key, columns, options, moment } = scene;
  // On a phone, a third place would leave no room for the vectors.
  const count = Math.min(placesOf(moment), isNarrow ? 2 : PLACES);
  /** @param {number} id @returns {Cell[]} */
  const cells = (id) => {
    /** @type {(Cell | undefined)[]} */
    const row = Array(count).fill(undefined);
    for (const card of cardsAt(scene, id)) {
      const { longer, text, colour, look, fault, write } = card;
      const own = options.resolver === "lww" ? 0 : (write?.place ?? 0) % count;
      const place = row[own] ? [...row, undefined].indexOf(undefined) : own;
      const part = `version ${write?.number ?? 0} at ${id}`;
      row[place] = {
        text: longer ? [longer, text] : text,
        sub: fault ?? orderOf(scene, card),
        colour,
        look,
        part,
      };
    }
    return row.map((cell) => cell ?? {});
  };
  const showsVectors = moment.mark.focus?.vectors !== false && options.resolver !== "lww";
  const isShared = options.clocks === "server_vv" && showsVectors;
  const name = key ? `versions of “${key}”` : "versions";
  const title = [...(key && showsVectors && !isShared ? [`${name}, with their vectors`] : []), name, key];
  const shared = (/** @type {number} */ id) => {
    const { clock } = scene.keptBy(id) ?? {};
    return { text: clock ? countersOf(columns, clock) : "" };
  };
  /** @type {Column[]} */
  const vector = isShared ? [{ title: "vector", letters: [8, 18], cells: shared }] : [];
  return [{ key: "versions", title, letters: [18, 56], cells }, ...vector];
}
