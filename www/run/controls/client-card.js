// One client's card: its name, its latest requests with their results, and its form.

import { Check, X } from "lucide";
import { duration } from "../../lib/format.js";
import { clientTitle } from "../picture/cards.js";
import { drawTimer } from "../picture/timers.js";
import { centreOf, grown } from "../picture/geometry.js";
import { textWidth } from "../picture/measure.js";
import { fieldWidth } from "./layout.js";
import { listedRequests, obstacleOf } from "./requests.js";
import { valuesOf } from "./forms.js";
import { reachedBy } from "../picture/reach.js";

// Views import this name from here (docs/authoring/imports.md).
export { clientTitle };

/** @typedef {import("./types").ClientCard} ClientCard */
/** @typedef {import("./requests.js").ListedRequest} ListedRequest */
/** @typedef {import("./types").Field} Field */

export const CARD_PAD = 10;
export const CARD_HEAD = 30;
export const LINE = 24;
const ANY_NODE = "any";
/** @type {Record<Colour, import("../../lib/icons.js").Icon | undefined>} */
const RESULT_ICONS = { good: Check, bad: X };

/** The height of a card without a form. @param {number} lines how many requests it lists */
export const cardHeight = (lines) => CARD_HEAD + lines * LINE + (lines > 0 ? 2 : 0);

/** Draws the frame of a card, and makes it the part "client N". @param {Drawing} drawing @param {Moment} moment @param {number} id @param {Box} box @param {boolean} [isOpen] */
export function drawFrame(drawing, moment, id, box, isOpen = false) {
  const isPaused = moment.pausedClients.has(id);
  const style = isPaused
    ? { stroke: "warn", width: 2, dash: "6 4" }
    : { stroke: isOpen ? "ink" : "mark", width: isOpen ? 2 : 1 };
  drawing.rect(drawing.take(drawing.part(`client ${id}`, box)), { ...style, fill: "panel", radius: 12 });
}

/** Draws a card's name at the start of a line, and returns where it ends. @param {Drawing} drawing @param {Moment} moment @param {number} id @param {Box} line */
export function drawTitle(drawing, moment, id, line) {
  const { y } = centreOf(line);
  const title = clientTitle(drawing, moment, id);
  const isPaused = moment.pausedClients.has(id);
  const texts = isPaused ? [`${title} · paused`, `C${id} · paused`, title] : [title, `C${id}`];
  const style = { size: line.width < 100 && !isPaused ? 14 : 15, bold: true, room: line.width };
  const { x, width } = drawing.text(texts, { x: line.x, y }, { ...style, colour: isPaused ? "warn" : "ink" });
  return x + width;
}

/**
 * @param {Pick<ClientCard, "result">} card
 * @param {Omit<ListedRequest, "words">} request
 * @returns {{ text: string | string[], colour?: Colour }}
 */
function resultOf(card, request) {
  const { status, response, isLost, behind } = request;
  const more = behind ? ` +${behind}` : "";
  if (isLost) return { text: "lost", colour: "bad" };
  if (status === "waiting") return { text: `waiting…${more}`, colour: "soft" };
  if (status === "queued") return { text: `next${more}`, colour: "soft" };
  // The client no longer listens, but the request has not failed.
  if (status === "replaced") return { text: ["outcome unknown", "unknown"], colour: "soft" };
  if (status === "gave up") return { text: "no answer", colour: "bad" };
  if (status === "refused") return { text: "refused", colour: "bad" };
  return card.result?.(request) ?? { text: response ?? "done" };
}

/**
 * The result with the time that the request has taken, and then the shorter wordings without it.
 * @param {Pick<ClientCard, "result">} card
 * @param {Omit<ListedRequest, "words">} request
 */
export function timedResultOf(card, request) {
  const { text, colour } = resultOf(card, request);
  const [results, { took_ms }] = [[text].flat(), request];
  const times = took_ms === undefined ? [] : [", after ", " · "].map((join) => join + duration(took_ms));
  return { text: [...times.flatMap((time) => results.map((result) => result + time)), ...results], colour };
}

/**
 * Draws how long a request has taken at the end of a line, and returns the width that this takes.
 * @param {Drawing} drawing
 * @param {Pick<ListedRequest, "took_ms"> | undefined} request
 * @param {Box} line
 */
export function drawTime(drawing, request, line, before = "") {
  if (request?.took_ms === undefined) return 0;
  const at = { x: line.x + line.width, y: centreOf(line).y };
  const text = before + duration(request.took_ms);
  return drawing.text(text, at, { size: 13, colour: "soft", align: "end" }).width + 7;
}

/**
 * Draws a request and its result in one line.
 * @param {Drawing} drawing
 * @param {ClientCard} card
 * @param {ListedRequest} request
 * @param {Box} line
 * @param {boolean} isLatest
 */
function drawRequest(drawing, card, request, line, isLatest) {
  const { id, event, op, status } = request;
  const { text, colour = "ink" } = resultOf(card, request);
  const words = [request.words].flat();
  const icon = RESULT_ICONS[colour];
  const { y } = centreOf(line);
  const isOpen = status === "waiting";
  const bold = isOpen && line.width >= 170;
  const inset = icon ? 17 : 0;
  const width = line.width - drawTime(drawing, request, line);
  const spare = width - textWidth(words.at(-1) ?? "", 14, bold) - 8;
  const room = Math.max(spare, width * 0.5) - inset;
  const style = { colour, bold: colour !== "soft", room, align: /** @type {const} */ ("end") };
  const result = drawing.text(text, { x: line.x + width, y }, style);
  if (icon) drawing.icon(icon, { x: result.x - 9, y }, 14, colour);
  const left = { colour: isLatest ? "ink" : "soft", bold, room: result.x - inset - 6 - line.x };
  drawing.text(words, { x: line.x, y }, left);
  const box = drawing.part(`operation ${event}`, grown(line, 3, -2));
  if (card.partName) drawing.part(`client ${id.client} ${card.partName(op)}`, box);
  if (!isOpen || !drawing.desk) return;
  const label = `Go to the end of “${words[0]}”`;
  drawing.control(grown(result, 3, 0), {
    name: `request of ${id.client}`,
    buttons: [{ label, look: "area", press: () => ({ follow: id }) }],
  });
}

