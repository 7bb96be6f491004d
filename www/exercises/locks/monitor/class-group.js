// The states that fit the answers about a group of locks. Groups share no owner and no lock, so each is judged alone.

import { EMPTY_TABLE, afterAbort, afterCall, afterLease, joined } from "./class-table.js";
import { keyOfTable, victimsIn, widened, withoutCovered } from "./class-table.js";

/** @typedef {import("./class.js").Call} Call */
/** @typedef {import("./class-table.js").Table} Table */
/** @typedef {Omit<import("./class-table.js").Moment, "open"> & { open: Call[], forwards: boolean }} Moment */
/**
 * What an answer demands of a state.
 * @typedef {object} Demand
 * @property {(table: Table) => boolean} fits
 * @property {(table: Table) => [lock: string, by_ms: number][]} [ended] further leases that can matter
 * @property {boolean} [isThorough] whether to go on from states that fit, because some calls will be forgotten
 */

/** A group is given up if one answer needs more states than this. The run can still fail, but it cannot pass. */
const TABLES_MAX = 5000;

export class Group {
  /** @type {Table[]} empty if the group is given up */
  tables = [EMPTY_TABLE];
  /** @type {Set<string>} */
  locks = new Set();
  /** @type {Set<string>} */
  owners = new Set();
  /** @type {Call[]} those that can still take effect, or have no answer yet */
  open = [];
  /** The holders that the leader has shown since this time, while no call came. */
  still = { holders: "", since_ms: Infinity };

  /** @param {Group} other */
  absorb(other) {
    const isLarge = this.tables.length * other.tables.length > TABLES_MAX;
    this.tables = isLarge ? [] : this.tables.flatMap((a) => other.tables.map((b) => joined(a, b)));
    this.locks = new Set([...this.locks, ...other.locks]);
    this.owners = new Set([...this.owners, ...other.owners]);
    this.open = [...this.open, ...other.open].sort((a, b) => a.id - b.id);
  }

  /**
   * Lets calls take effect and leases end, but only as far as a demand needs it (Lowe, "Testing for linearizability",
   * 2017). Returns the states that fit, or null if there are too many to try.
   * @param {Demand} demand @param {Moment} moment
   */
  search({ fits, ended = () => [], isThorough }, moment, start = this.tables) {
    if (!isThorough && start.every(fits)) return start;
    /** @type {Map<string, Table>} */
    const seen = new Map();
    const todo = new Set(start.flatMap((it) => add(seen, it)));
    for (const key of todo) {
      todo.delete(key);
      const table = /** @type {Table} */ (seen.get(key));
      if (!isThorough && fits(table)) continue;
      if (seen.size > TABLES_MAX) return null;
      for (const next of successorsOf(table, ended(table), moment))
        for (const it of add(seen, next)) todo.add(it);
    }
    return withoutCovered([...seen.values()].filter(fits));
  }

  /** Forgets calls that can have no further effect. @param {Call[]} calls */
  close(calls) {
    if (calls.length === 0) return;
    this.open = this.open.filter((it) => !calls.includes(it));
    const tables = this.tables.map((table) => {
      const outcomes = { ...table.outcomes };
      for (const { id } of calls) delete outcomes[id];
      return { ...table, outcomes };
    });
    this.tables = tables.length > 1 ? withoutCovered(tables) : tables;
  }
}

/** Adds a table, or widens the one with its key. Returns that key, unless nothing is new. @param {Map<string, Table>} tables @param {Table} table */
function add(tables, table) {
  const key = keyOfTable(table);
  const known = tables.get(key);
  tables.set(key, known ? widened(known, table) : table);
  return tables.get(key) === known ? [] : [key];
}

/** @param {Table} table @param {[string, number][]} ended @param {Moment} moment */
function successorsOf(table, ended, moment) {
  const mayCount = (/** @type {Call} */ it, /** @type {boolean} */ isLate) =>
    !(it.isDead || (isLate && !it.mayRetry)) ||
    (it.kind === "acquire" && !it.isLost && table.locks.get(it.lock)?.owner === it.owner);
  const done = moment.open.filter(({ id }) => id in table.outcomes);
  // The order of the log counts for calls whose answers will not show it.
  const isPassed = (/** @type {Call} */ call) =>
    !moment.forwards &&
    (call.isLost || call.term < moment.term) &&
    done.some((it) => it.term === call.term && it.id > call.id && Number(it.firstIndex) > Number(call.index));
  const pending = moment.open.filter((it) => !(it.id in table.outcomes) && mayCount(it, isPassed(it)));
  const next = pending.filter(
    (it) => !overtakes(it, pending, table, moment) && !pending.some((other) => precedes(other, it)),
  );
  const waiting = moment.open.filter(({ id }) => table.outcomes[id] === "waits");
  const victims = victimsIn(table, moment);
  // The end of any lease with a queue may have closed a victim's cycle.
  const places = [...pending, ...waiting, ...(victims.length > 0 ? table.waiters : [])];
  const asked = places.map(({ lock }) => /** @type {const} */ ([lock, moment.now_ms]));
  const leases = [...new Map([...asked, ...ended])];
  return [
    ...next.flatMap((it) => afterCall(table, it, moment)),
    ...leases.flatMap(([lock, by_ms]) => afterLease(table, lock, by_ms, moment)),
    ...victims.flatMap((owner) => afterAbort(table, owner, moment)),
  ];
}

/**
 * Whether a client's release is before its next call for that lock in all that shows: at the leader, in the log, and in
 * the answers. A new grant then cannot pass for a second count of the old one, which may expire at once.
 * @param {Call} release
 * @param {Call} next
 */
function precedes(release, next) {
  if (release.kind !== "release" || !release.end || release.isLost || next.end) return false;
  const isAlike = release.owner === next.owner && release.lock === next.lock && release.term === next.term;
  return isAlike && release.id < next.id && Number(release.firstIndex) < Number(next.firstIndex);
}

/** Whether a request would get a lock, or a place, before one that has reached the same leader earlier. @param {Call} call @param {Call[]} pending @param {Table} table @param {Moment} moment */
function overtakes(call, pending, { locks, waiters }, { term }) {
  const { id, lock, owner } = call;
  const isRival = (/** @type {Call} */ it) =>
    it.kind === "acquire" && it.lock === lock && it.term === term && !it.isLost;
  if (!isRival(call) || !pending.some((it) => it.id < id && it.owner !== owner && isRival(it))) return false;
  return locks.get(lock)?.owner !== owner && !waiters.some((it) => it.lock === lock && it.owner === owner);
}
