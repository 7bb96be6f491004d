// The history of one lock as spans of time: who held it, who trusted a lease, who was paused, and what the storage held.

import { clientClock } from "../../run/clients.js";
import { factsOf } from "./scene.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** A span that has not ended has `to` Infinity. @typedef {{ client: number, token: number, from: number, to: number }} Span */

/** The grants of a lock, each until its release. @param {Scene} scene @param {string} lock */
export function holdsOf(scene, lock) {
  /** @type {(Span & { expired: boolean, shared: boolean })[]} */
  const holds = [];
  for (const { kind, name, fact, at } of scene.points) {
    const about =
      /** @type {import("./events.js").Facts["granted"] & import("./events.js").Facts["released"]} */ (fact);
    if (kind !== "fact" || about.lock !== lock || !(name === "granted" || about.left === 0)) continue;
    const { client, token, mode, by } = about;
    const last = holds.findLast((hold) => hold.client === client);
    if (last?.to === Infinity) Object.assign(last, { to: at, expired: by === null });
    if (name === "granted")
      holds.push({ client, token, from: at, to: Infinity, expired: false, shared: mode === "shared" });
  }
  return holds;
}

/** The times in which a client trusts its lease for a lock. It counts from its request, by its own clock. @param {Scene} scene @param {string} lock @param {number} id */
export function trustOf({ points, moment: { options, scenario } }, lock, id) {
  const ppm = Math.min(options.lease_drift_ppm ?? 0, 999_999);
  /** @type {Span[]} */
  const spans = [];
  /** @type {Span | null} */
  let open = null;
  let asked = 0;
  for (const { client, kind, fact, at } of points) {
    if (client !== id || !fact) continue;
    if (kind === "asked") asked = at;
    if (kind !== "heard") continue;
    const { granted, renewed, released, refused } =
      /** @type {OneOf<import("../../pkg/types.js").LockOutput>} */ (fact);
    const { token } = /** @type {Partial<Span>} */ (open ?? {});
    if (granted?.lock === lock && granted.token !== token) {
      if (open) open.to = Math.min(open.to, asked);
      spans.push((open = { client, token: granted.token, from: at, to: at }));
    }
    if (!open) continue;
    const ttl = ((granted ?? renewed)?.ttl_ms ?? 0) / clientClock(scenario.script ?? [], id, at).pace;
    const start = options.mutant === "lease_from_answer" ? at : asked;
    if (ttl > 0) open.to = Math.max(open.from, start + (ttl * (1e6 - ppm)) / (1e6 + ppm));
    if (
      (released?.lock === lock && released.left === 0) ||
      refused === "expired" ||
      refused === "no_session"
    ) {
      open.to = Math.max(open.from, Math.min(open.to, released ? asked : at));
      open = null;
    }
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
    const about = /** @type {import("./events.js").Facts["queued"]} */ (fact);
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
    .filter(({ client, kind, fact }) => client === id && kind === "heard" && Object(fact).renewed)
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
