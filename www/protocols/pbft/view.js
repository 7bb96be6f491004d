// PBFT as the page sees it: data in, data out. Only `tables` draws.

import { capital, counted, duration, nodesListed, peerName } from "../../lib/format.js";
import { clusterOf } from "./cluster.js";
import { pbftHeadline } from "./headline.js";
import { label } from "./label.js";
import { cluster } from "./picture-cluster.js";
import { phases } from "./picture-phases.js";
import { play } from "./play.js";
import { drawTables } from "./tables.js";
import { timeline } from "./timeline.js";
import { ENDLESS_MS, actionsOf, few, liarWords } from "./words.js";
import { holdersOf, most } from "../common/outcome.js";
import { factsOf, nodeLook, pausedWords, said, valuesOf } from "../common/words.js";

/** @type {OwnView} */
export const pbft = {
  node: look,
  headline: pbftHeadline,
  explain,
  facts,
  outcome(nodes) {
    const newest = nodes.filter(({ view }) => view.view === most(nodes, "view"));
    return [
      ["Primary in the end", holdersOf(newest, "primary")],
      ["Views", `up to ${most(nodes, "view")}`],
      ["Executed", `up to number ${most(nodes, "executed")}`],
    ];
  },
  seal,
  question: ({ role }) =>
    role === "changing view" ? "Why has it left its view?" : "Why is it in this state?",
  pictures: { phases, cluster },
  label,
  play,
  timeline,
  tables: drawTables,
  warn: {
    read_only: (options) =>
      options.read_only
        ? "A write then needs replies from a quorum too. If one replica is behind and another lies, a client may wait forever."
        : null,
  },
  settings: {
    twins: (nodes) => `a second copy of ${nodesListed(/** @type {number[]} */ (nodes))} under the same key`,
  },
};

/** @param {NodeSummary} node @returns {NodeLook} */
function look(node) {
  const { view, executed } = node.glance;
  const label = labelOf(node);
  const spoken = `${label || node.role}, view ${view}, executed up to ${executed}`;
  return nodeLook(node, { label, spoken });
}

/** @param {NodeSummary} node */
function labelOf(node) {
  if (node.status === "crashed") return "";
  const role = node.role === "changing view" ? `wants view ${node.glance.view}` : node.role;
  const liar = liarWords(node);
  return said(liar, pausedWords(node) || ((!liar || node.role !== "backup") && role)).join(", ");
}

/** Whether the seal of a message holds, and what that means. @param {MessageDetail} message */
function seal({ body, from }) {
  const {
    kind,
    client,
    sender,
    holds,
    fails_for: fails,
  } = /** @type {Partial<import("../../pkg/types.js").Seal> | undefined} */ (body?.auth ?? body?.with) ?? {};
  if (holds === undefined) return null;
  const who = client != null ? `client ${client}` : `node ${sender}`;
  const what = kind === "Ed25519" ? "signature" : "authenticator";
  const isOthers = client == null && from.node != null && sender !== from.node;
  const passed = isOthers ? `, and ${peerName(from)} passes it on` : "";
  if (holds) return { good: true, text: `The ${what} is valid: this message is from ${who}${passed}.` };
  const forged = isOthers ? `in the name of ${who}` : "with a forged proof";
  const why = fails
    ? `of ${who} is not valid for ${nodesListed(fails)}, which will drop the message`
    : `is not valid: ${peerName(from)} sends this ${forged}, and the receiver will drop it`;
  return { good: false, text: `The ${what} ${why}.` };
}

/**
 * @param {NodeDetail<PbftView>} detail
 * @param {number} [now] virtual milliseconds; timers are due by them, whatever the node's clock shows
 * @param {ProtocolOptions} [_options]
 * @param {Details} [details]
 * @param {Moment} [moment]
 */
