// Free play with Paxos: the user's own cluster, its verbs and its story.

import { registerCard } from "../common/register-card.js";
import { latestFirst } from "../common/telling.js";
import { BRISK_LEADER } from "../common/timers.js";
import { code } from "./code.js";
import { quoted } from "./names.js";
import { acceptorStops, ignoredVoteStop, learnerStops, sharedBallotStop } from "./stops-acceptor.js";
import { leaderStops } from "./stops-leader.js";
import { askedStop, proposedStop, proposerStops, requestStop } from "./stops-proposer.js";
import { nodeVerbs } from "./verbs.js";
import { stuck, waitsFor } from "./waiting.js";

/** The client's card in Multi-Paxos. @type {import("../../run/controls/types").ClientCard} */
const card = {
  ...registerCard,
  node({ nodes, clientCuts }, client) {
    const leaders = latestFirst(nodes.filter(({ role, status }) => role === "leader" && status === "up"));
    return (leaders.find(({ id }) => !clientCuts.get(client)?.includes(id)) ?? leaders.at(0))?.id;
  },
};

/** @type {import("../../run/play/types").Play} */
export const play = {
  cluster: {
    nodes: 3,
    seed: 1,
    options: {
      mode: "single",
      // A value that comes after the choice gets its ballot too, so the user sees why the choice stays.
      always_prepare: true,
      // No node speaks unless it has a value. A proposer that gives way waits until its rival has finished.
      ask_ms: 0,
      ballot_timeout_ms: 80,
      back_off_ms: [50, 70],
      ...BRISK_LEADER,
    },
    network: { latency_ms: [10, 10] },
    // A value is at once with the node that the user has given it to, and stays there.
    clients: { latency_ms: [2, 2], timeout_ms: 200, attempts: 1 },
  },
  traffic: (random, { client, turn, nodes, options }) => [
    {
      ...{ do: "request", client, node: random(nodes) },
      op: options.mode === "single" ? { propose: `T${turn + 1}` } : { put: ["x", 100 + random(900)] },
    },
  ],
  trafficEvery_ms: 200,
  card: ({ mode }) => (mode === "single" ? null : card),
  hasSites: true,
  nodeVerbs,
  story: {
    told: {
      decisions: ["refused", "proposed"],
      outcomes: ["chosen", "elected"],
      others: [{ rule: "assign_slot" }, { rule: "redirect" }],
      // A first ballot begins in the step of its request.
      unusual: ["prepared", "refused", "elected", "stepped_down"],
    },
    decisions: [
      sharedBallotStop,
      ignoredVoteStop,
      askedStop,
      requestStop,
      ...learnerStops,
      proposedStop,
      ...acceptorStops,
      ...proposerStops,
      ...leaderStops,
    ],
    code,
    words: ({ propose }) => (propose === undefined ? "" : `propose ${quoted(propose)}`),
    stuck,
    waitsFor,
    // The story follows the proposers, which go on whatever becomes of their clients.
    isSilent: (op) => op.propose !== undefined,
    invitation:
      "Each node is both a proposer and an acceptor. Give one a value, or let two compete. Click a node to crash it or cut it off.",
    promise: ({ mode }) =>
      mode === "single" ? "At most one value is chosen" : "No slot has two chosen commands",
  },
};
