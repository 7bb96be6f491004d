// The versioned key-value store as the page sees it: its pictures, words and requests.

import { counted, duration, listed, nodesListed } from "../../lib/format.js";
import { guaranteesOf } from "./cluster.js";
import { claims, kvOptions } from "./counts.js";
import { drawKv } from "./diagram.js";
import { actorWords, valueWords, vectorWords } from "./events.js";
import { kvHeadline } from "./headline.js";
import { label } from "./labels.js";
import { play } from "./play.js";
import { replicas } from "./replicas-picture.js";
import { timeline } from "./timeline.js";
import { valueOf } from "./values.js";
import { vectors } from "./vectors-picture.js";
import { factsOf, nodeLook, pausedWords, said } from "../common/words.js";

/** @typedef {import("./events.js").KvNode} KvNode */

/** @type {OwnView} */
export const kv = {
  node: look,
  wantsDetail: (node) => node.glance.suspects > 0,
  headline: kvHeadline,
  explain,
  facts,
  question: ({ glance }) =>
    glance.conflicts > 0 ? "Why does it have a conflict?" : "What happened here last?",
  pictures: { replicas, vectors },
  timeline,
  label,
  tables: drawKv,
  play,
  notes: [
    [
      "Requests",
      [
        "A put or a delete replaces the versions that its client saw in the last response for that key. A blind put replaces nothing, so all other versions stay.",
        "A value is a whole number, a text, a set in brackets, [milk, eggs], or a record, {theme: dark}.",
      ],
    ],
    [
      "What is simplified",
      [
        "A write to disk takes no time. Clients may ask any node, and do not know the ring. Nodes trust each other, and refuse only malformed messages. A script can name any versions as already read.",
      ],
    ],
  ],
  warn: {
    r: (options) => {
      const { n, r, w, sloppy } = kvOptions(options);
      if (r + w <= n) return `R + W is not more than N = ${n}, so a read may miss a finished write.`;
      return sloppy
        ? "With a sloppy quorum, R + W > N guarantees nothing: a read may ask nodes that did not store the write."
        : null;
    },
    resolver: ({ resolver, clocks }) =>
      resolver === "lww" && clocks !== "dvv"
        ? "“Last writer wins” works only with dotted version vectors."
        : null,
  },
  asks,
  claims,
  anomalies: [
    "stale reads",
    "reads gone back",
    "writes lost to a later timestamp",
    "writes lost with a disk",
  ],
  marks: { leadership: "a conflict is found", decision: "a write is confirmed" },
};

/** What a read makes of a conflict, where it makes one value. @type {Record<string, string>} */
const READ = { union: "the union of all versions", max: "the greatest number of all versions" };

/** What clients can ask for. @returns {RequestKind[]} */
function asks() {
  const key = { name: "key", label: "Key", hint: "key x", most: 128 };
  const value = { name: "value", label: "Value", hint: "value", most: 4096 };
  const named = (/** @type {Record<string, string>} */ of) => of.key || "x";
  return [
    { verb: "put", fields: [key, value], op: (of) => ({ put: [named(of), valueOf(of.value)] }) },
    { verb: "get", fields: [key], op: (of) => ({ get: named(of) }) },
    { verb: "delete", fields: [key], op: (of) => ({ delete: [named(of)] }) },
    { verb: "blind put", fields: [key, value], op: (of) => ({ put: [named(of), valueOf(of.value), null] }) },
  ];
}

/** @param {NodeSummary} node @param {NodeDetail<KvView> | null} [detail] @returns {NodeLook} */
function look(node, detail) {
  const { role, glance } = node;
  const label = labelOf(node, detail);
  const keys = counted(glance.keys, "key");
  const spoken = `${label || role}, ${keys}, ${glance.conflicts} in conflict`;
  return nodeLook(node, { label, spoken });
}

