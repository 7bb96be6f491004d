// The picture "Vectors": the whole vectors of up to three versions, compared cell by cell. The nodes stand below.

import { listed } from "../../lib/format.js";
import { NAMED, drawCard } from "../../run/picture/cards.js";
import { boundsOf, centreOf, clamp, grown } from "../../run/picture/geometry.js";
import { drawClients } from "./client-row.js";
import { vectorColumns } from "./clocks.js";
import { rowsToCompare, verdictOf } from "./comparison.js";
import { originOf } from "./events.js";
import { chooseNodes, drawOthers, heightOfOthers, seatNodes, standingOf } from "./node-row.js";
import { hidesResults, sceneOf } from "./scene.js";
import { offerSiblings } from "./siblings.js";
import { cardText, cardsAt, drawChips, drawValue, timestampOf } from "./version-cards.js";
import { keyWords } from "./words.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./comparison.js").Row} Row */
/** @typedef {ReturnType<typeof gridOf>} Grid */

const HEADER = 42;
const STATUS = 20;
const GAP = 8;
const CELL_WIDTH = { min: 34, max: 104 };
/** A narrower picture has each result below its comparison. */
const WIDE = 700;
const MIDDLE = /** @type {const} */ ({ align: "middle" });

/** @type {Picture<KvView>} */
export const vectors = { title: "Vectors", draw };

/** @param {Drawing} drawing @param {Moment<KvView>} moment */
function draw(drawing, moment) {
  const scene = sceneOf(moment);
  drawing.wantsMessages = false;
  const box = { ...drawing.area, height: drawCluster(drawing, scene) - drawing.area.y - 10 };
  const rows = rowsToCompare(scene).slice(0, box.height < (box.width < WIDE ? 250 : 200) ? 2 : 3);
  if (rows.length === 0)
    return void drawing.text(
      scene.key ? `Nothing has been written to ${keyWords(scene.key)} yet` : "Nothing has been written yet",
      centreOf(box),
      {
        ...MIDDLE,
        room: box.width,
        size: 17,
        colour: "soft",
      },
    );
  const grid = gridOf(scene, box, rows);
  drawHeader(drawing, scene, grid);
  rows.forEach((row, k) => drawRow(drawing, scene, grid, row, grid.top + k * (grid.height + grid.between)));
  if (hidesResults(scene)) return;
  for (let k = 1; k < rows.length; k++) drawComparison(drawing, scene, grid, rows[k - 1], rows[k], k);
}

/** Draws the nodes with their values, and the clients, at the bottom. Returns their upper edge. @param {Drawing} drawing @param {Scene} scene */
function drawCluster(drawing, scene) {
  const { area } = drawing;
  const { moment } = scene;
  const { ids, others } = chooseNodes(scene, area.width);
  const [bottom, small] = [area.y + area.height, heightOfOthers(others.length, area.width)];
  const clients = { ...area, y: bottom - (drawing.hasCards ? 0 : 22), height: 22 };
  const height = area.height < 360 || small > 0 ? 30 : area.width / ids.length < 200 ? 76 : 62;
  const row = { ...area, y: clients.y - 6 - (small && small + 4) - height, height };
  if (!drawing.hasCards) drawClients(drawing, scene, clients);
  drawOthers(drawing, moment, others, { ...area, y: clients.y - 4 - small, height: small });
  for (const { node, box } of seatNodes(drawing, moment, ids, row)) {
    const cards = cardsAt(scene, node.id);
    const values = listed((scene.keptBy(node.id)?.versions ?? []).map(({ value }) => cardText(value)));
    const drawBody = (/** @type {Box} */ body) =>
      drawChips(
        drawing,
        { ...grown(body, 4, 0), y: body.y - 3 },
        cards,
        ({ write }) => `version ${write?.number} at ${node.id}`,
      );
    drawCard(
      drawing,
      node,
      box,
      { role: [...standingOf(node), height < 40 && values ? `has ${values}` : ""] },
      cards.length > 0 && box.width >= NAMED ? drawBody : undefined,
    );
    offerSiblings(drawing, scene, node.id);
  }
  return row.y;
}

