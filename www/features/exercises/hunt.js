// Searches for a failing run beyond an exercise's checks. An exercise with a model uses the hunt of the built-in protocols.

import { runCheck } from "./checks.js";
import { rulesOf } from "./format.js";
import { huntWithRequests } from "./request-hunt.js";
import { explainedFailure, shrinkFailure } from "./shrink.js";

/** @typedef {import("./checks.js").Run} Run */
/** @typedef {typeof import("../../wasm/nodes.js")} Simulator */
/** @typedef {{ exercise: Exercise, language: Language, code: string, seed: number }} Target */
/** @typedef {(runs: number, shrinking: boolean) => boolean} OnProgress receives the progress, and returns whether to continue */
/** @typedef {{ runs: number, found?: { scenario: CodeScenario, failure: Failure } }} Finding */

/** The maximum number of scenarios to try while shrinking. */
const SHRINK_TRIES_MAX = 20_000;
/** Each hunt has this many seeds for generators. The checks use seeds below the first hunt's. */
const SEEDS_PER_HUNT = 100_000;
/** No clock skew, disk faults, Byzantine nodes or membership changes. */
const BUDGET = { clocks: false, disks: false, liars: false, members: false };

/** The message for each kind of liveness failure. @type {Record<string, string>} */
const LIVENESS_MESSAGES = {
  silence: "All faults have ended, but the last request gets no answer.",
  storm: "All faults have ended, but the nodes keep flooding the network.",
};

/**
 * @param {Simulator} simulator
 * @param {{ hunted: string }} program the program that runs the nodes for this simulator
 * @param {Target} target
 * @param {OnProgress} onProgress
 * @returns {{ runs: number, verdict: Verdict | null }}
 */
export function hunt(simulator, program, target, onProgress) {
  const { exercise, language, code } = target;
  if (!exercise.hunt) throw new Error("This exercise has no hunt.");
  if ("property" in exercise.hunt)
    return resultOf(huntWithRequests(simulator.run, exercise.hunt, target, onProgress));
  const { model, ...cluster } = exercise.hunt;
  const options = { language, code: code + exercise.library[language], model };
  program.hunted = JSON.stringify({ ...cluster, options });
  return resultOf(huntWithModel(simulator, target, onProgress));
}

/** @param {Finding} finding */
function resultOf({ runs, found }) {
  if (!found) return { runs, verdict: null };
  const scenario = { ...found.scenario, title: "A failing run from the hunt" };
  return { runs, verdict: { name: "Hunt", passed: false, failure: found.failure, scenario } };
}

/**
 * The simulator's hunt does not show its runs to the rules. So it takes turns with new runs from the exercise's generators.
 * @param {Simulator} simulator @param {Target} target @param {OnProgress} onProgress @returns {Finding}
 */
function huntWithModel({ Hunt, run, shrink }, target, onProgress) {
  const hunt = new Hunt({ protocol: "custom", strategy: "swarm", budget: BUDGET, seed: target.seed });
  const generated = target.exercise.checks.filter(({ generate, expect }) => generate && expect.rules);
  let runs = 0;
  const goesOn = () => onProgress(runs, true);
  try {
    for (let turn = 0; ; turn++) {
      runs++;
      const caught = hunt.run(() => false);
      if (caught) {
        const { scenario } = shrink(
          caught.scenario,
          caught.breach,
          caught.patience_ms,
          null,
          SHRINK_TRIES_MAX,
          goesOn,
        );
        return { runs, found: describe(run, target, /** @type {CodeScenario} */ (scenario), caught.breach) };
      }
      if (!onProgress(runs, false)) return { runs };
      if (generated.length === 0) continue;
      runs++;
      const found = tryGenerated(run, target, generated[turn % generated.length], turn, goesOn);
      if (found || !onProgress(runs, false)) return { runs, found };
    }
  } finally {
    hunt.free();
  }
}

/**
 * Judges a new run of a generated check by its rules alone. Returns the shrunk run if it fails.
 * @param {Run} run @param {Target} target @param {Check} check @param {number} turn @param {() => boolean} goesOn
 */
function tryGenerated(run, { exercise, language, code, seed }, check, turn, goesOn) {
  const { rules, linearizable } = check.expect;
  const lenient = { ...check, seeds: 1, expect: { rules, linearizable } };
  const verdict = runCheck(run, exercise, lenient, language, code, [(seed + 1) * SEEDS_PER_HUNT + turn]);
  const { scenario, failure } = shrinkFailure(run, exercise, lenient, verdict, goesOn);
  return scenario && failure && { scenario, failure };
}

/** @param {Run} run @param {Target} target @param {CodeScenario} scenario @param {import("../../pkg/custom.js").Breach} breach */
function describe(run, { exercise, code }, scenario, breach) {
  const found = explainedFailure(run, scenario, { linearizable: true, rules: rulesOf(exercise) }, code);
  const text = (typeof breach === "string" && LIVENESS_MESSAGES[breach]) || "A safety property is violated.";
  return { failure: found ?? { text, at_ms: scenario.script.at(-1)?.at_ms ?? 0, line: null }, scenario };
}
