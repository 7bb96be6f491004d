// The rules of `DistributedLockManager`. Each call must take effect at one moment between its start and its answer
// (linearizability, Herlihy and Wing 1990). The watcher keeps the states that fit the answers so far.
// A client's `release` takes effect before its next call for that lock, if it arrives, is logged and is answered first.
// These designs pass. An exception of the student's own class counts as False. If Raft stalls or the leader changes, False may mean
// that the result is unknown. A lock may stay until a request comes more than two seconds after its timeout. A new leader or a second
// `acquire` may begin the time again. A grant without a timeout may end after five seconds. A waiter may give up after its timeout,
// after five seconds, or by a `release`. One that asks again keeps its place, and may get a second one.

import { formatValue } from "../../judge/judge.js";
import { inCycles, waitsOf } from "./cycles.js";
import { blameAnswer, blameHolders, blameMistake } from "./class-blame.js";
import { Group } from "./class-group.js";
import { Leader } from "./class-leader.js";
import { OwnRaftWatcher } from "./class-raft.js";
import { deadlineOf, deadlocked, withLeave, withOldCycles } from "./class-table.js";
import { twoHolders } from "./class-told.js";
import { errorsOf, majorityOf } from "../../judge/rules/monitor.js";

/** @typedef {import("../../judge/rules/steps.js").Step} Step */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./class-table.js").Table} Table */
/** @typedef {import("./class-group.js").Demand} Demand */
/**
 * @typedef {object} CallFacts
 * @property {Step} step in which it began
 * @property {Json} op
 * @property {Leader} leader the latest one when it began
 * @property {{ commit: number, isCurrent: boolean, hasServed: boolean }} before that leader's state then
 * @property {Set<number>} heard the nodes from which its node has received a message since
 * @property {number} [index] the last entry of the log that names its client and its lock
 * @property {number} [firstIndex]
 * @property {boolean} [isDead] whether no leader can commit its command any more
 * @property {boolean} [mayRetry] whether its node has been elected again during the call
 * @property {number} [stored_ms] when such an entry was committed
 * @property {Map<string, string>} [holders] the leader's, when it took effect
 * @property {boolean} [isDue] whether it has taken effect, though it has not returned
 * @property {boolean} [overlaps] whether another call of its group was open with it
 * @property {boolean} [hasTwin] whether its client asked for the lock twice at once; then one answer is enough
 * @property {boolean} [isLost] whether it has ended without a known result
 * @property {number} [closed_ms] from when such a call can no longer take effect
 * @property {{ step: Step, note: Json, isAlone: boolean }} [end] `isAlone`: it was answered before a majority could know of it
 */
/** @typedef {import("./class-table.js").Call & CallFacts} Call */

/** A cycle of waiting owners may stay so long. */
export const CYCLE_MS = 2000;
/** A client that has sent a heartbeat may count as failed after so long without one. */
export const SESSION_MS = 1000;
/** A design may take so long to put a request into its log, or to apply a committed one. */
const LAG_MS = 500;
/** A design may give up on a commit after so long. */
const COMMIT_TIMEOUT_MS = 50;
/** An `acquire` that returns False after so long may have given up its place. */
const WAITED_MS = 1000;
/** Times are rounded by less than this. */
const ROUNDING_MS = 2;

/** @param {{ lock: string, owner: string }} a @param {Call} b */
const isSameRequest = (a, b) => a.lock === b.lock && a.owner === b.owner;

export class LockWatcher {
  /** @type {Group[]} */
  groups = [];
  /** @type {Call[]} */
  calls = [];
  /** @type {Call[]} those that have not returned, on nodes that have not restarted */
  running = [];
  leader = new Leader();
  /** When the session of each client with heartbeats may end. @type {Map<string, number>} */
  sessions = new Map();
  now_ms = 0;
  skew_ms = ROUNDING_MS;
  renews = false;
  hasOwnRaft = false;
  /** Whether a node has called a peer for more than Raft. It may then pass requests on to the leader. */
  forwards = false;
  /** What the leader's queues held when it last showed its holders. @type {[lock: string, texts: string[]][]} */
  queues = [];
  /** The term of the latest call. */
  asked = 0;
  /** @type {boolean | undefined} */
  #isReadable;

