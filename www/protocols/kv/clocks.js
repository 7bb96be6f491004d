// The vectors of versions: their columns, and how two versions compare.

import { byName, compare } from "./events.js";

/** A counter for each actor. An actor is a node ("0"), a node under a new name ("0@400.000") or a client ("c0"). @typedef {Record<string, number>} Vector */
/** @typedef {{ actor: string, kind: "node" | "client", name: string }} Column */
/** @typedef {import("./history.js").Write} Write */

/** @param {string} dot such as "0:3" */
export function parseDot(dot) {
  const [actor, counter] = dot.split(":");
  return { actor, counter: Number(counter) };
}

/** Names the columns of vectors. A node's later names get primes: 0, 0′. @param {Iterable<string>} actors @returns {Column[]} */
export function vectorColumns(actors) {
  /** @type {Map<string, number>} */
  const uses = new Map();
  return [...new Set(actors)].sort(byName).map((actor) => {
    if (actor.startsWith("c")) return { actor, kind: "client", name: actor.slice(1) };
    const [node] = actor.split("@");
    const primes = uses.get(node) ?? 0;
    uses.set(node, primes + 1);
    return { actor, kind: "node", name: node + "′".repeat(primes) };
  });
}

/** Whether the writer of a version had read another version, or a successor of it. @param {Write} write @param {Write} other */
const coversDot = ({ context }, { dot }) => (context[dot.actor] ?? 0) >= dot.counter;

/**
 * Returns how the first version relates to the second.
 * @param {Write} a
 * @param {Write} b
 * @param {boolean} isDotted whether the dots decide, because a plain vector would cover writes that its writer had not read
 */
export function compareVersions(a, b, isDotted) {
  if (!isDotted) return compare(a.vector, b.vector);
  return coversDot(b, a) ? "before" : coversDot(a, b) ? "after" : "concurrent";
}
