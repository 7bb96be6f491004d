// The moves of a lock manager's adversary, for both styles. Clients build queues and cycles. Their requests overlap, wait
// in the log while a lease ends, and meet leaders that fail or have been replaced.

import { range } from "../../judge/generators/script.js";
import { SITUATIONS } from "./clients.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */
/** @typedef {import("./clients.js").Ask} Ask */
/**
 * @typedef {object} Leases
 * @property {(lock: string, move: Json) => void} lease makes a lock's lease end soon
 * @property {(lock: string, move: Json) => void} outlast waits until a lock's lease has ended
 * @property {(move: Json) => void} [write]
 * @property {(old: number, more: number) => void} [catchUp] gives the leader as many requests as an old one has had
 */
/** @typedef {import("./clients.js").Clients & Leases} Clients */

/** A race begins so long before its lease ends. */
const LEAD_MS = 8;
/** A leader that has been replaced gets at most so many requests, because each may or may not take effect. */
const UNCERTAIN_MAX = 4;
/** Most designs have put a request into their log after this time. */
const BATCH_MS = 12;
/** Most designs have noticed the end of a lease after this time. */
const SWEEP_MS = 1100;

export class Adversary {
  /** How many requests the replaced leader has got, and the holders that it knows. */
  deposed = { asks: 0, holders: new Map() };

  /** @param {Clients} clients @param {number} leased the percentage of requests with a timeout */
  constructor(clients, leased) {
    this.clients = clients;
    this.leased = leased;
    this.run = clients.run;
    this.cluster = clients.cluster;
  }

  /** @param {Json} move */
  play(move) {
    Reflect.get(this, move.kind).call(this, move, this.clients.lockAt(move.lock));
    this.clients.check();
  }

  /** What a mistake has left behind shows at another leader, at the end of a lease, or when all is released. */
  finish() {
    const { run, clients } = this;
    this.cluster.heal();
    if (run.random.chance(this.leased > 0 ? 50 : 15))
      this.replace({ how: "stays", next: run.random.chance(70) ? "restarted" : "other" });
    clients.check();
    const leased = clients.setup.locks.filter((lock) => this.endsSoon(lock));
    if (leased.length > 0 && run.random.chance(this.leased)) clients.outlast(run.random.pick(leased), {});
    clients.drain();
  }

  /** @param {string} lock */
  endsSoon(lock) {
    return this.run.monitor.leaseOf(lock)?.from_ms < this.run.now + 1100;
  }

  /** @param {{ asks: Ask[], lock: number }} move */
  ask({ asks, lock }) {
    for (const ask of asks) {
      this.clients.ask(ask, lock);
      this.clients.check();
    }
  }

  /** @param {{ leases: (number | undefined)[] }} move @param {string} lock */
  queue({ leases }, lock) {
    for (const lease of leases) this.join(lock, lease);
  }

  /** One more owner asks for a lock. @param {string} lock @param {number} [lease] */
  join(lock, lease) {
    const owner = this.run.random.pick(this.clients.strangersTo(lock));
    if (owner) this.clients.call("acquire", owner, lock, lease);
  }

  /** Owners that hold locks ask for more, so that long and branching chains of waits arise. @param {{ count: number }} move */
  tangle({ count }) {
    const { clients } = this;
    const { random } = this.run;
    const { locks, owners } = clients.setup;
    for (const lock of locks.filter((it) => !clients.holders.has(it))) {
      const idle = owners.filter((owner) => ![...clients.holders.values()].includes(owner));
      clients.call("acquire", random.pick(idle.length > 0 && random.chance(80) ? idle : owners), lock);
    }
    for (const lock of range(count).map(() => random.pick(locks))) {
      const strangers = clients.strangersTo(lock);
      const holding = strangers.filter((owner) => [...clients.holders.values()].includes(owner));
      const owner = random.pick(holding.length > 0 && random.chance(80) ? holding : strangers);
      if (owner) clients.call("acquire", owner, lock);
    }
  }

