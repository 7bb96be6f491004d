// The descriptor of the exercise on Raft.

import { RULES } from "../judge/judge.js";
import { raft, raftRepairs, raftRules } from "./adversary/index.js";
import { raftLongLogs, raftOutages } from "./adversary/outages.js";
import { raftSequel } from "./adversary/sequel.js";
import { raftHeartbeats, raftTimeouts, raftTimers } from "./adversary/timers.js";
import { RAFT_PROMISES, raftTurns } from "./adversary/turns.js";
import { raftCluster, raftFollower, raftLeader, raftLongLog, raftVoter } from "./generator.js";
import { watchRaftClass } from "./monitor/class.js";
import { watchRaft } from "./monitor/index.js";

/** @type {import("../judge/descriptor.js").Descriptor} */
export default {
  monitors: { raft: watchRaft, "raft-class": watchRaftClass },
  generators: {
    "raft-voter": raftVoter,
    "raft-follower": raftFollower,
    "raft-leader": raftLeader,
    "raft-long-log": raftLongLog,
    "raft-cluster": raftCluster,
  },
  // They fit the class too.
  strategies: {
    raft,
    "raft-turns": raftTurns,
    "raft-rules": raftRules,
    "raft-repairs": raftRepairs,
    "raft-timeouts": raftTimeouts,
    "raft-heartbeats": raftHeartbeats,
    "raft-timers": raftTimers,
    "raft-outages": raftOutages,
    "raft-long-logs": raftLongLogs,
  },
  sequels: { raft: raftSequel, "raft-class": raftSequel },
  outcomes: () => ({
    promises: [...RAFT_PROMISES, RULES.key_value, RULES.served],
    strategy: raftTurns,
    ideas: [
      "Vote without comparing the logs.",
      "Let a leader commit an entry of an older term by counting its copies.",
      "After a refused append, send the whole log.",
    ],
  }),
};
