// The rules of the lock manager. The given Raft's messages show which entries a leader commits in each step.

import { listed } from "../../../lib/format.js";
import { formatValue } from "../../judge/judge.js";
import { LEASE_MS, choicesFor, deadlocked, emptyTable, endStep, execute } from "./table.js";
import { BrokenRule, entryOf, isEqual, isResult, majorityOf } from "../../judge/rules/monitor.js";
import { RaftLog } from "../../raft/monitor/log.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../../raft/monitor/log.js").Entry} Entry */
/** @typedef {import("./table.js").LockTable} LockTable */
/** @typedef {import("./table.js").Outcome} Outcome */
/** A state that fits the answers so far, with the outcomes of the current step. @typedef {{ table: LockTable, outcomes: Outcome[] }} Candidate */

/** @type {Record<Outcome["cause"] | "same" | "bypass", string>} */
const RULES = {
  acquire:
    "A free lock is granted with a new token. Its holder gets the same token again, and all others wait.",
  release: "Only the holder releases a lock, with the token of its grant, as often as it has acquired it.",
  pass_on: "A lock goes to the owner that has waited longest, as soon as it is free and no earlier.",
  is_deadlock:
    "A request is refused if it would close a cycle of owners that wait for each other, and never without a cycle.",
  tick: "An owner loses all its locks and its places in the queues when its lease ends, and no earlier.",
  write: "A resource refuses a token exactly if it has seen a greater one.",
  heartbeat: "A heartbeat renews its owner's lease, and returns the locks that this owner still holds.",
  execute: "A lock has one holder, until that owner releases it or its lease ends.",
  same: "The answer to a request depends only on the log, so it is the same on every node.",
  bypass: "A request bypasses the log only if it changes nothing, and no later entry can change its answer.",
};

class LockWatcher {
  /** @type {Map<number, RaftLog>} */
  logs = new Map();
  /** @type {Map<number, number>} the term of each node that leads */
  terms = new Map();
  applied = 0;
  /** @type {Map<string, Json>} the committed requests, by client */
  requests = new Map();
  /** @type {Map<string, Json>} */
  results = new Map();
  /** The states that fit the answers so far. */
  tables = [emptyTable()];
  /** The leader with the latest term. A crash does not show here until the node restarts. */
  leader = { node: -1, term: 0, serves: false, length: 0 };
  /** The step that has closed a cycle, and when the last tick was applied. @type {{ closing?: Step, tick_ms: number }} */
  last = { tick_ms: 0 };

  conditions = { "the end of the cycle": () => this.cycles.length === 0 };

  /** @param {import("../../judge/rules/monitor.js").Setup} setup */
  constructor({ nodes }) {
    this.majority = majorityOf(nodes);
  }

  /** @param {Step} step */
  take(step) {
    const log = this.follow(step);
    const entries = log.entries.slice(this.applied, log.commit);
    this.applied += entries.length;
    if (entries.some(({ op }) => op?.tick !== undefined)) this.last.tick_ms = step.at_ms;
    /** @type {Map<string, Json>} */
    const answers = new Map();
    for (const { client, result } of step.replies.filter(isResult)) {
      if (step.kind === "request" && !this.requests.has(client)) {
        this.checkBypass(step.op, result);
        continue;
      }
      if (!this.results.has(client)) answers.set(client, result);
      const first = entryOf(this.results, client, () => result);
      if (isEqual(first, result)) continue;
      const action = `answered ${formatValue(this.requests.get(client))} with ${formatValue(result)}, but the first answer was ${formatValue(first)}`;
      throw new BrokenRule(RULES.same, action, { within: "execute" });
    }
    if (entries.length === 0 && answers.size === 0) return;
    this.judge(entries, answers);
    this.last.closing = this.cycles.length > 0 ? (this.last.closing ?? step) : undefined;
  }

  get holders() {
    return new Map(Object.entries(this.tables[0].locks).map(([lock, { owner }]) => [lock, owner]));
  }

  get waiters() {
    return this.tables[0].waiters;
  }

  /** The waiters that wait for each other. */
  get cycles() {
    return deadlocked(this.tables[0]);
  }

  /** Whether the leader has executed all requests in its log. */
  get isSettled() {
    const entries = this.logs.get(this.leader.node)?.entries.slice(this.applied) ?? [];
    return entries.every(({ op }) => !op || op.tick !== undefined);
  }

  /** When the holder of a lock expires, if it stays silent. @param {string} lock */
  leaseOf(lock) {
    const [{ locks, heard, clock }] = this.tables;
    return locks[lock] ? { from_ms: this.last.tick_ms + heard[locks[lock].owner] + LEASE_MS - clock } : null;
  }

