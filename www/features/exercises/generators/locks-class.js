// Generates runs for `DistributedLockManager`. A model of it suggests requests that matter, such as a release by the holder.

import { EMPTY_TABLE, afterCall, waitsTwice } from "../rules/locks-class-table.js";

/** @typedef {import("./script.js").Script} Script */

const OWNERS = ["ann", "bob", "cem", "dan", "eva"];
const LOCKS = ["door", "gate", "roof", "safe", "shed"];
/** The pause after a request. The rules allow a call 30 ms to take effect. */
const PAUSE_MS = 32;

/** The clients of a cluster whose first leader is node 0. */
class Owners {
  table = EMPTY_TABLE;
  leader = 0;
  /** @type {Set<string>} the requests that were refused; another design may have queued them */
  refused = new Set();

  /** @param {Script} script @param {number} owners @param {number} locks */
  constructor(script, owners, locks) {
    this.script = script;
    this.names = OWNERS.slice(0, owners);
    this.locks = LOCKS.slice(0, locks);
    this.elect(0);
  }

  /** @param {number} node */
  elect(node) {
    this.leader = node;
    this.script.add({ do: "timeout", node, timer: "election" }, 40);
  }

  /** @param {"acquire" | "release"} kind @param {string} owner @param {string} lock @param {{ timeout?: number, pause_ms?: number }} [how] */
  call(kind, owner, lock, { timeout, pause_ms = PAUSE_MS } = {}) {
    const call = { id: 0, kind, lock, owner, lease: Infinity, at_ms: 0 };
    if (waitsTwice(this.table, call) || (kind === "acquire" && this.refused.has(owner + lock))) return;
    [this.table] = afterCall({ ...this.table, outcomes: {} }, call, 0, 0);
    if (this.table.outcomes[0] === "refused") this.refused.add(owner + lock);
    this.script.request(this.leader, { [kind]: lock, by: owner, ...(timeout && { timeout }) }, pause_ms);
  }

  /** @param {Parameters<Owners["call"]>[3]} [how] */
  acquire(how) {
    this.call("acquire", this.script.pick(this.names), this.script.pick(this.locks), how);
  }

  /** Mostly by the holder. @param {Parameters<Owners["call"]>[3]} [how] */
  release(how) {
    const { script } = this;
    const lock = script.pick(this.locks);
    const owner = (script.chance(80) && this.table.locks[lock]?.owner) || script.pick(this.names);
    this.call("release", owner, lock, how);
  }

  inspect() {
    this.script.request(this.leader, "holders", 4);
  }

  /** Releases all locks until nobody waits. That shows who was in the queues. */
  drain() {
    for (const lock of this.locks)
      while (this.table.locks[lock]) {
        this.call("release", this.table.locks[lock].owner, lock);
        this.inspect();
      }
  }

  /** @param {number} nodes @returns {import("../format.js").CheckScenario} */
  scenario(nodes) {
    const scenario = this.script.reliable(nodes);
    return { ...scenario, network: { latency_ms: [2, 2] }, clients: { ...scenario.clients, attempts: 100 } };
  }
}

/** Owners acquire and release locks, sometimes at the same time. @param {Script} script */
export function locksClassRequests(script) {
  const owners = new Owners(script, 4, script.inTurn([1, 2]));
  for (let step = 0; step < 14; step++) {
    const how = { pause_ms: step % 3 === 0 && script.chance(60) ? 1 : PAUSE_MS };
    if (script.chance(55)) owners.acquire(how);
    else owners.release(how);
    if (how.pause_ms === PAUSE_MS) owners.inspect();
  }
  script.at_ms += PAUSE_MS;
  owners.drain();
  return owners.scenario(3);
}

