// What a lock manager needs of the learner's own Raft. These rules show a mistake long before it harms a lock.

import { BrokenRule, entryOf, majorityOf } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {[term: number, index: number | null]} Entry */

const RULES = {
  leader: "The Raft below the locks has at most one leader in each term.",
  commit: "The Raft below the locks commits an entry only when no later leader can lack it.",
  keep: "The Raft below the locks never changes or loses a committed entry.",
};

/** @param {Entry | undefined} a @param {Entry | undefined} b */
const isSame = (a, b) => a?.[0] === b?.[0] && a?.[1] === b?.[1];

export class OwnRaftWatcher {
  /** @type {Map<number, number>} by term */
  leaders = new Map();
  /** @type {Entry[]} */
  committed = [];
  /** The latest term in which an entry was committed. A leader of that term or an earlier one may lack it. */
  term = 0;
  /** The notes leave out a log that has dropped its first entries. */
  isWhole = true;

  /** @param {number} nodes */
  constructor(nodes) {
    /** @type {Entry[][]} */
    this.logs = Array.from({ length: nodes }, () => []);
  }

  /** @param {Step} step @param {import("../../judge/rules/steps.js").Json} note */
  take({ node, kind }, { leads, term, commit, length, kept, log: added, note }) {
    /** @param {keyof typeof RULES} rule @param {string} action @param {string[]} at */
    const broken = (rule, action, ...at) => new BrokenRule(RULES[rule], action, { note, at });
    const first = leads ? entryOf(this.leaders, term, () => node) : node;
    if (first !== node)
      throw broken("leader", `became the leader of term ${term}, and so did node ${first}`, "become_leader");
    const before = this.logs[node];
    const log = (this.logs[node] = added ? [...before.slice(0, kept), ...added] : before);
    this.isWhole &&= log.length === length;
    if (!this.isWhole) return;
    const { committed } = this;
    const differs = (/** @type {Entry[]} */ own, /** @type {number} */ at) => !isSame(own[at], committed[at]);
    const missing = committed.findIndex((_, at) => differs(log, at)) + 1;
    if (missing && leads && term > this.term)
      throw broken("keep", `leads without the committed entry ${missing}`, "become_leader");
    if (missing && missing <= Math.min(commit, length))
      throw broken("keep", `committed another entry ${missing} than an earlier leader`);
    const had = committed.findIndex((_, at) => differs(before, at)) + 1 || Infinity;
    if (missing && missing < had && kind !== "start" && !this.isSafe(committed.length))
      throw broken("keep", `dropped the committed entry ${missing}`, "handle_append_entries");
    if (missing || Math.min(commit, length) <= committed.length) return;
    this.term = Math.max(this.term, term);
    committed.push(...log.slice(committed.length, commit));
    if (!this.isSafe(committed.length))
      throw broken(
        "commit",
        `committed entry ${committed.length}, but a node without it can still win an election`,
      );
  }

  /** Whether each node that lacks a committed entry is behind too many others to get their votes. @param {number} index */
  isSafe(index) {
    const termOf = (/** @type {Entry[]} */ log) => log.at(-1)?.[0] ?? 0;
    const votersOf = (/** @type {Entry[]} */ own) =>
      this.logs.filter((other) => (termOf(own) - termOf(other) || own.length - other.length) >= 0);
    return this.logs.every(
      (log) =>
        isSame(log[index - 1], this.committed[index - 1]) ||
        votersOf(log).length < majorityOf(this.logs.length),
    );
  }
}
