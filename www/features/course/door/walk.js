// Solves a step of the front door in a hidden run.

import { Frame } from "../../../run/stage/frame.js";
import { actionOf, watchFor } from "./tasks.js";

/** The interval between checks of the goal, in virtual milliseconds. */
const CHECK_INTERVAL_MS = 10;
/** How long to wait for the goal, and for a click to become possible, in virtual milliseconds. */
const GOAL_TIMEOUT_MS = 4000;
const PRESS_TIMEOUT_MS = 1000;

/** @param {Simulation} sim @param {ProtocolInfo} info */
export function nodesIn(sim, info) {
  return new Frame(info.glance, info.roles, info.conducts).read(sim.frame()).everyNode();
}

/**
 * Makes some clicks, and plays until the goal is reached. Returns false if that takes too long.
 * @param {Simulation} sim
 * @param {ProtocolInfo} info
 * @param {Door} door
 * @param {import("./tasks.js").Press[]} way
 * @param {import("../../../run/story/goal.js").GoalWatch} goal
 */
export function walk(sim, info, door, way, goal) {
  let done = false;
  const waitFor = (/** @type {number} */ ms, condition = () => false) => {
    const end = sim.now_ms + ms;
    while (!(done ||= goal.look(sim, nodesIn(sim, info))) && !condition() && sim.now_ms < end)
      sim.advance_ms(CHECK_INTERVAL_MS);
  };
  for (const press of way) {
    const offered = () => actionOf(door, press, nodesIn(sim, info));
    waitFor(PRESS_TIMEOUT_MS, () => Boolean(offered()));
    const action = offered();
    if (action) sim.apply(action);
    const until = press.until && watchFor(press.until, sim);
    if (until) waitFor(PRESS_TIMEOUT_MS, () => until.look(sim, nodesIn(sim, info)));
  }
  waitFor(GOAL_TIMEOUT_MS);
  return done;
}
