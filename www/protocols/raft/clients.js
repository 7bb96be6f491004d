// The clients' cards. Where a script sends the requests, a picture without the user's cards lists them too.

import { duration } from "../../lib/format.js";
import { requestsOf } from "../../run/controls/requests.js";
import { drawClient } from "../../run/picture/cards.js";
import { resultWords } from "../common/operations.js";
import { registerCard } from "../common/register-card.js";
import { latestFirst } from "../common/telling.js";
import { isLost, wasOverwritten } from "./commands.js";
import { changeWords, effectOf, partName, requestWords, serialWords, showsValues } from "./values.js";

/** The greatest width of a client in a strip. */
const WIDTH = 160;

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
  isLost(moment, request) {
    // A client that a node has turned away tries another one.
    const isOpen = moment.clientStates()[request.client]?.waiting?.serial === request.serial;
    return (!isOpen || wasOverwritten(moment, request)) && isLost(moment, request);
  },
  partName,
};

/** @typedef {import("../../run/controls/types").CardRequest} CardRequest */

/** @param {Moment} moment */
const areScripted = ({ scenario }) => scenario.clients?.count === 0;

/** @param {CardRequest} request */
const outcomeOf = ({ status, result }) => (status === "answered" ? resultWords(result) : status);

/** The last requests of a client, with their results. @param {Moment} moment @returns {import("../../run/ring/types").Ring["client"]} */
export function requestLines(moment) {
  if (!areScripted(moment) && !showsValues(moment)) return undefined;
  /** @param {CardRequest} request */
  const lineOf = (request) => ({
    // A lesson's steps are about the results. Elsewhere the time comes too, if it fits.
    text: [...(moment.uses || !request.took_ms ? [] : [` · ${duration(request.took_ms)}`]), ""].flatMap(
      (time) =>
        [requestWords, effectOf].map(
          (words) => `${serialWords(moment, request.id)}${words(request.op)}: ${outcomeOf(request)}${time}`,
        ),
    ),
    colour: request.status === "waiting" ? "soft" : "ink",
    part: [`operation ${request.event}`, `client ${request.id.client} ${partName(request.op)}`],
  });
  return (id) =>
    requestsOf(moment, card, id)
      .slice(-2)
      .map((request) => [lineOf(request)]);
}

/** Draws the clients side by side from the right, each with its last request. @param {Drawing} drawing @param {Moment} moment @param {Box} strip */
export function drawClientStrip(drawing, moment, strip) {
  const pitch = Math.min(WIDTH, (strip.width + 4) / moment.clients);
  for (let id = 0; id < moment.clients; id++) {
    const box = { ...strip, x: strip.x + strip.width + 4 - (moment.clients - id) * pitch, width: pitch - 4 };
    const last = requestsOf(moment, card, id).at(-1);
    const role = last ? [requestWords, effectOf].map((words) => `${words(last.op)}: ${outcomeOf(last)}`) : "";
    drawClient(drawing, moment, id, box, { role });
  }
}
