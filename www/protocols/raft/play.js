// Free play with Raft: the user's own cluster, its verbs and its story.

import { code } from "./code.js";
import { leftOutStops } from "./stops-left-out.js";
import { electionStops } from "./stops-election.js";
import { decisiveStops, logStops } from "./stops-log.js";
import { memberStops } from "./stops-members.js";
import { requestStops } from "./stops-requests.js";
import { stuck, waitsFor } from "./waiting.js";
import { card } from "./clients.js";

/** @type {import("../../run/play/types").Play} */
export const play = {
  cluster: {
    nodes: 3,
    seed: 1,
    // A node that the user sends into an election must get answers.
    options: { protect_leader: false },
    network: { latency_ms: [10, 10] },
    // The run rests long before a client repeats its request, so a repetition does not hide a lost write.
    clients: { latency_ms: [10, 10], timeout_ms: 6000 },
    open_ms: 400,
  },
  focus: { values: "x", free: true },
  traffic: (random, { client, turn }) => [
    { do: "request", client, op: turn % 3 === 2 ? { get: "x" } : { put: ["x", 100 + random(900)] } },
  ],
  card: () => card,
  nodeVerbs,
  story: {
    decisions: [
      ...leftOutStops,
      ...decisiveStops,
      ...electionStops,
      ...memberStops,
      ...requestStops,
      ...logStops,
    ],
    code,
    stuck,
    waitsFor,
  },
};

/** @param {NodeSummary} node @param {Moment} moment @returns {import("../../run/controls/types").Verb[]} */
function nodeVerbs({ id, status, role }, moment) {
  if (status !== "up" || role === "leader" || role === "learner") return [];
  /** @type {Action} */
  const stand = { do: "timeout", node: id, timer: "election" };
  /** @type {Action} */
  const handOver = { do: "request", op: { transfer: id } };
  const hasTimer = moment.detail(id).timers.length > 0;
  return [
    ...(hasTimer ? [{ id: "timeout", label: "Stand for election", intent: stand }] : []),
    { id: "transfer", label: "Make it the leader", isRare: true, intent: handOver },
  ];
}
