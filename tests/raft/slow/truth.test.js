// What the page says and draws of Raft is true.
import { testTruth } from "../../common/truth.js";
import { oracle } from "../oracle.js";

const MUTANTS = ["half_quorum", "no_log_check", "keeps_leading", "no_random_timeout", "truncate_always"];

testTruth("raft", oracle, {
  paintsReady: true,
  rare: { play: [952], film: [84] },
  variants: [
    ...[1, 2, 4, 5, 7].map((nodes) => ({ nodes })),
    { nodes: 5, network: { latency_ms: [5, 40], loss: 0.1 } },
    { options: { pre_vote: true, check_quorum: true } },
    { options: { no_op: false, protect_leader: true } },
    { options: { snapshot_every: 2, sessions: false } },
    ...["local", "lease", "log"].map((reads) => ({ options: { reads } })),
    ...MUTANTS.map((mutant) => ({ nodes: 4, options: { mutant } })),
  ],
});
