// What a client of a script shows below its name: its request, the result, and the time between them.

import { timedResultOf } from "../controls/client-card.js";
import { requestsOf } from "../controls/requests.js";

/** @import { Cell } from "./types" */
/** @typedef {Pick<import("../controls/types").ClientCard, "words" | "result" | "partName">} RequestWords */

/**
 * Whether the clients' cards show requests. A lesson chooses for itself, unless it has sites, where the time matters.
 * Free play has cards with forms, and the requests of a workload pass too fast.
 * @param {Moment} moment
 */
export const showsRequests = ({ uses, sites, scenario: { clients, script = [] }, clientStates }) =>
  (!uses || sites.length > 0) &&
  !clients?.count &&
  !clientStates().some(({ is_own, is_automatic }) => is_own || is_automatic) &&
  script.some((entry) => entry.do === "request");

/**
 * The latest request gets two lines if there is room. The one before it gets one.
 * @param {Moment} moment
 * @param {RequestWords} card
 * @param {number} client
 * @param {number} room how many lines fit
 * @returns {Cell[][]}
 */
export function requestLines(moment, card, client, room) {
  const requests = requestsOf(moment, card, client).slice(-2);
  return requests.flatMap((request, k) => {
    const { text: outcomes, colour } = timedResultOf(card, request);
    const asks = [card.words(request.op)].flat();
    const part = [`operation ${request.event}`];
    if (card.partName) part.push(`client ${client} ${card.partName(request.op)}`);
    if (room > 1 && k === requests.length - 1) return [[{ text: asks }], [{ text: outcomes, colour, part }]];
    const both = outcomes.flatMap((outcome) => asks.map((ask) => `${ask}: ${outcome}`));
    return [[{ text: [...both, ...outcomes], colour, part }]];
  });
}
