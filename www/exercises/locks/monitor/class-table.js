// A model of `DistributedLockManager`: the states that a call or the passing of time can lead to. Designs differ, so
// there can be several. Where it is enough, one state leaves a choice open until an answer shows it. No function changes
// its table.

import { endless, inCycles, waitsOf } from "./cycles.js";
import { entryOf } from "../../judge/rules/monitor.js";

/** A call of `acquire` or `release`. A lease is in milliseconds. @typedef {{ id: number, kind: string, lock: string, owner: string, lease: number, at_ms: number, term: number }} Call */
/**
 * An owner that asks more than once leaves a choice, so counts and leases are ranges.
 * @typedef {object} Lock
 * @property {string} owner
 * @property {number} least how many releases it takes at least to free the lock
 * @property {number} most
 * @property {number} shortest the shortest lease that its holder has asked for
 * @property {number} longest
 * @property {number} from_ms when it may expire
 * @property {number} to_ms when it must have expired
 */
/**
 * @typedef {object} Waiter
 * @property {number} id that of its first call
 * @property {string} lock
 * @property {string} owner
 * @property {number} at_ms
 * @property {number} asks how often its owner has asked
 * @property {number} shortest
 * @property {number} longest
 * @property {boolean} [mayHaveLeft]
 * @property {boolean} [isSecond] whether its owner had a place already; not every design gives it another one
 * @property {string} [behind] the holder for which it has waited too long in a cycle, unless it has left
 */
/**
 * @typedef {object} Table
 * @property {Map<string, Lock>} locks
 * @property {Waiter[]} waiters in the order of their requests
 * @property {Record<number, "granted" | "waits" | "granted late" | "released" | "kept">} outcomes of the open calls
 * @property {boolean} [keepsPlaces] whether a new holder keeps its further places in the queue, once that has mattered
 * @property {Waiter[]} stayed those with `behind` that have got their locks, and so had not left
 * @property {{ kind: "deadlock" | "expiry", id: number }} [mistake] that of a call, which only later answers can show
 */
/**
 * What the model needs to know about the moment.
 * @typedef {object} Moment
 * @property {number} now_ms
 * @property {number} term that of the latest leader
 * @property {number} steady_ms since when the leader has served without trouble; until then, leases may begin again
 * @property {number} skew_ms by how much the nodes' clocks differ
 * @property {boolean} renews whether this manager has shown that a second `acquire` renews a lease
 * @property {Call[]} open
 * @property {Map<string, string>} holders those that the leader shows
 * @property {(owner: string) => number} sessionEnd when an owner that sends heartbeats may count as failed
 */

/** A lease may end so much later than it should. */
export const LATE_MS = 2000;
/** A design may end a grant without a timeout, or any wait, after this time. */
const IDLE_MS = 5000;
/** Rounding the end of a lease keeps the number of states small. */
const GRID_MS = 100;

/** @type {Table} */
export const EMPTY_TABLE = { locks: new Map(), waiters: [], outcomes: {}, stayed: [] };

/** @param {number} start_ms @param {number} lease */
const latestEnd = (start_ms, lease) => Math.ceil((start_ms + lease + LATE_MS) / GRID_MS) * GRID_MS;

/** For how long a holder can rely on its grant. @param {number} lease */
export const promisedBy = (lease) => (lease < Infinity ? lease : IDLE_MS);

/** When a lock must have expired. @param {Lock} held @param {Pick<Moment, "steady_ms" | "skew_ms">} moment */
export const deadlineOf = (held, { steady_ms, skew_ms }) =>
  Math.max(held.to_ms, latestEnd(steady_ms, held.longest)) + skew_ms;

/** @param {Table} table @param {Call} call @param {Table["outcomes"][number]} outcome @returns {Table} */
const withOutcome = (table, { id }, outcome) => ({
  ...table,
  outcomes: { ...table.outcomes, [id]: outcome },
});

/** @param {Table} table @param {string} name @param {Lock} [lock] @returns {Table} */
function withLock(table, name, lock) {
  const locks = new Map(table.locks);
  if (lock) locks.set(name, lock);
  else locks.delete(name);
  return { ...table, locks };
}

/** @param {Table} table @param {(waiter: Waiter) => unknown} isMeant @returns {Table} */
export const withLeave = (table, isMeant) => ({
  ...table,
  waiters: table.waiters.map((it) => (!it.mayHaveLeft && isMeant(it) ? { ...it, mayHaveLeft: true } : it)),
});

/** @param {Table} table @param {boolean} [withQueues] */
const waitsIn = ({ waiters, locks }, withQueues) =>
  waitsOf(waiters, (lock) => locks.get(lock)?.owner, withQueues);

