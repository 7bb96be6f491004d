// What the page says and draws of the replicated text is true.
import { testTruth } from "../../common/truth.js";
import { oracle } from "../oracle.js";

const MUTANTS = [
  "ties_by_arrival",
  "right_origin_ignored",
  "no_causal_delivery",
  "tombstones_dropped",
  "applied_twice",
];

testTruth("sequence", oracle, {
  rare: { film: [102] },
  variants: [
    ...[1, 2, 4, 5, 7].map((nodes) => ({ nodes })),
    { nodes: 4, network: { latency_ms: [5, 200], loss: 0.3, duplicate: 0.2, reorder: 0.5 } },
    { options: { push: false } },
    { options: { anti_entropy_ms: 0 } },
    ...MUTANTS.map((mutant) => ({ options: { mutant } })),
  ],
});
