// The history of one lock as spans of time: who held it, who trusted a lease, who was paused, and what the storage held.

import { factsOf } from "./scene.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** A span that has not ended has `to` Infinity. @typedef {{ client: number, token: number, from: number, to: number }} Span */

/** The grants of a lock, each until its release. @param {Scene} scene @param {string} lock */
export function holdsOf(scene, lock) {
  /** @type {(Span & { expired: boolean, shared: boolean })[]} */
  const holds = [];
  for (const { kind, name, fact, at } of scene.points) {
    const about =
      /** @type {import("./history.js").Facts["granted"] & import("./history.js").Facts["released"]} */ (
        fact
      );
    if (kind !== "fact" || about.lock !== lock || !(name === "granted" || about.left === 0)) continue;
    const { client, token, mode, by } = about;
    const last = holds.findLast((hold) => hold.client === client);
    if (last?.to === Infinity) Object.assign(last, { to: at, expired: by === null });
    if (name === "granted")
      holds.push({ client, token, from: at, to: Infinity, expired: false, shared: mode === "shared" });
  }
  return holds;
}

/** The times in which a client trusts its lease for a lock. @param {Scene} scene @param {string} lock @param {number} id */
export function trustOf({ points }, lock, id) {
  /** @type {Span[]} */
  const spans = [];
  let [asked, isOpen] = [0, false];
  for (const { client, kind, fact, at, lease } of points) {
    if (client !== id) continue;
    if (kind === "asked") asked = at;
    if (!lease) continue;
    const { granted, renewed, released } = /** @type {import("./history.js").Result} */ (Object(fact));
    const last = spans.at(-1);
    if (last && isOpen && !lease.tokens.includes(last.token)) {
      // A client that gives up a lock stops using it when it sends its request.
      const end = (granted ?? released)?.lock === lock ? asked : at;
      last.to = Math.max(last.from, Math.min(last.to, end));
      isOpen = false;
    }
    if (granted?.lock === lock && !isOpen) {
      spans.push({ client, token: granted.token, from: at, to: at });
      isOpen = true;
    }
    if (!isOpen || !(granted ?? renewed)) continue;
    const span = spans[spans.length - 1];
    span.to = Math.max(span.from, lease.until);
  }
  return spans;
}

/** @param {Scene} scene @param {number} id */
export function pausesOf({ points }, id) {
  /** @type {{ from: number, to: number }[]} */
  const pauses = [];
  for (const { client, kind, at } of points) {
    const last = pauses.at(-1);
    if (client === id && kind === "pause" && last?.to !== Infinity) pauses.push({ from: at, to: Infinity });
    if (client === id && kind === "resume" && last?.to === Infinity) last.to = at;
  }
  return pauses;
}

/** The accepted writes, each until the next one. A late write overwrites one with a newer token. @param {Scene} scene @param {string} lock */
export function writesOf(scene, lock) {
  const all = factsOf(scene, "written").filter(({ fact }) => fact.resource === lock);
  return all.map(({ fact, at }, k) => ({
    ...fact,
    from: at,
    to: all[k + 1]?.at ?? Infinity,
    isLate: fact.token < (all[k - 1]?.fact.token ?? 0),
  }));
}

/** The times that a client spends in the queue of a lock. @param {Scene} scene @param {string} lock @param {number} id */
export function waitsOf({ points }, lock, id) {
  /** @type {{ from: number, to: number }[]} */
  const waits = [];
  for (const { kind, name, fact, at } of points) {
    const about = /** @type {import("./history.js").Facts["queued"]} */ (fact);
    if (kind !== "fact" || about.lock !== lock || about.client !== id) continue;
    const last = waits.at(-1);
    if (name === "queued" && last?.to !== Infinity) waits.push({ from: at, to: Infinity });
    if (["granted", "wait_ended"].includes(name) && last?.to === Infinity) last.to = at;
  }
  return waits;
}

/** The times at which a client heard that its lease was renewed. @param {Scene} scene @param {number} id */
export const renewalsOf = ({ points }, id) =>
  points
    .filter(
      ({ client, kind, fact }) => client === id && ["heard", "kept"].includes(kind) && Object(fact).renewed,
    )
    .map(({ at }) => at);

/** The writes that clients have sent to a storage. Each lasts until the storage sees it, or its client gives up. @param {Scene} scene @param {string} lock @param {number} since */
export function sentWritesOf(scene, lock, since) {
  const points = scene.points.filter(({ at }) => at >= since);
  return points.flatMap(({ kind, client, fact, at }, k) => {
    const { write } = /** @type {OneOf<import("../../pkg/types.js").LockOp>} */ (
      (kind === "asked" && fact) || {}
    );
    if (write?.[0] !== lock) return [];
    const end = points.find(
      (later, place) =>
        place > k &&
        (later.kind === "fact"
          ? ["written", "write_refused"].includes(later.name) && Object(later.fact).client === client
          : later.client === client && ["asked", "heard"].includes(later.kind)),
    );
    return [{ client, token: write[1], value: write[2], from: at, to: end?.at ?? Infinity }];
  });
}
