// The replicated text as the page sees it: data in, data out. Only `tables` draws.

import { counted, duration, listed, nodesListed } from "../../lib/format.js";
import { drawSequence } from "./diagram.js";
import { HISTORY_EVENTS } from "./document.js";
import { sequenceHeadline } from "./headline.js";
import { letters } from "./letters.js";
import { play } from "./play.js";
import { editLabel } from "./replicas.js";
import { texts } from "./texts.js";
import { timeline } from "./timeline.js";
import { nameWords, quoted } from "./words.js";
import { nodeLook, pausedWords, said } from "../common/words.js";

/** @typedef {Record<string, string>} Typed */
/** @typedef {NodeDetail<SequenceView>} TextNode */

/** A screen reader reads a text of up to this many letters with its node. */
const SHORT = 18;

/** @type {OwnView} */
export const sequence = {
  readsOnly: HISTORY_EVENTS,
  node: look,
  wantsDetail: (node) => node.glance.length > 0 && node.glance.length <= SHORT,
  headline: sequenceHeadline,
  explain,
  facts,
  question: () => "What happened here last?",
  pictures: { texts, letters },
  label: editLabel,
  tables: drawSequence,
  play,
  timeline,
  notes: [
    [
      "Edits",
      [
        "Insert and delete name a place by its index, from 0. Type and erase work at the client's cursor. The cursor stays after the same letter, whatever other clients do.",
        "Each inserted or deleted letter is one edit. The replica's name and the number of the edit identify it forever. A version vector says how many edits of each replica a node knows.",
      ],
    ],
    [
      "What is simplified",
      [
        "A write to disk takes no time. If a client gets no response and asks another node, its edit may be made twice. Deleted letters are kept forever.",
      ],
    ],
  ],
  warn: {
    anti_entropy_ms: (options) =>
      options.anti_entropy_ms === 0 ? "No node looks for missing edits, so a lost message stays lost." : null,
  },
  asks,
  marks: { leadership: "", decision: "an edit is made" },
};

/** What clients can ask for. @returns {RequestKind[]} */
export function asks() {
  const client = { name: "client", label: "Client that asks (empty: any free client)", hint: "client" };
  const at = { name: "at", label: "Before which letter, from 0", hint: "at 0", number: true };
  const text = { name: "text", label: "Text", hint: "text", most: 256 };
  const len = { name: "len", label: "How many letters", hint: "1 letter", number: true };
  const place = (/** @type {Typed} */ of) => Number(of.at || 0);
  const many = (/** @type {Typed} */ of) => Math.max(1, Number(of.len || 1));
  const words = (/** @type {Typed} */ of) => of.text || "a";
  return [
    { verb: "insert", fields: [at, text], op: (of) => ({ insert: { at: place(of), text: words(of) } }) },
    { verb: "delete", fields: [at, len], op: (of) => ({ delete: { at: place(of), len: many(of) } }) },
    { verb: "type", fields: [client, text], op: (of) => ({ insert: { text: words(of) } }) },
    { verb: "erase", fields: [client, len], op: (of) => ({ delete: { len: many(of) } }) },
    { verb: "move", fields: [client, at], op: (of) => ({ move: place(of) }) },
    { verb: "undo", fields: [], op: () => "undo" },
    { verb: "read", fields: [], op: () => "read" },
  ];
}

/** @param {NodeSummary} node @param {NodeDetail<SequenceView> | null} [detail] @returns {NodeLook} */
function look(node, detail) {
  const label = labelOf(node, detail);
  const size = counted(node.glance.length, "letter");
  return nodeLook(node, { label, spoken: said(size, label).join(", ") });
}

/** @param {NodeSummary} node @param {NodeDetail<SequenceView> | null} [detail] */
function labelOf(node, detail) {
  if (node.status !== "up") return pausedWords(node);
  const { waiting, ahead, length } = node.glance;
  if (waiting > 0) return counted(waiting, "edit waits", "edits wait");
  if (ahead > 0) return `${counted(ahead, "edit")} missing`;
  return detail && length > 0 ? quoted(detail.view.text, SHORT) : "";
}

/** @param {TextNode} detail @param {number} [now] virtual milliseconds */
function explain(detail, now = detail.clock_ms) {
  const { id, status, view, timers } = detail;
  const size = counted(view.length, "letter");
  const edits = counted(view.edits, "edit");
  if (status === "crashed")
    return [
      view.edits === 0
        ? `Node ${id} is down, and its disk is empty.`
        : `Node ${id} is down. Its disk holds its text, ${size}, and ${edits}.`,
    ];
  const { waiting } = view;
  const [waits, builds] = waiting === 1 ? ["waits", "it builds"] : ["wait", "they build"];
  const ahead = view.peers.filter((peer) => peer.ahead > 0);
  const lacking = view.peers.filter((peer) => peer.lacks > 0).map((peer) => peer.node);
  const due = timers.find((timer) => timer.timer === "anti_entropy");
  return said(
    view.edits === 0
      ? `Node ${id} has an empty text. Any client may edit it.`
      : `Node ${id} shows ${size}, and knows ${edits}. It makes an edit at once, without asking other nodes.`,
    waiting > 0 &&
      `${counted(waiting, "edit")} arrived too early, and ${waits} for the edits that ${builds} on.`,
    ...ahead
      .slice(0, 2)
      .map((peer) => `Node ${peer.node} knows ${counted(peer.ahead, "edit")} that it does not know.`),
    lacking.length > 0
      ? `It has not heard yet that ${nodesListed(lacking)} ${lacking.length === 1 ? "has" : "have"} all its edits.`
      : view.edits > 0 && view.peers.length > 0 && "All other nodes have reported that they have its edits.",
    view.name.includes("@") &&
      `It numbers its edits under a new name, because it started with an empty disk.`,
    status === "paused"
      ? "It is paused; incoming messages wait."
      : due && `It compares with another node in ${duration(Math.max(0, due.due_ms - now))}.`,
  );
}

/** @param {TextNode} detail */
function facts({ status, drift_ppm: drift, view }) {
  const state = view.role === "behind" ? "is missing edits" : "up to date, as far as it knows";
  const vector = view.version.map(({ name, count }) => `${count} from ${nameWords(name)}`);
  const carets = view.carets.map(({ client, at }) => `client ${client} at ${at}`);
  /** @type {[string, string][]} */
  const rows = [
    ["State", status === "up" ? state : status],
    ["Text", view.length ? quoted(view.text, 120) : "empty"],
    ["Edits under the name", nameWords(view.name)],
    ["Edits it has", listed(vector) || "none"],
    ["Deleted letters kept", String(view.deleted)],
    ["Waiting edits", view.waiting > 0 ? String(view.waiting) : ""],
    ["Cursors", listed(carets.slice(0, 6))],
    ["Clock drift", drift ? `${drift} ppm` : ""],
  ];
  return rows.filter(([, value]) => value);
}
