// Solves the steps of a chapter in a hidden run. The page uses this to open a chapter in the middle. Tests use it too.

import { Frame } from "../../run/stage/frame.js";
import { GoalWatch } from "./goal.js";
import { pressed } from "../../run/press.js";

/** The interval between checks of the goal, in virtual milliseconds. */
const CHECK_INTERVAL_MS = 2;
/** How long to wait for a goal before giving up, in virtual milliseconds. */
const GOAL_TIMEOUT_MS = 10_000;

/** @param {Simulation} sim @param {ProtocolInfo} info */
export function nodesIn(sim, info) {
  return new Frame(info.glance, info.roles, info.conducts).read(sim.frame()).everyNode();
}

/**
 * Plays a step's solution until its goal is reached. Returns an error message, or "" on success.
 * @param {Simulation} sim
 * @param {ProtocolInfo} info
 * @param {Chapter} chapter
 * @param {number} number the step's index
 * @param {number} [slow_ms] the simulated reader's delay before each click, in virtual milliseconds
 * @param {(goal: GoalWatch) => void} [acted] called after each click
 */
export function walkStep(sim, info, chapter, number, slow_ms = 0, acted = () => {}) {
  const step = chapter.steps[number];
  const goal = new GoalWatch(step.goal, sim.position);
  let reached = false;
  const waitFor = (/** @type {() => boolean} */ condition) => {
    for (const end = sim.now_ms + GOAL_TIMEOUT_MS; sim.now_ms < end; sim.advance_ms(CHECK_INTERVAL_MS))
      if (condition()) return true;
    return false;
  };
  const checkGoal = () => (reached ||= goal.look(sim, nodesIn(sim, info)));
  if (checkGoal()) return "its goal is reached before anything is done";
  for (const [k, press] of (step.way ?? []).entries()) {
    // The run is paused until the first click, unless the chapter plays from the start.
    const end = k > 0 || chapter.plays ? sim.now_ms + slow_ms : 0;
    while (sim.now_ms < end) {
      sim.advance_ms(CHECK_INTERVAL_MS);
      checkGoal();
    }
    const actions = pressed(chapter, step, press, nodesIn(sim, info));
    if (actions.length === 0) return `there is no “${press.press}” to press`;
    for (const action of actions) sim.apply(action);
    acted(goal);
    const until = press.until && new GoalWatch(press.until, sim.position);
    const isOver = () => {
      checkGoal();
      return until?.look(sim, nodesIn(sim, info)) ?? true;
    };
    if (!waitFor(isOver)) return `what is waited for after “${press.press}” does not come`;
  }
  return waitFor(checkGoal) ? "" : "its goal is not reached";
}

/**
 * The index of the step that started the run which step `number` uses.
 * @param {Chapter} chapter
 * @param {number} number
 */
export function beginningOf({ steps }, number) {
  return steps.findLastIndex(({ run }, k) => run !== undefined && k <= number);
}

/** The protocol of a step's run. @param {Chapter} chapter @param {number} number the step's index */
export const protocolOf = (chapter, number) =>
  String(chapter.steps[beginningOf(chapter, number)].run?.protocol);

/**
 * Returns the run at the start of a step, after playing the solutions of the steps before it.
 * @param {Chapter} chapter
 * @param {number} number
 * @param {(scenario: Scenario) => { sim: Simulation, info: ProtocolInfo }} begin
 */
export function runBefore(chapter, number, begin) {
  const first = beginningOf(chapter, number);
  const { run = {}, open_ms = 0 } = chapter.steps[first];
  const { sim, info } = begin(run);
  sim.seek_ms(open_ms);
  for (let k = first; k < number; k++) walkStep(sim, info, chapter, k);
  return { sim, info };
}