  /** One waiter also waits for a later one in its queue, directly or through another owner. @param {Json} move @param {string} lock */
  cross({ lock: index, lease, isLong, isReversed, frees }, lock) {
    const { clients } = this;
    const { random } = this.run;
    if (lease) clients.lease(lock, { lease });
    if (!clients.holders.has(lock)) this.join(lock);
    if (clients.queueOf(lock).length === 0 || random.chance(30)) this.join(lock);
    const [first, ...behind] = clients.queueOf(lock);
    const [own, further] = [1, 2].map((shift) => clients.lockAt(index + shift));
    const later = clients.holders.get(own) ?? random.pick([...behind, ...clients.strangersTo(lock)]);
    if (!first || !later || own === lock) return;
    const between =
      isLong && further !== lock && (clients.holders.get(further) ?? random.pick(clients.strangersTo(lock)));
    const chain = between
      ? [
          [between, further],
          [between, own],
          [first, further],
        ]
      : [[first, own]];
    const requests = isReversed ? [...chain, [later, lock]] : [[later, lock], ...chain];
    for (const [owner, wanted] of [[later, own], ...requests])
      if (clients.strangersTo(wanted).includes(owner)) clients.call("acquire", owner, wanted);
    if (!frees) return;
    if (this.endsSoon(lock) && lease) clients.outlast(lock, {});
    else this.ask({ asks: [{ act: "release", who: "holder" }], lock: index });
  }

  /**
   * Each member holds a lock, and asks for that of the next one. The last request closes the cycle, unless a wait has ended.
   * The setup needs two more owners and two more locks than there are members.
   * @param {object} move
   * @param {number} move.size
   * @param {"outsider" | "member"} [move.forks] who holds two more locks; members ask for one before their wait in the ring, and for one after it
   * @param {"forks" | "ring"} [move.served] which waits end before the last request
   * @param {boolean} [move.isQueued] whether a bystander is ahead of the members in the queues
   * @param {boolean} [move.isInherited] whether the members get their locks only when others wait behind them
   */
  ring({ size, forks, served, isQueued, isInherited }) {
    const { clients } = this;
    const [outsider, bystander, ...members] = this.run.random.some(clients.setup.owners, size + 2);
    const [before, ...locks] = clients.setup.locks.slice(0, size + 1);
    const after = clients.lockAt(size + 1);
    const closer = members[size - 1];
    const forker = forks === "member" ? closer : outsider;
    if (forks) clients.call("acquire", forker, before);
    for (const [at, lock] of locks.entries())
      for (const owner of [isInherited && outsider, members[at], isQueued && bystander])
        if (owner) clients.call("acquire", owner, lock);
    if (forks) clients.call("acquire", forker, after);
    // Those that others wait for join a queue first, so no grant can close a cycle.
    for (const at of range(size - 1).reverse())
      for (const lock of forks ? [before, locks[at + 1], after] : [locks[at + 1]])
        clients.call("acquire", members[at], lock);
    for (const lock of isInherited ? locks : []) clients.call("release", outsider, lock);
    clients.inspect();
    if (served) clients.drain(served === "forks" ? [before, after] : [locks[1]]);
    clients.call("acquire", closer, locks[0]);
  }

  /** @param {Json} _move @param {string} lock */
  drain(_move, lock) {
    this.clients.drain([lock]);
  }

  /** Sends requests without waiting for their answers. @param {Ask[]} asks @param {number} lock @param {number} node @param {number} gap_ms @param {Map<string, string>} [holders] */
  overlap(asks, lock, node, gap_ms, holders) {
    for (const ask of asks) {
      this.clients.ask(ask, lock, node, holders);
      this.run.wait(gap_ms);
    }
  }

  /** @param {Json} move */
  burst(move) {
    const { asks, lock, gap_ms, stall_ms, isLossy, failover } = move;
    this.gather(move);
    const leader = this.cluster.awaitLeader();
    if (stall_ms > 0) this.cluster.stall(leader, isLossy && stall_ms < 100);
    this.overlap(asks, lock, leader, gap_ms, this.clients.holders);
    this.run.wait(stall_ms || 1 + this.run.random.below(6));
    this.run.reach("a burst", `${shapeOf(asks.slice(0, 2))} ${stall_ms > 0}`);
    this.endOverlap(leader, failover);
  }

