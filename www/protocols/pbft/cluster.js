// What the simulator knows of the whole cluster. src/protocol/pbft/facts.rs answers these queries.

/**
 * @typedef {object} ClusterFacts
 * @property {number} replicas a replica and its twin are one
 * @property {number} tolerated how many replicas may be faulty
 * @property {number} faulty how many replicas have misbehaved, have a twin, or have lost their disk
 * @property {boolean} too_many_faults
 * @property {boolean} prepares_once whether only one request can be prepared for a number of a view
 * @property {boolean} goes_on whether enough replicas are in one view to go on there, even if others have left it
 * @property {Record<"prepares" | "commits" | "checkpoints" | "view_changes" | "replies", number>} needed the votes that
 *   each step waits for in this run. The pre-prepare counts as a prepare
 * @property {{ is_prepared: boolean, waiting: string | null }[]} nodes whether the next number that a node has to execute
 *   is prepared there, and the first request that it waits for
 */

/** @param {Moment} moment */
export const clusterOf = (moment) => /** @type {ClusterFacts} */ (moment.cluster());

/** @param {Moment} moment @param {number} view */
export const primaryOf = (moment, view) =>
  /** @type {{ primary: number }} */ (moment.cluster({ view })).primary;

/** The number that the first of some violations is about. @param {Violation[]} violations @returns {number | undefined} */
export const violatedNumber = (violations) => violations.find(({ subject }) => subject.slot)?.subject.slot;
