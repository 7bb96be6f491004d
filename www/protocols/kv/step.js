// Reads one step of the simulator for the store's stops: whose request it serves, and which key the picture shows.

import { whose } from "../common/telling.js";
import { stopAt as stopAtNode } from "../raft/step.js";
import { replicasOf } from "./cluster.js";
import { kvOptions } from "./counts.js";
import { keptOf } from "./scene.js";
import { historyOf } from "./history.js";
import { assignment, keyWords } from "./words.js";

export { joined } from "../raft/step.js";

/** @import { RequestId } from "../../types" */
/** @typedef {import("../../run/story/types").Decision} Decision */
/** @typedef {import("../../run/story/types").Telling} Telling */
/** @typedef {Omit<import("../raft/step.js").Step, "view"> & { view: KvView, options: ReturnType<typeof kvOptions> }} Step */

/** Makes a decision for events at nodes. @param {Decision["when"]} when @param {(step: Step) => ReturnType<Decision["tell"]>} tell */
export const stopAt = (when, tell) =>
  stopAtNode(when, (step) =>
    tell({ ...step, view: step.moment.detail(step.id).view, options: kvOptions(step.moment.options) }),
  );

/** @param {string} name */
export const milestone = (name) => ({ kind: "milestone", name });

/** Turns the picture to a key. It shows the quorum of the request, or else none. @param {string} key @param {RequestId} [id] */
export const focusOn = (key, id) => ({
  ...{ key, keys: false },
  ...(id ? { request: { client: id.client, serial: id.serial } } : { quorums: false }),
});

/** Whether the story follows a client's requests. It goes on after the response, while copies are under way. @param {Pick<Step, "moment" | "context">} step @param {number} client */
export const isFollowed = ({ moment, context: { requests, previous } }, client) =>
  moment.clientStates()[client]?.is_own ||
  requests.some((request) => request.client === client) ||
  (previous?.request?.client === client && !moment.clientStates()[client].is_automatic);

/** Whether the story tells a mishap of a client: also of an automatic one, unless the user waits. @param {Pick<Step, "moment" | "context">} step @param {number} client */
export const isWatched = (step, client) =>
  isFollowed(step, client) ||
  (step.moment.clientStates()[client]?.is_automatic && step.context.requests.length === 0);

/** "your drink = tea", "client 1’s delete of “drink”". @param {Moment} moment @param {{ key: string, value: unknown, request: RequestId }} write */
export const writeWords = (moment, { key, value, request }) =>
  `${whose(moment, request.client)} ${value === null ? `delete of ${keyWords(key)}` : assignment(key, value)}`;

/** The writes that made some versions. @param {Moment} moment @param {string[]} ids */
export const writesOf = (moment, ids) => ids.flatMap((id) => historyOf(moment).writes.get(id) ?? []);

/** The nodes that store a version, and the replicas of its key that do not. @param {Moment} moment @param {{ key: string, id: string }} write */
export function copiesOf(moment, { key, id }) {
  const has = (/** @type {number} */ node) =>
    keptOf(moment, node, key)?.versions.some((each) => each.id === id);
  const holders = moment.nodes.flatMap((node) => (node.glance.keys > 0 && has(node.id) ? node.id : []));
  const lacking = replicasOf(moment, key).filter((node) => !holders.includes(node));
  return { holders, lacking: lacking.sort((a, b) => a - b) };
}

/** The receivers of the messages of a kind that the node has sent in this step. @param {Step} step @param {string} kind */
export const receiversOf = ({ sent }, kind) =>
  sent()
    .flatMap((message) => (message.kind === kind ? Number(message.to.node) : []))
    .sort((a, b) => a - b);
