// The rules of logs and commits for the class `RaftNode`. They compare a node's fields with those of all other nodes.

import { formatValue } from "../../judge/judge.js";
import { BrokenRule, majorityOf } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** An entry's term and the IDs of its requests, separated by commas. @typedef {[term: number, clients: string]} Entry */
/** @typedef {{ role: string, term: number, vote: number | null, commit: number, applied?: number, matches?: Json, log: Entry[] }} Fields */

const RULES = {
  append: "A leader only adds entries of its own term to the end of its log.",
  source: "A follower takes entries only from the leader of its current term.",
  match: "A follower that takes entries has the same log as its leader, up to its last entry.",
  keep: "A follower deletes an entry only if it conflicts with the leader's log.",
  commit: "A leader commits an entry only when a majority has it, and counts copies only in its own term.",
  follow: "A follower commits what the leader has committed, but only as far as their logs match.",
  success: "“replicate_command” reports success only after its entry is committed.",
  confirmed: "A leader counts only the copies that its followers have confirmed in its term.",
  stale: "A leader counts only replies to the appends of its current term.",
  apply: "A node applies only committed entries, and each of them once.",
  start: "A log has no gap at its start: it begins with entry 1, or after committed entries.",
};

/** If logs share more entries than this, a message leaves out their beginning. */
const LISTED_MAX = 6;

/** The number of entries with which two logs begin alike. @param {Entry[]} a @param {Entry[]} b */
function shared(a, b) {
  if (a === b) return a.length;
  const at = a.findIndex((entry, index) => entry[0] !== b[index]?.[0] || entry[1] !== b[index][1]);
  return at < 0 ? a.length : at;
}

export class Logs {
  /** @type {Map<number, Entry[]>} the latest log of each term's leader */
  leaderLogs = new Map();
  /** @type {Map<number, number[]>} by term, how much of its leader's log each node has had in that term */
  copies = new Map();
  /** The entries that no later leader can overwrite. @type {Entry[]} */
  safe = [];

  /** @param {Fields[]} all those of all nodes, kept up to date by the monitor @param {Map<number, number>} leaders by term */
  constructor(all, leaders) {
    this.all = all;
    this.leaders = leaders;
    this.majority = majorityOf(all.length);
  }

  /** A log after the change that a note describes. @param {Entry[]} old @param {Json} change @param {number} note @returns {Entry[]} */
  changed(old, { kept, log, discarded: [count, lastTerm] = [0] }, note) {
    if (count > 0 && this.safe[count - 1]?.[0] !== lastTerm) {
      const action = `has a log that begins with index ${count} and term ${lastTerm}, but no such entry is committed. The first entry has index 1`;
      throw new BrokenRule(RULES.start, action, { note, at: ["self.log"] });
    }
    return [...this.safe.slice(0, count), ...old.slice(count, kept), ...log];
  }

  /** Judges a change of a node's fields. @param {Step} step @param {Fields} old @param {number} note */
  take(step, old, note) {
    const now = this.all[step.node];
    const isLeader = this.leaders.get(now.term) === step.node;
    if (shared(old.log, now.log) < Math.max(old.log.length, now.log.length))
      (isLeader ? this.checkLeader : this.checkFollower).call(this, old, now, { note, at: ["self.log"] });
    const isElected = isLeader && !this.leaderLogs.has(now.term);
    if (isLeader) this.leaderLogs.set(now.term, now.log);
    // The voters of a new leader are in its term already, and have some of its entries.
    for (const [node, fields] of this.all.entries())
      if (node === step.node || (isElected && fields.term === now.term)) this.count(node, fields);
    const safe = shared(now.log, this.safe);
    if (now.commit > safe) this.refuseCommit(now, { note, at: ["self.commit_index"] });
    const { applied = 0 } = now;
    const clue = { note, at: ["self.last_applied"] };
    if (applied > safe)
      throw new BrokenRule(RULES.apply, `has applied entry ${safe + 1}, which is not committed`, clue);
    if (applied < (old.applied ?? 0) && step.kind !== "start")
      throw new BrokenRule(RULES.apply, `set self.last_applied back from ${old.applied} to ${applied}`, clue);
  }

  /**
   * A leader that overrates a follower is one reply away from a wrong commit. The uncommitted entries of its own term always matter.
   * The others matter if it takes a reply to confirm more than its append had.
   * @param {Step} step @param {Fields} old those before the step @param {number} note
   */
  checkMatches({ node, message, from }, old, note) {
    const clue = { note, at: ["self.match_index"] };
    const { term, log, matches } = this.all[node];
    for (const [peer, copies] of (this.copies.get(term) ?? []).entries()) {
      const match = matches?.[`node${peer}`];
      if (peer === node || !(match > copies)) continue;
      const isRaised = peer === from && match > old.matches?.[`node${peer}`];
      if (isRaised && message.asked < term) {
        const action = `leads term ${term}, and changed self.match_index for a reply to its append of term ${message.asked}. The follower's log may have changed since`;
        throw new BrokenRule(RULES.stale, action, clue);
      }
      const index = Math.min(match, log.length);
      const isOpen = index > this.safe.length && log[index - 1]?.[0] === term;
      const isBeyond = isRaised && message.asked === term && message.ok && index > (message.match ?? 0);
      if (index <= copies || !(isOpen || isBeyond)) continue;
      const action = `counts a copy of entry ${index} that does not exist. Its self.match_index for node ${peer} is ${match}, but their logs match only up to index ${shared(log, this.all[peer].log)}`;
      const cause =
        isBeyond && "match" in message
          ? `. The reply was to an append that ended at index ${message.match}`
          : "";
      throw new BrokenRule(RULES.confirmed, action + cause, clue);
    }
  }

