// The adversary of a lock manager that is written as handlers. Its grants have tokens, and silent owners expire.

import { duration } from "../../../lib/format.js";
import { range } from "../../judge/generators/script.js";
import { LEASE_MS } from "../monitor/table.js";
import { Clients, SITUATIONS } from "./clients.js";
import { acquireAll, denseWeb, longCycle, longQueue, numbered, restartAll } from "./large.js";
import { FOCUS, lockRuns, lockSearch } from "./plans.js";

/** @typedef {import("../../judge/rules/steps.js").Json} Json */

/** The leader ticks at this interval, or a little later. */
const TICK_MS = 100;
/** A cycle that a grant has closed may stay so long. */
const CYCLE_MS = 500;

class Owners extends Clients {
  /** @returns {import("../monitor/table.js").LockTable} */
  get table() {
    return this.run.monitor.tables[0];
  }

  /** A release has the lock's token, or sometimes that of another grant. @type {Clients["opOf"]} */
  opOf(act, by, lock) {
    if (act === "acquire") return { acquire: lock, by };
    const { random } = this.run;
    const { locks, token } = this.table;
    const others = [token + 1, 1 + random.below(token), ...Object.values(locks).map((it) => it.token)];
    return {
      release: lock,
      by,
      token: locks[lock] && random.chance(85) ? locks[lock].token : random.pick(others),
    };
  }

  /** @param {Json} op */
  request(op) {
    this.run.request(this.cluster.awaitLeader(), op);
  }

  inspect() {
    const { random } = this.run;
    this.settle();
    if (!random.chance(25)) return;
    this.request({ held: random.pick(this.setup.locks) });
    this.settle();
  }

  /** Lets time pass, while some owners send requests. @param {number} ms @param {string[]} [living] */
  pass(ms, living = this.setup.owners.filter(() => this.run.random.chance(50))) {
    for (let left = ms; left > 0; left -= LEASE_MS / 2) {
      this.run.wait(Math.min(left, LEASE_MS / 2));
      if (left > LEASE_MS / 2) this.keep(living);
    }
  }

  /** Any request shows that its owner lives. @param {string[]} owners */
  keep(owners) {
    for (const by of owners)
      this.request(this.run.random.chance(75) ? { alive: by } : { release: "nothing", by, token: 1 });
  }

  /** @param {string} lock */
  lease(lock) {
    if (!this.holders.has(lock)) this.call("acquire", this.run.random.pick(this.setup.owners), lock);
  }

  /** The holder falls silent, and so may others. In some runs, they expire in the same tick. @param {string} lock */
  outlast(lock) {
    const { run } = this;
    const { owners } = this.setup;
    const living = owners.filter((owner) => owner !== this.holders.get(lock) && run.random.chance(50));
    const isTogether = run.random.chance(50);
    if (isTogether) this.keep(owners);
    run.reach(SITUATIONS.expiry, `${isTogether} ${owners.length - living.length} ${this.state}`);
    this.pass(LEASE_MS + 2 * TICK_MS, living);
    for (const held of this.setup.locks) this.request({ held });
    this.check();
  }

  /** A resource may have the name of a lock. Its tokens have one digit or two. */
  write() {
    const { random } = this.run;
    for (const value of range(2 + random.below(4))) {
      const token = random.pick([1 + random.below(this.table.token), 7 + random.below(6)]);
      this.request({ write: [random.pick(["file", "file", this.lockAt(0)]), value], token });
      if (random.chance(60)) this.settle();
    }
  }
}

/** These owners also demand that a cycle ends if a grant has closed it. */
class ImpatientOwners extends Owners {
  check() {
    const { run } = this;
    this.inspect();
    if (run.monitor.cycles.length === 0) return;
    this.keep(this.setup.owners);
    const rule = `If a grant closes a cycle, one of its waiters is refused within ${duration(CYCLE_MS)}.`;
    run.demand(() => run.monitor.cycles.length === 0, CYCLE_MS, { rule, what: "the end of the cycle" });
  }
}

/** Many owners fall silent together, each with two locks and a queue behind it. @param {Owners} owners */
function manyLeases(owners) {
  const [guests, rooms] = [numbered("guest", 12), numbered("room", 24)];
  acquireAll(
    owners,
    rooms.map((room, at) => [guests[at % 12], room]),
  );
  acquireAll(
    owners,
    rooms.map((room) => ["bob", room]),
  );
  acquireAll(
    owners,
    rooms.map((room) => ["ann", room]),
  );
  owners.pass(LEASE_MS + 2 * TICK_MS, ["ann"]);
  restartAll(owners);
  owners.drain(rooms);
}

/** In a large run, nobody expires. @param {(owners: Owners) => void} play */
const lasting = (play) => (/** @type {Owners} */ owners) => {
  let next_ms = LEASE_MS / 2;
  owners.run.onStep(({ at_ms }) => {
    if (at_ms < next_ms || owners.cluster.leader === null) return;
    next_ms = at_ms + LEASE_MS * 0.7;
    for (const alive of new Set([...owners.holders.values(), ...owners.waiters.map(({ owner }) => owner)]))
      owners.run.request(owners.cluster.leader, { alive });
  });
  play(owners);
};

/** @param {import("./plans.js").Focus} focus */
const withWrites = (focus) => ({ ...focus, moves: { ...focus.moves, write: 2 } });

export const LOCK_STRATEGIES = {
  "locks-waits": lockSearch(Owners, withWrites(FOCUS.waits)),
  "locks-leases": lockSearch(Owners, withWrites(FOCUS.leases)),
  "locks-cluster": lockSearch(Owners, withWrites(FOCUS.cluster)),
  "locks-large": lockRuns(Owners, lasting(longQueue), lasting(longCycle), manyLeases, lasting(denseWeb)),
  "locks-grants": lockSearch(ImpatientOwners, {
    ...FOCUS.waits,
    situations: ["grant"],
    moves: { cross: 6, tangle: 2, queue: 2, ask: 2, expire: 1 },
    leased: 30,
  }),
};
