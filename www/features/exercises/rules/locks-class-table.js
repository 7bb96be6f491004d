// A model of `DistributedLockManager`: the states that a call or the passing of time can lead to. Designs differ, so
// there can be several. No function changes its table.

/** @typedef {import("./steps.js").Json} Json */
/** A call of `acquire` or `release`. A lease is in milliseconds. @typedef {{ id: number, kind: string, lock: string, owner: string, lease: number, at_ms: number }} Call */
/**
 * @typedef {object} Lock
 * @property {string} owner
 * @property {number} count
 * @property {number} lease the longest one that its holder has asked for
 * @property {number} from_ms when it may expire
 * @property {number} to_ms when it must have expired
 */
/**
 * @typedef {object} Table
 * @property {Record<string, Lock>} locks
 * @property {Call[]} waiters in the order of their requests
 * @property {Record<number, "granted" | "waits" | "granted late" | "refused" | "released" | "kept">} outcomes of the open calls
 * @property {{ kind: "deadlock" | "expiry", call: Call }} [mistake] a mistake that only later answers can show
 */

/** A design may look for expired locks as rarely as once a second. */
const SWEEP_MS = 1100;
/** Rounding the end of a lease keeps the number of states small. */
const GRID_MS = 100;

/** @type {Table} */
export const EMPTY_TABLE = { locks: {}, waiters: [], outcomes: {} };

/** @param {number} start_ms @param {number} lease */
const latestEnd = (start_ms, lease) => Math.ceil((start_ms + lease + SWEEP_MS) / GRID_MS) * GRID_MS;

/** @param {Table} table @param {Call} call @param {Table["outcomes"][number]} outcome @returns {Table} */
const withOutcome = (table, { id }, outcome) => ({
  ...table,
  outcomes: { ...table.outcomes, [id]: outcome },
});

/** @param {Table} table @param {string} name @param {Lock} lock @returns {Table} */
const withLock = (table, name, lock) => ({ ...table, locks: { ...table.locks, [name]: lock } });

/** @param {Table} table @param {(waiter: Call) => boolean} isDropped @returns {Table} */
const without = (table, isDropped) => ({ ...table, waiters: table.waiters.filter((it) => !isDropped(it)) });

/** The grant happens between the two times. @param {Table} table @param {Call} call @param {number} first_ms @param {number} now_ms */
function grant(table, { lock, owner, lease }, first_ms, now_ms) {
  return withLock(table, lock, {
    owner,
    count: 1,
    lease,
    from_ms: first_ms + lease,
    to_ms: latestEnd(now_ms, lease),
  });
}

/** @param {Table} table @param {string} lock @param {number} first_ms @param {number} now_ms @returns {Table} */
function passOn(table, lock, first_ms, now_ms) {
  const { [lock]: _, ...locks } = table.locks;
  const next = table.waiters.find((it) => it.lock === lock);
  if (!next) return { ...table, locks };
  const granted = grant(
    without(table, (it) => it === next),
    next,
    Math.max(first_ms, next.at_ms),
    now_ms,
  );
  return next.id in table.outcomes ? withOutcome(granted, next, "granted late") : granted;
}

/** The owners that a waiter waits for, directly or through others. @param {Table} table @param {Call} waiter @param {boolean} withQueues whether it also waits for those before it */
function blockersOf({ locks, waiters }, waiter, withQueues) {
  const direct = (/** @type {Call} */ one) => {
    const before = withQueues
      ? waiters.slice(0, waiters.indexOf(one)).filter((it) => it.lock === one.lock)
      : [];
    return [locks[one.lock], ...before].map((it) => it.owner);
  };
  const blockers = new Set(direct(waiter));
  for (const owner of blockers)
    for (const next of waiters.filter((it) => it.owner === owner).flatMap(direct)) blockers.add(next);
  return blockers;
}

/** The waiters that are part of a cycle. @param {Table} table */
const deadlocked = (table, withQueues = false) =>
  table.waiters.filter((it) => blockersOf(table, it, withQueues).has(it.owner));

/** The ways to break a cycle: a victim loses its place in one queue, in all queues, or its locks too. @param {Table} table @param {number} first_ms @param {number} now_ms */
function resolutions(table, first_ms, now_ms) {
  return deadlocked(table).flatMap((victim) => {
    const dropped = without(table, (it) => it.owner === victim.owner);
    const held = Object.keys(table.locks).filter((it) => table.locks[it].owner === victim.owner);
    const aborted = held.reduce((before, lock) => passOn(before, lock, first_ms, now_ms), dropped);
    return [without(table, (it) => it === victim), dropped, aborted];
  });
}