/** Owners that hold locks ask for several more, so that long and branching chains of waits arise. @param {Script} script */
export function locksClassCycles(script) {
  const count = script.inTurn([4, 3, 4, 5]);
  const owners = new Owners(script, count, count);
  for (const [at, name] of owners.names.entries()) owners.call("acquire", name, LOCKS[at]);
  for (let step = 0; step < 30 && owners.refused.size < 2 && owners.table.waiters.length < 6; step++) {
    const [owner, lock] = [script.pick(owners.names), script.pick(owners.locks)];
    if (owners.table.locks[lock].owner !== owner) owners.call("acquire", owner, lock);
  }
  owners.drain();
  return owners.scenario(3);
}

/** Requests that close no cycle, beside other waits. In the second kind of run, a release has put two other owners into a cycle. @param {Script} script */
export function locksClassBystanders(script) {
  const owners = new Owners(script, 4, 2);
  owners.call("acquire", "ann", "door");
  owners.call("acquire", "cem", "gate");
  owners.call("acquire", "bob", "door");
  if (script.inTurn([true, false])) {
    owners.call("acquire", "dan", "door");
    owners.call("acquire", "ann", "gate");
  } else {
    owners.call("acquire", "cem", "door");
    owners.call("acquire", "bob", "gate");
    owners.call("release", "ann", "door");
    owners.call("acquire", "dan", "door");
  }
  owners.drain();
  return owners.scenario(3);
}

/** Locks with timeouts are released, passed on and left to expire. In some runs, the leader changes. @param {Script} script */
export function locksClassLeases(script) {
  const owners = new Owners(script, 5, 2);
  const [first, second, third, late] = script.shuffled(owners.names);
  for (const lock of owners.locks) owners.call("acquire", first, lock, { timeout: 0.5 });
  const timeout = script.inTurn([0.6, undefined, 0.6]);
  owners.call("acquire", second, "door", { timeout });
  // This lock expires while its owner holds it twice.
  owners.call("acquire", first, "gate", { timeout: 0.5 });
  script.at_ms += 250 - PAUSE_MS;
  // The first lease must not end the grant that follows it.
  owners.call("release", first, "door");
  owners.call("acquire", third, script.inTurn(["door", "door", "gate"]));
  if (script.seed % 2 === 0) failOver(owners, 3, "restart");
  for (const pause_ms of [50, 200, 150, 1700]) {
    script.at_ms += pause_ms;
    owners.inspect();
  }
  for (const lock of owners.locks) owners.call("acquire", late, lock);
  owners.inspect();
  // An expired grant leaves nothing behind: its owner cannot release, and the next holder needs only one release.
  for (const owner of [first, third]) {
    owners.call("release", owner, "gate");
    owners.inspect();
  }
  // What has expired must stay so for a node that reads the log later.
  failOver(owners, 3, "restart");
  owners.inspect();
  return owners.scenario(3);
}

/** Replaces the leader. @param {Owners} owners @param {number} nodes @param {string} how */
function failOver(owners, nodes, how) {
  const { script, leader } = owners;
  if (how === "isolate") script.add({ do: "isolate", node: leader }, 0);
  else script.add({ do: "crash", node: leader }, 0);
  const next = (leader + 1) % nodes;
  if (how === "restart") script.restart(next);
  script.at_ms += 5;
  owners.elect(next);
  if (how === "isolate") {
    script.request(leader, { acquire: script.pick(owners.locks), by: `guest ${script.at_ms}` }, 5);
    owners.acquire();
  }
  script.add(how === "isolate" ? { do: "heal" } : { do: "restart", node: leader }, 60);
}

/** Owners use locks while leaders crash or are cut off, also in the middle of a request. @param {Script} script */
export function locksClassCluster(script) {
  const nodes = script.inTurn([3, 4, 5]);
  const owners = new Owners(script, 4, 2);
  for (let round = 0; round < 2; round++) {
    for (let step = 0; step < 5; step++) {
      const how = { pause_ms: step === 4 ? script.pick([2, 4, PAUSE_MS]) : PAUSE_MS };
      if (script.chance(75)) owners.acquire(how);
      else owners.release(how);
    }
    failOver(owners, nodes, script.pick(["crash", "restart", "isolate"]));
    owners.inspect();
  }
  owners.drain();
  return owners.scenario(nodes);
}
