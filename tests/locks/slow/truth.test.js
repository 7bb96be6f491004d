// What the page says and draws of the lock manager is true.
import { testTruth } from "../../common/truth.js";
import { oracle } from "../oracle.js";

testTruth("locks", oracle, {
  rare: { play: [184, 228, 564, 853] },
  variants: [
    { nodes: 6 },
    { options: { machine: { ttl_ms: 3000, fencing: false, detect: false } } },
    { options: { pre_vote: false, check_quorum: false } },
    { nodes: 3, options: { design: "shared_log", keep_alive: false } },
  ],
});
