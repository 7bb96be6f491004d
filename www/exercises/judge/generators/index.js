// The generators that a check can name. Each makes another scenario for each seed.

import { Script } from "./script.js";

/**
 * The exercises' descriptors add them (../descriptor.js).
 * @type {Record<string, (script: Script) => import("../format.js").CheckScenario>}
 */
export const GENERATORS = {};

/** Generators of earlier releases, which a teacher's exercise may name. Each now stands for a search with this strategy. @type {Record<string, string>} */
export const RETIRED = {
  "pbft-cluster": "pbft",
  "pbft-class-proofs": "pbft-class-proofs",
  "pbft-class-new-view": "pbft-class-new-view",
  "pbft-class-cluster": "pbft-class",
  "locks-requests": "locks-waits",
  "locks-cycles": "locks-waits",
  "locks-leases": "locks-leases",
  "locks-outage": "locks-leases",
  "locks-cluster": "locks-cluster",
  "locks-class-requests": "locks-class-waits",
  "locks-class-cycles": "locks-class-waits",
  "locks-class-bystanders": "locks-class-waits",
  "locks-class-leases": "locks-class-leases",
  "locks-class-cluster": "locks-class-cluster",
  "clocks-cluster": "clocks",
  "store-histories": "clocks-class",
  "store-cluster": "clocks-class",
  "paxos-cluster": "paxos",
  "paxos-class-proposer": "paxos-class",
  "paxos-class-rivals": "paxos-class",
  "paxos-class-takeover": "paxos-class",
  "paxos-class-cluster": "paxos-class",
  "text-edits": "text",
  "text-old-copies": "text",
  "text-cluster": "text",
  "document-edits": "text-class",
  "document-cluster": "text-class",
  "raft-second-term": "raft",
  "raft-class-elections": "raft",
  "raft-class-logs": "raft",
  "raft-class-leaders": "raft",
  "raft-class-replies": "raft",
  "raft-class-rivals": "raft",
  "raft-class-second-term": "raft",
  "raft-class-cluster": "raft",
};

/** @param {string} name @param {number} seed */
export const generate = (name, seed) => GENERATORS[name](new Script(seed));