/** Lays out the table: a value, the cells, a dot or a timestamp, and the results. @param {Scene} scene @param {Box} box @param {Row[]} rows */
function gridOf(scene, box, rows) {
  const isWide = box.width >= WIDE;
  const width = isWide ? box.width * 0.62 : box.width;
  const value = clamp(width * 0.3, 96, 240);
  const extra = scene.options.resolver === "lww" || scene.isDotted ? clamp(width * 0.22, 84, 170) : 0;
  const room = width - value - extra - GAP;
  const used = rows.flatMap(({ vector, write }) => Object.keys(write?.vector ?? vector));
  const all = vectorColumns([...scene.columns.map(({ actor }) => actor), ...used]);
  const max = Math.floor(room / CELL_WIDTH.min);
  // Of too many columns, those in which the rows differ come first.
  const differs = (/** @type {{ actor: string }} */ { actor }) =>
    Number(new Set(rows.map(({ vector }) => vector[actor] ?? 0)).size > 1);
  const columns = all.length <= max ? all : [...all].sort((a, b) => differs(b) - differs(a)).slice(0, max);
  const cell = Math.min(CELL_WIDTH.max, room / Math.max(1, columns.length));
  const [gaps, free] = [rows.length - 1, box.height - HEADER - STATUS];
  const between = clamp((free * 0.42) / Math.max(1, gaps), isWide ? 34 : 62, isWide ? 80 : 96);
  const height = clamp((free - gaps * between) / rows.length, 22, 84);
  const total = value + GAP + cell * columns.length + extra;
  const x = box.x + (width - total) / 2;
  const top = box.y + HEADER + Math.max(0, free - rows.length * height - gaps * between) / 2;
  const cells = x + value + GAP;
  const hidden = all.length - columns.length;
  return { box, isWide, columns, hidden, x, value, cells, cell, extra, end: x + total, top, height, between };
}

/** @param {Drawing} drawing @param {Scene} scene @param {Grid} grid */
function drawHeader(
  drawing,
  { key, isDotted, options },
  { columns, hidden, x, value, cells, cell, extra, end, top },
) {
  const style = { ...MIDDLE, size: cell >= 70 ? 15 : 13, colour: "soft" };
  const width = cell * columns.length;
  drawing.text(
    `Key “${key}”`,
    { x: x + value / 2, y: top - 15 },
    { ...MIDDLE, size: 15, bold: true, room: value },
  );
  const counts = `writes counted by each ${columns[0]?.kind ?? "node"}`;
  const titles = isDotted ? ["What its writer had read", "Had read"] : [`Vector: ${counts}`, "Vector"];
  const title = hidden > 0 ? [`${columns.length} of ${columns.length + hidden} columns`] : titles;
  drawing.text(title, { x: cells + width / 2, y: top - 34 }, { ...style, size: 13, room: width + value / 2 });
  columns.forEach(({ kind, name }, k) =>
    drawing.text(
      [`${kind} ${name}`, name],
      { x: cells + (k + 0.5) * cell, y: top - 15 },
      { ...style, room: cell - 2 },
    ),
  );
  if (extra > 0)
    drawing.text(
      options.resolver === "lww" ? "timestamp" : "its dot",
      { x: end - extra / 2, y: top - 15 },
      { ...style, room: extra },
    );
}

/** @param {Drawing} drawing @param {Scene} scene @param {Grid} grid @param {Row} row @param {number} y */
function drawRow(drawing, scene, { columns, x, value, cells, cell, extra, end, height }, row, y) {
  const { write, vector, status, isWrong } = row;
  const colour = isWrong ? "bad" : row.colour;
  const size = clamp(height * 0.5, 15, 32);
  const card = drawValue(drawing, { x, y, width: value, height }, { ...row, colour });
  const below = { x: x + value / 2, y: y + height + 14 };
  drawing.text([status, status.replace(/^at /, "").replace(" and", ",")], below, {
    ...MIDDLE,
    size: 13,
    colour: isWrong ? "bad" : "soft",
    bold: isWrong,
    room: value + GAP,
  });
  columns.forEach(({ actor }, k) => {
    const box = { x: cells + k * cell + 2, y, width: cell - 4, height };
    const count = vector[actor] ?? 0;
    drawing.cell(box, String(count), {
      size: Math.min(size, cell * 0.4),
      ...(count ? { colour, look: "open" } : { look: "empty" }),
    });
  });
  const last = { x: end - extra + GAP, y, width: extra - GAP, height };
  if (write && extra > 0) drawValue(drawing, last, { text: orderOf(scene, write), colour, look: "open" });
  drawing.part(row.name, boundsOf([card, { x: end, y, width: 0, height }]));
}