  conditions = {
    "a leader": () => (this.leader.serves ? this.leader.node : null),
    "a new leader": () => (this.leader.serves && this.leader.term > this.asked ? this.leader.node : null),
    "an idle leader": () =>
      this.leader.serves && this.isSettled && this.isReadable ? this.leader.node : null,
    "the end of the cycle": () => !this.showsCycle,
  };

  /** @param {import("../../judge/rules/monitor.js").Setup} setup */
  constructor({ nodes }) {
    this.majority = majorityOf(nodes);
    this.raft = new OwnRaftWatcher(nodes);
  }

  /** @param {Step} step */
  take(step) {
    const { node, kind, at_ms } = step;
    this.now_ms = at_ms;
    this.#isReadable = undefined;
    this.skew_ms = Math.max(this.skew_ms, step.clock_ms - at_ms + ROUNDING_MS);
    this.leader.take(step);
    if (
      !this.forwards &&
      step.sent.some(({ message }) => message.call && !/append|vote/.test(message.type))
    ) {
      this.forwards = true;
      for (const call of this.calls) call.isDead = false;
    }
    for (const call of this.running.filter((it) => it.step.node === node)) {
      if (kind === "message") call.heard.add(step.from);
      if (kind === "start") call.isLost = true;
    }
    if (kind === "start") this.running = this.running.filter(({ isLost }) => !isLost);
    const errors = errorsOf(step.notes, (note) => this.takeNote(step, note));
    for (const call of this.running) this.follow(call);
    if (errors.length > 0) throw errors[0];
  }

  /** @param {Step} step @param {Json} note */
  takeNote(step, note) {
    const isLeader = step.node === this.leader.node && note.term === this.leader.term;
    if (note.kind === "raft") {
      this.leader = this.leader.after(step, note);
      this.hasOwnRaft = note.is_own;
      for (const call of this.groups.flatMap(({ open }) => open)) this.judgeCommand(call);
      if (note.is_own) this.raft.take(step, note);
    } else if (note.kind === "entry") {
      for (const call of this.running)
        if (call.step.node === step.node && note.clients.includes(call.step.client))
          Object.assign(call, { index: note.index, firstIndex: call.firstIndex ?? note.index });
    } else if (note.kind === "call") this.begin(step, note);
    else if (note.kind === "return") this.finish(step, note);
    else if (note.kind === "locks" && isLeader) this.leader.show(step, note);
    else if (note.kind === "holders" && isLeader) this.observe(step, note);
  }

  /** @param {Step} step @param {Json} note */
  begin(step, { op, term }) {
    const kind = ["acquire", "release", "heartbeat"].find((it) => it in op) ?? "";
    const [lock, owner] = kind === "heartbeat" ? ["", op.heartbeat] : [String(op[kind]), op.by];
    const { leader } = this;
    const before = { commit: leader.commit, isCurrent: leader.isCurrent, hasServed: leader.hasServed };
    const lease = (op.timeout ?? Infinity) * 1000;
    /** @type {Call} */
    const call = {
      ...{ id: this.calls.length, kind, lock, owner, lease, at_ms: step.at_ms },
      ...{ step, op, term, leader, before, heard: new Set() },
    };
    for (const twin of this.running.filter((it) => it.kind === kind && isSameRequest(it, call)))
      twin.hasTwin = call.hasTwin = true;
    this.calls.push(call);
    this.running.push(call);
    this.judgeCommand(call);
    this.asked = Math.max(this.asked, term);
    if (kind === "heartbeat") {
      if (!this.sessions.has(owner)) this.sessions.set(owner, step.at_ms + SESSION_MS);
      return;
    }
    const [group = new Group(), ...others] = this.groups.filter(
      (it) => it.locks.has(lock) || it.owners.has(owner),
    );
    for (const other of others) group.absorb(other);
    this.groups = [...this.groups.filter((it) => it !== group && !others.includes(it)), group];
    group.locks.add(lock);
    group.owners.add(owner);
    group.open.push(call);
    group.still.since_ms = Infinity;
    if (group.open.length > 1) for (const it of group.open) it.overlaps = true;
  }

  /** A command is dead once a later leader that lacks it has committed. Its node may try again if it leads again. @param {Call} call */
  judgeCommand(call) {
    const { node, term, isCurrent, elected } = this.leader;
    if (call.term >= term || this.forwards) return;
    call.mayRetry ||= call.step.node === node && this.running.includes(call);
    const isLacked = call.at_ms > elected.at_ms || Number(call.firstIndex) > elected.length;
    call.isDead = !call.mayRetry && (call.isDead || (isCurrent && isLacked));
  }

