// Runs scenarios in the simulator, either as they are written or with an adversary that plays them live.

import { programsOf } from "../code/options.js";
import { run } from "../../wasm/nodes.js";
import { FLOOD } from "./judge.js";
import { LiveRun } from "./search/live-run.js";
import { playPlan } from "./search/plan.js";
import { RunEnded } from "./search/run-ended.js";
import { playWithSequel } from "./search/sequels.js";
import { strategyOf } from "./search/strategies.js";
import { playScript } from "./search/waits.js";

/** @import { Check, CodeScenario, Exercise } from "./format.js" */
/** @typedef {import("../runtime/program.js").Program} Program */
/**
 * How to play a scenario live. Without a plan, it is a script that waits for conditions.
 * `sequel` is the seed of a sequel that takes over at a broken rule. `judges` and `waived` are those of the check.
 * If it judges progress, a wait in vain counts only after the faults.
 * @typedef {{ monitor?: string, search?: string, hunt?: Exercise["hunt"], plan?: import("./search/plan.js").Plan, sequel?: number, judges?: Check["judges"], waived?: string[] }} Play
 */
/** What a run has reached of the learner's code, and the lines that could run. @typedef {{ branches: number[], lines: number[], runnable: number[] }} Covered */
/**
 * What a live run adds to its report.
 * @typedef {object} Played
 * @property {CodeScenario} scenario a plain one, which repeats the run
 * @property {import("./judge.js").Symptom | null} symptom the failure that the adversary has found
 * @property {import("./search/live-run.js").Reached[]} reached
 * @property {number[]} ends the index of the latest state after each move
 * @property {string} figures
 * @property {Error} [trouble] an error of the strategy, which a message of an unknown form can cause
 */
/**
 * `line` is that of the code's first error. `isUnfinished` says that this error is a limit on real time.
 * @typedef {RunReport & { line?: number | null, isUnfinished?: boolean, states: import("./rules/steps.js").State[], covered: Covered, played?: Played }} Report
 */
/** @typedef {(scenario: Scenario, play?: Play) => Report} Run */

/** @param {Program} program the untraced program of the simulator @returns {Run} */
export const runnerOf = (program) => (scenario, play) => {
  const [{ code }] = programsOf(scenario);
  program.cover(typeof code === "string" ? code : null);
  const report = withoutVariables(program, () =>
    play ? playLive(program, /** @type {CodeScenario} */ (scenario), play) : run(scenario),
  );
  return {
    ...program.withLine(report),
    isUnfinished: Reflect.get(program.firstError ?? {}, "unfinished") === true,
    covered: coveredBy(program),
  };
};

/**
 * Each frame and each report asks for the variables of all nodes. That is slow, and no check may read them.
 * @template T @param {Program} program @param {() => T} act
 */
function withoutVariables(program, act) {
  program.memory = () => "{}";
  try {
    return act();
  } finally {
    Reflect.deleteProperty(program, "memory");
  }
}

/** @param {Program} program @returns {Covered} */
export const coveredBy = (program) => ({ ...program.covered(), runnable: program.runnableLines() });

/** @param {Program} program @param {CodeScenario} scenario @param {Play} play */
function playLive(
  program,
  scenario,
  { monitor, search, hunt, plan, judges, waived = [], sequel = plan?.sequel },
) {
  const live = new LiveRun(program, scenario, monitor);
  live.seeksStall = judges === "progress";
  live.waived = waived;
  try {
    /** @type {number[]} */
    const ends = [];
    const play = () =>
      plan ? playPlan(live, strategyOf({ search, judges }, hunt), plan, ends) : playScript(live, scenario);
    const trouble = troubleOf(
      live,
      sequel ? () => playWithSequel(live, play, String(monitor), sequel) : play,
    );
    if (live.seeksStall && live.symptom?.kind === "progress") troubleOf(live, () => live.heal());
    const { report, scenario: plain } = live.end();
    const { symptom, reached, figures } = live;
    return { ...report, played: { scenario: plain, symptom, reached, ends, figures, trouble } };
  } finally {
    live.free();
  }
}

/** Returns the error with which a player has tripped over a value. @param {LiveRun} live @param {() => void} play */
function troubleOf(live, play) {
  try {
    play();
  } catch (error) {
    if (error instanceof TypeError) return error;
    if (/** @type {Error} */ (error).name === "BudgetError") live.symptom = { ...FLOOD, at_ms: live.now };
    else if (!(error instanceof RunEnded)) throw error;
  }
  return undefined;
}
