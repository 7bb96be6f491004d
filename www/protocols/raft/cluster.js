// What the simulator knows of the whole cluster. src/protocol/raft/facts.rs answers these queries.

/** @import { RequestId } from "../../types" */

/**
 * @typedef {object} ClusterFacts
 * @property {number[]} committed for each node, the index up to which its log is committed. The node may not know that
 * @property {"mutant" | "lost_disk" | null} risk why a committed entry may be lost
 */

/** A set of voters, those of them that store an entry, and those that have confirmed it. @typedef {{ members: number[], stored: number[], confirmed: number[], needed: number }} Group */

/**
 * @typedef {object} EntryFacts
 * @property {"committed" | "too_few_copies" | "no_leader" | "older_term" | "unconfirmed"} status whether the entry is
 *   committed, or the first reason why it is not
 * @property {number[]} stored all nodes that store the entry, in a log or in a snapshot
 * @property {boolean} is_confirmed whether a quorum has confirmed the entry to its node
 * @property {boolean} may_count whether the commit rule lets its node commit the entry by counting copies
 * @property {Group} voters
 * @property {Group | null} outgoing the old voters, while the members change
 */

/** What an entry holds. A no-op has neither. @typedef {{ op?: import("./values.js").Op, request?: RequestId | null, config?: RaftView["config"] }} Content */

/** A set of voters, and those of them that a query names. @typedef {{ members: number[], among: number[], needed: number }} Share */

/**
 * What some nodes can do for one node.
 * @typedef {object} Support
 * @property {boolean} is_quorum whether they are a quorum of its configuration
 * @property {number[]} willing those whose logs let them vote for it
 * @property {boolean} could_win whether those are a quorum
 * @property {boolean} may_campaign whether the node stands for election at all
 * @property {Share} voters
 * @property {Share | null} outgoing the old voters, while the members change
 */

/** An entry that holds a request. @typedef {{ node: number, index: number, term: number, is_committed: boolean }} Copy */
/** A request among the entries that an event commits or removes. @typedef {[index: number, term: number, client: number, serial: number]} Noted */

/** @param {Moment} moment */
export const clusterOf = (moment) => /** @type {ClusterFacts} */ (moment.cluster());

/** Returns null if the node's log lacks the entry. @param {Moment} moment @param {number} node @param {number} entry */
export const entryFacts = (moment, node, entry) =>
  /** @type {EntryFacts | null} */ (moment.cluster({ node, entry }));

/** @param {Moment} moment @param {number} node @param {number} index */
export const contentAt = (moment, node, index) =>
  /** @type {Content} */ (moment.cluster({ node, content: index }) ?? {});

/** @param {Moment} moment @param {number} node @param {number[]} among */
export const supportOf = (moment, node, among) => /** @type {Support} */ (moment.cluster({ node, among }));

/** @param {Moment} moment @param {RequestId} request */
export const copiesOf = (moment, { client, serial }) =>
  /** @type {Copy[]} */ (moment.cluster({ request: { client, serial } }) ?? []);

/** @param {Moment} moment @param {number} id */
export const viewOf = (moment, id) => /** @type {RaftView} */ (moment.detail(id).view);
