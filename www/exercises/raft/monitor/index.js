// The rules of Raft for voters and followers. leader.js has those for leaders.

import { formatValue } from "../../judge/judge.js";
import { BrokenRule, majorityOf } from "../../judge/rules/monitor.js";
import { RaftLeader } from "./leader.js";
import { RaftLog } from "./log.js";
import { Progress } from "./progress.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Sent} Sent */

export const RULES = {
  term: "A node's term never goes down, and it takes over any higher term.",
  oldTerm: "A node refuses requests from an old term.",
  oneVote: "A node votes for only one candidate in a term.",
  upToDate: "A node votes only for a candidate whose log is at least as up to date as its own.",
  grant: "A node that has not voted in this term votes for a candidate with an up-to-date log.",
  previous: "A follower confirms entries only if it has the previous entry, with the same term.",
  match: "A follower confirms the log exactly up to the last entry of the message.",
  keep: "A follower keeps the entries that it has confirmed, and takes new ones that follow them.",
  last: "A candidate's log ends with the last entry that it has confirmed.",
  answer: "A node answers every request for a vote, and every append.",
};

/** @type {import("./progress.js").Jobs} */
const JOBS = {
  timer: "on_timer",
  voter: "handle_vote",
  candidate: "handle_vote_reply",
  leader: "handle_append_reply",
  follower: "handle_append",
  commit: "advance",
  request: "on_request",
};

class RaftNode {
  role = "follower";
  /** The highest term in which the node has sent a message, and when it first did. */
  term = { number: 0, at_ms: Infinity };
  vote = { term: 0, node: 0, at_ms: 0 };
  /** The last term in which a leader has sent this node an append. */
  heardLeader = 0;
  /** The highest term that the node has sent, or has received since it started. */
  seen = 0;

  /** @param {import("../../judge/rules/monitor.js").Setup} setup */
  constructor({ nodes, responds }) {
    this.responds = responds;
    this.log = new RaftLog(majorityOf(nodes));
    this.leader = new RaftLeader(this.log, responds);
  }

  /** @param {Step} step */
  take(step) {
    const { type } = step.message;
    this.followRole(step);
    for (const sent of step.sent) this.checkTerm(step, sent);
    if (type === "vote" || type === "append") this.checkAnswer(step);
    for (const sent of step.sent) if (sent.message.type === "vote") this.checkCandidate(step, sent);
    this.leader.take(step, this.role === "leader");
  }

  /** @returns {import("./progress.js").State} */
  get state() {
    const { role, seen: term, log } = this;
    return {
      role,
      term,
      commit: log.commit,
      announced: this.leader.announced,
      length: log.entries.length,
      termAt: log.termAt.bind(log),
    };
  }

  /** @param {Step} step */
  followRole({ kind, message: input, sent }) {
    if (kind === "start") [this.role, this.seen] = ["follower", this.term.number];
    if (input.term > this.seen || (input.type === "append" && input.term === this.seen))
      [this.role, this.seen] = ["follower", input.term];
    for (const { message } of sent)
      if (message.type === "vote" || message.type === "append")
        [this.role, this.seen] = [message.type === "vote" ? "candidate" : "leader", message.term];
  }

  /** @param {Step} step @param {Sent} sent */
  checkTerm({ message: input, at_ms }, { message, command }) {
    const known = Math.max(this.term.number, input.term ?? 0);
    if (!(message.term >= known)) {
      const action = `sent ${formatValue(message)} after it had seen term ${known}`;
      throw new BrokenRule(RULES.term, action, { command, since_ms: this.term.at_ms });
    }
    if (message.term > this.term.number) this.term = { number: message.term, at_ms };
  }

  /** @param {Step} step */
  checkAnswer(step) {
    const { type, term } = step.message;
    const answer = step.sent.find(({ message }) => message.type === `${type}_reply`);
    const isOld = term < this.term.number;
    if (!answer) {
      if (!this.responds || isOld) return;
      throw new BrokenRule(RULES.answer, `did not answer ${formatValue(step.message)}`, {
        within: `handle_${type}`,
      });
    }
    const agrees = type === "vote" ? answer.message.granted : answer.message.ok;
    const { command } = answer;
    if (isOld && agrees)
      throw new BrokenRule(
        RULES.oldTerm,
        `is in term ${this.term.number}, but agreed to a request of term ${term}`,
        { command },
      );
    if (isOld) return;
    if (type === "vote") return agrees ? this.checkVote(step, command) : this.checkRefusedVote(step, command);
    return agrees ? this.checkAppend(step, answer) : this.checkRefusedAppend(step, command);
  }

