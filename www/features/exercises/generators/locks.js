// Generates runs for the lock manager. A model of it suggests requests that matter, such as a release with the right token.

import { LEASE_MS, emptyTable, execute, isWaiting } from "../rules/lock-table.js";

/** @typedef {import("./script.js").Script} Script */
/** @typedef {import("../rules/steps.js").Json} Json */

const OWNERS = ["ann", "bob", "cem", "dan", "eva"];
const LOCKS = ["door", "gate", "roof", "safe", "shed"];
const CHOICES = { answerTo: () => undefined };

/** The clients of a cluster whose leader is node 0. */
class Owners {
  table = emptyTable();

  /** @param {Script} script @param {number} owners @param {number} locks */
  constructor(script, owners, locks) {
    this.script = script;
    this.names = OWNERS.slice(0, owners);
    this.locks = LOCKS.slice(0, locks);
    script.add({ do: "timeout", node: 0 }, 20);
  }

  /** @param {Json} op */
  request(op) {
    execute(this.table, { tick: this.script.at_ms }, "", CHOICES);
    if (isWaiting(this.table, op.by, op.acquire)) return;
    execute(this.table, op, "", CHOICES);
    this.script.request(0, op, 8);
  }

  /** @param {string} by */
  acquire(by, lock = this.script.pick(this.locks)) {
    this.request({ acquire: lock, by });
  }

  /** A release by the holder, or one with a wrong owner, token or lock. */
  release() {
    const { script, table } = this;
    const lock = script.pick(this.locks);
    const { owner = this.names[0], token = 1 } = table.locks[lock] ?? {};
    const mistake = script.pick([
      { by: script.pick(this.names) },
      { token: token - 1 },
      { token: token + 1 },
    ]);
    this.request({ release: lock, by: owner, token, ...(script.chance(25) && mistake) });
  }

  inspect() {
    for (const lock of this.locks) this.request({ held: lock });
  }
}

/** Owners acquire and release locks, and write with old and new tokens. @param {Script} script */
export function locksRequests(script) {
  const owners = new Owners(script, 4, script.inTurn([1, 2, 3]));
  for (let step = 0; step < 36; step++) {
    const kind = script.below(10);
    if (kind < 4) owners.acquire(script.pick(owners.names));
    else if (kind < 8) owners.release();
    else owners.request({ write: [script.pick(["file", "disk"]), step], token: 7 + script.below(6) });
  }
  owners.inspect();
  return script.reliable(3);
}

/** Owners that hold locks ask for several more, so that long and branching chains of waits arise. @param {Script} script */
export function locksCycles(script) {
  const count = script.inTurn([4, 5, 3]);
  const owners = new Owners(script, count, count);
  for (const [at, name] of owners.names.entries()) owners.acquire(name, LOCKS[at]);
  for (let step = 0; step < 22; step++)
    if (step > 6 && script.chance(20)) owners.release();
    else owners.acquire(script.pick(owners.names));
  return script.reliable(3);
}

/** Some owners fall silent while they hold locks and wait for others. Later, they come back. @param {Script} script */
export function locksLeases(script) {
  const owners = new Owners(script, 4, script.inTurn([3, 2, 4]));
  for (let round = 0; round < 2; round++) {
    const names = script.shuffled(owners.names);
    for (let step = 0; step < 3; step++) owners.acquire(names[0]);
    for (let step = 0; step < 6; step++) {
      owners.acquire(script.pick(names));
      script.at_ms += script.pick([0, 0, 100]);
    }
    script.at_ms += LEASE_MS / 2;
    for (const name of names.slice(1 + script.below(2))) owners.request({ alive: name });
    script.at_ms += LEASE_MS * 0.65;
    owners.inspect();
    owners.release();
  }
  return script.reliable(3);
}

/** The leases of a holder and of several waiters end in the same tick. @param {Script} script */
export function locksOutage(script) {
  const owners = new Owners(script, 5, 2);
  const names = script.shuffled(owners.names);
  for (const name of names) for (const lock of owners.locks) owners.acquire(name, lock);
  script.at_ms += LEASE_MS / 2;
  for (const place of script.inTurn([[3, 4], [], [2, 4]])) owners.request({ alive: names[place] });
  script.at_ms += LEASE_MS * 0.65;
  for (let step = 0; step < 3; step++) owners.release();
  owners.inspect();
  return script.reliable(3);
}

/** Owners use locks while nodes restart, leaders change and the network fails. @param {Script} script */
export function locksCluster(script) {
  const nodes = script.inTurn([3, 4, 5]);
  const owners = new Owners(script, 3, 2);
  for (let step = 0; step < 14; step++) {
    if (script.chance(65)) owners.acquire(script.pick(owners.names));
    else owners.release();
    script.at_ms += script.below(180);
  }
  owners.inspect();
  for (let fault = 0; fault < 4; fault++) script.addFault(nodes, 50, script.at_ms);
  return script.unreliable(nodes, script.at_ms, script.at_ms + 500);
}
