// Says who waits for what when a run makes no progress. It knows no protocol, so a monitor may know better.

import { listed, nodesListed, shortened } from "../../../lib/format.js";
import { formatValue } from "../judge.js";

/** @typedef {import("./steps.js").Step} Step */
/** @typedef {import("../judge.js").Asked} Asked */

/** @param {import("./steps.js").Json} message */
const nameOf = (message) =>
  shortened(formatValue(typeof message.type === "string" ? message.type : message), 60);

/** Whether a request's ID and a time belong to an operation. @param {Asked} operation @param {string} id @param {number} at_ms */
export const isOf = ({ client, call_ms, return_ms }, id, at_ms) =>
  id.startsWith(`c${client}#`) && at_ms >= call_ms && at_ms <= (return_ms ?? Infinity);

/** Returns the step in which a request last reached a node. @param {Step[]} steps @param {Asked} operation */
export function arrivalOf(steps, operation) {
  const arrivals = steps.filter(
    ({ kind, client, at_ms }) => kind === "request" && isOf(operation, client, at_ms),
  );
  // A client that has given up may have sent further requests.
  return arrivals.findLast(({ client }) => client === arrivals[0].client);
}

/**
 * @param {Step[]} steps all steps of the run, also those of test nodes
 * @param {number} nodes
 * @param {Asked} [operation] the request without an answer
 * @returns {import("./monitor.js").Waiting | null}
 */
export function whoWaits(steps, nodes, operation) {
  const own = steps.filter(({ isTest }) => !isTest);
  if (!operation) {
    const last = own.findLast(({ sent }) => sent.length > 0);
    const later = own.filter(({ node }) => node === last?.node);
    if (!last) return { text: "No node has sent anything.", clue: { step: own.at(-1) } };
    return { text: `Node ${last.node} ${traffic(later, nodes)}.`, clue: { step: last } };
  }
  const asked = arrivalOf(steps, operation);
  if (!asked) return { text: "The request has reached no node.", clue: { step: own.at(-1) } };
  if (asked.isTest) {
    const arrival = own.find(
      ({ place, kind, from }) => place > asked.place && kind === "message" && from === asked.node,
    );
    const text = `Node ${asked.node} waits for the reply of node ${arrival?.node}.`;
    return arrival ? { text, clue: { step: arrival } } : null;
  }
  const later = own.filter(({ node, place }) => node === asked.node && place >= asked.place);
  const step = later.findLast(({ kind }) => kind === "message") ?? asked;
  const waits = `Client ${operation.client} waits for node ${asked.node}`;
  if (
    later.some(({ replies }) =>
      replies.some(({ client, result }) => client === asked.client && result?.ask !== undefined),
    )
  )
    return {
      text: `Client ${operation.client} is sent from node to node, last by node ${asked.node}.`,
      clue: { step },
    };
  if (later.some(({ kind }) => kind === "start"))
    return { text: `${waits}, which has restarted since the request came.`, clue: { step: asked } };
  return { text: `${waits}, which ${traffic(later, nodes)}.`, clue: { step } };
}

/** Describes what a node has sent last, and what has come back. @param {Step[]} steps the node's @param {number} nodes */
function traffic(steps, nodes) {
  const last = steps.findLast(({ sent }) => sent.length > 0)?.sent.at(-1);
  if (!last) return "has sent nothing since the request came";
  const name = nameOf(last.message);
  const sendsOf = (/** @type {Step} */ { sent }) => sent.filter(({ message }) => nameOf(message) === name);
  const since = steps.slice(steps.findIndex((step) => sendsOf(step).length > 0));
  const targets = since.flatMap(sendsOf).map(({ to }) => to);
  const peers = [...Array(nodes).keys()].filter(
    (peer) => peer !== steps[0].node && (targets.includes(peer) || targets.includes(null)),
  );
  /** The last message from each peer. */
  const answers = new Map(
    since
      .slice(1)
      .flatMap(({ kind, from, message }) => (kind === "message" ? [[from, nameOf(message)]] : [])),
  );
  const heard = [...new Set(peers.map((peer) => answers.get(peer)))].map(
    (answer) =>
      `${answer ?? "nothing"} from ${nodesListed(peers.filter((peer) => answers.get(peer) === answer))}`,
  );
  if (heard.length === 0) return `last sent ${name}`;
  return since.filter((step) => sendsOf(step).length > 0).length > 1
    ? `has sent ${name} several times, and last received ${listed(heard)}`
    : `last sent ${name}, and has since received ${listed(heard)}`;
}