  /** Whether a candidate is behind the first `length` entries of this log. @param {Step["message"]} request @param {number} length */
  isBehind({ last_term, last_index }, length) {
    return (last_term - this.log.termAt(length) || last_index - length) < 0;
  }

  /** @param {Step["message"]} request @param {number} length */
  compareLogs({ last_term, last_index }, length) {
    return `The candidate's log ends at index ${last_index} in term ${last_term}, and its own at index ${length} in term ${this.log.termAt(length)}`;
  }

  /** @param {Step} step @param {number} command */
  checkVote({ message, from, at_ms }, command) {
    const { vote, log } = this;
    if (vote.term === message.term && vote.node !== from) {
      const action = `voted for node ${vote.node} and then for node ${from} in term ${vote.term}`;
      throw new BrokenRule(RULES.oneVote, action, { command, since_ms: vote.at_ms });
    }
    if (vote.term !== message.term && this.isBehind(message, log.certain)) {
      const action = `voted for node ${from}. ${this.compareLogs(message, log.certain)}`;
      throw new BrokenRule(RULES.upToDate, action, { command, since_ms: log.changed_ms });
    }
    this.vote = { term: message.term, node: from, at_ms };
  }

  /** @param {Step} step @param {number} command */
  checkRefusedVote({ message, from }, command) {
    const { length } = this.log.entries;
    if (this.vote.term === message.term || this.isBehind(message, length) || this.leader.mayHaveMore) return;
    if (this.heardLeader === message.term) return; // this term needs no further leader
    const action = `refused node ${from} in term ${message.term}. ${this.compareLogs(message, length)}`;
    throw new BrokenRule(RULES.grant, action, { command, since_ms: this.log.changed_ms });
  }

  /** @param {Step} step @param {Sent} answer */
  checkAppend({ message, at_ms }, { message: { match }, command }) {
    const { log } = this;
    const { prev_index, prev_term, entries } = message;
    if (!log.fits(message)) {
      const own = log.termAt(prev_index)
        ? `that entry should have term ${log.termAt(prev_index)}`
        : "it should have no such entry";
      const action = `confirmed an append that follows entry ${prev_index} of term ${prev_term}, but in its log ${own}`;
      throw new BrokenRule(RULES.previous, action, { command, since_ms: log.changed_ms });
    }
    if (match !== prev_index + entries.length) {
      const action = `answered with match ${formatValue(match)} to an append that ends at index ${prev_index + entries.length}`;
      throw new BrokenRule(RULES.match, action, { command });
    }
    this.heardLeader = message.term;
    log.store(message, at_ms);
    this.leader.learnCommit(Math.min(message.commit, match));
  }

  /** @param {Step} step @param {number} command */
  checkRefusedAppend({ message }, command) {
    const { log } = this;
    const { prev_index, prev_term } = message;
    this.heardLeader = message.term;
    if (!log.fits(message)) log.certain = Math.min(log.certain, prev_index - 1);
    if (prev_index > log.certain) return;
    const place =
      prev_index === 0
        ? "starts at the beginning of the log"
        : `follows its entry ${prev_index} of term ${prev_term}`;
    throw new BrokenRule(RULES.keep, `refused an append that ${place}`, {
      command,
      since_ms: log.changed_ms,
    });
  }

  /** @param {Step} step @param {Sent} sent */
  checkCandidate({ node, at_ms }, { message, command }) {
    const { log, vote } = this;
    const { term, last_index, last_term } = message;
    if (vote.term === term && vote.node !== node) {
      const action = `voted for node ${vote.node} and then for itself in term ${term}`;
      throw new BrokenRule(RULES.oneVote, action, { command, since_ms: vote.at_ms });
    }
    this.vote = { term, node, at_ms };
    const isKnown = log.fits({ ...message, prev_index: last_index, prev_term: last_term });
    if (last_index >= log.certain && (isKnown || this.leader.mayHaveMore)) return;
    const action = `asked for votes with a log that ends at index ${last_index} in term ${last_term}. Its log should end at index ${log.certain} in term ${log.termAt(log.certain)}`;
    throw new BrokenRule(RULES.last, action, { within: "handle_append", since_ms: log.changed_ms });
  }
}

/** @type {import("../../judge/rules/monitor.js").Monitor} */
export function watchRaft(setup) {
  const nodes = Array.from({ length: setup.nodes }, () => new RaftNode(setup));
  const states = nodes.map(({ state }) => state);
  const progress = new Progress(states, JOBS);
  /** @param {Step} step */
  function take(step) {
    nodes[step.node].take(step);
    states[step.node] = nodes[step.node].state;
    progress.take(step);
  }
  const watcher = { take, waiting: () => progress.waiting(), conditions: progress.conditions };
  return Object.assign(watcher, { progress, hasDriver: false });
}
