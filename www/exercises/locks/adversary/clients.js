// The clients of a lock manager, as its adversary plays them. A subclass supplies what differs between the two styles.

import { duration } from "../../../lib/format.js";
import { inCycles, waitsOf } from "../monitor/cycles.js";
import { Cluster } from "./cluster.js";

/** @typedef {import("../../judge/search/live-run.js").LiveRun} LiveRun */
/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {{ lock: string, owner: string }} Place */
/**
 * A request that names its client by a role, so that it still makes sense after other moves.
 * @typedef {object} Ask
 * @property {"acquire" | "release"} act
 * @property {"holder" | "former" | "waiter" | "other" | "same" | "any"} who "same" has sent the last request
 * @property {number} [shift] how far its lock is from that of the move
 * @property {number} [lease] in seconds
 */
/** @typedef {{ nodes: number, owners: string[], locks: string[], ahead_ms?: number[], isRough?: boolean }} Setup */

/** How long a request may take that does not wait in a queue. */
const ANSWER_MS = 10_000;
/** A client's request has reached its node after this time. */
const ARRIVAL_MS = 2;
const RELEASES_MAX = 200;

export const SITUATIONS = {
  queue: "Several clients wait for one lock",
  again: "A holder acquires its lock again",
  repeat: "A waiter asks again",
  cycle: "A request would close a cycle",
  grant: "A later grant could close a cycle",
  expiry: "A lease ends",
  race: "Requests wait in the log while a lease ends",
  open: "A leader fails with requests under way",
  deposed: "A leader that has been replaced gets a request",
  replay: "A node leads after it has restarted",
  skew: "A lease passes to a leader with another clock",
};

export class Clients {
  /** The owner of the last request. */
  last = "";
  /** The last holder of each lock before the present one. @type {Map<string, string>} */
  formers = new Map();
  /** @type {Map<string, string>} */
  #seen = new Map();

  /** @param {LiveRun} run @param {Setup} setup */
  constructor(run, setup) {
    this.run = run;
    this.setup = setup;
    this.cluster = new Cluster(run, (node) => this.campaign(node));
    for (const [node, ahead_ms] of (setup.ahead_ms ?? []).entries()) if (ahead_ms) run.skew(node, ahead_ms);
    // A clock that jumps ahead starts an election.
    if (setup.ahead_ms) this.cluster.awaitLeader();
    if (this.cluster.leader !== 0) this.cluster.elect([0]);
  }

  // What a subclass supplies.

  /** Makes a node ask for votes. @param {number} node */
  campaign(node) {
    this.run.timeout(node, "election");
  }

  /** @param {Ask["act"]} act @param {string} by @param {string} lock @param {number} [_lease] @returns {Json} */
  opOf(act, by, lock, _lease) {
    return { [act]: lock, by };
  }

  /** Lets the rules see what the requests so far have done. */
  inspect() {
    this.settle();
  }

  /** Inspects the locks, and waits for what must follow. */
  check() {
    this.inspect();
  }

  /** Lets time pass. @param {number} ms */
  pass(ms) {
    this.run.wait(ms);
  }

  // What they see.

  /** @returns {Map<string, string>} */
  get holders() {
    return this.run.monitor.holders;
  }

  /** @returns {Place[]} */
  get waiters() {
    return this.run.monitor.waiters;
  }

  /** @param {string} lock */
  queueOf(lock) {
    return [...new Set(this.waiters.filter((it) => it.lock === lock).map(({ owner }) => owner))];
  }

  /** The owners that neither hold a lock nor wait for it. @param {string} lock */
  strangersTo(lock) {
    const known = [this.holders.get(lock), ...this.queueOf(lock)];
    return this.setup.owners.filter((owner) => !known.includes(owner));
  }

  /** @param {number} index */
  lockAt(index) {
    const { locks } = this.setup;
    return locks[index % locks.length];
  }

  /** @param {Ask["who"]} who @param {string} lock @param {Map<string, string>} holders */
  ownerFor(who, lock, holders) {
    const { random } = this.run;
    const roles = {
      holder: () => holders.get(lock),
      former: () => this.formers.get(lock),
      waiter: () => random.pick(this.queueOf(lock)),
      other: () => random.pick(this.strangersTo(lock).filter((owner) => owner !== this.last)),
      same: () => this.last,
      any: () => undefined,
    };
    return roles[who]() || random.pick(this.setup.owners);
  }