  /** @param {number} leader @param {import("./cluster.js").Failover} [failover] */
  endOverlap(leader, failover) {
    this.cluster.connect();
    if (!failover) return;
    this.run.reach(SITUATIONS.open, `${failover.how} ${failover.next}`);
    this.clients.failOver(leader, failover);
    // Its answers tell the rules which of the requests have counted.
    if (this.cluster.deposed === leader) this.cluster.heal();
  }

  /** @param {Json} move @param {string} lock */
  prepareLease(move, lock) {
    const { clients } = this;
    if (!this.endsSoon(lock) || move.renews) clients.lease(lock, move);
    this.gather(move);
  }

  /** Brings clients to the move's lock. @param {Json} move */
  gather({ lock: index, crowd, then }) {
    const { clients } = this;
    const lock = clients.lockAt(index);
    const present = Number(clients.holders.has(lock)) + clients.queueOf(lock).length;
    for (let count = present; count < crowd; count++) this.join(lock, then);
    clients.inspect();
  }

  /** Requests get into the log just before a lease ends, and are committed only after the leader has noticed that. @param {Json} move @param {string} lock */
  race(move, lock) {
    const { run, clients, cluster } = this;
    this.prepareLease(move, lock);
    if (this.endsSoon(lock)) clients.pass(run.monitor.leaseOf(lock).from_ms - LEAD_MS - run.now);
    const leader = cluster.awaitLeader();
    const waiters = clients.queueOf(lock).length;
    const { holders } = clients;
    cluster.stall(leader);
    this.overlap(move.asks, move.lock, leader, 1, holders);
    run.wait(2);
    const { length } = run.monitor.leader;
    run.wait(2 * LEAD_MS);
    run.until(() => run.monitor.leader.length > length, move.patience_ms ?? 300);
    run.wait(move.stall_ms);
    this.overlap(move.later, move.lock, leader, 1, holders);
    run.wait(2);
    run.reach(SITUATIONS.race, `${shapeOf(move.asks.slice(0, 2))} ${waiters > 0}`);
    this.endOverlap(leader, move.failover);
  }

  /** @param {Json} move @param {string} lock */
  expire(move, lock) {
    const { clients } = this;
    this.prepareLease(move, lock);
    if (move.failover) this.replace(move.failover);
    if (this.endsSoon(lock)) clients.outlast(lock, move);
  }

  /**
   * The leases of all locks end together. One holder gives its lock back, and takes it again for longer. A timer or a
   * command for its first grant may then still come.
   * @param {object} move
   * @param {number} move.lease
   * @param {number} move.then the second lease
   * @param {boolean} move.isLate whether the holder waits until the leader has begun to end the leases
   */
  regain({ lease, then, isLate }) {
    const { run, clients } = this;
    const { locks } = clients.setup;
    clients.inspect();
    const ownerOf = (/** @type {string} */ lock) => `guest${locks.indexOf(lock) + 1}`;
    for (const lock of locks) clients.send("acquire", ownerOf(lock), lock, lease);
    clients.settle();
    if (isLate) run.until(() => clients.holders.size < locks.length, 1000 * lease + SWEEP_MS);
    const lock = locks.findLast((it) => clients.holders.has(it)) ?? locks[0];
    clients.call("release", ownerOf(lock), lock);
    // The answer is still on its way to the client.
    run.wait(1);
    clients.call("acquire", ownerOf(lock), lock, then);
    clients.pass(isLate ? locks.length * BATCH_MS : 1000 * lease + SWEEP_MS);
    this.join(lock);
  }

