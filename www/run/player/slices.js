// Long work on a run, in slices, so that the page stays alive.
//
// Such work is a generator that yields the share which is done. The commands of a player stay plain calls: the work only
// prepares what the next command needs. For example, `simulating` keeps its simulation, and `Player.load` then finds it.

import { SLICE_MS } from "../../lib/tasks.js";
import { errorKind, simulate } from "../../wasm/simulator.js";

/** @template [T=void] @typedef {Generator<number, T | void>} Work */

/** A reload prepares two runs: that of its link, and the changed one. */
const KEPT_MAX = 2;
/** What `simulating` has made, by the scenario's JSON. @type {Map<string, Simulation>} */
const simulated = new Map();

/** Works for about that long. Returns the share that is done, or undefined at the end. @param {Work} work @param {number} ms */
export function workFor(work, ms) {
  for (const end = performance.now() + ms; ;) {
    const { done, value } = work.next();
    if (done) return undefined;
    if (performance.now() >= end) return value;
  }
}

/** Advances a simulation in short strides. @param {Simulation} sim @param {number} to_ms @param {number} [whole_ms] the time that the shares refer to @returns {Work} */
export function* approach(sim, to_ms, whole_ms = to_ms) {
  for (let [now, stride] = [sim.now_ms, 1]; now < to_ms;) {
    const start = performance.now();
    sim.seek_ms((now = Math.min(to_ms, now + stride)));
    // A quiet stretch may be followed by a busy one, so the stride grows slowly, and stays a small part of the run.
    const isQuick = performance.now() - start < SLICE_MS / 4;
    stride = isQuick ? Math.min(2 * stride, Math.max(1, whole_ms / 200)) : stride / 2;
    yield Math.min(1, now / whole_ms);
  }
}

/**
 * Simulates a scenario up to a time. The next `simulateAt` of it then has nothing left to do. It is that call which
 * reports an error.
 * @param {Scenario} scenario not yet validated
 * @param {number} at_ms
 * @returns {Work}
 */
export function* simulating(scenario, at_ms) {
  // A user's code has run in its sandbox already.
  if (scenario?.protocol === "custom" || !(at_ms > 0)) return;
  /** @type {Simulation | undefined} */
  let sim;
  let isLeft = true;
  try {
    if (simulated.get(JSON.stringify(scenario))?.now_ms === at_ms) return;
    yield* approach((sim = simulate(scenario.protocol ?? "", scenario)), at_ms);
    isLeft = false;
  } catch (error) {
    isLeft = false;
    if (errorKind(error) === "panic") return;
  } finally {
    if (isLeft) sim?.free();
  }
  if (!sim) return;
  takeSimulated(scenario)?.free();
  simulated.set(JSON.stringify(scenario), sim);
  for (const [key, old] of [...simulated].slice(0, -KEPT_MAX)) {
    simulated.delete(key);
    old.free();
  }
}

/** Returns, once, what `simulating` has made. @param {Scenario} scenario */
export function takeSimulated(scenario) {
  const key = simulated.size > 0 ? JSON.stringify(scenario) : "";
  const sim = simulated.get(key);
  simulated.delete(key);
  return sim;
}
