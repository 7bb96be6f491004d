// Shrinks a run that fails a check: first its script (delta debugging, Zeller and Hildebrandt 2002), then its network
// faults. The smaller run must break the same rule, and the reference solution must pass it, so that it still shows the
// learner's mistake. The seed stays the same. Randomness is keyed, so removing an entry does not change the other random
// choices.

import { programsOf } from "../code/options.js";
import { seedsOf } from "./checks.js";
import { draftOf, textOf } from "./format.js";
import { harmAfter } from "./harm.js";
import { judgeRun } from "./trial.js";

/** @import { Check, CodeScenario, Exercise, Language } from "./format.js" */
/** @import { Verdict } from "./checks.js" */
/** @typedef {import("./format.js").Expect} Expect */
/** @typedef {import("./runner.js").Run} Run */

/** Shrinking ends after so many steps of nodes. That takes a few seconds. */
const STEPS_MAX = { javascript: 100_000, python: 15_000 };
/** What a run counts besides its steps, because its nodes have to start. */
const RUN_STEPS = 40;

/**
 * A search has shrunk its run already, so its verdict stays as it is.
 * @param {Run} anyRun
 * @param {Exercise} exercise
 * @param {Check} check
 * @param {Verdict} verdict the check's failing verdict
 * @param {() => boolean} [mayGoOn] replaces the limit on steps
 * @returns {Verdict}
 */
export function shrinkFailure(anyRun, exercise, check, verdict, mayGoOn) {
  const { failure: first } = verdict;
  if (!verdict.scenario || !first || first.unfinished || check.search) return verdict;
  const [options] = programsOf(verdict.scenario);
  const language = /** @type {Language} */ (options.language);
  const code = String(options.code).slice(0, -exercise.library[language].length || undefined);
  const fastest = exercise.isClass ? "python" : "javascript";
  const reference = textOf(exercise.source[fastest], "solution") + exercise.library[fastest];
  let steps = 0;
  /** @type {Run} */
  const run = (scenario, play) => {
    const report = anyRun(scenario, play);
    steps += RUN_STEPS + report.states.length;
    return report;
  };
  const goesOn = mayGoOn ?? (() => steps < STEPS_MAX[language]);
  /** The judged run, if it fails as the first one did. @param {CodeScenario} scenario @param {Expect} expect */
  const alike = (scenario, expect) => {
    const judged = judgeRun(run, scenario, { expect });
    const { failure } = judged;
    return failure && !failure.unfinished && (first.kind !== "rule" || failure.rule === first.rule)
      ? judged
      : null;
  };
  // A wait that has failed leaves no trace in the plain scenario.
  if (first.kind !== "rule" && !alike(verdict.scenario, check.expect)) return verdict;
  // Prefer a run in which the broken rule also harms a client.
  /** @type {CodeScenario | undefined} */
  let harmful;
  for (const seed of first.kind === "rule" ? seedsOf(check) : []) {
    if (harmful || !goesOn()) break;
    const judged = alike(draftOf(exercise, check, language, code, seed), check.expect);
    if (judged?.harm) harmful = judged.scenario;
  }
  const whole = harmful ?? verdict.scenario;
  const part = smallest(whole, ({ scenario, places }) => {
    const expect = expectOf(check.expect, whole.script, places);
    const judged = goesOn() && alike(scenario, expect);
    if (!judged || (harmful && !judged.harm)) return false;
    const options = { ...scenario.options, language: fastest, code: reference };
    return judgeRun(run, { ...scenario, options }, { expect }).failure === null;
  });
  const expect = expectOf(check.expect, whole.script, part.places);
  const { failure } = judgeRun(run, part.scenario, { ...check, expect }, { code, showsHarm: true });
  const shown = { ...verdict, scenario: part.scenario, failure: failure ?? first };
  return { ...shown, ...(!failure?.harm && harmAfter(run, [part.scenario, whole], check, first, code)) };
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
function smallest(scenario, fails) {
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
