// Free play with PBFT: the user's own cluster, what one can do in it, and its story.

import { registerCard } from "../common/register-card.js";
import { clientOf, viewTimerOf } from "./cluster.js";
import { codeOf } from "./code.js";
import { liarVerbs, lyingPrimary } from "./liar.js";
import { changeStops } from "./stops-change.js";
import { clientStops } from "./stops-client.js";
import { faultStops, refusalStops } from "./stops-faults.js";
import { orderStops } from "./stops-order.js";
import { recoveryStops } from "./stops-recovery.js";
import { stuck, waitsFor } from "./waiting.js";

/** @type {import("../../run/controls/types").ClientCard} */
export const card = {
  ...registerCard,
  offer: lyingPrimary,
  node: (moment, client) => clientOf(moment, client).asks,
  result: (request) =>
    request.result === false && !request.op.cas
      ? { text: "failed", colour: "bad" }
      : (registerCard.result?.(request) ?? { text: "" }),
};

/** @type {NonNullable<OwnView["play"]>} */
export const play = {
  // Equal latencies keep the phases apart. A view change ends before the client asks a third time.
  cluster: {
    nodes: 4,
    seed: 1,
    options: { checkpoint_interval: 5, status_ms: 100, view_timeout_ms: 70 },
    network: { latency_ms: [10, 10] },
    clients: { timeout_ms: 75, latency_ms: [10, 10] },
  },
  picture: "cluster",
  traffic: (random, { client }) => [
    { do: "request", client, op: random(4) === 0 ? { get: "x" } : { put: ["x", 1 + random(39)] } },
  ],
  card: () => card,
  sizes: { 4: "tolerate one liar", 7: "tolerate two liars" },
  nodeVerbs: (node, moment) => [
    ...liarVerbs(node, moment),
    ...(node.status === "up" && viewTimerOf(moment, node.id)
      ? [
          {
            id: "timeout",
            label: "Make it ask for the next view",
            intent: /** @type {Action} */ ({ do: "timeout", node: node.id, timer: "view_change" }),
          },
        ]
      : []),
  ],
  story: {
    told: {
      decisions: [
        "prepared",
        "committed",
        "view_change_started",
        "new_view_refused",
        { rule: "relay_request" },
      ],
      outcomes: ["view_entered", "state_fetched"],
      others: [{ rule: "execute" }],
      unusual: [
        "view_change_started",
        "view_entered",
        "new_view_refused",
        "state_fetched",
        { rule: "relay_request" },
        { rule: "refuse_message" },
      ],
    },
    decisions: [
      ...faultStops,
      ...changeStops,
      ...orderStops,
      ...refusalStops,
      ...clientStops,
      ...recoveryStops,
    ],
    code: codeOf,
    stuck,
    waitsFor,
    promise: () => "Honest replicas agree on the order of requests",
    invitation: "Write, or click a replica to make it lie.",
  },
};
