// Finds the requests that the story follows in entries, messages and notes, and names them.

import { shortened } from "../../lib/format.js";
import { requestName } from "../common/operations.js";
import { whose } from "../common/telling.js";
import { contentAt, copiesOf } from "./cluster.js";
import { pastOf } from "./record.js";
import { keyOf, nounOf } from "./values.js";

/** @import { RequestId } from "../../types" */
/** @typedef {import("./step.js").Step} Step */

/**
 * A request in words.
 * @typedef {object} Command
 * @property {RequestId} request
 * @property {import("./values.js").Op} op
 * @property {string} noun "x = 42"
 * @property {string} owned "your x = 42"
 * @property {string | undefined} key
 */

/** A headline quotes at most this many characters of an operation. */
const NOUN_MAX = 36;

/** The operation of a request. @param {Moment} moment @param {RequestId | null} [request] */
export const operationOf = (moment, request) =>
  request ? pastOf(moment).requests.get(requestName(request)) : undefined;

/** Whether a node has overwritten an entry with this request. @param {Moment} moment @param {RequestId} request */
export const wasOverwritten = (moment, request) => pastOf(moment).overwritten.has(requestName(request));

/**
 * Whether no log and no message has a request any more, although it was never committed.
 * @param {Moment} moment
 * @param {RequestId} request
 */
export function isLost(moment, request) {
  const name = requestName(request);
  // A read may wait at the leader without an entry.
  const needsEntry = wasOverwritten(moment, request) || operationOf(moment, request)?.put;
  if (!needsEntry || pastOf(moment).committed.has(name) || copiesOf(moment, request).length > 0) return false;
  const own = moment.flights.filter(({ from, to }) => [from, to].includes(-request.client - 1));
  return own.every(({ id }) => moment.message(id).request?.serial !== request.serial);
}

/** Whether a client has a card. @param {Moment} moment @param {number} client */
export const hasCard = (moment, client) => Boolean(moment.clientStates()[client]?.is_own);

/** @param {Moment} moment @param {RequestId} request @param {import("./values.js").Op} op @returns {Command} */
export function commandOf(moment, { client, serial }, op) {
  const noun = shortened(nounOf(op), NOUN_MAX);
  return { request: { client, serial }, op, noun, owned: `${whose(moment, client)} ${noun}`, key: keyOf(op) };
}

/** Whether a request's client still waits for it. @param {Step} step @param {RequestId} request */
export const isOpen = ({ context }, { client, serial }) =>
  context.requests.some((open) => open.client === client && open.serial === serial);

/**
 * Returns a request if the story follows it. It follows the user's requests also after their clients have stopped waiting.
 * @param {Step} step
 * @param {RequestId | null} [request]
 */
export function followed(step, request) {
  if (!request || !(isOpen(step, request) || hasCard(step.moment, request.client))) return undefined;
  const op = operationOf(step.moment, request);
  return op && commandOf(step.moment, request, op);
}

/** The followed request in an entry of the step's node. @param {Step} step @param {number} index */
export const followedAt = (step, index) => followed(step, contentAt(step.moment, step.id, index).request);

/** The followed requests among noted entries, oldest first. @param {Step} step @param {import("./cluster.js").Noted[]} noted */
export const followedAmong = (step, noted) =>
  noted.toReversed().flatMap(([index, term, client, serial]) => {
    const command = followed(step, { client, serial });
    return command ? [{ ...command, index, term }] : [];
  });

/** The followed requests in an append, oldest first. @param {Step} step @param {any} body */
export function followedIn(step, { prev, entries }) {
  return /** @type {{ term: number, request: RequestId | null }[]} */ (entries).flatMap(
    ({ term, request }, k) => {
      const command = followed(step, request);
      return command ? [{ ...command, index: prev.index + k + 1, term }] : [];
    },
  );
}
