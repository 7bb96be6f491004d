// Describes how a replica misbehaves.

import { counted, listed, spaced } from "../../lib/format.js";
import { clusterOf, guaranteesOf } from "./cluster.js";

/** A replica that waits for longer than this waits without end, as far as somebody who watches is concerned; in virtual milliseconds. */
export const ENDLESS_MS = 60_000;

/** What some ways to misbehave are called beside a node, where there is little room. @type {Record<string, string>} */
const names = { lie_view_change: "hides", equivocate: "two versions" };

/** What a replica does in some ways to misbehave: "sends nothing". @param {string[]} ways @param {Details} [details] */
export function actionsOf(ways, details) {
  const known = new Map(details?.conducts.map(({ name, label }) => [name, label]));
  return listed(ways.map((way) => known.get(way) ?? spaced(way)));
}

/** A liar in few words: "liar: two versions"; "" for an honest one. @param {NodeSummary} node */
export function liarWords(node) {
  const ways = node.conduct;
  if (ways.length > 2) return `liar: ${names[ways[0]] ?? spaced(ways[0])} and ${ways.length - 1} more`;
  if (ways.length > 0) return `liar: ${ways.map((way) => names[way] ?? spaced(way)).join(", ")}`;
  if (!node.glance.faulty) return "";
  if (!node.glance.twin) return "has lied";
  return node.glance.replica === node.id ? "has a twin" : `twin of ${node.glance.replica}`;
}

/** What a replica counts to prepare a request. @param {Moment} moment */
export const voteNoun = (moment) => (guaranteesOf(moment).checks_digests ? "matching vote" : "vote");

/** Names a few nodes, and counts many. @param {number[]} ids */
export const few = (ids) =>
  ids.length > 7 ? `${ids.length} nodes` : listed(ids.toSorted((a, b) => a - b)) || "none";

/** How many replicas some nodes are: a replica and its twin are one. @param {NodeSummary[]} nodes */
export const replicasOf = (nodes) => new Set(nodes.map((node) => node.glance.replica)).size;

/** How many replicas are faulty, against how many PBFT tolerates. @param {Moment} moment */
export function toleranceWords(moment) {
  const { faulty, replicas, tolerated, too_many_faults: hasTooMany } = clusterOf(moment);
  const have = `${faulty} of ${counted(replicas, "replica")} ${faulty === 1 ? "is" : "are"} faulty.`;
  if (hasTooMany)
    return `${have} PBFT tolerates ${tolerated ? `only ${tolerated}` : "none"} here, so its properties may be violated.`;
  if (moment.options.mutant)
    return `${have} PBFT tolerates ${tolerated} here, but one of its rules is left out.`;
  return moment.violations.length > 0
    ? have
    : `${have} PBFT tolerates ${tolerated} here, so agreement holds.`;
}
