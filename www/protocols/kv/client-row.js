// The clients in a row, each with its latest request and the result. A stale read stands beside the write that it missed.

import { drawClient } from "../../run/picture/cards.js";
import { boxAround } from "../../run/picture/geometry.js";
import { textWidth } from "../../run/picture/measure.js";
import { operationOf } from "./events.js";
import { keyOf, latest, notesOf } from "./history.js";
import { colourOfWrite } from "./scene.js";
import { cardText } from "./version-cards.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** Words, or a value if it has a look. @typedef {{ text: string, colour: Colour, look?: "solid" | "dashed" | "open" }} Piece */

const WIDTH = { max: 340, full: 150, idle: 92, least: 36, line: 250 };
/** A lower row has each request beside its client. */
const TALL = 50;
const GAP = 8;
const VALUES_MAX = 3;
/** A longer value has its verb in a line of its own. */
const SHORT_VALUE = 7;
const SEATS_KEPT = 4;

/** The values that a read returns, each in the colour of its version. @param {Scene} scene @param {import("../../pkg/types.js").KvFound} found @returns {Piece[]} */
export function foundValues({ history, key }, { values, versions, context }) {
  return values.map((value) => {
    const version = versions.find((each) => JSON.stringify(each.value) === JSON.stringify(value));
    const write = context.key === key ? history.writes.get(version?.id ?? "") : undefined;
    return { text: cardText(value), colour: colourOfWrite(write), look: "solid" };
  });
}

/** Describes a client's latest request. @param {Scene} scene @param {import("./history.js").Request} request @returns {Piece[]} */
function piecesOf(scene, { request, write, end }) {
  const { position } = scene.moment;
  const op = operationOf(request);
  const key = keyOf(op);
  const words = (/** @type {string} */ text, colour = "soft") => ({ text, colour });
  const isOver = end !== undefined && end.id < position;
  if (key === undefined) return [words(request.name)];
  if (isOver && end.kind === "refused") return [words("was refused", "bad")];
  const other = key === scene.key ? "" : ` ${key}`;
  if (op.delete) return [words(`${isOver ? "has deleted" : "deletes"} “${key}”`)];
  if (op.put) {
    const colour = colourOfWrite(!other && write && write.event < position ? write : undefined);
    /** @type {Piece} */
    const value = { text: cardText(op.put[1]), colour, look: isOver ? "solid" : "dashed" };
    return [words(`${isOver ? "wrote" : "is writing"}${other && `${other} =`}`), value];
  }
  const { found } = /** @type {OneOf<import("../../pkg/types.js").KvReply>} */ (end?.data?.result ?? {});
  if (!isOver || !found) return [words(`is reading “${key}”`)];
  const values = foundValues(scene, found);
  /** @type {Piece[]} */
  const result =
    values.length > VALUES_MAX ? [{ text: `${values.length} values`, colour: "soft", look: "open" }] : values;
  if (values.length === 0) result.push({ text: "nothing", colour: "soft", look: "open" });
  const missed = scene.history.writes.get(notesOf(end).missed?.write ?? "");
  if (!missed) return [words(`read${other && `${other} =`}`), ...result];
  return [
    words(`read${other && `${other} =`}`, "bad"),
    ...result.map((piece) => ({ ...piece, colour: "bad" })),
    words("missed", "bad"),
    { text: missed.value === null ? "deletion" : cardText(missed.value), colour: "bad", look: "dashed" },
  ];
}

/**
 * A client's latest request, with a line for each verb.
 * @param {Scene} scene
 * @param {number} id
 * @returns {import("../../run/ring/types").Cell[][]}
 */
export function requestLines(scene, id) {
  const [request] = latest(scene.history.requests.get(id) ?? [], scene.moment.position, 1);
  /** @type {Piece[][]} */
  const clauses = [];
  for (const piece of request ? piecesOf(scene, request) : [])
    if (piece.look) clauses.at(-1)?.push(piece);
    else clauses.push([piece]);
  return clauses.flatMap(
    /** @returns {import("../../run/ring/types").Cell[][]} */ ([verb, ...values]) => {
      if (values.length === 0) return [[{ ...verb, text: [verb.text, verb.text.split(" “")[0]] }]];
      const words = values.map(({ text }) => text).join(" | ");
      const cell = {
        ...values[0],
        text: [`${verb.text} ${words}`, words],
        ...(values.length > 1 && { colour: verb.colour }),
      };
      return clauses.length === 1 && words.length > SHORT_VALUE
        ? [[verb], [{ ...cell, text: words }]]
        : [[cell]];
    },
  );
}

/** @param {Piece} piece @param {number} size */
const widthOf = ({ text, look }, size) => textWidth(text, size, Boolean(look)) + (look ? 14 : 0) + 5;

