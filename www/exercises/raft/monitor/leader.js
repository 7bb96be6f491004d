// The rules of Raft for leaders. A follower's commit index also shows here, as soon as that node leads.

import { formatValue } from "../../judge/judge.js";
import { BrokenRule, entryOf, isEqual, isResult, keyOf } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Sent} Sent */

const RULES = {
  elected: "A node leads only after a majority has voted for it in this term.",
  log: "A leader sends the entries that are in its log.",
  commit: "A leader commits an entry only when a majority has it, and counts copies only in its own term.",
  follow: "A follower commits what the leader has committed, but only as far as their logs match.",
  advance: "A leader commits an entry of its own term once a majority has it.",
  result: "A client gets the result of applying the committed entries in order.",
};

/** How long a leader may take to commit an entry that a majority has, in milliseconds. */
const COMMIT_MS = 200;

export class RaftLeader {
  /** The last term that the node has led. */
  term = 0;
  /** @type {Map<number, Set<number>>} by term, the other nodes that have voted for this one */
  voters = new Map();
  /** @type {Map<number, number>} each follower's last answer, which may be lower than an earlier one */
  lastMatches = new Map();
  /** The entry that the leader must commit soon. */
  due = { index: 0, since_ms: 0 };
  /** The commit index that the node last learned as a follower. */
  learned = 0;
  /** The commit index in the node's last append. */
  announced = 0;
  /** Whether the node may have added entries that it has not sent to anybody. */
  mayHaveMore = false;
  /** @type {Map<string, import("../../judge/rules/steps.js").Json>} the writes that clients have sent to this node */
  writes = new Map();

  /** @param {import("./log.js").RaftLog} log @param {boolean} responds */
  constructor(log, responds) {
    this.log = log;
    this.responds = responds;
  }

  /** @param {number} index */
  learnCommit(index) {
    this.learned = index;
    this.log.commit = Math.max(this.log.commit, index);
  }

  /** @param {Step} step @param {boolean} leads */
  take(step, leads) {
    const { kind, message, from, client, op } = step;
    if (op.put) this.writes.set(client, op);
    if (kind === "start") this.learned = 0;
    if (message.type === "vote_reply" && message.granted)
      entryOf(this.voters, message.term, () => new Set()).add(from);
    if (message.type === "append_reply" && message.term === this.term) this.count(step);
    for (const sent of step.sent) if (sent.message.type === "append") this.checkAppend(step, sent);
    for (const reply of step.replies.filter(isResult)) this.checkResult(reply, leads);
    if (kind === "request" && step.replies.length === 0 && this.indexOf(client) === 0)
      this.mayHaveMore = true;
  }

  /** The index of a request's first entry, or 0. @param {string} client */
  indexOf(client) {
    return this.log.entries.findIndex((entry) => entry.client === client) + 1;
  }

  /** @param {Step} step */
  count({ message: { ok, match }, from, at_ms }) {
    this.lastMatches.set(from, ok ? match : 0);
    if (!ok) return;
    this.log.confirm(from, match, this.term);
    const index = this.log.committedBy(this.lastMatches, this.term);
    if (index > this.due.index) this.due = { index, since_ms: at_ms };
  }

  /** @param {Step} step @param {Sent} sent */
  checkAppend(step, sent) {
    const { log } = this;
    const { term, commit } = sent.message;
    const isFirst = term !== this.term;
    if (isFirst) this.begin(term, sent.command);
    if (this.mayHaveMore) log.addUnknown(sent.message);
    this.checkEntries(sent);
    log.store(sent.message, step.at_ms);
    // A leader's first append may leave out the entry that begins its term.
    if (isFirst && log.termAt(log.entries.length) !== term) this.mayHaveMore = true;
    if (isFirst && (commit > log.commit || (this.responds && commit < this.learned))) {
      const action = `began to lead with the commit index ${commit}, but as a follower it had learned ${commit > log.commit ? log.commit : this.learned}`;
      throw new BrokenRule(RULES.follow, action, { within: "handle_append" });
    }
    this.checkCommit(commit);
    this.announced = commit;
    if (this.responds && commit < this.due.index && step.at_ms > this.due.since_ms + COMMIT_MS) {
      const action = `still has the commit index ${commit}, although ${log.copiesOf(this.due.index)} nodes have entry ${this.due.index}`;
      throw new BrokenRule(RULES.advance, action, { within: "advance" });
    }
  }

  /** @param {number} term @param {number} command */
  begin(term, command) {
    const { log } = this;
    const votes = 1 + (this.voters.get(term)?.size ?? 0);
    if (votes < log.majority)
      throw new BrokenRule(
        RULES.elected,
        `led term ${term} with ${votes} of the ${log.majority} votes that it needs`,
        { command },
      );
    this.term = term;
    this.due = { index: 0, since_ms: 0 };
    this.lastMatches.clear();
    log.matches.clear();
  }

  /** @param {Sent} sent */
  checkEntries({ message, command }) {
    const { log } = this;
    const { prev_index, prev_term } = message;
    /** @type {import("./log.js").Entry[]} */
    const entries = message.entries;
    if (prev_index < 0 || !log.fits(message)) {
      const action = `sent an append that follows entry ${prev_index} of term ${prev_term}, which it should not have`;
      throw new BrokenRule(RULES.log, action, { within: "handle_append_reply" });
    }
    for (const [offset, entry] of entries.entries()) {
      const index = prev_index + offset + 1;
      const known = log.entries[index - 1];
      if (known?.isUnknown || (known?.term === entry.term && known.client === entry.client)) continue;
      if (index > log.certain && (entry.term === this.term || this.mayHaveMore)) continue;
      const action = `sent ${formatValue(entry)} as entry ${index}, where it should have ${formatValue(known)}`;
      throw new BrokenRule(RULES.log, action, { command, since_ms: log.changed_ms });
    }
  }

  /** @param {number} index an entry that the leader treats as committed */
  checkCommit(index) {
    const { log } = this;
    if (index <= log.commit) return;
    const copies = log.copiesOf(index);
    const reason =
      copies < log.majority
        ? `It knew of ${copies} of the ${log.majority} copies that it needs`
        : `That entry is from term ${log.termAt(index)}, and the node leads term ${this.term}`;
    throw new BrokenRule(RULES.commit, `committed entry ${index}. ${reason}`, { within: "advance" });
  }

  /** @param {import("../../judge/rules/steps.js").Reply} reply @param {boolean} leads */
  checkResult({ client, result, command }, leads) {
    const index = this.indexOf(client);
    if (index === 0 && leads && this.writes.has(client) && !keyOf(this.log.entries).includes(client)) {
      const action = `answered ${formatValue(this.writes.get(client))} before it had sent that entry to any node`;
      throw new BrokenRule(RULES.result, action, { command });
    }
    if (index === 0) return; // a read may bypass the log; the check of linearizability judges it
    this.checkCommit(index);
    const { op } = this.log.entries[index - 1];
    const write = this.log.entries
      .slice(0, index)
      .findLast(
        (entry, at) => entry.op?.put && entry.op.put[0] === op.get && this.indexOf(entry.client) === at + 1,
      );
    const expected = op.put ? "ok" : write?.op.put[1];
    if (isEqual(result, expected)) return;
    const action = `answered ${formatValue(op)} with ${formatValue(result)}, but its log gives ${formatValue(expected)}`;
    throw new BrokenRule(RULES.result, action, { command });
  }
}