  /** Whether a call has reached the latest leader, in its present term. @param {Call} call */
  isAtLeader({ step, term }) {
    return step.node === this.leader.node && term === this.leader.term;
  }

  /** @param {Call} call */
  isStored(call) {
    return this.isAtLeader(call) && Number(call.index) <= this.leader.commit;
  }

  /** An `acquire` may wait for its lock. It has its place once its command is committed. @param {Call} call */
  follow(call) {
    const { leader, now_ms } = this;
    if (call.isDue || call.kind !== "acquire" || !this.isAtLeader(call) || !leader.serves) return;
    if (this.isStored(call)) call.stored_ms ??= now_ms;
    if (call.stored_ms !== undefined) call.holders ??= leader.holders;
    call.isDue =
      now_ms - Number(call.stored_ms) >= (leader.isIdle ? COMMIT_TIMEOUT_MS / 2 : LAG_MS / 2) ||
      (leader.isIdle && now_ms - Math.max(call.at_ms, leader.steady_ms) >= LAG_MS);
  }

  /** Whether an answer other than True may only mean that the node has given up. @param {Call} call */
  mayHaveGivenUp(call) {
    const { leader } = call;
    if (this.isStored(call)) return false;
    if (leader.stalled_ms >= call.at_ms || !this.isAtLeader(call)) return true;
    return !call.before.isCurrent || (!leader.isIdle && this.now_ms - call.at_ms >= COMMIT_TIMEOUT_MS);
  }

  /** @param {Step} step @param {Json} note */
  finish(step, note) {
    const call = this.running.find((it) => it.step.node === step.node && it.step.client === note.client);
    if (!call) return;
    const { leader } = this;
    this.running = this.running.filter((it) => it !== call);
    call.holders ??= leader.holders;
    call.end = { step, note, isAlone: call.heard.size + 1 < this.majority };
    call.isLost = !note.result && (!note.is_known || this.mayHaveGivenUp(call));
    // The first leader has nothing to catch up on.
    const hasCaughtUp = leader.commit > call.before.commit || call.id === 0;
    if (this.isAtLeader(call) && (call.isLost || hasCaughtUp)) {
      if (!leader.hasServed) leader.steady_ms = step.at_ms;
      leader.hasServed = !call.isLost;
    }
    if (call.kind === "heartbeat") return this.extendSession(call);
    const group = /** @type {Group} */ (this.groups.find((it) => it.open.includes(call)));
    if (call.isLost && call.isDead) this.forget(group, [call]);
    if (call.isLost) return;
    // Only a lease that cannot have ended shows that the manager has renewed it.
    const isHeld = (/** @type {Table} */ it) =>
      Number(it.locks.get(call.lock)?.from_ms) > step.at_ms + this.skew_ms;
    if (note.renews && !call.overlaps && call.before.hasServed && group.tables.every(isHeld))
      this.renews = true;
    try {
      // After a long wait, a node may give up just as the commit comes.
      const result = note.result || (leader.stalled_ms >= call.at_ms ? null : note.result);
      const demand = { fits: (/** @type {Table} */ table) => fitsAnswer(table, call, result) };
      this.keep(group, demand, note, (tables) => blameAnswer(this.calls, call, tables, !leader.isConfirmed));
      if (call.kind === "acquire" && !note.result) this.allowForRefusal(group, call);
      if (this.isStored(call) && !this.forwards)
        for (const it of group.open) it.isDead ||= it.term < call.term && !it.mayRetry;
    } finally {
      this.forget(group, [call, ...group.open.filter((it) => it.isLost && it.isDead)]);
    }
  }

  /** @param {Group} group @param {Call[]} calls they can have no further effect */
  forget(group, calls) {
    for (const call of calls) call.closed_ms = this.now_ms;
    group.close(calls);
  }

  /** @param {Call} call a heartbeat that has returned */
  extendSession({ owner, at_ms, isLost }) {
    const isAlive = Number(this.sessions.get(owner)) > this.now_ms + this.skew_ms;
    if (isAlive && !isLost) this.sessions.set(owner, at_ms + SESSION_MS);
  }

