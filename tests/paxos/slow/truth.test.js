// What the page says and draws of Paxos is true.
import { testTruth } from "../../common/truth.js";
import { oracle } from "../oracle.js";

const MUTANTS = [
  "shared_ballots",
  "half_quorum",
  "keeps_own_value",
  "accept_below_promise",
  "acceptor_forgets",
];
const MULTI = { mode: "multi" };

testTruth("paxos", oracle, {
  paintsReady: true,
  rare: { play: [118, 190, 890], film: [74] },
  variants: [
    ...[1, 2, 4, 5, 7].map((nodes) => ({ nodes })),
    { nodes: 5, network: { latency_ms: [5, 40], loss: 0.1 } },
    { nodes: 5, options: { acceptors: 3, always_prepare: false, ask_ms: 300 } },
    { options: { learners: "everybody", back_off: false } },
    ...["first_value", "ask_first", "rising_ballots"].map((design) => ({ options: { design } })),
    ...MUTANTS.map((mutant) => ({ nodes: 4, options: { mutant } })),
    ...[MULTI, { ...MULTI, reads: "lease" }, { ...MULTI, snapshot_every: 2 }].map((options) => ({
      options,
      open_ms: 400,
    })),
  ],
});
