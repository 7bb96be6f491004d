// Shrinks a run that fails a check: first its script (delta debugging, Zeller and Hildebrandt 2002), then its network
// faults. The smaller run must break the same rule, and the reference solution must pass it, so that it still shows the
// learner's mistake. The seed stays the same. Randomness is keyed, so removing an entry does not change the other random
// choices.

import { programsOf } from "../../protocols/custom/options.js";
import { findFailure, seedsOf } from "./checks.js";
import { scenarioOf, textOf } from "./format.js";

/** @typedef {import("./format.js").Expect} Expect */
/** @typedef {import("./checks.js").Run} Run */

/**
 * @param {Run} run
 * @param {Exercise} exercise
 * @param {Check} check
 * @param {Verdict} verdict the check's failing verdict
 * @param {() => boolean} hasTime whether there is time to try more
 * @returns {Verdict}
 */
export function shrinkFailure(run, exercise, check, verdict, hasTime) {
  if (!verdict.scenario) return verdict;
  const rule = verdict.failure?.rule;
  const [options] = programsOf(verdict.scenario);
  const language = /** @type {Language} */ (options.language);
  const code = String(options.code).slice(0, -exercise.library[language].length || undefined);
  const fastest = exercise.isClass ? "python" : "javascript";
  const reference = textOf(exercise.source[fastest], "solution") + exercise.library[fastest];
  const failsAlike = (/** @type {CodeScenario} */ scenario, /** @type {Expect} */ expect) => {
    const failure = findFailure(run, scenario, { expect });
    return failure !== null && (!rule || failure.rule === rule);
  };
  // Prefer a run in which the broken rule also harms a client.
  const harmful = (rule ? seedsOf(check) : [])
    .map((seed) => scenarioOf(exercise, check, language, code, seed))
    .find((it) => hasTime() && harmOf(run, it, check.expect) && failsAlike(it, check.expect));
  const whole = harmful ?? verdict.scenario;
  const part = smallest(whole, ({ scenario, places }) => {
    const expect = expectOf(check.expect, whole.script, places);
    if (!hasTime() || !failsAlike(scenario, expect) || (harmful && !harmOf(run, scenario, expect)))
      return false;
    const options = { ...scenario.options, language: fastest, code: reference };
    return findFailure(run, { ...scenario, options }, { expect }) === null;
  });
  const expect = expectOf(check.expect, whole.script, part.places);
  const failure = explainedFailure(run, part.scenario, expect, code) ?? verdict.failure;
  return { ...verdict, scenario: part.scenario, failure };
}

/** The failure that a run has apart from its rules. @param {Run} run @param {CodeScenario} scenario @param {Expect} expect */
export const harmOf = (run, scenario, expect) =>
  findFailure(run, scenario, { expect: { ...expect, rules: undefined } });

/**
 * Returns the failure of a run. A broken rule comes with its line, and with its harm if the run shows any.
 * @param {Run} run @param {CodeScenario} scenario @param {Expect} expect @param {string} code
 * @returns {Failure | null}
 */
export function explainedFailure(run, scenario, expect, code) {
  const failure = findFailure(run, scenario, { expect }, code);
  const harm = failure?.rule && harmOf(run, scenario, expect);
  if (!failure || !harm) return failure;
  return {
    ...failure,
    text: `${failure.text} The harm: ${harm.text}`,
    harm: { text: harm.text, at_ms: Math.max(failure.at_ms, harm.at_ms) },
  };
}

/**
 * A reduced scenario. `places` has the index of each of its entries in the original script.
 * @typedef {{ scenario: CodeScenario, places: number[] }} Part
 */

/** Shrinking tries to shorten each pause in the script to this length, in milliseconds. */
const PAUSE_MS = 50;

/**
 * @param {Part["scenario"]} scenario a failing scenario
 * @param {(part: Part) => boolean} fails
 * @returns {Part}
 */
export function smallest(scenario, fails) {
  /** @type {Part} */
  let best = { scenario, places: scenario.script.map((_, place) => place) };
  const tryChange = (/** @type {Scenario} */ change, places = best.places) => {
    const part = { scenario: { ...best.scenario, ...change }, places };
    if (!fails(part)) return false;
    best = part;
    return true;
  };
  const count = () => best.places.length;
  for (let size = Math.ceil(count() / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = 0; at < count();) {
      const stays = (/** @type {unknown} */ _, /** @type {number} */ place) =>
        place < at || place >= at + size;
      if (!tryChange({ script: best.scenario.script.filter(stays) }, best.places.filter(stays))) at += size;
    }
  }
  const { network = {} } = scenario;
  for (const fault of /** @type {const} */ (["loss", "duplicate", "reorder"]))
    if (network[fault]) tryChange({ network: { ...best.scenario.network, [fault]: 0 } });
  for (let at = 1; at < count(); at++) {
    const { script } = best.scenario;
    const late = script[at].at_ms - script[at - 1].at_ms - PAUSE_MS;
    const sooner = (/** @type {ScriptEntry} */ entry, /** @type {number} */ place) =>
      place < at ? entry : { ...entry, at_ms: entry.at_ms - late };
    if (late > 0) tryChange({ script: script.map(sooner) });
  }
  return best;
}

/**
 * Adapts the expectations to a run with fewer requests. Expectations refer to requests by index.
 * @param {Expect} expect
 * @param {ScriptEntry[]} script the original script
 * @param {number[]} places the indexes of the remaining entries
 * @returns {Expect}
 */
function expectOf(expect, script, places) {
  const all = script.flatMap((entry, place) => (entry.do === "request" ? [place] : []));
  const now = all.filter((place) => places.includes(place));
  const { results, same, ...others } = expect;
  return {
    ...others,
    ...(results && { results: results.filter((_, request) => now.includes(all[request])) }),
    ...(same && {
      same: same
        .map((group) => group.map((request) => now.indexOf(all[request])).filter((request) => request >= 0))
        .filter((group) => group.length > 1),
    }),
  };
}