  // What they do.

  /** @param {Ask["act"]} act @param {string} owner @param {string} lock @param {number} [lease] @param {number} [node] */
  send(act, owner, lock, lease, node = this.cluster.awaitLeader()) {
    if (act === "acquire") this.noteAcquire({ lock, owner });
    this.last = owner;
    return this.run.request(node, this.opOf(act, owner, lock, lease));
  }

  /** @param {Ask} ask @param {number} index that of the move's lock @param {number} [node] @param {Map<string, string>} [holders] as that node knows them */
  ask({ act, who, shift = 0, lease }, index, node, holders = this.holders) {
    const lock = this.lockAt(index + shift);
    return this.send(act, this.ownerFor(who, lock, holders), lock, lease, node);
  }

  /** Waits until each request at the leader has its answer, or its place in a queue. */
  settle() {
    const { run, cluster } = this;
    run.wait(ARRIVAL_MS);
    cluster.awaitLeader();
    const rule = `A request that waits in no queue gets its answer within ${duration(ANSWER_MS)}.`;
    run.demand(() => cluster.leader === null || run.monitor.isSettled, ANSWER_MS, {
      rule,
      what: "an answer",
    });
    cluster.awaitLeader();
    const { holders } = this;
    for (const [lock, owner] of this.#seen) if (holders.get(lock) !== owner) this.formers.set(lock, owner);
    this.#seen = holders;
  }

  /** Sends a request, and waits for its effect. @param {Ask["act"]} act @param {string} owner @param {string} lock @param {number} [lease] */
  call(act, owner, lock, lease) {
    const request = this.send(act, owner, lock, lease);
    this.settle();
    return request;
  }

  /** Releases locks until nobody holds them. That shows the counts and the queues. @param {string[]} [locks] */
  drain(locks = this.setup.locks) {
    for (let releases = 0; releases < RELEASES_MAX; releases++) {
      const lock = this.run.random.pick(locks.filter((it) => this.holders.has(it)));
      if (lock === undefined) return;
      this.send("release", String(this.holders.get(lock)), lock);
      this.check();
    }
  }

  /** @param {number} old @param {import("./cluster.js").Failover} failover */
  failOver(old, failover) {
    const { run, cluster, setup } = this;
    const hasLease = setup.locks.some((lock) => run.monitor.leaseOf(lock)?.from_ms < run.now + 1000);
    const state = this.state;
    const leader = cluster.failOver(old, failover);
    run.reach("a new leader", `${failover.how} ${state}`);
    if (cluster.restarted.has(leader)) run.reach(SITUATIONS.replay, state);
    if (hasLease && setup.ahead_ms && setup.ahead_ms[leader] !== setup.ahead_ms[old])
      run.reach(SITUATIONS.skew, Math.sign(setup.ahead_ms[leader] - setup.ahead_ms[old]));
  }

  // The situations that they reach.

  /** The lengths of the queues. */
  get state() {
    const lengthOf = (/** @type {string} */ lock) =>
      this.holders.has(lock) ? [Math.min(3, this.queueOf(lock).length)] : [];
    return this.setup.locks.slice(0, 4).flatMap(lengthOf).sort().join("");
  }

  /** @param {Place} place */
  noteAcquire(place) {
    const { run, holders } = this;
    const { lock, owner } = place;
    const queue = this.queueOf(lock);
    if (holders.get(lock) === owner) return run.reach(SITUATIONS.again, Math.min(2, queue.length));
    if (queue.includes(owner)) return run.reach(SITUATIONS.repeat, Math.min(3, queue.indexOf(owner)));
    if (queue.length > 0) run.reach(SITUATIONS.queue, Math.min(4, queue.length));
    const [now, later] = [false, true].map((withQueues) =>
      inCycles(waitsOf([...this.waiters, place], (it) => holders.get(it), withQueues)),
    );
    if (now.includes(place)) run.reach(SITUATIONS.cycle, `${now.length} ${this.state}`);
    else if (later.includes(place)) run.reach(SITUATIONS.grant, `${later.length} ${this.state}`);
  }
}
