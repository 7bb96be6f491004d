// The versions of a key, and the words for values, vectors and writes.

import { shortened } from "../../lib/format.js";

/** A node of the store in full. @typedef {NodeDetail<KvView>} KvNode */
/** What a fact tells of a key. @typedef {import("../../pkg/types.js").StoredItem} Item */
/** @typedef {import("../../pkg/types.js").StoredValue | null} Value null where it is a deletion */

/** @typedef {import("../../types.js").Variants<import("../../pkg/types.js").KvMilestone>} Facts */

/**
 * A version of a key, with the versions that its writer had read.
 * @typedef {{ id: string, value: Value, dot: string | null, read: string[] }} Version
 */

/** @param {TraceEvent} event a request or its response */
export const operationOf = ({ data }) =>
  /** @type {OneOf<import("../../pkg/types.js").KvStoreOp>} */ (data?.op);

/**
 * The versions of a key that are known, in order of time: from what was written, and from what nodes hold; and who
 * holds those that stand.
 * @param {import("./history.js").Point[]} points of that key
 * @param {KvNode[]} nodes
 * @param {string} key
 */
export function versionsOf(points, nodes, key) {
  /** @type {Map<string, Version>} */
  const known = new Map();
  for (const { kind, fact } of points)
    if (kind === "wrote") known.set(fact.version.id, { ...fact.version, dot: fact.dot });
  /** @type {Map<string, number[]>} */
  const heads = new Map();
  for (const node of nodes)
    for (const version of versionsAt(node, key)) {
      if (!known.has(version.id)) known.set(version.id, version);
      heads.set(version.id, [...(heads.get(version.id) ?? []), node.id]);
    }
  const versions = [...known.values()].sort((a, b) => originOf(a.id).at_ms - originOf(b.id).at_ms);
  return { versions, heads };
}

/** What a node holds of a key. @param {KvNode} node @param {string} key */
export function keptAt({ view }, key) {
  return view.keys.find((each) => each.key === key);
}

/** The versions of a key that stand at a node. @param {KvNode} node @param {string} key */
export function versionsAt(node, key) {
  return keptAt(node, key)?.versions ?? [];
}

/** Whose write made a version, by way of which node, and when: `c0#1@2/12.345`. @param {string} id */
export function originOf(id) {
  const [client, serial, node, at_ms] = id.slice(1).split(/[#@/]/).map(Number);
  return { client, serial, node, at_ms };
}

/**
 * Which of some versions nobody who wrote another of them had read: directly or by way of others.
 * @param {Version[]} versions
 */
export function unread(versions) {
  const read = new Set(versions.flatMap((version) => version.read));
  return new Set(versions.filter(({ id }) => !read.has(id)).map(({ id }) => id));
}

/** Compares names as people order them: `item 9` before `item 10`. */
export const byName = new Intl.Collator("en", { numeric: true }).compare;

/** A value as one says it. @param {unknown} value @returns {string} */
export function valueWords(value) {
  if (value === null || value === undefined) return "deleted";
  if (Array.isArray(value)) return value.length ? value.join(", ") : "empty";
  if (typeof value !== "object") return String(value);
  const fields = Object.entries(value).map(([name, inner]) => `${name} ${inner}`);
  return fields.join(", ");
}

/** A value as a sentence names it: in quotes, unless it is a number or a deletion; a long one in part. @param {unknown} value */
export function quoted(value) {
  if (value === null || value === undefined) return "a deletion";
  return typeof value === "number" ? String(value) : `“${shortened(valueWords(value), 40)}”`;
}

/** A vector as one writes it: `0:3 2:1`. @param {Record<string, number>} clock */
export function clockWords(clock) {
  const entries = Object.entries(clock).map(([actor, counter]) => `${shortName(actor)}:${counter}`);
  return entries.join(" ");
}

/** The name of an actor or a dot, short: a node after the loss of its disk gets a prime. @param {string} name */
export function shortName(name) {
  return name.replace(/@[^:]*/, "′");
}

/** An actor in words. A node gets a new replica ID when it loses its count of writes. @param {string} actor `0`, `1@700.000`, `c3` */
export function actorWords(actor) {
  if (actor.startsWith("c")) return `client ${actor.slice(1)}`;
  const [node, since] = actor.split("@");
  return since ? `node ${node} (new ID since ${Math.round(Number(since))} ms)` : `node ${node}`;
}

/** A dot in words: `write 3 of node 0`. @param {string} dot */
export function dotWords(dot, name = actorWords) {
  const [actor, counter] = dot.split(":");
  return `write ${counter} of ${name(actor)}`;
}

/** A vector in words: `node 0: 3, node 2: 1`. @param {Record<string, number>} clock */
export const vectorWords = (clock) =>
  Object.entries(clock)
    .map(([actor, counter]) => `${actorWords(actor)}: ${counter}`)
    .join(", ") || "empty";
