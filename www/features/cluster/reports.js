// Reads the reports of the real lock service's nodes (src/cli/commands/locks/report.rs).

import { capital, nodesListed } from "../../lib/format.js";

/** @typedef {{ client: string, mode: "exclusive" | "shared", token?: number }} Party */
/**
 * A node that has not reported has only `address`, `error` and `message`.
 * @typedef {object} Row
 * @property {string} address
 * @property {string | null} [error] why it refuses the program; null if it is silent
 * @property {string} [message]
 * @property {string[]} [nodes]
 * @property {string} [role]
 * @property {number} [term]
 * @property {number} [snapshot]
 * @property {number} [applied]
 * @property {number} [last]
 * @property {number} [lock_count]
 * @property {string[]} [refusals]
 * @property {{ index: number, term: number, command: Record<string, { lock?: string }> | null }[]} [entries]
 * @property {{ lock: string, holders: Party[], queue: Party[] }[]} [locks]
 */

/** The index of the node whose locks are drawn: the newest leader, or else the node that has applied most. @param {Row[]} rows */
export function speakerOf(rows) {
  const rank = (/** @type {Row} */ { role, term = 0 }) => (role === "leader" ? term : 0);
  return rows.indexOf(rows.toSorted((a, b) => rank(b) - rank(a) || (b.applied ?? -1) - (a.applied ?? -1))[0]);
}

/**
 * Sorts the rows by the nodes' numbers. The user may have listed only some nodes, in any order.
 * @param {Row[]} rows
 * @returns {Row[]}
 */
export function byNumber(rows) {
  const { nodes = [] } = rows[speakerOf(rows)];
  if (!rows.every(({ address }) => nodes.includes(address))) return rows;
  return nodes.map((address) => rows.find((row) => row.address === address) ?? { address });
}

/** @param {Row} row */
export const roleOf = ({ role, error }) =>
  capital(role ?? (error ? "refuses" : error === null ? "silent" : "not asked"));

/** @param {Row[]} rows */
export function wordsOf(rows) {
  const id = speakerOf(rows);
  const { role, term, locks = [] } = rows[id];
  const silent = [...rows.keys()].filter((k) => rows[k].error === null);
  const refusals = rows.flatMap(({ error, message, refusals: own = [] }, k) =>
    error ? `Node ${k} refuses to report: ${message}.` : own,
  );
  const [held] = locks.map(
    ({ lock, holders }) =>
      `Node ${id} says that ${holders[0].client} ${holders.length > 1 ? "shares" : "holds"} the lock ${lock}.`,
  );
  const sentences = [
    silent.length > 0 && `${capital(nodesListed(silent))} ${silent.length > 1 ? "are" : "is"} silent.`,
    refusals[0],
    held ?? (role === "leader" && "No lock is held."),
  ];
  return {
    headline: role === "leader" ? `Node ${id} leads in term ${term}` : "No node reports that it leads",
    watch: sentences.filter(Boolean).join(" "),
  };
}
