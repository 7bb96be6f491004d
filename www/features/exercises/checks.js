// Runs the checks of an exercise. The caller provides the simulator, because this module runs both in a worker and in
// Node.

import { programsOf } from "../../protocols/custom/options.js";
import { costOf } from "./cost.js";
import { scenarioOf } from "./format.js";
import { failureOf, lockFigures } from "./judge.js";
import { findBrokenRule } from "./rules/index.js";

/**
 * Runs a scenario and returns its report. `line` is the line of the code's first error. Rules need the `states` that
 * the nodes have been in.
 * @typedef {(scenario: Scenario) => RunReport & { line?: number | null, states?: import("./rules/steps.js").State[] }} Run
 */

/**
 * The result of a check.
 * @typedef {object} Verdict
 * @property {string} name
 * @property {boolean} passed
 * @property {Failure} [failure]
 * @property {CodeScenario} [scenario] the run that fails
 * @property {string} [figures] performance figures of a passing run, as text
 * @property {import("./cost.js").Cost} [cost] that of the first run, if the check asks for it
 */

/**
 * @param {Run} run
 * @param {Exercise} exercise
 * @param {Check} check
 * @param {Language} language
 * @param {string} code
 * @param {number[]} [seeds] all of the check's seeds by default
 * @returns {Verdict}
 */
export function runCheck(run, exercise, check, language, code, seeds = seedsOf(check)) {
  for (const seed of seeds) {
    const scenario = scenarioOf(exercise, check, language, code, seed);
    const failure = findFailure(run, scenario, check, code);
    if (failure) return { name: check.name, passed: false, failure, scenario };
  }
  if (check.expect.figures === "cost") {
    const measured = scenarioOf(exercise, check, language, code, seeds[0]);
    return { name: check.name, passed: true, cost: costOf(run(measured), measured) };
  }
  const scenario = scenarioOf(exercise, check, language, code);
  const figures = check.expect.figures && lockFigures(run(scenario), scenario);
  return { name: check.name, passed: true, ...(figures && { figures }) };
}

/** @param {Check} check */
export const seedsOf = ({ seeds = 1 }) => Array.from({ length: seeds }, (_, place) => place + 1);

/**
 * A broken rule comes first, because a wrong answer is only its symptom.
 * @param {Run} run
 * @param {CodeScenario} scenario
 * @param {Pick<Check, "expect">} check
 * @param {string} [code] the learner's code; with it, a broken rule gets a line
 * @returns {Failure | null}
 */
export function findFailure(run, scenario, check, code) {
  try {
    const report = run(scenario);
    const failure =
      findBrokenRule(check.expect, scenario, report.states, code) ?? failureOf(check.expect, report);
    if (failure?.rule) return failure;
    // The code of a library follows the learner's, and is not in the editor.
    if (code !== undefined && failure?.line && failure.line > code.split("\n").length) failure.line = null;
    const failed = report.violations[0]?.nodes[0];
    if (!failure || failed === undefined || !programsOf(scenario).some(({ node }) => node === failed))
      return failure;
    const text = `Node ${failed} belongs to the exercise, and could not handle what it received. ${failure.text}`;
    return { ...failure, text, line: null };
  } catch (error) {
    const { name, message } = /** @type {Error} */ (error);
    if (!/BudgetError|ScenarioError/.test(name)) throw error;
    const flood = name === "BudgetError";
    const text = flood
      ? "The nodes send messages without end: the run had to be stopped."
      : `The scenario of this check is invalid: ${message}`;
    return { text, at_ms: 0, line: null };
  }
}