  /** The leader is cut off. It gets requests before and after another node has taken over. @param {Json} move */
  depose(move) {
    const { asks, meanwhile, later, lock, stall_ms, fate, hearsLate } = move;
    const { run, clients, cluster } = this;
    if (this.deposed.asks + later.length > UNCERTAIN_MAX) {
      cluster.heal();
      clients.inspect();
    }
    let old = cluster.deposed;
    if (old === null) {
      this.gather(move);
      if (move.hasFollower && run.nodes === 5) this.lag({ how: "cut" });
      old = cluster.awaitLeader();
      this.deposed = { asks: asks.length, holders: clients.holders };
      if (hearsLate) cluster.delay(old);
      else cluster.remove(old, "cut");
      this.overlap(asks, lock, old, 1);
      clients.failOver(old, { how: "cut", next: "other" });
    }
    if (move.catchesUp) clients.catchUp?.(old, this.deposed.asks + later.length);
    this.ask({ asks: meanwhile, lock });
    this.deposed.asks += later.length;
    this.overlap(later, lock, old, 1, this.deposed.holders);
    if (later.length > 0)
      run.reach(SITUATIONS.deposed, `${shapeOf(meanwhile.slice(0, 1))}, ${shapeOf(later.slice(0, 1))}`);
    clients.pass(stall_ms + 2);
    if (hearsLate) cluster.deliverLate();
    if (fate !== "stays away") cluster.heal();
    if (fate === "leads again") cluster.elect([old]);
  }

  /** @param {import("./cluster.js").Failover} failover */
  replace(failover) {
    this.clients.failOver(this.cluster.awaitLeader(), failover);
  }

  /** A queue begins at one leader, and goes on at the next. @param {Json} move */
  fail(move) {
    this.gather(move);
    this.replace(move.failover);
    this.ask(move);
  }

  /** The next leader gets a request before it knows that the last commands are committed. @param {Json} move @param {string} lock */
  rush(move, lock) {
    const { run, clients, cluster } = this;
    this.gather(move);
    const { holders } = clients;
    for (const ask of move.asks) {
      clients.ask(ask, move.lock);
      clients.settle();
    }
    const owner = clients.ownerFor(move.who, lock, holders);
    run.request(cluster.replaceAtOnce(move.restarts), {
      ...clients.opOf("acquire", owner, lock),
      early: true,
    });
  }

  /**
   * A node misses a grant, and is the first to ask for votes when the leader fails.
   * @param {object} move
   * @param {number} move.piled with how many requests it has filled its log as a leader that was cut off; with none, it was a follower
   * @param {boolean} [move.isUncommitted] whether the grant is only in the log of the leader that fails
   * @param {string} lock
   */
  usurp({ piled, isUncommitted }, lock) {
    const { run, clients, cluster } = this;
    clients.inspect();
    if (piled > 0) cluster.remove(cluster.awaitLeader(), "cut");
    else this.lag({ how: "cut" });
    const [stale] = cluster.away;
    for (const at of range(piled)) {
      clients.send("acquire", `clerk${at}`, `desk${at}`, undefined, stale);
      run.wait(BATCH_MS);
    }
    if (piled > 0) clients.failOver(stale, { how: "cut", next: "other" });
    if (!isUncommitted) this.join(lock);
    const leader = cluster.awaitLeader();
    cluster.remove(leader, "cut");
    if (isUncommitted)
      clients.send("acquire", run.random.pick(clients.setup.owners), lock, undefined, leader);
    run.wait(BATCH_MS);
    // After a restart, no node is loyal to a leader. The first try may only bring the candidate's term up to date.
    for (const node of cluster.present) cluster.restart(node);
    cluster.elect([stale, stale, ...cluster.present.filter((node) => node !== stale)]);
    // The entries of older terms spread before one of the new term follows.
    run.wait(10 * BATCH_MS);
    this.join(lock);
  }

  /** A follower misses what comes next. @param {{ how: "crash" | "cut" }} move */
  lag({ how }) {
    const leader = this.cluster.awaitLeader();
    this.cluster.remove(this.run.random.pick(this.cluster.present.filter((node) => node !== leader)), how);
  }

  heal() {
    this.cluster.heal();
  }

  /** @param {{ ms: number }} move */
  wait({ ms }) {
    this.clients.pass(ms);
  }

  /** @param {Json} move */
  write(move) {
    this.clients.write?.(move);
  }
}

/** @param {Ask[]} asks */
const shapeOf = (asks) =>
  asks.map(({ act, who }) => `${act} ${who === "holder" || who === "other" ? who : ""}`).join();
