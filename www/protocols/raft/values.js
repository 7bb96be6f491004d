// Words for a picture that shows values. The focus `{ "values": "x" }` asks for one.

import { opWords, resultWords } from "../common/operations.js";

/** @typedef {import("../common/operations.js").RegisterOp & Partial<Record<"transfer" | "add" | "remove" | "add_learner", number>>} Op */

/** @param {Moment} moment */
export const showsValues = ({ mark }) => mark.focus?.values !== undefined;

/** A reader who does not know elections yet sees neither terms nor timers. @param {Moment} moment */
export const showsTerms = ({ mark }) => mark.focus?.terms !== false;

/** "put x 2", "add node 3". @param {Op} op */
export function requestWords(op) {
  if (op.transfer !== undefined) return `transfer to ${op.transfer}`;
  if (op.add !== undefined) return `add node ${op.add}`;
  if (op.add_learner !== undefined) return `add node ${op.add_learner} as a learner`;
  return op.remove === undefined ? (opWords(op) ?? "") : `remove node ${op.remove}`;
}

/** "x = 2" for a write, and "read x" for a read. @param {Op} op */
export const effectOf = (op) =>
  op.put ? `${op.put[0]} = ${op.put[1]}` : op.get === undefined ? requestWords(op) : `read ${op.get}`;

/** "write x = 2", "read x". @param {Op} op */
export const spelledOut = (op) => `${op.put ? "write " : ""}${effectOf(op)}`;

/** An operation in the words of the picture. @param {Moment} moment @param {Op} op */
export const wordsOf = (moment, op) => (showsValues(moment) ? spelledOut(op) : requestWords(op));

/** A node's response to a client: "ok", "ask node 2". @param {unknown} reply */
export function responseWords(reply) {
  const { not_leader: leader, refused } = /** @type {{ not_leader?: number | null, refused?: string }} */ (
    reply ?? {}
  );
  if (leader !== undefined) return leader === null ? "ask another node" : `ask node ${leader}`;
  return refused === undefined ? resultWords(reply) : `refused: ${refused}`;
}

/** Puts a sentence that is shown into the words of the picture. @param {string} text @param {Mark["focus"]} focus */
export function reword(text, { values, terms } = {}) {
  const words = values
    ? text.replaceAll(/\bput (\S+) (-?\d+)/g, "write $1 = $2").replace(/(?<=^|: |requests )get /, "read ")
    : text;
  return terms === false ? words.replaceAll(/( in| of)? term \d+/g, "") : words;
}

/** What an entry holds, such as "x = 2". @param {{ kind?: string, text?: string }} entry @param {Op} [op] its command */
export function contentOf({ kind, text = "" }, op) {
  if (kind === "noop") return "empty";
  if (kind === "config") return "members";
  return op ? effectOf(op) : text;
}