/** Draws how long a client still waits for the response to its last attempt. @param {Drawing} drawing @param {Moment} moment @param {number} id @param {Box} bar */
function drawTimeout(drawing, moment, id, bar) {
  const { timeout_ms = 0 } = moment.scenario.clients ?? {};
  const sent = moment
    .recent()
    .findLast(({ kind, client }) => client === id && ["request", "retry"].includes(kind));
  const set_ms = sent?.at_ms ?? moment.clientStates()[id].waiting?.call_ms ?? 0;
  if (!moment.pausedClients.has(id))
    drawTimer(drawing, moment, { set_ms, due_ms: set_ms + timeout_ms }, bar, { isLater: true });
}

/** Lists a client's latest requests in a box, and tells a screen reader about the card. @param {Drawing} drawing @param {Moment} moment @param {ClientCard} card @param {number} id @param {Box} box */
export function drawRequests(drawing, moment, card, id, box) {
  const all = listedRequests(moment, card, id);
  const count = Math.floor(box.height / LINE + 0.01);
  const open = all.findIndex(({ status }) => status === "waiting");
  // The open request stays in sight, however many wait behind it.
  const first = Math.max(0, Math.min(all.length - count, open < 0 ? Infinity : open));
  const requests = all.slice(first, first + count);
  requests.forEach((request, k) => {
    const line = { ...box, y: box.y + k * LINE, height: LINE };
    const behind = k === requests.length - 1 ? all.length - first - requests.length : 0;
    drawRequest(
      drawing,
      card,
      { ...request, behind },
      line,
      request === all[open] || (open < 0 && request === all.at(-1)),
    );
    if (request === all[open]) drawTimeout(drawing, moment, id, { ...line, y: line.y + LINE - 3, height: 3 });
  });
  if (all.length === 0 && box.height >= LINE)
    drawing.text(
      ["No request yet", ""],
      { x: box.x, y: box.y + LINE / 2 },
      { colour: "soft", room: box.width },
    );
}

/** What a screen reader says of a card. @param {Drawing} drawing @param {Moment} moment @param {ClientCard} card @param {number} id */
export function spokenCard(drawing, moment, card, id) {
  const first = (/** @type {string | string[] | undefined} */ texts) => [texts].flat()[0];
  const title = clientTitle(drawing, moment, id);
  const parts = [
    title === "You" ? `You, client ${id}` : title,
    moment.pausedClients.has(id) && "paused",
    first(card.status?.(moment, id)?.text),
    ...listedRequests(moment, card, id).map(
      (each) => `${first(each.words)}: ${first(timedResultOf(card, each).text)}`,
    ),
  ];
  return parts.filter(Boolean).join(", ");
}

/** The field in which the user chooses the node that a client asks. @param {Moment} moment @param {ClientCard} card @param {number} id @returns {Field} */
function nodeField(moment, card, id) {
  const options = [
    { value: ANY_NODE, label: "ask any node" },
    ...moment.nodes.map((node) => ({ value: String(node.id), label: `ask node ${node.id}` })),
  ];
  const value = String(card.node?.(moment, id) ?? ANY_NODE);
  return { name: "asks", label: "Whom to ask", kind: "choice", value, options };
}

/**
 * A client with one attempt cannot search. So among faults, “any node” is one that reaches the most others.
 * @param {Moment} moment
 * @param {number} client
 */
function anyNode(moment, client) {
  const [asked, all] = [reachedBy(moment, { client }), moment.nodes.length];
  const reach = (/** @type {number} */ node) => reachedBy(moment, { node }).length;
  const isWhole = asked.filter((node) => reach(node) === all).length === all;
  if (isWhole || moment.scenario.clients?.attempts !== 1) return undefined;
  return asked.toSorted((a, b) => reach(b) - reach(a))[0];
}

/**
 * Returns the form of a client, the field for the node that it asks, and that node.
 * @param {Drawing} drawing
 * @param {Moment} moment
 * @param {ClientCard} card
 * @param {number} client
 */
export function clientForm(drawing, moment, card, client) {
  const name = `client ${client}`;
  const field = card.choosesNode === false ? null : nodeField(moment, card, client);
  const chosen = field ? valuesOf({ fields: [field] }, drawing.desk?.typedIn(name) ?? {}).asks : ANY_NODE;
  const node = chosen === ANY_NODE ? undefined : Number(chosen);
  const { fields = [], buttons } = card.form(moment, client, (op) => ({
    do: "request",
    client,
    node: node ?? anyNode(moment, client),
    op,
  }));
  const obstacle = obstacleOf(moment, client);
  /** @type {import("./types").Form} */
  const form = {
    name,
    label: clientTitle(drawing, moment, client),
    fields,
    buttons: buttons.map((button) => ({ ...button, blocked: obstacle ?? button.blocked })),
  };
  return { form, node, asks: field && { ...field, width: fieldWidth(field) - 4 } };
}
