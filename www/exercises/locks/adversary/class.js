// The adversary of the class `DistributedLockManager`. It sees a grant to a waiter only by asking for the holders.

import { duration } from "../../../lib/format.js";
import { range } from "../../judge/generators/script.js";
import { CYCLE_MS, SESSION_MS } from "../monitor/class.js";
import { LATE_MS } from "../monitor/class-table.js";
import { Clients, SITUATIONS } from "./clients.js";
import { acquireAll, denseWeb, longCycle, longQueue, numbered, restartAll } from "./large.js";
import { FOCUS, lockRuns, lockSearch } from "./plans.js";
import { RUSHES, lockRaces } from "./races.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("../monitor/class.js").LockWatcher} LockWatcher */

/** The client and the lock with which the adversary makes a new leader use its log. */
const PROBE = /** @type {const} */ (["zoe", "spare"]);
const PROBES_MAX = 30;
/** The adversary looks again after this time, while it waits for something. */
const LOOK_MS = 250;
const BUSY_CLIENTS = 16;
const ROUNDS = 8;

class Callers extends Clients {
  /** The cycles for which they have waited. @type {Set<string>} */
  awaited = new Set();
  inspected = { at_ms: 0, requests: 0 };

  /** @param {import("../../judge/search/live-run.js").LiveRun} run @param {import("./clients.js").Setup} setup */
  constructor(run, setup) {
    super(run, setup);
    // Only the learner's own Raft can stumble over its messages.
    if (setup.isRough && this.monitor.hasOwnRaft)
      run.route = ({ message }) =>
        /append|vote/.test(message.type) && run.random.chance(20)
          ? run.random.pick(/** @type {const} */ (["twice", "copy", 5, 15, 40]))
          : undefined;
  }

  /** @returns {LockWatcher} */
  get monitor() {
    return this.run.monitor;
  }

  /** @param {number} node */
  campaign(node) {
    this.run.request(node, { timeout: true });
  }

  /** @type {Clients["opOf"]} */
  opOf(act, by, lock, lease) {
    return { [act]: lock, by, ...(lease && { timeout: lease }) };
  }

  inspect() {
    const { run } = this;
    if (
      this.inspected.at_ms === run.now &&
      this.inspected.requests === run.requests.length &&
      this.cluster.leader !== null
    )
      return;
    if (this.setup.isRough) for (const packet of run.random.some(run.held, 2)) run.release(packet);
    this.settle();
    for (let probes = 0; !this.monitor.leader.hasServed; probes++) {
      const request = this.probe();
      if (probes === PROBES_MAX)
        run.fail(
          "A leader with a majority grants a free lock, through its log.",
          `${PROBE[0]} asked for a free lock ${PROBES_MAX} times, but no request went through the log.`,
          { request },
        );
      if (probes > 0) run.wait(LOOK_MS);
    }
    run.until(() => this.monitor.isReadable, 4 * LOOK_MS);
    run.request(this.cluster.awaitLeader(), "holders");
    run.wait(2);
    this.inspected = { at_ms: run.now, requests: run.requests.length };
  }

  /** A design may look for cycles only now and then. If one seems to stay, the releases show whether it has. */
  check() {
    const { run } = this;
    this.inspect();
    if (!this.monitor.showsCycle) return;
    const name = this.monitor.cycles.map(({ id, lock }) => `${id} ${this.holders.get(lock)}`).join();
    if (this.awaited.has(name)) return;
    this.awaited.add(name);
    const locks = this.monitor.cycles.map(({ lock }) => lock);
    for (const end_ms = run.now + CYCLE_MS; run.now <= end_ms && this.monitor.showsCycle; this.inspect())
      run.wait(LOOK_MS);
    if (this.monitor.showsCycle) this.drain(locks);
  }

  /** Asks for the holders whenever they change. @param {number} ms @param {() => boolean} [isOver] */
  pass(ms, isOver = () => false) {
    const { run } = this;
    for (const end_ms = run.now + ms; run.now < end_ms - 0.01 && !isOver();) {
      const { holders } = this;
      if (run.until(() => this.holders !== holders, end_ms - run.now)) this.inspect();
    }
  }

