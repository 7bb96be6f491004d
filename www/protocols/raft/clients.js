// The clients in the picture of the cluster. Where a script sends the requests, each client lists its last operations.

import { CLIENT_SIZE, HEAD, drawClient, drawClientsInCorners } from "../../run/picture/cards.js";
import { groupsOf } from "../../run/picture/cuts.js";
import { boxAround, centreOf, grown, rowsOf } from "../../run/picture/geometry.js";
import { findPlace } from "../../run/picture/places.js";
import { effectOf, requestWords, showsValues, spelledOut, wordsOf } from "./values.js";

/** @typedef {import("./scene.js").Scene} Scene */

/** More clients than this list no operations. */
const LISTING_MAX = 3;
const [WIDTH, LINE] = [160, 27];
/** The card of a client that shows only its last operation, with the result below it. */
const BRIEF = { width: 88, height: 64 };
/** A client stays this near to its corner, if it can. */
const REACH = 50;
/** From this width on, a column of clients fits beside three nodes, or beside more. */
const COLUMN_FROM = { few: 780, many: 1100 };

/** @param {Moment} moment */
const areScripted = ({ scenario }) => scenario.clients?.count === 0;

/** The room that the nodes leave at the left for a column of clients. @param {Drawing} drawing @param {Moment} moment */
export function clientColumn({ width }, moment) {
  const { clients, scenario, nodes } = moment;
  if (
    width < (nodes.length > 3 ? COLUMN_FROM.many : COLUMN_FROM.few) ||
    (clients === 0 && !scenario.script?.some((entry) => entry.do === "request"))
  )
    return 0;
  if (areScripted(moment)) return WIDTH + 30;
  // Four nodes, or the groups of a partition, leave no corner free.
  return nodes.length === 4 || groupsOf(moment).length > 1 ? CLIENT_SIZE.width + 20 : 0;
}

/** Call it after the nodes. @param {Drawing} drawing @param {Scene} scene */
export function drawClients(drawing, { moment, past }) {
  if (moment.clients > LISTING_MAX + 1) return drawClientsInCorners(drawing, moment);
  const isScripted = areScripted(moment) && moment.clients <= LISTING_MAX && !drawing.isNarrow;
  const { x, y, width, height } = drawing.area;
  const corners = [y, y + height].flatMap((top) =>
    [x, x + width].map((left) => boxAround({ x: left, y: top }, { width: 0, height: 0 })),
  );
  for (let id = 0; id < moment.clients; id++) {
    const operations = isScripted ? (past.operations.get(id) ?? []) : [];
    const listing = { width: WIDTH, height: HEAD + operations.length * LINE + 8 };
    const last = showsValues(moment) ? past.operations.get(id)?.at(-1) : undefined;
    const sizes = [...(operations.length > 0 ? [listing] : []), ...(last ? [BRIEF] : []), CLIENT_SIZE];
    const inColumn = clientColumn(drawing, moment) > 0;
    let box = inColumn
      ? { ...sizes[0], x, y: y + 5 + (id * height) / Math.max(LISTING_MAX, moment.clients) }
      : null;
    for (const size of sizes)
      for (const reach of [0, REACH])
        for (const corner of corners) box ??= findPlace(drawing, [size], corner, reach + 1);
    if (!box) drawClientsInCorners(drawing, moment, [id]);
    else if (last && box.width === BRIEF.width)
      drawClient(drawing, moment, id, box, {}, (body) => drawBrief(drawing, id, body, last));
    else
      drawClient(drawing, moment, id, box, {}, (body) =>
        drawOperations(drawing, moment, id, body, operations),
      );
  }
}

/** @param {Drawing} drawing @param {number} client @param {Box} body @param {import("./record.js").Operation} operation */
function drawBrief(drawing, client, body, { id, op, result }) {
  const box = drawing.part(`operation ${id}`, grown({ ...body, y: body.y - 4 }, 6, 3));
  drawing.part(`client ${client} ${requestWords(op)}`, box);
  const [first, second] = rowsOf(box, 2).map(centreOf);
  const style = { size: 13, align: /** @type {const} */ ("middle"), room: box.width };
  drawing.text(spelledOut(op), first, style);
  drawing.text(result ?? "waiting", second, {
    ...style,
    bold: result !== null,
    colour: result === null ? "soft" : "ink",
  });
}

/** Draws the clients side by side from the right, each with its last operation. @param {Drawing} drawing @param {Scene} scene @param {Box} strip */
export function drawClientStrip(drawing, { moment, past }, strip) {
  const pitch = Math.min(WIDTH, (strip.width + 4) / moment.clients);
  for (let id = 0; id < moment.clients; id++) {
    const box = { ...strip, x: strip.x + strip.width + 4 - (moment.clients - id) * pitch, width: pitch - 4 };
    const last = past.operations.get(id)?.at(-1);
    const role = last
      ? [spelledOut, effectOf].map((words) => `${words(last.op)}: ${last.result ?? "waiting"}`)
      : "";
    drawClient(drawing, moment, id, box, { role });
  }
}

/** Each line is the part "operation E", where E is its latest event. @param {Drawing} drawing @param {Moment} moment @param {number} client @param {Box} body @param {import("./record.js").Operation[]} operations */
function drawOperations(drawing, moment, client, body, operations) {
  rowsOf({ ...body, y: body.y - 3 }, operations.length).forEach((line, k) => {
    const { id, op, result } = operations[k];
    const { y } = centreOf(line);
    const style = { size: 14, bold: result !== null, colour: result === null ? "soft" : "ink" };
    const at = { x: line.x + line.width, y };
    const end = drawing.text(result ?? "waiting", at, { ...style, align: "end", room: line.width / 2 });
    drawing.text(wordsOf(moment, op), { x: line.x, y }, { size: 14, room: line.width - end.width - 6 });
    const box = drawing.part(`operation ${id}`, grown(line, 3, -4));
    drawing.part(`client ${client} ${requestWords(op)}`, box);
  });
}
