// The checks of "Change a rule". They judge only what comes of a run, by the `outcomes` in their system's descriptor.
//
// The checks that grade demand the unchanged rules, and their adversaries use these rules to infer what a node knows.
// A safe change can mislead them. So a system gets a strategy of its own here, unless its adversary infers nothing that
// a verdict rests on. No check that grades can name these strategies.

import { RULES } from "../judge.js";
import { HUNT, OUTCOMES } from "./strategies.js";

/** @import { Check, Exercise, Language } from "../format.js" */

/**
 * @typedef {object} Outcomes
 * @property {string[]} promises what the search tries to break, as far as the form shows it
 * @property {import("./plan.js").Strategy} [strategy] by default, those of the exercise's checks
 * @property {boolean} [keepsRules] whether that strategy still gets the monitor, whose broken rules lead the search
 * @property {number} [depth] scales the steps of those checks, if a harm is much rarer than its broken rule
 * @property {string} [stallSearch] the strategy among those checks that looks for a stall; by default, the first one
 * @property {number} [stallShare] the share of the steps in which it looks for a stall, if that takes more than a few runs
 * @property {Record<string, string[]>} [extras] what the strategy demands beyond the marks, each with the extra checks that
 *   test it. A change of code that fails one of those checks waives the extra
 * @property {string[]} [ideas] changes to try. They name rules, so they fit a learner's own code too
 */

/**
 * A learner's finished code, from which a change begins. `waived` names the extras that this code lacks. They are decided
 * once, so a change that deletes an extra is still judged by it.
 * @typedef {{ code: string, waived: string[] }} Base
 */

/** The search for a stall comes first, and has at least so many steps. */
const STALL_STEPS = 3000;

/**
 * The searches of a form that count.
 * @param {Exercise} form
 */
const searchesOf = ({ checks }) =>
  checks.filter(({ deep, steps, extra, search }) => deep && steps && (!extra || search === HUNT));

/**
 * What the system of a form promises. Returns nothing if no judge knows that, and then no rule can be changed.
 * @param {Exercise} form
 * @returns {Outcomes | undefined}
 */
export function outcomesOf(form) {
  const { hunt } = form;
  const search = searchesOf(form)[0]?.search;
  if (!search) return undefined;
  if (OUTCOMES[search] || !hunt) return OUTCOMES[search];
  if ("model" in hunt) return { promises: [RULES[hunt.model], RULES.served] };
  return hunt.property === "no_errors" ? undefined : { promises: [hunt.demands, RULES.served] };
}

/**
 * The extras of which some code fails a check.
 * @param {Exercise} form
 * @param {(check: Check) => unknown} passes
 */
export async function waivedExtras(form, passes) {
  /** @type {string[]} */
  const waived = [];
  for (const [extra, names] of Object.entries(outcomesOf(form)?.extras ?? {}))
    for (const check of form.checks.filter(({ name }) => names.includes(name)))
      if (!waived.includes(extra) && !(await passes(check))) waived.push(extra);
  return waived;
}

/**
 * The searches that judge only outcomes, in place of a form's checks. There are none if no judge knows the system.
 * @param {Exercise} form
 * @param {string[]} [waived]
 * @returns {Check[]}
 */
function outcomeChecks(form, waived) {
  const outcomes = outcomesOf(form);
  if (!outcomes) return [];
  const { promises, strategy, keepsRules, depth = 1, stallSearch, stallShare = 0 } = outcomes;
  const own = searchesOf(form);
  const total = own.reduce((sum, { steps = 0 }) => sum + steps, 0);
  const whole = { name: "Any faults", demands: promises.join(" "), ...(!keepsRules && { expect: {} }) };
  const searches = strategy ? [{ ...own[0], ...whole, steps: (1 - stallShare) * total }] : own;
  const stalling = searches.find((it) => it.search === stallSearch);
  const steps = Math.max(STALL_STEPS, stallShare * total);
  return [
    { ...(stalling ?? searches[0]), name: "Faults that end", judges: "progress", steps },
    ...searches
      .filter((it) => it !== stalling)
      .map((it) => ({ ...it, judges: "safety", steps: depth * Number(it.steps) })),
  ].map((check) => /** @type {Check} */ ({ ...check, promises, waived, extra: false }));
}

/**
 * An exercise with those searches as its checks. The base takes the place of the solution, because a stall
 * counts only in a run which that finishes.
 * @param {Exercise} exercise
 * @param {Language} language
 * @param {Base | null} base
 * @returns {Exercise}
 */
export function forOutcomes(exercise, language, base) {
  return {
    ...exercise,
    tasks: undefined,
    target: undefined,
    requirements: undefined,
    source: { ...exercise.source, ...(base && { [language]: base.code }) },
    checks: outcomeChecks(exercise, base?.waived),
    classes: exercise.classes && forOutcomes(exercise.classes, language, base),
  };
}
