// Free play with the store: the user's own cluster, its verbs and its story.

import { FIRST_KEY, card } from "./card.js";
import { code } from "./code.js";
import { kvOptions } from "./counts.js";
import { keyOf } from "./history.js";
import { replay } from "./replay.js";
import { sceneOf } from "./scene.js";
import { focusOn } from "./step.js";
import { repairStops } from "./stops-repair.js";
import { handled, requestStops, violated } from "./stops-requests.js";
import { ringStops } from "./stops-ring.js";
import { writeStops } from "./stops-writes.js";
import { nodeVerbs } from "./verbs.js";
import { stuck, waitsFor } from "./waiting.js";

/** @type {import("../../run/play/types").Play} */
export const play = {
  cluster: {
    nodes: 3,
    seed: 1,
    options: {
      // Replicas sync only when the user asks for it. With 0, they would have no timer that could run out.
      anti_entropy_ms: 1e9,
      patience_ms: 100,
      // Minutes pass on screen before a node is suspected or a tombstone is removed.
      suspect_ms: 6000,
      grace_ms: 10_000,
    },
    network: { latency_ms: [10, 10] },
    // A second attempt at another node would write again, without the user's doing.
    clients: { latency_ms: [10, 10], timeout_ms: 200, attempts: 1 },
  },
  focus: { free: true },
  traffic: (random, { client, turn }) => [
    {
      do: "request",
      client,
      op: turn % 2 === 0 ? { get: FIRST_KEY } : { put: [FIRST_KEY, 100 + random(900)] },
    },
  ],
  card: () => card,
  keyInSight: (moment) => sceneOf(moment).key,
  hasSites: true,
  nodeVerbs,
  replay,
  story: {
    told: {
      decisions: ["acknowledged", "answered", "quorum_missed", { rule: "ask_stand_ins" }],
      outcomes: ["repaired", "handed_over", { rule: "same_data" }],
      others: ["wrote", "took", "reaped"],
      unusual: [
        "quorum_missed",
        "repaired",
        "handed_over",
        "ring_changed",
        "emptied",
        { rule: "ask_stand_ins" },
        { rule: "different_data" },
      ],
    },
    decisions: [violated, ...writeStops, ...requestStops, ...repairStops, ...ringStops, handled],
    code,
    stuck,
    waitsFor,
    focusOf(request) {
      const key = keyOf(request.op);
      return key === undefined ? undefined : focusOn(key, request);
    },
    invitation: "Put a value, or let two clients write at once.",
    promise: (options) => (kvOptions(options).resolver === "lww" ? undefined : "No update has been lost"),
  },
};