/** The owners in a cycle, or in one that a later grant can close. @param {Table} table */
function ownersAtRisk(table) {
  // Each cycle has an owner that waits for one lock, and holds or wants another one.
  const firsts = new Map([...table.locks].map(([lock, { owner }]) => [owner, lock]));
  const isSimple =
    firsts.size === table.locks.size &&
    table.waiters.every(({ lock, owner }) => entryOf(firsts, owner, () => lock) === lock);
  return new Set(isSimple ? [] : inCycles(waitsIn(table, true)).map(({ owner }) => owner));
}

/** Any owner in a cycle may lose its places in the queues. @param {Table} table */
function withVictims(table) {
  const owners = ownersAtRisk(table);
  return owners.size > 0 ? withLeave(table, ({ owner }) => owners.has(owner)) : table;
}

/** @param {Table} table @param {Waiter} waiter */
const isOptional = ({ keepsPlaces }, waiter) => waiter.mayHaveLeft || (waiter.isSecond && !keepsPlaces);

/** @param {Table} table @param {Waiter} waiter @param {Moment} moment */
const mayHaveLeft = (table, waiter, { now_ms, skew_ms, sessionEnd }) =>
  isOptional(table, waiter) ||
  Math.min(waiter.at_ms + Math.min(waiter.shortest, IDLE_MS), sessionEnd(waiter.owner)) <= now_ms + skew_ms;

/** @param {Call} call @returns {Waiter} */
const waiterOf = ({ id, lock, owner, at_ms, lease }) => ({
  ...{ id, lock, owner, at_ms },
  ...{ asks: 1, shortest: lease, longest: lease },
});

/** The grant happens between `first_ms` and now. @param {Table} table @param {Waiter} waiter @param {number} first_ms @param {Moment} moment */
function grant(table, { lock, owner, asks, shortest, longest, at_ms }, first_ms, { now_ms }) {
  const from_ms = Math.max(first_ms, at_ms) + promisedBy(shortest);
  const to_ms = latestEnd(now_ms, longest);
  return withLock(table, lock, { owner, least: 1, most: asks, shortest, longest, from_ms, to_ms });
}

/** @param {Table} table @param {Waiter} waiter @param {number} first_ms @param {Moment} moment @returns {Table} */
function grantLate(table, waiter, first_ms, moment) {
  let after = withVictims(grant(table, waiter, first_ms, moment));
  for (const call of moment.open)
    if (table.outcomes[call.id] === "waits" && call.lock === waiter.lock && call.owner === waiter.owner)
      after = withOutcome(after, call, "granted late");
  if (waiter.behind === undefined) return after;
  const stayed = [...table.stayed, waiter];
  const cycle = inCycles(stayed.map((it) => [it, String(it.behind)]));
  if (cycle.length === 0 || table.mistake) return { ...after, stayed };
  return { ...after, stayed, mistake: { kind: "deadlock", id: Math.max(...cycle.map(({ id }) => id)) } };
}

/** Frees a lock for the first waiter that has not left. @param {Table} table @param {string} lock @param {number} first_ms @param {Moment} moment */
function passOn(table, lock, first_ms, moment) {
  const tables = [];
  let { waiters } = table;
  for (const next of waiters.filter((it) => it.lock === lock)) {
    waiters = waiters.filter((it) => it !== next);
    const others = waiters.filter((it) => it.lock !== lock || it.owner !== next.owner);
    const isOpen = table.keepsPlaces === undefined && others.length < waiters.length;
    for (const keepsPlaces of isOpen ? [false, true] : [table.keepsPlaces]) {
      const before = { ...table, keepsPlaces, waiters: keepsPlaces ? waiters : others };
      tables.push(grantLate(before, next, first_ms, moment));
    }
    if (!mayHaveLeft(table, next, moment)) return tables;
  }
  return [...tables, withLock({ ...table, waiters }, lock)];
}

/** @param {Table} table @param {Call} call @param {Moment} moment @returns {Table[]} */
function afterRelease(table, call, moment) {
  const { lock, owner } = call;
  const held = table.locks.get(lock);
  if (held?.owner !== owner) {
    // A waiter's release may count as giving up.
    const after = withLeave(table, (it) => it.lock === lock && it.owner === owner);
    return [withOutcome(after, call, "kept")];
  }
  const counted = { ...held, least: Math.max(1, held.least - 1), most: held.most - 1 };
  return [
    ...(held.most > 1 ? [withLock(table, lock, counted)] : []),
    ...(held.least === 1 ? passOn(table, lock, call.at_ms, moment) : []),
  ].map((it) => withOutcome(it, call, "released"));
}

