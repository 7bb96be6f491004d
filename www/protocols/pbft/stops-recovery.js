// The stops of checkpoints, and of a replica that catches up.

import { joined } from "../common/step.js";
import { guaranteesOf, viewOf } from "./cluster.js";
import { GROUP_MS, arriving, each, milestone, nodesWhere, outlineOf, some, stopAt, theyDo } from "./step.js";

/** @typedef {import("./step.js").Step} Step */
/** @typedef {import("../../run/story/types").Telling} Telling */

/** @param {Moment} moment @param {number} seq @param {number[]} ids @returns {Mark} */
const atCheckpoint = (moment, seq, ids) => ({
  outline: outlineOf(moment, ids),
  focus: { checkpoints: true, number: seq },
});

/** @param {Step} step @returns {Telling | null} */
function stable({ moment, event, id, fact: { seq } }) {
  const isDue = (/** @type {ReturnType<typeof arriving>[number]} */ { body, to }) =>
    body.seq === seq && moment.nodes[to.node].glance.low < seq;
  if (moment.nodes[id].glance.executed < seq || arriving(moment, "Checkpoint").some(isDue)) return null;
  const ids = nodesWhere(moment, (node) => viewOf(moment, node.id).low === seq);
  return {
    name: `Checkpoint at ${seq}`,
    headline: `${theyDo(moment, ids, "has", "have")} a stable checkpoint at number ${seq}`,
    why: `Node ${id} knows that ${some(event.notes?.stable.voters)} ${event.notes?.stable.voters.length === 1 ? "has announced" : "have the same"} state there. ${each(ids)} deletes its log up to that number. A replica that is behind can copy the state instead.`,
    mark: atCheckpoint(moment, seq, ids),
    repeats: "stable",
    claims: { stable: { seq, nodes: ids } },
  };
}

/** @param {Step} step @returns {Telling | null} */
function fetching({ moment, event, id }) {
  const { seq, from } = event.notes?.fetch ?? {};
  if (seq === undefined) return null;
  const isAgain = event.rules?.includes("refuse_false_state");
  return {
    name: isAgain ? "False state refused" : `Node ${id} is behind`,
    headline: `Node ${id} ${isAgain ? "refuses a false state" : "is behind"}, and asks node ${from} for its state`,
    why: isAgain
      ? `The state that it got does not have the digest of the checkpoint at number ${seq}.`
      : `Others have a checkpoint at number ${seq}, which it has not executed. They delete the messages before a checkpoint, so it needs the whole state.`,
    mark: atCheckpoint(moment, seq, [id]),
    repeats: `fetches ${id}`,
    claims: { blocked: { seq, nodes: [id] } },
  };
}

/** @param {Step} step @returns {Telling} */
const fetched = ({ moment, id, fact: { seq, from } }) => ({
  name: `Node ${id} catches up`,
  headline: `Node ${id} copies the state after number ${seq} from node ${from}`,
  why: guaranteesOf(moment).confirms_checkpoints
    ? `It need not trust node ${from}: the state has the digest that enough replicas have announced.`
    : "One replica was enough to confirm the digest of this state, and that one may be lying.",
  mark: atCheckpoint(moment, seq, [id]),
});

/** A replica that is behind, or whose messages were lost, asks for them. @param {Step} step @returns {Telling | null} */
function askedAgain({ moment, id, cluster, context }) {
  const { role, glance } = moment.nodes[id];
  const isBehind = moment.nodes.some(
    (node) => node.status === "up" && node.glance.executed > glance.executed,
  );
  const isLost = (/** @type {TraceEvent} */ { kind, name, node }) =>
    kind === "lose" &&
    moment.nodes[node ?? -1]?.status === "up" &&
    ["PrePrepare", "Prepare", "Commit"].includes(name);
  const hasLoss = context.requests.length > 0 && moment.cuts.length === 0 && moment.recent().some(isLost);
  const isDue = (/** @type {NodeSummary} */ node) =>
    node.status === "up" &&
    node.role !== "changing view" &&
    node.timerDue >= 0 &&
    node.timerDue <= moment.now + GROUP_MS;
  if (role === "changing view" || cluster.nodes[id].is_faulty || context.previous?.repeats === "asks again")
    return null;
  if (!isBehind && (!hasLoss || moment.nodes.some(isDue))) return null;
  const { wait } = cluster.nodes[id];
  return {
    name: `Node ${id} asks again`,
    headline: `Node ${id} ${isBehind ? "is behind" : "makes no progress"}, and asks the others what it has missed`,
    why: joined(
      glance.executed > 0
        ? `It has executed everything up to number ${glance.executed}.`
        : "It has executed nothing yet.",
      "Each replica that hears this sends its messages about later numbers again.",
    ),
    mark: {
      outline: [`node ${id}`],
      focus: wait && "digest" in wait ? { number: wait.seq, view: glance.view } : undefined,
    },
    repeats: "asks again",
  };
}

/** The view-change timer has expired at a replica that knows that it lags. @param {Step} step @returns {Telling} */
const catchesUpFirst = ({ id }) => ({
  name: `Node ${id} catches up first`,
  headline: `Node ${id} has waited too long, but stays in its view`,
  why: "It knows that it has missed messages, so the primary may not be at fault. It asks for them, and starts its timer again.",
  mark: { outline: [`node ${id}`] },
});

/** The most important first. */
export const recoveryStops = [
  stopAt(milestone("state_fetched"), fetched),
  stopAt(
    ["deliver", "fire"].map((kind) => ({ kind, rule: "fetch_state" })),
    fetching,
  ),
  stopAt(milestone("stable"), stable),
  stopAt({ kind: "fire", rule: "catch_up_first" }, catchesUpFirst),
  stopAt({ kind: "fire", rule: "ask_again" }, askedAgain),
];