  /** Two leaders then have requests with the same serial numbers, and entries with the same indexes. @param {number} old @param {number} more */
  catchUp(old, more) {
    const countAt = (/** @type {number | null} */ node) =>
      this.monitor.calls.filter(({ step }) => step.node === node).length;
    const behind = countAt(old) + more - countAt(this.cluster.leader);
    for (let count = 0; count < Math.min(behind, PROBES_MAX); count += 2) this.probe();
  }

  /** Sends two requests that change nothing in the end. */
  probe() {
    const request = this.call("acquire", ...PROBE);
    this.call("release", ...PROBE);
    return request;
  }

  /** With `renews`, the holder first shows whether a second `acquire` renews its lease. @param {string} lock @param {Json} move */
  lease(lock, { lease, renews }) {
    const owner = this.run.random.pick(this.setup.owners);
    this.drain([lock]);
    this.call("acquire", owner, lock, lease);
    if (!renews) return;
    this.call("acquire", owner, lock, lease);
    this.call("release", owner, lock);
  }

  /** A design may end a lease only when another client asks for the lock. @param {string} lock @param {{ asksFirst?: boolean }} move */
  outlast(lock, { asksFirst = true }) {
    const { run } = this;
    const [holder, lease] = [this.holders.get(lock), this.monitor.leaseOf(lock)];
    const hasEnded = () => this.holders.get(lock) !== holder;
    const askAgain = () => {
      const others = this.setup.owners.filter((it) => it !== holder);
      const stranger = run.random.chance(75) && run.random.pick(this.strangersTo(lock));
      this.call("acquire", stranger || run.random.pick(others), lock);
      this.inspect();
    };
    const isBlocked = () =>
      this.monitor.running.some((it) => it.lock === lock && this.monitor.isAtLeader(it));
    run.reach(SITUATIONS.expiry, `${this.queueOf(lock).length} ${this.state}`);
    this.pass(Number(lease?.from_ms) + LOOK_MS - run.now, hasEnded);
    if (!hasEnded() && (asksFirst || !isBlocked())) askAgain();
    const deadline = () => this.monitor.leaseOf(lock)?.to_ms ?? Infinity;
    if (deadline() < run.now + 3 * LATE_MS) this.pass(deadline() + 1 - run.now, hasEnded);
    if (!hasEnded() && run.now > deadline()) {
      const call = this.monitor.running.find(
        (it) => it.lock === lock && !it.hasTwin && this.monitor.isAtLeader(it),
      );
      const rule = `An acquire that waits for its lock gets it within ${duration(LATE_MS)} after the holder's timeout.`;
      if (call && this.queueOf(lock)[0] === call.owner && !this.queueOf(lock).includes(String(holder)))
        run.fail(rule, `${call.owner} still waited for ${holder}'s "${lock}".`, {
          clue: { step: call.step, within: "acquire" },
        });
      askAgain();
    }
    this.check();
  }
}

/** Many leases end together. One lasts much longer, while its holder stays busy. @param {Callers} callers */
function manyLeases(callers) {
  const [guests, rooms] = [numbered("guest", 4), numbered("room", 12)];
  const { run } = callers;
  const long = callers.call("acquire", "cem", "safe", 12);
  for (const [at, room] of rooms.entries()) callers.call("acquire", guests[at % 4], room, 1.5 - at / 200);
  for (const room of rooms.slice(6)) callers.call("acquire", `after ${room}`, room);
  callers.pass(1500 + LATE_MS + 2 * LOOK_MS);
  for (const room of rooms) {
    callers.call("acquire", `late ${room}`, room);
    callers.inspect();
  }
  callers.drain(rooms);
  while (run.now < long.call_ms + 11_000) {
    for (const act of /** @type {const} */ (["acquire", "release"])) callers.call(act, "cem", "gate");
    callers.pass(1000);
  }
  callers.call("acquire", "dan", "safe");
  callers.check();
}