/** Acquiring a lock again may renew its lease or not. @param {Lock} held @param {Call} call @param {Moment} moment @returns {Lock} */
function acquiredAgain(held, { at_ms, lease, term }, moment) {
  const { now_ms, renews } = moment;
  // A leader that has lost the command may still tell the holder, rightly, that it holds the lock.
  const isCounted = term >= moment.term;
  const shortest = Math.min(held.shortest, lease);
  const unrenewed_ms = Math.min(held.from_ms, at_ms + promisedBy(lease));
  const renewed_ms = renews && isCounted && lease < Infinity ? Math.min(at_ms, held.from_ms) + shortest : 0;
  const longest = Math.max(held.longest, lease);
  return {
    ...{ owner: held.owner, least: held.least + Number(isCounted), most: held.most + 1, shortest, longest },
    from_ms: Math.max(unrenewed_ms, Math.min(renewed_ms, at_ms + IDLE_MS)),
    // A design may add the new lease to the old one.
    to_ms: Math.max(held.to_ms + lease, latestEnd(now_ms, longest)),
  };
}

/** A waiter that asks again keeps its place. It may get a second place, or a second count. @param {Table} table @param {Call} call @param {Moment} moment */
function queued(table, call, moment) {
  const waiter = waiterOf(call);
  const own = table.waiters.filter((it) => it.lock === call.lock && it.owner === call.owner);
  const tables = [];
  if (own.every((it) => mayHaveLeft(table, it, moment)))
    tables.push({ ...table, waiters: [...table.waiters.filter((it) => !own.includes(it)), waiter] });
  if (own.length > 0) {
    const asked = (/** @type {Waiter} */ it) => ({
      ...it,
      asks: it.asks + 1,
      shortest: Math.min(it.shortest, call.lease),
      longest: Math.max(it.longest, call.lease),
    });
    const waiters = table.waiters.map((it) => (own.includes(it) ? asked(it) : it));
    tables.push({ ...table, waiters: [...waiters, { ...waiter, isSecond: true }] });
  }
  if (table.locks.size < 2) return tables;
  // A request that waits for a deadlock of others may be refused too.
  return tables.map((it) =>
    endless(waitsIn(it)).some(([{ id }]) => id === call.id) ? withLeave(it, ({ id }) => id === call.id) : it,
  );
}

/** The states after a call has taken effect. @param {Table} table @param {Call} call @param {Moment} moment @returns {Table[]} */
export function afterCall(table, call, moment) {
  if (call.kind === "release") return afterRelease(table, call, moment);
  const held = table.locks.get(call.lock);
  if (!held || held.owner === call.owner) {
    const after = held
      ? withLock(table, call.lock, acquiredAgain(held, call, moment))
      : grant(table, waiterOf(call), call.at_ms, moment);
    return [withOutcome(after, call, "granted")];
  }
  const isOverdue = !table.mistake && call.at_ms > deadlineOf(held, moment);
  return queued(table, call, moment).map((it) => ({
    ...withOutcome(withVictims(it), call, "waits"),
    ...(isOverdue && { mistake: { kind: /** @type {const} */ ("expiry"), id: call.id } }),
  }));
}

/** The states after a lease has ended, if it can have ended by a time. @param {Table} table @param {string} lock @param {number} by_ms @param {Moment} moment */
export function afterLease(table, lock, by_ms, moment) {
  const held = table.locks.get(lock);
  const end_ms = held ? Math.min(held.from_ms, moment.sessionEnd(held.owner)) : Infinity;
  return end_ms <= by_ms + moment.skew_ms ? passOn(table, lock, end_ms, moment) : [];
}

/** An owner's locks that the leader no longer shows as its own, or that it may just have got back. @param {Table} table @param {string} owner @param {Moment} moment */
function lostBy({ locks }, owner, { holders, open }) {
  const asked = open.filter((it) => it.kind === "acquire" && it.owner === owner).map(({ lock }) => lock);
  return [...locks.keys()].filter(
    (lock) => locks.get(lock)?.owner === owner && (holders.get(lock) !== owner || asked.includes(lock)),
  );
}

/** The owners that may have lost locks as the victims of a deadlock. @param {Table} table @param {Moment} moment */
export const victimsIn = (table, moment) =>
  [...ownersAtRisk(table)].filter((owner) => lostBy(table, owner, moment).length > 0);

/** The states in which the victim of a deadlock has lost one of its locks, or all. @param {Table} table @param {string} owner @param {Moment} moment */
export function afterAbort(table, owner, moment) {
  const held = lostBy(table, owner, moment);
  const losses = [...held.map((lock) => [lock]), ...(held.length > 1 ? [held] : [])];
  return losses.flatMap((locks) =>
    locks.reduce((tables, lock) => tables.flatMap((it) => passOn(it, lock, 0, moment)), [table]),
  );
}

