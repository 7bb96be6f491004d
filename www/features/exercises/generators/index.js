// The generators that a check can name. Each makes another scenario for each seed.

import { clocksCluster, clocksCompare, clocksStore } from "./clocks.js";
import { locksCluster, locksCycles, locksLeases, locksRequests } from "./locks.js";
import { paxosAcceptor, paxosCluster, paxosProposer } from "./paxos.js";
import { pbftCluster, pbftViews, pbftVotes } from "./pbft.js";
import { raftCluster, raftFollower, raftLeader, raftVoter } from "./raft.js";
import { Script } from "./script.js";
import { textCluster, textEdits } from "./text.js";

/** @type {Record<string, (script: Script) => import("../format.js").CheckScenario>} */
export const GENERATORS = {
  "paxos-acceptor": paxosAcceptor,
  "paxos-proposer": paxosProposer,
  "paxos-cluster": paxosCluster,
  "raft-voter": raftVoter,
  "raft-follower": raftFollower,
  "raft-leader": raftLeader,
  "raft-cluster": raftCluster,
  "pbft-votes": pbftVotes,
  "pbft-views": pbftViews,
  "pbft-cluster": pbftCluster,
  "clocks-compare": clocksCompare,
  "clocks-store": clocksStore,
  "clocks-cluster": clocksCluster,
  "text-edits": textEdits,
  "text-cluster": textCluster,
  "locks-requests": locksRequests,
  "locks-cycles": locksCycles,
  "locks-leases": locksLeases,
  "locks-cluster": locksCluster,
};

/** @param {string} name @param {number} seed */
export const generate = (name, seed) => GENERATORS[name](new Script(seed));
