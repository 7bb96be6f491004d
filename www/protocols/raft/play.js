// Free play with Raft: the user's own cluster, its verbs and its story.

import { BRISK_LEADER } from "../common/timers.js";
import { viewOf } from "./cluster.js";
import { code } from "./code.js";
import { leadersOf } from "./reach.js";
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
    // With this seed, the first election of 3, 5 and 7 nodes has one candidate.
    seed: 21,
    options: {
      // A node that the user sends into an election must get answers.
      protect_leader: false,
      ...BRISK_LEADER,
    },
    network: { latency_ms: [10, 10] },
    // A client does not repeat its request, because that would hide a lost write.
    clients: { latency_ms: [10, 10], timeout_ms: 200, attempts: 1 },
    open_ms: 150,
  },
  focus: { values: "x", free: true },
  traffic: (random, { client, turn }) => [
    { do: "request", client, op: turn % 3 === 2 ? { get: "x" } : { put: ["x", 100 + random(900)] } },
  ],
  card: () => card,
  hasSites: true,
  nodeVerbs,
  story: {
    told: {
      decisions: ["campaigned", "committed", "reads_served", { rule: "wait_for_own_term" }],
      outcomes: ["elected", "truncated", "config_committed", "snapshot_installed"],
      others: [
        "config_appended",
        { rule: "append_command" },
        { rule: "redirect" },
        { rule: "read_waits_for_round" },
      ],
      unusual: [
        ...["campaigned", "elected", "stepped_down", "truncated", "config_committed", "snapshot_installed"],
        { rule: "count_vote" },
        { rule: "back_up" },
        { rule: "wait_for_own_term" },
      ],
    },
    decisions: [
      ...leftOutStops,
      ...decisiveStops,
      ...electionStops,
      ...memberStops,
      ...requestStops,
      ...logStops,
    ].map(withLastingFocus),
    code,
    stuck,
    waitsFor,
    promise: () => "No confirmed write has been lost",
  },
};

/** @param {NodeSummary} node @param {Moment} moment @returns {import("../../run/controls/types").Verb[]} */
function nodeVerbs({ id, status, role }, moment) {
  const { timers } = moment.detail(id);
  const leader = leadersOf(moment).at(0)?.id;
  const { voters, learners } = viewOf(moment, leader ?? id).config;
  const isMember = voters.includes(id) || learners.includes(id);
  const mayLead = status === "up" && role !== "leader";
  /** @type {[applies: boolean, verb: import("../../run/controls/types").Verb][]} */
  const verbs = [
    [
      mayLead && timers.length > 0,
      { id: "timeout", label: "Stand for election", intent: { do: "timeout", node: id, timer: "election" } },
    ],
    [isMember, { id: "leave", label: "Remove from the cluster", intent: { do: "leave", node: id } }],
    [
      !isMember,
      {
        id: "promote",
        label: "Add to the cluster",
        intent: { do: "request", node: leader, op: { add: id } },
      },
    ],
    [
      mayLead && role === "follower",
      {
        id: "transfer",
        label: "Make it the leader",
        isRare: true,
        intent: { do: "request", node: leader, op: { transfer: id } },
      },
    ],
  ];
  return verbs.flatMap(([applies, verb]) => (applies ? [verb] : []));
}

/** Lets the picture keep a stop's subject until the next stop. @param {import("./step.js").Decision} decision @returns {import("./step.js").Decision} */
function withLastingFocus({ when, tell }) {
  return {
    when,
    tell(...step) {
      const told = tell(...step);
      const last = told && Math.max(...step[1].nodes.map(({ glance }) => glance.last));
      return told && { ...told, mark: { ...told.mark, focus: { ...told.mark?.focus, told: true, last } } };
    },
  };
}
