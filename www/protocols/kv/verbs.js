// The store's entries in a node's menu: sync with another node, and join the ring.

import { membersFor } from "./card.js";
import { syncPlan } from "./cluster.js";

/** @typedef {import("../../run/controls/types").Verb} Verb */

/** More peers than this have a menu of their own. */
const DIRECT_MAX = 2;
const PEERS_MAX = 24;

/**
 * The actions that make two running nodes compare their data. A node takes its peers in turn, so its timer runs out
 * once for each turn, and the messages to the other peers are dropped.
 * @param {Moment} moment
 * @param {number} a
 * @param {number} b
 * @returns {import("../../run/controls/types").Intent | null} null if the two have nothing to compare
 */
export function syncOf(moment, a, b) {
  const plans = [
    { node: a, ...syncPlan(moment, a, b) },
    { node: b, ...syncPlan(moment, b, a) },
  ];
  const [best] = plans.filter(({ obstacle }) => !obstacle).sort((p, q) => p.turns - q.turns);
  if (!best && plans[0].obstacle !== "suspected") return null;
  if (!best)
    return {
      refuse: `Nodes ${a} and ${b} treat each other as down. They sync once a heartbeat has got through.`,
    };
  return syncActions(best.node, best);
}

/** @param {number} node @param {ReturnType<typeof syncPlan>} plan @returns {Action[]} */
export function syncActions(node, { turns, others }) {
  /** @type {Action[]} */
  const drops = others.map((to) => ({ do: "drop", from: node, to, kind: "Compare" }));
  return [...Array(turns).fill({ do: "timeout", node, timer: "anti_entropy" }), ...drops];
}

/** @param {NodeSummary} node @param {Moment} moment @returns {Verb[]} */
export function nodeVerbs({ id, status, role }, moment) {
  if (status !== "up") return [];
  if (role !== "member") {
    const [node] = membersFor(moment, moment.you);
    const intent = /** @type {Action} */ ({ do: "request", client: moment.you, node, op: { join: id } });
    return [{ id: "join", label: "Add it to the ring", intent }];
  }
  const peers = moment.nodes.filter(
    (peer) => peer.id !== id && peer.status === "up" && peer.role === "member",
  );
  const verbs = peers.slice(0, PEERS_MAX).flatMap((peer) => {
    const intent = syncOf(moment, id, peer.id);
    return intent ? [{ id: `sync ${peer.id}`, label: `Sync with node ${peer.id}`, intent }] : [];
  });
  if (verbs.length <= DIRECT_MAX) return verbs;
  return [{ id: "sync", label: "Sync with…", intent: { menu: { title: `Node ${id}`, verbs } } }];
}
