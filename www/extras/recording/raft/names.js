// Short names for a log's nodes and files, and the node that one of the user's own lines belongs to.

/** @import { Run } from "../types" */

/** A word that programs put before a node's number: "server 2", "S2", "me=2", "[2]". The number may also begin the line. */
const LABEL = String.raw`(?:\b(?:server|node|peer|raft|replica|leader|follower|candidate|id|me|rf|[snp])[ _:=#"{(-]{0,3}|\[|^(?:[\d/-]+ )?(?:\d+:[\d:.]+ )?)`;
/** A line names its node early. */
const SEARCHED_MAX = 200;

/**
 * Shortens long names to the part in which they differ. "raft-node-0.raft.default.svc" becomes "raft-node-0…". Names that
 * would then be equal stay whole.
 * @param {string[]} names
 * @param {number} most letters
 */
export function shortNames(names, most) {
  const [first] = names;
  let [head, tail] = [0, 0];
  while (head < first.length && names.every((it) => it[head] === first[head])) head++;
  while (head + tail < first.length && names.every((it) => it.at(-tail - 1) === first.at(-tail - 1))) tail++;
  const short = names.map((name) => {
    if (name.length <= most) return name;
    const differing = Math.max(head, name.length - tail);
    const wordEnd = differing + name.slice(differing).search(/[^\p{L}\d]|$/u);
    // It starts with the first word from which the difference is in reach.
    const starts = [...name.slice(0, head + 1).matchAll(/(?<![\p{L}\d])./gu)].map(({ index }) => index);
    const from = starts.find((it) => it >= wordEnd - most) ?? Math.max(0, Math.min(head, wordEnd - most));
    const to = Math.min(wordEnd, from + most);
    return `${from > 0 ? "…" : ""}${name.slice(from, to)}${to < name.length ? "…" : ""}`;
  });
  return new Set(short).size === new Set(names).size ? short : names;
}

/** A pattern that matches exactly this text. @param {string} text */
export const literal = (text) => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/**
 * Returns a function that finds the node of one of the user's own lines, or -1. A node with its own file has written all
 * of it. In a shared file, the state line above says nothing, because the nodes print at the same time. There a line
 * belongs to the first node that it names: "S1 -> S2" to node 1, and "term 2 begins" to none.
 * @param {Run} run
 * @param {string[]} files by node
 * @returns {(line: Run["logs"][number]) => number}
 */
export function authorsOf({ actors }, files) {
  const isAlone = files.map((file) => files.indexOf(file) === files.lastIndexOf(file));
  const names = actors.map(({ name }) => `(${/^\d+$/.test(name) ? LABEL : "(?:^|\\W)"}${literal(name)})`);
  const pattern = new RegExp(`(?:${names.join("|")})(?!\\w|[.:/]\\d)`, "i");
  return ({ node, text }) => {
    if (isAlone[node]) return node;
    return pattern.exec(text.slice(0, SEARCHED_MAX))?.slice(1).findIndex(Boolean) ?? -1;
  };
}
