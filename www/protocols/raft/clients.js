// The clients' cards. Where a script sends the requests, a picture without the user's cards lists them too.

import { cardHeight, drawClientCard } from "../../run/controls/client-card.js";
import { requestsOf } from "../../run/controls/requests.js";
import { CLIENT_SIZE, drawClient, drawClientsInCorners } from "../../run/picture/cards.js";
import { boxAround, centreOf, grown, rowsOf } from "../../run/picture/geometry.js";
import { findPlace } from "../../run/picture/places.js";
import { resultWords } from "../common/operations.js";
import { registerCard } from "../common/register-card.js";
import { latestFirst } from "../common/telling.js";
import { copiesOf } from "./cluster.js";
import { wasOverwritten } from "./commands.js";
import { changeWords, effectOf, partName, requestWords, showsValues } from "./values.js";

/** More clients than this list no requests. */
const LISTING_MAX = 3;
const [WIDTH, LINES] = [176, 2];
/** The card of a client that shows only its last request, with the result below it. */
const BRIEF = { width: 88, height: 64 };
/** A client stays this near to its corner, if it can. */
const REACH = 50;
/** From this width on, a column of clients fits beside three nodes, or beside more. */
const COLUMN_FROM = { few: 780, many: 1100 };

/** @type {import("../../run/controls/types").ClientCard} */
export const card = {
  ...registerCard,
  words: (op) => changeWords(op) ?? registerCard.words(op),
  result: (request) =>
    changeWords(request.op)
      ? { text: "ok", colour: "good" }
      : { text: "", ...registerCard.result?.(request) },
  node({ nodes, clientStates, clientCuts }, client) {
    const leaders = latestFirst(
      nodes.filter(({ role, status }) => role === "leader" && status !== "crashed"),
    );
    // A client that waits for an old leader still points at it.
    const asked = clientStates()[client]?.waiting?.target;
    const awaited = leaders.find(({ id, status }) => id === asked && status === "up");
    const reached = leaders.find(({ id }) => !clientCuts.get(client)?.includes(id));
    return (awaited ?? reached ?? leaders.at(0))?.id;
  },
  isLost: (moment, request) => wasOverwritten(moment, request) && copiesOf(moment, request).length === 0,
  partName,
};

/** @typedef {import("../../run/controls/types").CardRequest} CardRequest */

/** @param {Moment} moment */
const areScripted = ({ scenario }) => scenario.clients?.count === 0;

/** @param {CardRequest} request */
const outcomeOf = ({ status, result }) => (status === "answered" ? resultWords(result) : status);

/** The room that the nodes leave at the left for a column of clients. @param {Drawing} drawing @param {Moment} moment */
export function clientColumn({ width, hasCards }, moment) {
  const { clients, scenario, nodes } = moment;
  if (
    hasCards ||
    width < (nodes.length > 3 ? COLUMN_FROM.many : COLUMN_FROM.few) ||
    (clients === 0 && !scenario.script?.some((entry) => entry.do === "request"))
  )
    return 0;
  if (areScripted(moment)) return WIDTH + 14;
  // Four nodes leave no corner free.
  return nodes.length === 4 ? CLIENT_SIZE.width + 20 : 0;
}

/** Call it after the nodes. @param {Drawing} drawing @param {Moment} moment */
export function drawClients(drawing, moment) {
  if (drawing.hasCards) return;
  if (moment.clients > LISTING_MAX + 1) return drawClientsInCorners(drawing, moment);
  const isListed = areScripted(moment) && moment.clients <= LISTING_MAX && !drawing.isNarrow;
  const { x, y, width, height } = drawing.area;
  const corners = [y, y + height].flatMap((top) =>
    [x, x + width].map((left) => boxAround({ x: left, y: top }, { width: 0, height: 0 })),
  );
  for (let id = 0; id < moment.clients; id++) {
    const requests = isListed || showsValues(moment) ? requestsOf(moment, card, id) : [];
    const last = requests.at(-1);
    const listing = { width: WIDTH, height: cardHeight(Math.min(LINES, requests.length)) };
    const sizes = [
      ...(last && isListed ? [listing] : []),
      ...(last && showsValues(moment) ? [BRIEF] : []),
      CLIENT_SIZE,
    ];
    const inColumn = clientColumn(drawing, moment) > 0;
    let box = inColumn
      ? { ...sizes[0], x, y: y + 5 + (id * height) / Math.max(LISTING_MAX, moment.clients) }
      : null;
    for (const size of sizes)
      for (const reach of [0, REACH])
        for (const corner of corners) box ??= findPlace(drawing, [size], corner, reach + 1);
    if (!box) drawClientsInCorners(drawing, moment, [id]);
    else if (box.width === WIDTH) drawClientCard(drawing, moment, card, id, box);
    else if (last && box.width === BRIEF.width)
      drawClient(drawing, moment, id, box, {}, (body) => drawBrief(drawing, body, last));
    else drawClient(drawing, moment, id, box);
  }
}

/** @param {Drawing} drawing @param {Box} body @param {CardRequest} request */
function drawBrief(drawing, body, request) {
  const { id, event, op, status } = request;
  const box = drawing.part(`operation ${event}`, grown({ ...body, y: body.y - 4 }, 6, 3));
  drawing.part(`client ${id.client} ${partName(op)}`, box);
  const [first, second] = rowsOf(box, 2).map(centreOf);
  const style = { size: 13, align: /** @type {const} */ ("middle"), room: box.width };
  const isWaiting = status === "waiting";
  drawing.text(card.words(op), first, style);
  drawing.text(outcomeOf(request), second, {
    ...style,
    bold: !isWaiting,
    colour: isWaiting ? "soft" : "ink",
  });
}

/** Draws the clients side by side from the right, each with its last request. @param {Drawing} drawing @param {Moment} moment @param {Box} strip */
export function drawClientStrip(drawing, moment, strip) {
  const pitch = Math.min(WIDTH - 16, (strip.width + 4) / moment.clients);
  for (let id = 0; id < moment.clients; id++) {
    const box = { ...strip, x: strip.x + strip.width + 4 - (moment.clients - id) * pitch, width: pitch - 4 };
    const last = requestsOf(moment, card, id).at(-1);
    const role = last ? [requestWords, effectOf].map((words) => `${words(last.op)}: ${outcomeOf(last)}`) : "";
    drawClient(drawing, moment, id, box, { role });
  }
}
