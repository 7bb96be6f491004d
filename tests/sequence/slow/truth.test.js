// In random free play with the replicated text, each sentence and each card is true.
import { waitsFor } from "../../../www/protocols/sequence/gaps.js";
import { judgeSequence } from "../oracle.js";
import { testTruth } from "../../common/truth.js";

const MUTANTS = [
  "ties_by_arrival",
  "right_origin_ignored",
  "no_causal_delivery",
  "tombstones_dropped",
  "applied_twice",
];

testTruth("sequence", (seen) => judgeSequence(seen, waitsFor), {
  variants: [
    ...[1, 2, 4, 5, 7].map((nodes) => ({ nodes })),
    { nodes: 4, network: { latency_ms: [5, 200], loss: 0.3, duplicate: 0.2, reorder: 0.5 } },
    { options: { push: false } },
    { options: { anti_entropy_ms: 0 } },
    ...MUTANTS.map((mutant) => ({ options: { mutant } })),
  ],
});