  /** False may tell a waiter that it has waited enough. @param {Group} group @param {Call} call */
  allowForRefusal(group, call) {
    if (this.now_ms - call.at_ms >= WAITED_MS)
      group.tables = group.tables.map((table) => withLeave(table, (it) => isSameRequest(it, call)));
  }

  /** @param {Step} step @param {Json} note */
  observe(step, note) {
    const { leader } = this;
    this.queues = note.waiters;
    if (!leader.hasServed || !leader.isCurrent || !leader.isQuiet(step.at_ms)) return;
    for (const group of this.groups) {
      // This leader has committed an entry of its own, so an entry of an earlier term is committed by now, or never.
      const lost = group.open.filter((it) => it.isLost && (leader.isIdle || !this.isAtLeader(it)));
      const old = group.open.filter(
        (it) => it.term < leader.term && !it.isDead && !it.mayRetry && !this.forwards,
      );
      const demand = { ...this.holdersDemand(group), isThorough: lost.length + old.length > 0 };
      this.keep(group, demand, note, (tables) => {
        const settled = group.search({ fits: (it) => hasEffects(it, group) }, this.momentOf(group), tables);
        return blameHolders(this.calls, step, leader, group.locks, settled?.length ? settled : tables);
      });
      this.forget(group, lost);
      for (const call of old) call.isDead = true;
      const holders = JSON.stringify([...group.locks].map((lock) => leader.holders.get(lock)));
      const { since_ms } = group.still;
      if (holders !== group.still.holders || since_ms < leader.steady_ms || since_ms === Infinity)
        group.still = { holders, since_ms: step.at_ms };
      else if (step.at_ms - since_ms >= CYCLE_MS) group.tables = group.tables.map(withOldCycles);
    }
    leader.isConfirmed = true;
  }

  /** The leader's holders demand that a lease had ended when the holder changed. @param {Group} group @returns {Demand} */
  holdersDemand(group) {
    const { holders } = this.leader;
    const wrongIn = (/** @type {Table} */ table) =>
      [...group.locks].filter((lock) => table.locks.get(lock)?.owner !== holders.get(lock));
    const asked = new Set(group.open.map(({ lock }) => lock));
    return {
      fits: (table) => hasEffects(table, group) && wrongIn(table).length === 0,
      // Leases of different locks do not depend on each other, so one order is enough.
      ended: (table) =>
        wrongIn(table)
          .filter((lock, at) => at === 0 || asked.has(lock))
          .map((lock) => [lock, this.changedBy(lock)]),
    };
  }

  /** By when a lock had its present holder. A grant that ends in the step of its request shows no change. @param {string} lock */
  changedBy(lock) {
    const effects = this.calls
      .filter((it) => it.lock === lock)
      .map(({ isLost, stored_ms, end, closed_ms }) => (isLost ? closed_ms : (end?.step.at_ms ?? stored_ms)));
    const times = [this.leader.changes.get(lock)?.step.at_ms, ...effects];
    return Math.max(...times.map((at_ms) => at_ms ?? this.now_ms));
  }

  /** @param {Group} group @returns {import("./class-group.js").Moment} */
  momentOf({ open }) {
    const { now_ms, skew_ms, renews, leader } = this;
    return {
      ...{
        now_ms,
        skew_ms,
        renews,
        open,
        term: leader.term,
        holders: leader.holders,
        forwards: this.forwards,
      },
      steady_ms: leader.hasServed ? leader.steady_ms : now_ms,
      sessionEnd: (owner) => this.sessions.get(owner) ?? Infinity,
    };
  }

  /** Keeps the states that fit. @param {Group} group @param {Demand} demand @param {Json} note @param {(tables: Table[]) => Error} blame */
  keep(group, demand, note, blame) {
    const before = group.tables;
    const tables = group.search(demand, this.momentOf(group));
    const isWrong = tables && before.length > 0 && tables.every(({ mistake }) => mistake);
    group.tables = isWrong ? [] : (tables ?? []);
    if (!isWrong) return;
    const mistake = tables[0]?.mistake;
    throw mistake
      ? blameMistake(mistake.kind, this.calls[mistake.id], tables[0], note.note, this.leader)
      : blame(before.filter((it) => !it.mistake));
  }

  get hasGivenUp() {
    return this.groups.some(({ tables }) => tables.length === 0);
  }

