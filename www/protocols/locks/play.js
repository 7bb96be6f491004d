// Free play with the lock manager: one's own cluster, its controls and its story.

import { BRISK_LEADER } from "../common/timers.js";
import { code } from "./code.js";
import { replay } from "./replay.js";
import { clientStops } from "./stops-clients.js";
import { serviceStops } from "./stops-service.js";
import { tableStops } from "./stops-table.js";
import { card, clientVerbs, nodeVerbs } from "./verbs.js";
import { stuck, waitsFor } from "./waiting.js";

/** @type {import("../../run/play/types").Play} */
export const play = {
  // Three nodes are the lock service, and the fourth is the storage.
  cluster: {
    nodes: 4,
    // With seed 1, the first elections are split several times.
    seed: 2,
    options: {
      design: "separate_storage",
      keep_alive: true,
      pre_vote: true,
      check_quorum: true,
      machine: { ttl_ms: 140 },
      ...BRISK_LEADER,
    },
    network: { latency_ms: [10, 10] },
    clients: { latency_ms: [10, 10], timeout_ms: 200 },
    script: [{ at_ms: 10, do: "timeout", node: 0, timer: "election" }],
    open_ms: 100,
  },
  sizes: { 3: "", 5: "" },
  clients: 2,
  picture: "locks",
  traffic(_, { turn, client }) {
    const lock = turn % 4 < 2 ? "a" : "b";
    return [{ do: "request", client, op: turn % 2 === 0 ? { acquire: [lock] } : { release: [lock] } }];
  },
  card: () => card,
  clientVerbs,
  nodeVerbs,
  replay,
  story: {
    told: {
      decisions: ["campaigned", "granted", "queued", "deadlock", "released", "reentered"],
      outcomes: ["elected", "expired", "written", "write_refused"],
      others: [{ rule: "append_command" }, { kind: "keep_alive" }],
      unusual: [
        ...["campaigned", "elected", "stepped_down", "deadlock", "expired", "write_refused", "wait_ended"],
        { body: { refused: "expired" } },
      ],
    },
    decisions: [...tableStops, ...clientStops, ...serviceStops],
    code,
    stuck,
    waitsFor,
    promise: () => "No lock has had conflicting holders",
    invitation: "Acquire a lock, or click a lock.",
  },
};
