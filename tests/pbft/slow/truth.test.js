// What the page says and draws of PBFT is true.
import { testTruth } from "../../common/truth.js";
import { oracle } from "../oracle.js";

const lie = (node, ...ways) => ({ at_ms: 0, do: "conduct", node, ways });

testTruth("pbft", oracle, {
  paintsReady: true,
  rare: { play: [558, 816], film: [38] },
  variants: [
    { script: [lie(0, "equivocate", "to_node_2", "to_node_3")] },
    {
      script: [lie(0, "equivocate", "collude", "to_node_2"), lie(3, "equivocate", "collude", "to_node_2")],
    },
    { script: [lie(0, "forge", "to_node_1", "to_node_2"), lie(1, "lie_view_change")] },
    { script: [lie(0, "equivocate"), lie(2, "wrong_reply")] },
    { nodes: 7, options: { auth: "macs" } },
    ...["no_commit_phase", "small_prepared_quorum", "small_commit_quorum"].map((mutant) => ({
      options: { mutant },
    })),
    { options: { checkpoint_interval: 1, window: 2 } },
    { options: { read_only: true } },
    { network: { latency_ms: [5, 15] } },
  ],
});