/** The waiters in a cycle that no lease ends. @param {Table} table */
export const deadlocked = (table) =>
  inCycles(waitsIn(table).filter(([{ lock }]) => table.locks.get(lock)?.shortest === Infinity));

/** Marks the waiters that have been in a cycle for too long, if they are still there. @param {Table} table @returns {Table} */
export function withOldCycles(table) {
  const cycles = deadlocked(table);
  if (cycles.length === 0) return table;
  const behind = (/** @type {Waiter} */ it) =>
    cycles.includes(it) ? table.locks.get(it.lock)?.owner : undefined;
  return { ...table, stayed: [], waiters: table.waiters.map((it) => ({ ...it, behind: behind(it) })) };
}

/** Joins the states of two groups of locks. @param {Table} a @param {Table} b @returns {Table} */
export const joined = (a, b) => ({
  locks: new Map([...a.locks, ...b.locks]),
  waiters: [...a.waiters, ...b.waiters],
  outcomes: { ...a.outcomes, ...b.outcomes },
  stayed: [...a.stayed, ...b.stayed],
  keepsPlaces: a.keepsPlaces === b.keepsPlaces ? a.keepsPlaces : undefined,
  mistake: a.mistake ?? b.mistake,
});

/** Only the order within each queue matters. @param {Waiter[]} waiters */
const byLock = (waiters) => [...waiters].sort((a, b) => (a.lock < b.lock ? -1 : Number(a.lock > b.lock)));

/** @param {Table} table */
function keyWithoutWaiters({ locks, outcomes, stayed, keepsPlaces, mistake }) {
  let key = `${JSON.stringify(outcomes)} ${stayed.map(({ id }) => id)} ${keepsPlaces} ${mistake?.kind}`;
  for (const name of [...locks.keys()].sort()) key += `|${name} ${locks.get(name)?.owner}`;
  return key;
}

/** @param {Waiter} waiter */
const keyOfWaiter = ({ lock, owner, behind }) => `${lock} ${owner} ${behind}`;

/** A text that is the same for tables that differ only in their ranges. @param {Table} table */
export const keyOfTable = (table) => `${keyWithoutWaiters(table)}|${byLock(table.waiters).map(keyOfWaiter)}`;

/** The lower ends of ranges, and their upper ends. */
const ENDS = {
  lower: ["least", "shortest", "from_ms", "at_ms"],
  upper: ["most", "asks", "longest", "to_ms", "mayHaveLeft", "isSecond"],
};

/** Returns `own` itself if its ranges include the other's. @template {Lock | Waiter} T @param {T} own @param {T} other */
function withRanges(own, other) {
  /** @type {import("../../judge/rules/steps.js").Json[]} */
  const [a, b] = [own, other];
  const fields = [
    ...ENDS.lower.filter((it) => b[it] < a[it]),
    ...ENDS.upper.filter((it) => b[it] > (a[it] ?? 0)),
  ];
  return fields.length > 0 ? { ...own, ...Object.fromEntries(fields.map((it) => [it, b[it]])) } : own;
}

/** Makes one of two tables with the same key. Returns the first if it allows all that the second does. @param {Table} table @param {Table} other @returns {Table} */
export function widened(table, other) {
  const others = byLock(other.waiters);
  const own = byLock(table.waiters);
  const waiters = own.map((it, at) => withRanges(it, others[at]));
  let wide = waiters.some((it, at) => it !== own[at]) ? { ...table, waiters } : table;
  for (const [name, held] of table.locks) {
    const lock = withRanges(held, other.locks.get(name) ?? held);
    if (lock !== held) wide = withLock(wide, name, lock);
  }
  return wide;
}

/** Leaves out each table that another one covers, because its further waiters may have left. @param {Table[]} tables */
export function withoutCovered(tables) {
  /** @type {Map<string, Table[]>} */
  const kept = new Map();
  for (const table of [...tables].sort((a, b) => b.waiters.length - a.waiters.length)) {
    const alike = entryOf(kept, keyWithoutWaiters(table), () => []);
    const isCovered = alike.some((wide, at) => {
      const rest = byLock(table.waiters);
      const waiters = byLock(wide.waiters).map((it) => {
        const isShared = rest.length > 0 && keyOfWaiter(it) === keyOfWaiter(rest[0]);
        return isShared ? rest.shift() : isOptional(wide, it) && it;
      });
      if (rest.length > 0 || !waiters.every(Boolean)) return false;
      alike[at] = widened(wide, { ...table, waiters: /** @type {Waiter[]} */ (waiters) });
      return true;
    });
    if (!isCovered) alike.push(table);
  }
  return [...kept.values()].flat();
}
