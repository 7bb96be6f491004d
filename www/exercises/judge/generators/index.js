// The generators that a check can name. Each makes another scenario for each seed.

import { clocksCompare, clocksStore } from "../../clocks/generator.js";
import { paxosAcceptor, paxosProposer } from "../../paxos/generator.js";
import { paxosClassAcceptor, paxosClassMajority } from "../../paxos/class-generator.js";
import { pbftViews, pbftVotes } from "../../pbft/generator.js";
import { PBFT_CLASS_GENERATORS } from "../../pbft/class-generator.js";
import { raftCluster, raftFollower, raftLeader, raftLongLog, raftVoter } from "../../raft/generator.js";
import { Script } from "./script.js";
import { documentGaps } from "../../text/generator.js";

/** @type {Record<string, (script: Script) => import("../format.js").CheckScenario>} */
export const GENERATORS = {
  "paxos-acceptor": paxosAcceptor,
  "paxos-proposer": paxosProposer,
  "paxos-class-acceptor": paxosClassAcceptor,
  "paxos-class-majority": paxosClassMajority,
  "raft-voter": raftVoter,
  "raft-follower": raftFollower,
  "raft-leader": raftLeader,
  "raft-long-log": raftLongLog,
  "raft-cluster": raftCluster,
  "pbft-votes": pbftVotes,
  "pbft-views": pbftViews,
  ...PBFT_CLASS_GENERATORS,
  "clocks-compare": clocksCompare,
  "clocks-store": clocksStore,
  "document-gaps": documentGaps,
};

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