/** @param {Table} table @param {Call} call @param {number} now_ms @returns {Table[]} */
function resolved(table, call, now_ms) {
  if (!deadlocked(table).includes(call)) return [table];
  return resolutions(table, call.at_ms, now_ms).flatMap((it) => resolved(it, call, now_ms));
}

/** @param {Table} table @param {NonNullable<Table["mistake"]>} mistake @returns {Table[]} */
const withMistake = (table, mistake) => (table.mistake ? [] : [{ ...table, mistake }]);

/** @param {Table} table @param {Call} call @param {number} now_ms @returns {Table[]} */
function wait(table, call, now_ms) {
  const refused = withOutcome(table, call, "refused");
  const queued = withOutcome({ ...table, waiters: [...table.waiters, call] }, call, "waits");
  const cycle = deadlocked(queued);
  if (!cycle.includes(call)) return deadlocked(queued, true).length > 0 ? [queued, refused] : [queued];
  // Two requests that close a cycle at once may both be refused.
  const open = without(refused, (it) => cycle.includes(it) && it.id in table.outcomes);
  return [
    refused,
    open,
    ...resolved(queued, call, now_ms),
    ...withMistake(queued, { kind: "deadlock", call }),
  ];
}

/**
 * The states after a call has taken effect.
 * @param {Table} table @param {Call} call @param {number} now_ms
 * @param {number} leading_ms since when the leader has served; a new leader may begin all leases again
 * @returns {Table[]}
 */
export function afterCall(table, call, now_ms, leading_ms) {
  const { lock, owner, lease, at_ms } = call;
  const held = table.locks[lock];
  if (call.kind === "release") {
    if (held?.owner !== owner) return [withOutcome(table, call, "kept")];
    const after =
      held.count > 1
        ? withLock(table, lock, { ...held, count: held.count - 1 })
        : passOn(table, lock, at_ms, now_ms);
    return [withOutcome(after, call, "released")];
  }
  if (!held) return [withOutcome(grant(table, call, at_ms, now_ms), call, "granted")];
  if (held.owner === owner) {
    // Acquiring a lock again may renew its lease or not.
    const ends = {
      from_ms: Math.min(held.from_ms, at_ms + lease),
      to_ms: Math.max(held.to_ms, latestEnd(now_ms, lease)),
    };
    const again = { owner, count: held.count + 1, lease: Math.max(held.lease, lease), ...ends };
    return [withOutcome(withLock(table, lock, again), call, "granted")];
  }
  const isOverdue = at_ms > Math.max(held.to_ms, latestEnd(leading_ms, held.lease));
  const tables = wait(table, call, now_ms);
  return isOverdue ? tables.flatMap((it) => withMistake(it, { kind: "expiry", call })) : tables;
}

/** The states that need no call: a lease ends, a waiter gives up, or a cycle is broken. @param {Table} table @param {number} now_ms */
export function afterTime(table, now_ms) {
  const ended = Object.entries(table.locks).filter(([, held]) => held.from_ms <= now_ms);
  return [
    ...ended.map(([lock, held]) => passOn(table, lock, held.from_ms, now_ms)),
    ...table.waiters
      .filter((it) => it.at_ms + it.lease <= now_ms)
      .map((one) => without(table, (it) => it === one)),
    ...(table.mistake ? [] : resolutions(table, 0, now_ms)),
  ];
}

/** @param {Table} table @returns {Record<string, string>} */
export const holdersOf = ({ locks }) =>
  Object.fromEntries(Object.entries(locks).map(([lock, it]) => [lock, it.owner]));

/** Whether an owner asks for a lock that it waits for already. @param {Table} table @param {Call} call */
export const waitsTwice = ({ waiters }, { kind, lock, owner }) =>
  kind === "acquire" && waiters.some((it) => it.lock === lock && it.owner === owner);

/** A text that is the same for equal tables. @param {Table} table */
export const keyOfTable = ({ locks, waiters, outcomes, mistake }) =>
  JSON.stringify([
    Object.entries(locks).sort(),
    waiters.map((it) => it.id),
    outcomes,
    mistake?.kind,
    mistake?.call.id,
  ]);
