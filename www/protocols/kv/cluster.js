// What the simulator knows of the whole store. src/protocol/kv/facts.rs answers these queries.

/** @typedef {import("./clocks.js").Vector} Vector */
/** @typedef {import("./history.js").Write} Write */
/** @typedef {"before" | "after" | "equal" | "concurrent"} Order */
/** @typedef {{ item: import("./events.js").Item, context: import("../../pkg/types.js").KvContext }} Reading */

/** The nodes that store a key. It is empty if no member runs. @param {Moment} moment @param {string} key @returns {number[]} */
export const replicasOf = (moment, key) => moment.cluster({ replicas: key }) ?? [];

/**
 * The merged versions of some nodes, and the context that replaces them. Crashed nodes do not count.
 * @param {Moment} moment
 * @param {string} key
 * @param {number[]} [nodes] the default is all
 * @returns {Reading | null}
 */
export const readingOf = (moment, key, nodes = moment.nodes.map(({ id }) => id)) =>
  moment.cluster({ read: key, nodes }) ?? null;

/** How the first vector relates to the second. @param {Moment} moment @param {Vector} a @param {Vector} b @returns {Order} */
export const orderOfVectors = (moment, a, b) => moment.cluster({ vectors: [a, b] });

/** How the first version relates to the second, by their dots. @param {Moment} moment @param {Write[]} pair @returns {Order} */
export const orderOfDots = (moment, pair) =>
  moment.cluster({
    versions: pair.map(({ context, dot }) => ({ context, dot: { [dot.actor]: dot.counter } })),
  });

/**
 * A node syncs with its peers in turn. Returns how many turns it takes up to one peer, and the `others` before it.
 * @param {Moment} moment
 * @param {number} node one that has not crashed
 * @param {number} peer
 * @returns {{ turns: number, others: number[], obstacle?: "off" | "nothing_shared" | "suspected" }}
 */
export const syncPlan = (moment, node, peer) => moment.cluster({ sync: [node, peer] });