/** Draws pieces in one line. The values shrink until they fit. @param {Drawing} drawing @param {Box} body @param {Piece[]} pieces */
function drawPieces(drawing, body, pieces) {
  const total = (/** @type {Piece[]} */ some, /** @type {number} */ size) =>
    some.reduce((sum, piece) => sum + widthOf(piece, size), 0);
  const size = body.height >= 28 && total(pieces, 16) <= body.width ? 16 : 13;
  const values = pieces.filter(({ look }) => look);
  const spare = body.width - total(pieces, size) + total(values, size);
  const shown = values.length > 0 && spare < 36 * values.length ? values : pieces;
  const scale = Math.min(1, (shown === values ? body.width : spare) / (total(values, size) || 1));
  const widths = shown.map((piece) => Math.min(body.width, widthOf(piece, size) * (piece.look ? scale : 1)));
  let x = body.x + (body.width - widths.reduce((sum, width) => sum + width, -5)) / 2;
  shown.forEach(({ text, colour, look }, k) => {
    const box = { ...body, x, width: widths[k] - 5 };
    if (look) drawing.cell(box, text, { colour, look, size });
    else drawing.text(text, { x, y: body.y + body.height / 2 }, { size, colour, room: box.width });
    x += widths[k];
  });
}

/** Draws a client, and its request beside it. @param {Drawing} drawing @param {Scene} scene @param {number} id @param {Box} slot @param {Piece[]} pieces */
function drawLine(drawing, { moment }, id, slot, pieces) {
  const wanted = pieces.reduce((sum, piece) => sum + widthOf(piece, 13), 1);
  const width = Math.min(wanted, slot.width - WIDTH.idle - GAP);
  const x = slot.x + (slot.width - WIDTH.idle - GAP - width) / 2;
  const colour = pieces[0].colour === "bad" ? "bad" : undefined;
  drawClient(drawing, moment, id, { ...slot, x, width: WIDTH.idle }, { colour });
  drawPieces(drawing, { ...slot, x: x + WIDTH.idle + GAP, width }, pieces);
}

/** Orders the clients by the node that the script sends each to first, so that their lines stay short. @param {Moment} moment */
function seatingOf({ clients, scenario: { script = [] } }) {
  const asked = script.flatMap((entry) => (entry.do === "request" ? entry : []));
  // A few seats are kept for the script's later clients, so that the earlier ones stay in place.
  const count = Math.max(clients, ...asked.map(({ client }) => Math.min(SEATS_KEPT, (client ?? 0) + 1)));
  const homes = [...Array(count).keys()].map((id) => ({
    id,
    home: asked.find(({ client }) => client === id)?.node ?? 0,
  }));
  if (count <= SEATS_KEPT + 1) homes.sort((a, b) => a.home - b.home);
  return homes.map(({ id }) => id);
}

/** The clients whose requests are worth showing: marked ones first, then the latest. @param {Scene} scene @param {Map<number, import("./history.js").Request | undefined>} requests */
function rankClients({ moment: { mark, position }, key }, requests) {
  const marked = [...(mark.outline ?? []), ...(mark.wrong ?? [])];
  const ranked = [...requests].flatMap(([id, last]) => {
    if (!last || (requests.size > SEATS_KEPT && keyOf(operationOf(last.request)) !== key)) return [];
    const event = last.end && last.end.id < position ? last.end.id : last.event;
    return { id, rank: event + (marked.includes(`client ${id}`) ? position : 0) };
  });
  return ranked.sort((a, b) => b.rank - a.rank).map(({ id }) => id);
}

/** Draws all clients. If the row is short, only the latest ones show their requests. @param {Drawing} drawing @param {Scene} scene @param {Box} row */
export function drawClients(drawing, scene, row) {
  const { moment, history } = scene;
  const ids = seatingOf(moment).filter((id) => id < moment.clients || !drawing.isNarrow);
  const requests = new Map(
    ids.map((id) => [id, latest(history.requests.get(id) ?? [], moment.position, 1)[0]]),
  );
  const least = Math.min(WIDTH.least + GAP, row.width / ids.length);
  const fullMax =
    row.height < TALL ? 0 : Math.floor((row.width - least * ids.length) / (WIDTH.full - WIDTH.least));
  const full = rankClients(scene, requests).slice(0, fullMax);
  const even = row.width / ids.length;
  const small =
    full.length === 0 || even >= 220 ? even : Math.max(least, Math.min(WIDTH.idle + GAP, even / 2));
  const large = (row.width - small * (ids.length - full.length)) / full.length;
  let x = row.x;
  for (const id of ids) {
    const request = full.includes(id) ? requests.get(id) : undefined;
    const slot = request ? large : small;
    const pieces = request ? piecesOf(scene, request) : [];
    const wanted = pieces.reduce((sum, piece) => sum + widthOf(piece, 16), 28);
    const width = Math.min(
      request ? Math.min(WIDTH.max, Math.max(WIDTH.full, wanted)) : WIDTH.idle,
      slot - Math.min(GAP, slot / 4),
    );
    const size = { width, height: request ? row.height : Math.min(30, row.height) };
    const box = drawing.motion.ease(
      `client ${id}`,
      boxAround({ x: x + slot / 2, y: row.y + size.height / 2 }, size),
    );
    const colour = pieces[0]?.colour === "bad" ? "bad" : undefined;
    const last = requests.get(id);
    if (row.height < TALL && slot >= WIDTH.line && last)
      drawLine(drawing, scene, id, { ...row, x, width: slot - GAP }, piecesOf(scene, last));
    else if (id < moment.clients)
      drawClient(drawing, moment, id, box, { colour }, (body) =>
        drawPieces(drawing, { ...body, y: body.y - 5, height: Math.max(22, body.height + 1) }, pieces),
      );
    x += slot;
  }
}