  /** @returns {import("../../judge/rules/monitor.js").Waiting | null} */
  waiting() {
    const { holders, cycles, last } = this;
    const waits = cycles.map(
      (it) => `${it.owner} waits for ${holders.get(it.lock)}'s ${formatValue(it.lock)}`,
    );
    const clue = { step: last.closing, within: "pass_on" };
    return last.closing ? { text: `Since a grant, ${listed(waits)}.`, clue } : null;
  }

  /** Only a token that is too old stays so forever. @param {Json} op @param {Json} result */
  checkBypass(op, result) {
    const isOld = (/** @type {Json} */ earlier) =>
      earlier.write?.[0] === op.write[0] && earlier.token > op.token;
    if (op.write && result?.refused && [...this.requests.values()].some(isOld)) return;
    const action = `answered ${formatValue(op)} with ${formatValue(result)} at once`;
    throw new BrokenRule(RULES.bypass, action, { within: "answer_at_once" });
  }

  /** Updates the log of the step's node. @param {Step} step */
  follow({ node, kind, from, message, sent, at_ms }) {
    const log = entryOf(this.logs, node, () => new RaftLog(this.majority));
    if (kind === "start" || message.term > Number(this.terms.get(node))) this.terms.delete(node);
    if (message.type === "append_reply" && message.ok && message.term === this.terms.get(node))
      log.confirm(from, message.match, message.term);
    for (const { message: own } of sent) {
      if (own.type === "append_reply" && own.ok) log.store(message, at_ms);
      if (own.type !== "append") continue;
      if (own.term !== this.terms.get(node)) log.matches.clear();
      this.terms.set(node, own.term);
      log.store(own, at_ms);
      if (own.term > this.leader.term) Object.assign(this.leader, { node, term: own.term });
    }
    if (node === this.leader.node)
      Object.assign(this.leader, { serves: this.terms.has(node), length: log.entries.length });
    return log;
  }

  /** @param {Entry[]} entries newly committed @param {Map<string, Json>} answers the new ones */
  judge(entries, answers) {
    /** @type {Candidate[]} */
    let candidates = this.tables.map((table) => ({ table, outcomes: [] }));
    for (const entry of entries) {
      const { op, client } = entry;
      if (!op || this.requests.has(client)) continue;
      this.requests.set(client, op);
      const all = candidates.flatMap((candidate) => successorsOf(candidate, entry, answers));
      candidates = all.length > 1 ? [...new Map(all.map((it) => [JSON.stringify(it), it])).values()] : all;
    }
    const faults = candidates.map(({ outcomes }) => this.faultOf(outcomes, answers, entries));
    const fitting = candidates.filter((_, at) => !faults[at]);
    // The adversary goes on after a broken rule, and needs a state.
    this.tables = (fitting.length > 0 ? fitting : candidates.slice(0, 1)).map(({ table }) => endStep(table));
    if (fitting.length === 0) throw faults[0];
  }

  /** @param {Outcome[]} outcomes @param {Map<string, Json>} answers @param {Entry[]} entries */
  faultOf(outcomes, answers, entries) {
    const expected = new Map(outcomes.map((outcome) => [outcome.client, outcome]));
    const isRelease = entries.some(({ op }) => op?.release);
    for (const client of new Set([...expected.keys(), ...answers.keys()])) {
      const outcome = expected.get(client);
      const { cause = isRelease ? "pass_on" : "tick", result } = outcome ?? {};
      const answer = answers.get(client);
      if (outcome && this.fits(outcome, answer)) continue;
      const request = formatValue(this.requests.get(client));
      const action =
        answer === undefined
          ? `did not answer ${request}`
          : `answered ${request} with ${formatValue(answer)}`;
      const wanted =
        result === undefined ? "That owner should get no answer now" : `Expected: ${formatValue(result)}`;
      return new BrokenRule(RULES[cause], `${action}. ${wanted}`, { within: cause });
    }
    return null;
  }

  /** @param {Outcome} outcome @param {Json} answer undefined for none */
  fits({ cause, result }, answer) {
    if (answer === undefined) return result === undefined;
    // A node may tell an expired waiter that its wait is over.
    if (result === undefined) return cause === "tick" && !answer?.granted;
    return isEqual(Array.isArray(answer) ? [...answer].sort() : answer, result);
  }
}

/** The states that can follow an entry. @param {Candidate} candidate @param {Entry} entry @param {Map<string, Json>} answers */
function successorsOf(candidate, { op, client }, answers) {
  const all = choicesFor(candidate.table, op);
  return all.map((choices) => {
    const table = all.length > 1 ? structuredClone(candidate.table) : candidate.table;
    const outcomes = execute(table, op, client, { ...choices, answerTo: (it) => answers.get(it) });
    return { table, outcomes: [...candidate.outcomes, ...outcomes] };
  });
}

/** @type {import("../../judge/rules/monitor.js").Monitor} */
export const watchLocks = (setup) => new LockWatcher(setup);