/** The timestamp of a version, or its dot in words. @param {Scene} scene @param {import("./history.js").Write} write */
function orderOf({ options, columns }, write) {
  if (options.resolver === "lww") return timestampOf(write);
  return `write ${write.dot.counter} of node ${columns.find(({ actor }) => actor === write.dot.actor)?.name}`;
}

/** @param {number} a @param {number} b */
const signed = (a, b) => `${a} ${a < b ? "<" : a > b ? ">" : "="} ${b}`;

/** The comparison in one column, or "". With dots, only the earlier version's dot is compared. @param {Scene} scene @param {Row} upper @param {Row} lower @param {string} actor */
function signsOf({ isDotted }, upper, lower, actor) {
  if (!isDotted || !upper.write || !lower.write)
    return [signed(upper.vector[actor] ?? 0, lower.vector[actor] ?? 0)];
  const [{ dot }, { context }] = [upper.write, lower.write].sort((a, b) => a.number - b.number);
  if (dot.actor !== actor) return [""];
  const read = context[actor] ?? 0;
  const plain = signed(dot.counter, read);
  return [plain.replace(/(\d+) (.) /, "dot $1 $2 read "), plain];
}

/** Draws the signs between two rows, and the result. It is the part "result K". @param {Drawing} drawing @param {Scene} scene @param {Grid} grid @param {Row} upper @param {Row} lower @param {number} number */
function drawComparison(drawing, scene, grid, upper, lower, number) {
  const { box, isWide, columns, cells, cell, end, height, between } = grid;
  const top = grid.top + number * (height + between) - between;
  const y = top + (isWide ? between / 2 : 14);
  columns.forEach(({ actor }, k) => {
    const texts = signsOf(scene, upper, lower, actor);
    const isEqual = texts[0].includes("=");
    const style = {
      size: cell < 60 ? 13 : scene.isDotted || !isWide ? 15 : 22,
      bold: !isEqual,
      colour: isEqual ? "faint" : "ink",
    };
    const room = columns.length === 1 ? cell + GAP : cell;
    drawing.text(
      [...texts, texts[0].replace(/[^<=>]/g, "")],
      { x: cells + (k + 0.5) * cell, y },
      { ...MIDDLE, ...style, room },
    );
  });
  if (scene.options.resolver === "lww" && upper.write && lower.write) {
    const [a, b] = [upper.write, lower.write].map(({ id }) => Math.round(originOf(id).at_ms));
    const at = { x: end - (grid.extra - GAP) / 2, y };
    drawing.text(signed(a, b), at, {
      ...MIDDLE,
      bold: true,
      size: grid.extra > 150 ? 22 : 13,
      room: grid.extra - GAP,
    });
  }
  const { result, reasons, isWrong } = verdictOf(scene, upper, lower);
  const style = { bold: true, colour: isWrong ? "bad" : "ink" };
  if (!isWide) {
    const at = { x: centreOf(box).x, y: top + 26 + (between - 26) / 2 };
    return void drawing.part(
      `result ${number}`,
      drawing.text(result, at, { ...MIDDLE, ...style, size: 17, room: box.width }),
    );
  }
  const [x, isLarge] = [end + 44, box.width > 1000];
  const room = box.x + box.width - x;
  const line = isLarge ? 22 : 17;
  const first = y - (reasons.length * line) / 2;
  const reach = between / 2 + height * 0.35;
  drawing.path(`M${end + 10} ${y - reach}h8q8 0 8 8V${y + reach - 8}q0 8 -8 8h-8`, {
    stroke: style.colour,
    width: 2,
  });
  const lines = [
    drawing.text(result, { x, y: first - 3 }, { ...style, size: isLarge ? 26 : 18, room }),
    ...reasons.map((reason, k) =>
      drawing.text(
        reason,
        { x, y: first + (k + 1) * line + 3 },
        { size: isLarge ? 16 : 13, colour: "soft", room },
      ),
    ),
  ];
  drawing.part(`result ${number}`, grown(boundsOf(lines), 4));
}
