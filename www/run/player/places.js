// Finds positions in a run: the event that a link names, and the event in which a client received a response.

import { firstWhere } from "../../lib/search.js";
import { errorKind, simulate } from "../../wasm/simulator.js";
import { takeSimulated } from "./slices.js";

/** How far behind its time the event of a link is sought. */
const EVENTS_BEYOND_MAX = 50_000;

/**
 * Starts a simulation at a time, or at an exact event. Throws if the scenario is invalid or lacks that event.
 * @param {string} protocol must be loaded
 * @param {Scenario} scenario
 * @param {number} at_ms
 * @param {number} [position]
 * @returns {{ sim: Simulation, exact: boolean }} `exact`: whether that event happens at that time
 */
export function simulateAt(protocol, scenario, at_ms, position) {
  const sim = takeSimulated(scenario) ?? simulate(protocol, scenario);
  try {
    if (at_ms > 0) sim.seek_ms(at_ms);
    else if (sim.now_ms > 0) sim.seek_event(0);
    return { sim, exact: position === undefined || seekToPosition(sim, position, at_ms) };
  } catch (error) {
    if (errorKind(error) !== "panic") sim.free();
    throw error;
  }
}

/** Seeks to a place, also if more events follow at its time. @param {Simulation} sim @param {import("./player.js").Place} place */
export function seekExactly(sim, { position, now }) {
  sim.seek_ms(now);
  if (sim.position !== position && position > 0) sim.seek_event(position - 1);
}

/**
 * Seeks to the exact event of a link. Returns whether the event happens at the link's time. If it does not, this build
 * runs the scenario differently.
 * @param {Simulation} sim
 * @param {number} position
 * @param {number} at_ms
 */
function seekToPosition(sim, position, at_ms) {
  if (sim.position !== position) {
    const reached = sim.position;
    // A run need not end, so a damaged link could keep this loop busy for seconds.
    const reach = Math.min(position, sim.length + EVENTS_BEYOND_MAX);
    while (sim.length < reach && sim.step());
    if (sim.length < position)
      throw new Error(
        `The link points to event ${position}, but the run is at event ${reached} at that time.`,
      );
    // The page never shows a run before its first event. The start is time 0, after all events at that time.
    if (position === 0) {
      sim.seek_ms(0);
      return at_ms === 0;
    }
    sim.seek_event(position - 1);
  }
  const [before] = position > 0 ? sim.trace(position - 1, position) : [];
  const [after] = sim.trace(position, position + 1);
  const near = 0.0005;
  return (
    sim.position === position &&
    (before?.at_ms ?? 0) <= at_ms + near &&
    (after?.at_ms ?? Infinity) >= at_ms - near
  );
}

/**
 * Returns the id of the event in which a client received a response at `at_ms`.
 * @param {Simulation} sim
 * @param {number} client
 * @param {number} at_ms
 */
export function responseEvent(sim, client, at_ms) {
  const first = firstWhere(sim.length, (id) => sim.trace(id, id + 1)[0].at_ms >= at_ms);
  const events = sim.trace(first, first + 1000);
  return events.find((event) => event.client === client && event.kind === "answer")?.id ?? first;
}
