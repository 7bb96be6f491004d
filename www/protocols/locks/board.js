// The picture "Locks" where the storage is a node of its own: the clients, the lock service with its locks, and the storage.

import { capital } from "../../lib/format.js";
import { drawCard, drawClient } from "../../run/picture/cards.js";
import { drawLink } from "../../run/picture/cuts.js";
import { colourOf } from "../../run/picture/drawing.js";
import { boxAround, centreOf, clamp, columnsOf, grown, rowsOf } from "../../run/picture/geometry.js";
import { lineLayout } from "../../run/picture/layout.js";
import { drawWalls } from "../../run/picture/walls.js";
import { drawLockRows } from "./board-locks.js";
import { harmOf, isCutFromService, lockNames } from "./scene.js";
import { status } from "./verbs.js";

/** @typedef {import("./scene.js").Scene} Scene */

/** A narrower area has the nodes in a row above the locks. */
const WIDE_FROM = 560;
const NODE = { width: 124, height: 46 };
const CLIENT = { width: 156, height: 52 };
const CHIP = { width: 72, height: 26 };
/** The greatest widths of the service's frame, and of a value of the storage. */
const [PANEL_MAX, VALUE_MAX] = [760, 240];
const [PAD, TITLE, LINE] = [10, 28, 18];

/** @param {Drawing} drawing @param {Scene} scene @param {NodeSummary} storage */
export function drawBoard(drawing, scene, storage) {
  const needs = WIDE_FROM + (drawing.hasCards ? 0 : CLIENT.width);
  (drawing.area.width >= needs ? drawWide : drawNarrow)(drawing, scene, storage);
  drawWalls(drawing, scene.moment);
  // A client that has lost the lock service may still reach the storage.
  for (const client of scene.moment.clientCuts.keys())
    if (isCutFromService(scene, client) && !scene.moment.clientCuts.get(client)?.includes(storage.id))
      drawLink(drawing, scene.moment, `client ${client}`, `node ${storage.id}`);
}

/** The clients that the kit has not drawn. @param {Drawing} drawing @param {Scene} scene */
const undrawn = ({ parts }, { clients }) => clients.filter((id) => !parts.has(`client ${id}`));

/** @param {Drawing} drawing @param {Scene} scene @param {number[]} ids @param {Box[]} slots @param {Size} size */
function drawClients(drawing, { moment, blamed }, ids, slots, size) {
  slots.forEach((slot, k) => {
    const { text: role, colour } = status(moment, ids[k]);
    const box = boxAround(centreOf(slot), { ...size, width: Math.min(size.width, slot.width) });
    const isWrong = blamed.has(ids[k]) || colour === "bad";
    drawClient(drawing, moment, ids[k], box, { role, colour: isWrong ? "bad" : undefined });
  });
}

/** @param {Drawing} drawing @param {Scene} scene @param {NodeSummary} storage */
function drawWide(drawing, scene, storage) {
  const { area, hasCards } = drawing;
  const column = hasCards ? 0 : CLIENT.width;
  const width = clamp(area.width - column - 140, WIDE_FROM - 40, PANEL_MAX);
  const x = area.x + area.width - width;
  const low = clamp(area.height * 0.22, 70, 100);
  const service = { x, y: area.y, width, height: area.height - low - 14 };
  const store = { x, y: area.y + area.height - low, width, height: low };
  const size = hasCards ? CHIP : CLIENT;
  const ids = undrawn(drawing, scene).slice(0, hasCards ? 2 : Math.floor(area.height / (size.height + 8)));
  const height = hasCards ? ids.length * (size.height + 8) : area.height;
  const seats = {
    x: area.x,
    y: area.y + area.height - height,
    width: Math.min(size.width, x - area.x - 4),
    height,
  };
  drawClients(drawing, scene, ids, rowsOf(seats, ids.length), size);

  for (const box of [service, store])
    drawing.on("bands", () => drawing.rect(box, { stroke: "line", width: 2, radius: 16 }));
  const title = { x: x + PAD + 2, y: area.y + TITLE / 2 + 2 };
  drawing.text("Lock service", title, { size: 15, bold: true, colour: "soft" });
  const inner = grown({ ...service, y: service.y + TITLE - 4, height: service.height - TITLE + 4 }, -PAD, -6);
  drawNodes(drawing, scene, { ...inner, width: NODE.width }, true);
  const indent = NODE.width + 36;
  const table = { ...inner, x: inner.x + indent, width: inner.width - indent };
  const names = drawLockRows(drawing, scene, table, { x: x + width - PAD - 2, y: title.y });

  const seat = boxAround({ x: x + PAD + NODE.width / 2, y: centreOf(store).y }, NODE);
  drawCard(drawing, storage, seat, storageLook(scene, storage));
  const cells = grown({ ...store, x: table.x - 16, width: table.width + 16 }, 0, -8);
  const shown = lockNames(scene, Math.min(names.length, Math.floor(cells.width / 96)), names);
  const draw = () =>
    columnsOf({ ...cells, width: Math.min(cells.width, shown.length * VALUE_MAX) }, shown.length, 8).forEach(
      (box, k) => drawValue(drawing, scene, shown[k], box),
    );
  if (storage.status === "crashed") drawing.faded(0.55, draw);
  else draw();
}