  /** @param {Fields} old @param {Fields} now @param {import("../../judge/rules/monitor.js").Clue} clue */
  checkLeader(old, { log, term }, clue) {
    const same = shared(old.log, log);
    if (same === old.log.length && log.slice(same).every(([of]) => of === term)) return;
    throw new BrokenRule(RULES.append, `leads term ${term}, and changed entry ${same + 1} of its log`, clue);
  }

  /** @param {Fields} old @param {Fields} now @param {import("../../judge/rules/monitor.js").Clue} clue */
  checkFollower(old, { log, term }, clue) {
    const leaders = this.leaderLogs.get(term);
    if (!leaders)
      throw new BrokenRule(RULES.source, `changed its log in term ${term}, which has no leader`, clue);
    const matching = shared(log, leaders);
    const skipped = matching > LISTED_MAX ? Math.max(0, Math.min(matching, shared(old.log, log)) - 2) : 0;
    const terms = (/** @type {Entry[]} */ entries) => formatValue(entries.slice(skipped).map(([of]) => of));
    const change = `${skipped ? `From entry ${skipped + 1} on, the` : "The"} terms in its log were ${terms(old.log)}, and are now ${terms(log)}. The leader has ${terms(leaders)}`;
    if (matching < shared(old.log, leaders))
      throw new BrokenRule(
        RULES.keep,
        `lost entry ${matching + 1}, which the leader has too. ${change}`,
        clue,
      );
    if (matching < log.length && shared(old.log, log) < log.length)
      throw new BrokenRule(
        RULES.match,
        `took entries, but its entry ${matching + 1} is not the leader's. ${change}`,
        clue,
      );
  }

  /** Finds the entries that have become safe. @param {number} node @param {Fields} fields */
  count(node, { term, log }) {
    const leaders = this.leaderLogs.get(term) ?? [];
    const copies = this.copies.get(term) ?? this.all.map(() => 0);
    this.copies.set(term, copies);
    copies[node] = Math.max(copies[node], shared(log, leaders));
    const stored = [...copies].sort((a, b) => b - a)[this.majority - 1];
    if (stored > this.safe.length && leaders[stored - 1][0] === term) this.safe = leaders.slice(0, stored);
    const everywhere = Math.min(...this.all.map((other) => shared(log, other.log)));
    if (everywhere > this.safe.length) this.safe = log.slice(0, everywhere);
  }

  /** @param {Fields} fields @param {import("../../judge/rules/monitor.js").Clue} clue */
  refuseCommit({ role, term, commit, matches, log }, clue) {
    const raised = `has the commit index ${commit}`;
    if (commit > log.length)
      throw new BrokenRule(
        role === "leader" ? RULES.commit : RULES.follow,
        `${raised}, but its log ends at index ${log.length}`,
        clue,
      );
    if (role !== "leader")
      throw new BrokenRule(
        RULES.follow,
        `${raised}, but its entry ${shared(log, this.safe) + 1} is not committed`,
        clue,
      );
    const copies = this.all.filter((other) => shared(log, other.log) >= commit).length;
    const reason =
      copies < this.majority
        ? `That entry has ${copies} of the ${this.majority} copies that it needs`
        : `That entry is from term ${log[commit - 1][0]}, and the node leads term ${term}`;
    const action = `committed entry ${commit}. ${reason}`;
    const stored = this.all.map((other) => shared(log, other.log));
    const peer = stored.findIndex((length, id) => length < commit && matches?.[`node${id}`] >= commit);
    if (peer < 0 || copies >= this.majority) throw new BrokenRule(RULES.commit, action, clue);
    const cause = `Its self.match_index for node ${peer} is ${matches[`node${peer}`]}, but their logs match only up to index ${stored[peer]}`;
    throw new BrokenRule(RULES.commit, `${action}. ${cause}`, {
      ...clue,
      at: ["self.match_index", "self.commit_index"],
    });
  }

  /** @param {Json} note */
  checkSuccess({ client, op, note }) {
    const hasRequest = (/** @type {Entry} */ [, clients]) => clients.split(",").includes(client);
    if (this.safe.findLast(hasRequest)) return;
    const copies = this.all.filter(({ log }) => log.some(hasRequest)).length;
    const action = `reported success for ${formatValue(op)}, which is not committed. It is in the logs of ${copies} of the ${this.all.length} nodes`;
    throw new BrokenRule(RULES.success, action, { note, at: ["replicate_command"] });
  }
}
