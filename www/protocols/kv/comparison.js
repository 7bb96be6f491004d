// Chooses the versions that the picture "Vectors" compares, and says what each comparison shows.

import { capital, listed, nodesListed } from "../../lib/format.js";
import { orderOfDots, orderOfVectors } from "./cluster.js";
import { originOf, quoted } from "./events.js";
import { colourOfWrite, isReplaced } from "./scene.js";
import { cardText, cardsAt, textsOf } from "./version-cards.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {import("./history.js").Write} Write */
/** `write` is missing for a vector that is no version's own. @typedef {import("./version-cards.js").Card & { name: string, vector: import("./clocks.js").Vector, status: string, isWrong?: boolean }} Row */
/** @typedef {{ result: string, reasons: string[], isWrong?: boolean }} Verdict */

/** The latest write between two others: its siblings first, then what it has replaced. @param {Scene} scene */
function writesToCompare({ writes, moment, holders, keptBy, flaws }) {
  /** @type {number[] | undefined} */
  const numbers = moment.mark.focus?.versions;
  if (numbers) return numbers.flatMap((number) => writes.filter((write) => write.number === number));
  const last = writes.at(-1);
  if (!last) return [];
  const stored = new Set(holders.flatMap((id) => keptBy(id)?.versions ?? []).map(({ id }) => id));
  const earlier = writes.slice(0, -1).reverse();
  const ranked = new Set([
    ...earlier.filter((write) => flaws.some((flaw) => flaw.write === write)),
    ...earlier.filter(({ id }) => stored.has(id)),
    ...earlier.filter(({ id }) => last.read.includes(id)),
  ]);
  const [first, second] = [...(ranked.size > 0 ? ranked : earlier)]
    .slice(0, 2)
    .sort((a, b) => a.number - b.number);
  return [first, last, second].filter(Boolean);
}

/** @param {Scene} scene @param {Write} write @returns {Row} */
function rowOf(scene, write) {
  const has = (/** @type {number} */ id) => scene.keptBy(id)?.versions.some((each) => each.id === write.id);
  const nodes = scene.holders.filter(has).sort((a, b) => a - b);
  const faults = scene.holders.flatMap((id) =>
    cardsAt(scene, id).flatMap((card) =>
      card.write === write && card.fault ? { id, fault: card.fault } : [],
    ),
  );
  const row = {
    write,
    name: `version ${write.number}`,
    ...textsOf(scene, write.value),
    colour: colourOfWrite(write),
  };
  const look = nodes.length === 0 ? "dashed" : isReplaced(scene, write.id) ? "open" : "solid";
  const vector = scene.isDotted ? write.context : write.vector;
  if (faults.length > 0) {
    const status = faults[0].fault[0].startsWith("Dropped")
      ? `dropped by node ${faults[0].id}`
      : faults[0].fault[0];
    return { ...row, look, vector, status: status.toLowerCase(), isWrong: true };
  }
  const where = nodes.length > 3 ? `${nodes.length} nodes` : nodesListed(nodes);
  const gone = isReplaced(scene, write.id) ? "replaced" : "no longer stored";
  return { ...row, look, vector, status: nodes.length > 0 ? `at ${where}` : gone };
}

/** With one vector for all versions, a node compares that vector with the context of a write. @param {Write} write @returns {Row[]} */
function sharedRows({ before, context, value, id }) {
  const { client, node } = originOf(id);
  const values = (before?.versions ?? []).map((version) => cardText(version.value));
  const text = values.length > 3 ? `${values.length} versions` : listed(values) || "nothing";
  const plain = { colour: "soft", look: /** @type {const} */ ("open") };
  return [
    { ...plain, name: "stored", text, vector: before?.clock ?? {}, status: `one vector at node ${node}` },
    {
      ...plain,
      name: "context",
      text: `Write ${cardText(value)}`,
      vector: context,
      status: `what client ${client} had read`,
    },
  ];
}

/** Returns the rows to compare, each with the next. @param {Scene} scene */
export function rowsToCompare(scene) {
  const last = scene.writes.at(-1);
  if (last && scene.options.clocks === "server_vv") return sharedRows(last);
  return writesToCompare(scene).map((write) => rowOf(scene, write));
}

/** @param {Write} write */
const nameOf = ({ value }) => (value === null ? "the tombstone" : quoted(value));

/** @param {Moment} moment @param {Row} stored @param {Row} context @returns {Verdict} */
function sharedVerdict(moment, stored, context) {
  if (["before", "equal"].includes(orderOfVectors(moment, stored.vector, context.vector)))
    return { result: "The client had read everything", reasons: ["The write replaces all versions."] };
  return {
    result: "The client’s vector is behind",
    reasons: ["The node cannot tell which versions it had read.", "So the node keeps them all."],
  };
}

/** @param {Scene} scene @param {Row} upper @param {Row} lower @returns {Verdict} */
export function verdictOf({ moment, isDotted, options }, upper, lower) {
  const [a, b] = [upper.write, lower.write];
  if (!a || !b) return sharedVerdict(moment, upper, lower);
  // A plain vector may cover writes that its writer had not read. Then the dots decide.
  const order = isDotted ? orderOfDots(moment, [a, b]) : orderOfVectors(moment, a.vector, b.vector);
  const byTime = options.resolver === "lww" ? ["But the store compares only timestamps."] : [];
  if (order === "equal")
    return {
      result: "Equal vectors, different writes",
      reasons: ["The store takes them for the same write."],
      isWrong: true,
    };
  if (order === "concurrent") {
    const reason = isDotted ? "Neither writer had read the other’s dot." : "Each is ahead in some column.";
    return { result: "Concurrent", reasons: [reason, ...byTime] };
  }
  const [newer, older] = order === "after" ? [a, b] : [b, a];
  const reason = isDotted
    ? `Its writer had read the dot of ${nameOf(older)}.`
    : `${capital(nameOf(older))} is older: it is ahead in no column.`;
  return { result: `${capital(nameOf(newer))} is newer`, reasons: [reason, ...byTime] };
}
