// The vectors of versions: their dots and columns.

import { byName } from "./events.js";

/** A counter for each actor. An actor is a node ("0"), a node under a new name ("0@400.000") or a client ("c0"). @typedef {Record<string, number>} Vector */
/** @typedef {{ actor: string, kind: "node" | "client", name: string }} Column */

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
