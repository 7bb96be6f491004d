// The wait-for graph: an edge leads from a client to the lock that it waits for, and from a lock to each of its holders.

import { factsOf } from "./scene.js";

/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {{ client: number, lock: string, kind: "holds" | "waits" | "refused", inCycle: boolean }} Edge */

/** The cycle that exists, or the one that the service has broken, as long as the others still wait. @param {Scene} scene */
function cycleOf(scene) {
  const { deadlock, waits } = scene.table;
  if (deadlock) return { cycle: deadlock, refused: null };
  const last = factsOf(scene, "deadlock").at(-1);
  const refused = factsOf(scene, "wait_ended").findLast(({ fact }) => fact.why === "deadlock");
  if (!last || !refused || refused.id < last.id) return { cycle: [], refused: null };
  const { cycle, victim } = last.fact;
  const stands = cycle.every((client, k) =>
    client === victim
      ? !waits.some(({ from }) => from === victim)
      : waits.some(({ from, to }) => from === client && to === cycle[(k + 1) % cycle.length]),
  );
  return stands ? { cycle, refused: refused.fact } : { cycle: [], refused: null };
}

/** A step shows the cycle before the service breaks it with `focus.unbroken`. @param {Scene} scene */
export function graphOf(scene) {
  const { cycle, refused } = cycleOf(scene);
  const victim = scene.moment.mark.focus?.unbroken ? null : (refused?.client ?? null);
  /** @type {Edge[]} */
  const waits = scene.table.locks.flatMap(({ name, queue }) =>
    queue.map(({ client }) => ({ client, lock: name, kind: "waits", inCycle: cycle.includes(client) })),
  );
  if (refused)
    waits.push({
      client: refused.client,
      lock: refused.lock,
      kind: victim === null ? "waits" : "refused",
      inCycle: true,
    });
  const wanted = new Set(waits.filter(({ inCycle }) => inCycle).map(({ lock }) => lock));
  /** @type {Edge[]} */
  const holds = scene.table.locks.flatMap(({ name, holders }) =>
    holders.map(({ client }) => ({
      client,
      lock: name,
      kind: "holds",
      inCycle: cycle.includes(client) && wanted.has(name),
    })),
  );
  return { edges: [...holds, ...waits], cycle, victim };
}