/** Each client sends its next request as soon as it has an answer. First each has its own lock, then all share one. @param {Callers} callers */
function throughput(callers) {
  const { run } = callers;
  const [guests, rooms] = [numbered("guest", BUSY_CLIENTS), numbered("room", BUSY_CLIENTS)];
  const rateOf = (/** @type {number} */ grants, /** @type {number} */ since_ms) =>
    Math.round((grants * 1000) / (run.now - since_ms));
  const rule = "Each of many clients gets its answers, while the others keep the leader busy.";
  callers.inspect();
  let began_ms = run.now;
  const busy = guests.map((guest, at) => ({ sent: 1, request: callers.send("acquire", guest, rooms[at]) }));
  for (let open = busy; open.length > 0;) {
    run.demand(() => open.some(({ request }) => request.isDone), 10_000, { rule, what: "an answer" });
    open = open.filter((it) => !it.request.isDone || it.sent < 2 * ROUNDS - 1);
    for (const it of open.filter(({ request }) => request.isDone)) {
      const at = busy.indexOf(it);
      it.request = callers.send(it.sent++ % 2 ? "release" : "acquire", guests[at], rooms[at]);
    }
  }
  const alone = rateOf(BUSY_CLIENTS * ROUNDS, began_ms);
  restartAll(callers);
  callers.drain(rooms);
  acquireAll(
    callers,
    guests.map((guest) => [guest, "door"]),
  );
  began_ms = run.now;
  for (const guest of guests) callers.call("release", guest, "door");
  run.figures = `${alone} locks per second for ${BUSY_CLIENTS} clients, ${rateOf(BUSY_CLIENTS, began_ms)} if they share one lock`;
  callers.check();
}

/** Ann holds two locks, and Bob and Fay wait for one. All three stop their heartbeats. Dan has never sent any. @param {boolean} isRough @returns {(callers: Callers) => void} */
const heartbeats = (isRough) => (callers) => {
  const { run, cluster, monitor } = callers;
  /** @param {string[]} living @param {number} rounds @param {() => boolean} [isOver] */
  const beat = (living, rounds, isOver = () => false) => {
    for (const _ of range(rounds)) {
      if (isOver()) return;
      for (const heartbeat of living) run.request(cluster.awaitLeader(), { heartbeat });
      callers.inspect();
      callers.pass(SESSION_MS / 4, isOver);
    }
  };
  const all = ["bob", "fay", "ann", "cem", "eva"];
  beat(all, 1);
  acquireAll(callers, [
    ["ann", "door"],
    ["eva", "safe"],
    ["dan", "roof"],
  ]);
  acquireAll(callers, [
    ["ann", "door"],
    ["ann", "gate"],
  ]);
  beat(all, 1);
  acquireAll(callers, [
    ["bob", "door"],
    ["fay", "door"],
    ["cem", "door"],
    ["dan", "gate"],
  ]);
  beat(all, 3);
  if (isRough) callers.failOver(cluster.awaitLeader(), { how: "crash", next: "restarted" });
  beat(all, 1);
  // After a slow election, every client may count as failed.
  if (all.some((owner) => Number(callers.monitor.sessions.get(owner)) < run.now)) return;
  beat(all.slice(2), isRough ? 0 : 1);
  const isOver = () => !["door", "gate"].some((lock) => callers.holders.get(lock) === "ann");
  beat(all.slice(3), (4 * (SESSION_MS + LATE_MS)) / SESSION_MS, isOver);
  const rule = `A client loses its locks and its places in the queues if its heartbeats stop for ${duration(SESSION_MS)}.`;
  const clue = {
    step: monitor.calls.findLast(({ kind }) => kind === "heartbeat")?.end?.step,
    within: "_silent",
  };
  if (!isOver())
    run.fail(rule, `ann still held a lock ${duration(SESSION_MS + LATE_MS)} after her last heartbeat.`, {
      clue,
    });
  if (all.slice(0, 2).includes(String(callers.holders.get("door"))))
    run.fail(rule, `${callers.holders.get("door")} got "door" without sending heartbeats any more.`, {
      clue: { ...monitor.leader.changes.get("door"), at: ["self.locks"] },
    });
  beat(all.slice(3), 1);
  // A client that has failed can begin again.
  callers.call("acquire", "ann", "roof");
  callers.drain();
};

export const LOCK_CLASS_STRATEGIES = {
  "locks-class-waits": lockSearch(Callers, FOCUS.waits),
  "locks-class-leases": lockSearch(Callers, FOCUS.leases),
  "locks-class-cluster": lockSearch(Callers, FOCUS.cluster),
  "locks-class-races": lockRaces(Callers),
  "locks-class-new-leader": lockRaces(Callers, RUSHES),
  "locks-class-large": lockRuns(Callers, longQueue, longCycle, manyLeases, denseWeb),
  "locks-class-throughput": lockRuns(Callers, throughput),
  "locks-class-heartbeats": lockRuns(Callers, heartbeats(false), heartbeats(true)),
};
