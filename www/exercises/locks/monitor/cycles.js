// Finds the owners that wait for each other. The rules of both styles of lock manager use it.

import { entryOf } from "../../judge/rules/monitor.js";

/** @typedef {{ lock: string, owner: string }} Place */
/** A waiter, and an owner that it waits for. @template {Place} T @typedef {[waiter: T, blocker: string]} Wait */

/**
 * Lists who waits for whom. A second place of one owner in a queue, or the holder's own, waits for nobody.
 * @template {Place} T
 * @param {T[]} waiters in the order of their requests
 * @param {(lock: string) => string | undefined} holderOf
 * @param {boolean} [withQueues] whether a waiter also waits for those before it, which will hold the lock first
 * @returns {Wait<T>[]}
 */
export function waitsOf(waiters, holderOf, withQueues = false) {
  /** @type {Map<string, { owners: Set<string>, last: string }>} */
  const queues = new Map();
  return waiters.flatMap((waiter) => {
    const holder = holderOf(waiter.lock) ?? waiter.owner;
    const queue = entryOf(queues, waiter.lock, () => ({ owners: new Set([holder]), last: holder }));
    if (queue.owners.has(waiter.owner)) return [];
    const blocker = withQueues ? queue.last : holder;
    queue.owners.add((queue.last = waiter.owner));
    return [/** @type {Wait<T>} */ ([waiter, blocker])];
  });
}

/** Leaves out the waits that end once all others have had their turn. @template {Place} T @param {Wait<T>[]} waits */
export function endless(waits) {
  /** @type {Map<string, Wait<T>[]>} */
  const behind = new Map();
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const wait of waits) {
    entryOf(behind, wait[1], () => []).push(wait);
    counts.set(wait[0].owner, (counts.get(wait[0].owner) ?? 0) + 1);
  }
  const free = new Set([...behind.keys()].filter((owner) => !counts.has(owner)));
  for (const blocker of free)
    for (const [{ owner }] of behind.get(blocker) ?? []) {
      counts.set(owner, Number(counts.get(owner)) - 1);
      if (counts.get(owner) === 0) free.add(owner);
    }
  return waits.filter(([, blocker]) => !free.has(blocker));
}

/** The waiters that are part of a cycle. @template {Place} T @param {Wait<T>[]} waits */
export function inCycles(waits) {
  const stuck = endless(waits);
  /** @type {Map<string, string[]>} */
  const blockers = new Map();
  for (const [{ owner }, blocker] of stuck) entryOf(blockers, owner, () => []).push(blocker);
  return stuck.flatMap(([waiter, blocker]) => {
    const reached = new Set([blocker]);
    for (const owner of reached) for (const next of blockers.get(owner) ?? []) reached.add(next);
    return reached.has(waiter.owner) ? [waiter] : [];
  });
}