  /** @param {RunReport["history"]} history */
  told(history) {
    return twoHolders(history, this.skew_ms);
  }

  /** @returns {import("../../judge/rules/monitor.js").Waiting | null} */
  waiting() {
    const { node, term, serves, commit, length, holders } = this.leader;
    const [call] = this.unsettled;
    if (!serves)
      return { text: term ? `No node has led since node ${node} in term ${term}.` : "No node has led." };
    if (!call) return null;
    const lock = formatValue(call.lock);
    const holder = holders.has(call.lock) ? `${holders.get(call.lock)} holds ${lock}` : `${lock} is free`;
    const why =
      commit < length
        ? `Its Raft has committed ${commit} of ${length} entries`
        : `All is committed, and ${holder}`;
    const text = `${call.owner} waits for node ${node} to answer ${formatValue(call.op)}. ${why}.`;
    return { text, clue: { step: call.step, within: call.kind } };
  }

  // What an adversary may want to know.

  /** The calls at the leader that must still be answered, or get their place in a queue. */
  get unsettled() {
    const { holders } = this.leader;
    const isBlocked = (/** @type {Call} */ it) =>
      it.isDue && (it.hasTwin || (holders.get(it.lock) ?? it.owner) !== it.owner);
    return this.running.filter((it) => this.isAtLeader(it) && !isBlocked(it));
  }

  get isSettled() {
    return this.unsettled.length === 0;
  }

  /** Whether the leader's holders can be judged now. A design may apply a command a while after its commit. */
  get isReadable() {
    const { leader, now_ms } = this;
    const last = this.calls.at(-1);
    const fits = (/** @type {Group} */ group) =>
      group.tables.length === 0 ||
      group.search(this.holdersDemand(group), this.momentOf(group))?.some(({ mistake }) => !mistake) !==
        false;
    return (this.#isReadable ??=
      !leader.hasServed ||
      now_ms - (last?.end?.step.at_ms ?? last?.at_ms ?? 0) >= LAG_MS ||
      (leader.isQuiet(now_ms) && this.groups.every(fits)));
  }

  /** The waiters of one state that fits. */
  get waiters() {
    return this.groups.flatMap(({ tables }) => tables.find(({ mistake }) => !mistake)?.waiters ?? []);
  }

  get holders() {
    return this.leader.holders;
  }

  /** The waiters that may be in a cycle which no lease ends. */
  get cycles() {
    const all = this.groups.flatMap(({ tables }) => tables.flatMap(deadlocked));
    return [...new Map(all.map((it) => [it.id, it])).values()];
  }

  /** Whether owners may wait for each other now. A manager whose queues show no such cycle has broken it. */
  get showsCycle() {
    const { cycles } = this;
    if (cycles.length === 0) return false;
    const shown = cycles.filter(({ lock, owner }) =>
      this.queues.some(([name, texts]) => name === lock && texts.includes(owner)),
    );
    return shown.length === 0 || inCycles(waitsOf(shown, (lock) => this.leader.holders.get(lock))).length > 0;
  }

  /** When the present grant of a lock may end, and when it must have ended. @param {string} lock */
  leaseOf(lock) {
    const group = this.groups.find(({ locks }) => locks.has(lock));
    const grants = (group?.tables ?? []).flatMap(({ locks }) => locks.get(lock) ?? []);
    if (!group || grants.length === 0) return null;
    const moment = this.momentOf(group);
    return {
      from_ms: Math.max(...grants.map((it) => it.from_ms)),
      to_ms: Math.max(...grants.map((it) => deadlineOf(it, moment))),
    };
  }
}

/** @param {Table} table @param {Group} group */
const hasEffects = ({ outcomes }, { open }) => open.every(({ id, isDue }) => !isDue || id in outcomes);

/** @param {Table} table @param {Call} call @param {boolean | null} result */
function fitsAnswer({ outcomes, locks }, { id, kind, lock, owner }, result) {
  const outcome = outcomes[id];
  if (!outcome || result === null) return outcome !== undefined;
  if (kind === "release") return result === (outcome === "released");
  // A design may look at the lock only when it answers.
  return result ? outcome !== "waits" : outcome !== "granted" || locks.get(lock)?.owner !== owner;
}

/** @type {import("../../judge/rules/monitor.js").Monitor} */
export const watchLocksClass = (setup) => new LockWatcher(setup);
