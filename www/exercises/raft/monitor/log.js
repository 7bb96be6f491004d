// What a Raft node must have in its log, and how much of it is committed, as far as its messages show.

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {{ term: number, client: string, op: Json, isUnknown?: boolean }} Entry */
/** @typedef {{ term: number, prev_index: number, prev_term: number, entries: Entry[], commit: number }} Append */

/** No check makes a longer log. */
const LENGTH_MAX = 10_000;

export class RaftLog {
  /** @type {Entry[]} */
  entries = [];
  /** The node must have this many entries. It may have deleted later ones, because a leader has contradicted them. */
  certain = 0;
  /** When the entries last changed. */
  changed_ms = Infinity;
  /** How many entries the node can know to be committed. */
  commit = 0;
  /** @type {Map<number, number>} the highest index that each follower has confirmed in the leader's term */
  matches = new Map();

  /** @param {number} majority */
  constructor(majority) {
    this.majority = majority;
  }

  /** @param {number} index from 1 */
  termAt(index) {
    return this.entries[index - 1]?.term ?? 0;
  }

  /** Whether the log has the entry before those of a message. @param {Append} append */
  fits({ prev_index, prev_term }) {
    return prev_index <= this.entries.length && this.termAt(prev_index) === prev_term;
  }

  /** Stands in for the entries that a leader has kept to itself in an earlier term, if a message follows them. @param {Append} append */
  addUnknown({ prev_index, prev_term }) {
    if (!(prev_index > this.certain && prev_index < LENGTH_MAX) || this.termAt(prev_index) === prev_term)
      return;
    this.entries.length = this.certain;
    while (this.entries.length < prev_index)
      this.entries.push({ term: prev_term, client: "", op: null, isUnknown: true });
  }

  /** Adds the entries of a message that the node has confirmed or sent. @param {Append} append @param {number} at_ms */
  store({ prev_index, entries }, at_ms) {
    for (const [offset, entry] of entries.entries()) {
      const index = prev_index + offset + 1;
      if (this.entries[index - 1]?.isUnknown && entry.term <= this.termAt(index))
        this.entries[index - 1] = entry;
      if (this.termAt(index) === entry.term) continue;
      this.entries.splice(index - 1, Infinity, entry);
      this.changed_ms = at_ms;
    }
    this.certain = Math.min(this.entries.length, Math.max(this.certain, prev_index + entries.length));
  }

  /** Counts a follower's confirmation. @param {number} node @param {number} match @param {number} term the leader's */
  confirm(node, match, term) {
    this.matches.set(node, Math.max(match, this.matches.get(node) ?? 0));
    this.commit = Math.max(this.commit, this.committedBy(this.matches, term));
  }

  /** The last entry of a term that a majority has, with the leader; 0 for none. @param {Map<number, number>} matches @param {number} term */
  committedBy(matches, term) {
    const lengths = [this.entries.length, ...matches.values()].sort((a, b) => b - a);
    const index = lengths[this.majority - 1] ?? 0;
    return this.termAt(index) === term ? index : 0;
  }

  /** How many nodes are known to have an entry, with the leader. @param {number} index */
  copiesOf(index) {
    return 1 + [...this.matches.values()].filter((match) => match >= index).length;
  }
}