/** @param {Drawing} drawing @param {Scene} scene @param {NodeSummary} storage */
function drawNarrow(drawing, scene, storage) {
  const { area, hasCards } = drawing;
  const ids = undrawn(drawing, scene).slice(0, hasCards ? 2 : Math.floor(area.width / (CHIP.width + 8)));
  const row = { ...area, height: CHIP.height, width: hasCards ? ids.length * CHIP.width : area.width };
  drawClients(drawing, scene, ids, columnsOf(row, ids.length), CHIP);
  const gap = hasCards ? clamp(area.height * 0.12, CHIP.height + 4, 48) : CHIP.height + area.height * 0.2;
  const top = area.y + gap;
  const card = { width: Math.min(168, area.width * 0.38), height: NODE.height + 2 * LINE + 8 };
  const seat = { ...card, x: area.x + area.width - card.width, y: top };
  const nodes = { x: area.x, y: top, width: area.width - card.width - 14, height: NODE.height };
  drawNodes(drawing, scene, nodes, false);
  const y = top + card.height - 12;
  drawing.text("Lock service", { x: area.x, y }, { size: 14, bold: true, colour: "soft" });
  const below = top + card.height + 6;
  const table = { x: area.x + 12, y: below, width: area.width - 12, height: area.y + area.height - below };
  const names = drawLockRows(drawing, scene, table, { x: nodes.x + nodes.width, y });
  drawCard(drawing, storage, seat, storageLook(scene, storage), (body) => {
    const shown = lockNames(scene, 2, names);
    rowsOf(body, 2).forEach((line, k) => k < shown.length && drawValueLine(drawing, scene, shown[k], line));
  });
}

/** @param {Drawing} drawing @param {Scene} scene @param {Box} area @param {boolean} vertical */
function drawNodes(drawing, { moment, service }, area, vertical) {
  const ids = service.map(({ id }) => id);
  for (const [id, seat] of lineLayout(drawing, moment, NODE, {
    area,
    ids,
    vertical,
    gap: vertical ? 10 : 2,
  })) {
    const node = moment.nodes[id];
    const look = { role: capital(node.role), leads: node.role === "leader", colour: "soft" };
    drawCard(drawing, node, seat, look);
    if (vertical)
      drawing.ports.set(`node ${id} edge`, { x: seat.x, y: centreOf(seat).y - 6, width: 8, height: 12 });
  }
  // The service's own messages pass on the side of the clients, because the locks stand on the other.
  const hasEdge = (/** @type {string} */ name) => drawing.ports.has(`${name} edge`);
  drawing.endsOf = (from, to) => (hasEdge(from) && hasEdge(to) ? [`${from} edge`, `${to} edge`] : [from, to]);
}

/** @param {Scene} scene @param {NodeSummary} storage */
function storageLook({ isFenced }, { id }) {
  const fencing = isFenced ? "fencing" : "no fencing";
  return { title: "Storage", role: [`Node ${id} · ${fencing}`, capital(fencing)], colour: "soft" };
}

/** @param {Scene} scene @param {string} name */
function contentOf(scene, name) {
  const { value = null, token = 0 } = scene.resources.find((each) => each.name === name) ?? {};
  return { token, text: value === null ? `${name} is empty` : `${name} = ${value}`, ...harmOf(scene, name) };
}

/** @param {Drawing} drawing @param {Scene} scene @param {string} name @param {Box} box */
function drawValue(drawing, scene, name, box) {
  const { text, token, harm, isSpoilt, lateToken } = contentOf(scene, name);
  drawing.rect(drawing.take(drawing.part(`storage ${name}`, box)), {
    fill: "panel",
    stroke: harm ? "bad" : "mark",
    radius: 10,
  });
  const style = { align: /** @type {const} */ ("middle"), room: box.width - 10 };
  if (token === 0) return void drawing.text(text, centreOf(box), { ...style, size: 15, colour: "soft" });
  const isTall = box.height >= 74;
  const lines = rowsOf(grown(box, 0, -4), isTall ? 3 : 2).map(centreOf);
  drawing.text(text, lines[0], { ...style, size: 18, bold: true, colour: isSpoilt ? "bad" : "ink" });
  if (harm || isTall) {
    const how = { ...style, size: 13, bold: Boolean(harm), colour: harm ? "bad" : "soft" };
    drawing.text(harm ?? ["Newest token seen", "Newest seen"], lines[isTall && harm ? 2 : 1], how);
  }
  if (harm && !isTall) return;
  const cell = boxAround(lines[isTall && !harm ? 2 : 1], { width: Math.min(80, style.room), height: 21 });
  const shown = lateToken ?? token;
  drawing.cell(cell, `Token ${shown}`, { colour: colourOf(shown), size: 14 });
}

/** @param {Drawing} drawing @param {Scene} scene @param {string} name @param {Box} line */
function drawValueLine(drawing, scene, name, line) {
  const { text, token, harm, lateToken } = contentOf(scene, name);
  const colour = harm ? "bad" : token > 0 ? "ink" : "soft";
  const texts = token > 0 ? [`${text} · token ${lateToken ?? token}`, text] : text;
  drawing.text(
    texts,
    { x: line.x, y: centreOf(line).y },
    { size: 13, bold: token > 0, colour, room: line.width },
  );
  drawing.part(`storage ${name}`, grown(line, 2, -2));
  if (harm) drawing.note(harm[0], line, { colour: "bad", optional: true });
}
