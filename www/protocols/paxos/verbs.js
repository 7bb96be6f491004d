// What the user can do to a node of Paxos: give it a value, or make it begin a ballot.

import { quoted } from "./names.js";
import { viewOf } from "./standing.js";
import { isSingle } from "./step.js";

/** @typedef {import("../../run/controls/types").Verb} Verb */

const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
const VALUE_LENGTH_MAX = 12;

/** The values that clients have asked for. @type {Reader<Set<unknown>>} */
const USED = {
  start: () => new Set(),
  take: (used, { kind, data }) => void (kind === "request" && used.add(Object(data?.op).propose)),
};

/** A value that nobody has proposed. Each node has a series of its own: A, D, G in a cluster of three. @param {Moment} moment @param {number} id */
function freshValue(moment, id) {
  const used = moment.fold(USED);
  for (let k = id; ; k += moment.nodes.length) {
    const value = `${LETTERS[k % LETTERS.length]}${k < LETTERS.length ? "" : Math.floor(k / LETTERS.length) + 1}`;
    if (!used.has(value)) return value;
  }
}

const VALUE_FIELD_WIDTH = 40;

/** @param {Moment} moment @param {number} id @returns {import("../../run/controls/types").Field} */
export const valueField = (moment, id) => ({
  ...{ name: "value", label: "Value", value: freshValue(moment, id) },
  ...{ isFresh: true, maxLength: VALUE_LENGTH_MAX, width: VALUE_FIELD_WIDTH },
});

/** Gives a node a value. The request arrives at once, because the user stands at the node. @param {number} node @param {string} value @returns {Action[]} */
export const proposal = (node, value) => [
  { do: "request", node, op: { propose: value } },
  { do: "deliver", kind: "Request", to: node },
];

/** Why a node cannot take a value now, or nothing. @param {Moment} moment @param {number} id */
export function obstacleOf(moment, id) {
  const { status } = moment.nodes[id];
  if (status === "crashed") return `Node ${id} has crashed. Click it to restart it.`;
  if (status === "paused") return `Node ${id} is paused. Click it to resume it.`;
  const { proposer, wish } = viewOf(moment, id);
  return proposer
    ? `Node ${id} is still working on ${quoted(wish)}. Wait for it, or use another node.`
    : undefined;
}

/** @param {number} node @param {string} label @param {string} timer @returns {Verb} */
const timeout = (node, label, timer) => ({ id: "timeout", label, intent: { do: "timeout", node, timer } });

/** @param {NodeSummary} node @param {Moment} moment @returns {Verb[]} */
export function nodeVerbs({ id, status, role }, moment) {
  if (status !== "up") return [];
  if (!isSingle(moment)) return role === "leader" ? [] : [timeout(id, "Try to lead", "election")];
  if (viewOf(moment, id).proposer) return [timeout(id, "Try a higher ballot", "ballot")];
  const field = valueField(moment, id);
  /** @type {import("../../run/controls/types").Dialog} */
  const dialog = {
    title: `Give node ${id} a value`,
    fields: [{ ...field, width: undefined }],
    buttons: [{ label: "Propose", press: ({ value }) => proposal(id, value) }],
  };
  return [
    { id: "propose", label: `Propose ${field.value}`, intent: proposal(id, field.value) },
    { id: "type", label: "Propose another value…", intent: { dialog } },
  ];
}