function explain(detail, now = detail.clock_ms, _options, details, moment) {
  const { id, status, view, timers } = detail;
  if (status === "crashed")
    return [
      view.executed === 0 && view.log.length === 0
        ? `Node ${id} has crashed, and its disk is empty.`
        : `Node ${id} has crashed. Everything it sent is on its disk${view.faulty ? "" : ", so it will not contradict itself after a restart"}.`,
    ];
  const { view_changes: changes, quorum, fetching } = view;
  const have = `It has received ${changes?.length} of the ${quorum} view-change messages that it needs to begin.`;
  const open = view.log.find((slot) => slot.seq === view.executed + 1);
  const timer = timers.find((each) => each.timer === "view_change");
  const due = Math.max(0, (timer?.due_ms ?? 0) - now);
  const left = duration(due);
  return said(
    conductSentence(detail, details),
    // Who begins the view counts for all: the others hear of each other at other times.
    changes &&
      `It has left its view and wants view ${view.view}.${view.primary === view.replica ? ` ${have}` : ""}`,
    !changes &&
      (view.role === "primary"
        ? `It is the primary of view ${view.view}, so it gives each request a number.`
        : `In view ${view.view} it follows node ${view.primary}, the primary.`),
    open?.digest && moment && slotSentence(open, clusterOf(moment)),
    fetching !== null &&
      `It is behind, and asks the others for their state after request number ${fetching}.`,
    status === "paused" && "It is paused; incoming messages wait.",
    status === "up" &&
      timer &&
      (changes
        ? `If the view has not begun in ${left}, it asks for the next one.`
        : due < ENDLESS_MS &&
          `If the waiting request is not executed in ${left}, it asks for another primary.`),
  );
}

/** @param {NodeDetail<PbftView>} detail @param {Details} [details] */
function conductSentence({ id, conduct, view }, details) {
  if (conduct.length > 0) return `Node ${id} misbehaves: it ${actionsOf(conduct, details)}.`;
  if (view.replica !== id)
    return `Node ${id} runs as replica ${view.replica}, with the same key. Together they count as one faulty replica.`;
  return view.faulty && `Node ${id} counts as faulty: it has misbehaved, or another node has the same key.`;
}

/** @param {PbftView["log"][number]} slot @param {import("../../pkg/types.js").PbftOverview} cluster */
function slotSentence({ prepares, commits, seq, prepared, committed }, { needed }) {
  if (committed)
    return `Request number ${seq} is committed. It waits until all requests before it are executed.`;
  if (prepared)
    return `Request number ${seq} is prepared here. It has ${commits.length} of the ${needed.commits} commits it needs.`;
  return `Request number ${seq} has ${prepares.length} of the ${needed.prepares} matching messages it needs, including the primary's pre-prepare.`;
}

/** @param {NodeDetail<PbftView>} detail @param {Details} [details] */
function facts(detail, details) {
  const { id, view } = detail;
  const checkpoints = view.checkpoints.map(
    ({ seq, digest, stable, by }) =>
      `${seq} ${digest}${stable ? " (stable)" : `, ${counted(by.length, "vote")}`}`,
  );
  const open = view.log.filter(({ seq, digest }) => seq > view.executed && digest);
  return factsOf(detail, view.role, [
    ["Twin of", view.replica !== id && `node ${view.replica}`],
    ["View", String(view.view)],
    ["Primary", view.primary === id ? "itself" : `node ${view.primary}`],
    ["Certificate", `${view.quorum} of ${view.replicas}, for ${counted(view.faults, "fault")}`],
    ["Executed", `up to ${view.executed}`],
    ["Window", `after ${view.low}, up to ${view.high}`],
    ["Checkpoints", checkpoints.join("; ")],
    ...open.slice(0, 3).map(slotFact),
    ["Waiting", view.waiting.join("; ")],
    ["View changes received", view.view_changes && few(view.view_changes)],
    ["View-change timeout", duration(view.patience_ms)],
    [
      "Conduct",
      view.conduct.length > 0 ? capital(actionsOf(view.conduct, details)) : view.faulty && "counts as faulty",
    ],
    ["Allies", view.allies.length > 0 && nodesListed(view.allies)],
    ["Values", valuesOf(view)],
  ]);
}

/** @param {PbftView["log"][number]} slot @returns {[string, string]} */
function slotFact({ seq, text, prepares, commits, against }) {
  const others = against.length ? `; against it ${few(against)}` : "";
  return [`Number ${seq}`, `${text}: prepares ${few(prepares)}; commits ${few(commits)}${others}`];
}