/** @param {NodeSummary} node @param {NodeDetail<KvView> | null} [detail] */
function labelOf(node, detail) {
  if (node.status !== "up") return pausedWords(node);
  const { conflicts, owed, graves, suspects } = node.glance;
  const parts = said(
    node.role !== "member" && node.role,
    conflicts > 0 && counted(conflicts, "conflict"),
    owed > 0 && `${owed} to hand over`,
    graves > 0 && counted(graves, "tombstone"),
  );
  if (parts.length > 0 || suspects === 0) return parts.join(", ");
  const silent = detail?.view.suspects ?? [];
  return `cannot hear ${silent.length && silent.length < 4 ? nodesListed(silent) : counted(suspects, "node")}`;
}

/**
 * @param {KvNode} detail
 * @param {number} [now] virtual milliseconds; timers are due by them, whatever the node's clock shows
 * @param {ProtocolOptions} [_options]
 * @param {Details} [_details]
 * @param {Moment} [moment]
 */
function explain({ id, status, view, timers, clock_ms }, now = clock_ms, _options, _details, moment) {
  const stored = counted(view.key_count, "key");
  if (status === "crashed")
    return [
      view.key_count === 0
        ? `Node ${id} is down, and its disk is empty.`
        : `Node ${id} is down. Its disk holds ${stored}, its replica ID and its count of writes.`,
    ];
  const handsOver = !moment || guaranteesOf(moment).hands_over;
  const left = handsOver ? ", and keeps no keys" : " without handing over its keys";
  /** @type {Record<string, string>} */
  const roles = {
    member: `Node ${id} keeps ${stored}, and accepts reads and writes of any key.`,
    newcomer: `Node ${id} is new, and has asked to join.`,
    leaving: `Node ${id} is leaving, and still has ${stored} to hand over.`,
    left: `Node ${id} has left${left}.`,
  };
  const torn = view.keys.filter((each) => each.conflict).map(({ key }) => key);
  const owed = view.keys.filter((key) => key.owed.length > 0);
  const owners = nodesListed([...new Set(owed.flatMap((key) => key.owed))]);
  const call = view.calls.find((each) => !each.done);
  const beat = timers.find(({ timer }) => timer === "gossip");
  return said(
    roles[view.role],
    torn.length > 0 &&
      `${listed(torn.slice(0, 4).map((key) => `“${key}”`))} ${torn.length === 1 ? "has" : "have"} conflicting versions: a client that reads gets ${READ[view.resolver] ?? "every version"}.`,
    owed.length > 0 &&
      `It keeps ${counted(owed.length, "key")} for ${owners} until it can deliver ${owed.length === 1 ? "it" : "them"}.`,
    view.suspects.length > 0 && `It has not heard from ${nodesListed(view.suspects)} for a while.`,
    view.name.includes("@") &&
      "It counts its writes under a new replica ID, to keep them apart from earlier ones.",
    call &&
      `It coordinates client ${call.client}'s ${call.kind} of “${call.key}”, and has ${call.heard.length} of the ${call.needed} responses it needs.`,
    status === "paused"
      ? "It is paused; incoming messages wait."
      : beat && `It sends its next heartbeat in ${duration(Math.max(0, beat.due_ms - now))}.`,
  );
}

/** @param {KvNode} detail */
function facts(detail) {
  const { view } = detail;
  const [n, r, w] = view.quorums;
  const { length: members } = view.members;
  return factsOf(detail, view.role, [
    ["Replica ID", `${actorWords(view.name).replace("node ", "")}, counter ${view.writes}`],
    ["Quorums", `N = ${n}, R = ${r}, W = ${w}${view.sloppy ? ", sloppy" : ""}`],
    ["Hash ring", members > 0 ? nodesListed(view.members) : "unknown"],
    ["Seems to be down", view.suspects.length > 0 && nodesListed(view.suspects)],
    ...view.keys.slice(0, 12).map(keyFact),
    ["More keys", view.key_count > 12 && String(view.key_count - 12)],
    ["Tombstones to be removed", listed(view.barred)],
  ]);
}

/** @param {KvNode["view"]["keys"][number]} key @returns {[string, string]} */
function keyFact({ key, versions, clock, owed }) {
  const values = versions.map(({ value }) => valueWords(value)).join(" | ");
  return [
    key,
    `${values} (vector: ${vectorWords(clock)})${owed.length ? `, to hand over to ${nodesListed(owed)}` : ""}`,
  ];
}
