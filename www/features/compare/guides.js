// Finds the named steps of two runs. A link holds only the runs, so this recognises the ready scenario that they come from.

import { scenarioOf } from "../../run/story/director.js";
import { placeSteps } from "../../run/story/steps.js";
import { withSimulation } from "../../wasm/simulator.js";

/**
 * The steps of one run.
 * @typedef {object} RunGuide
 * @property {Lesson} lesson the run itself, with the steps that are true of it
 * @property {boolean} isWhole whether the run is a ready scenario or a variant, so that all steps and the recap apply
 */
/** The events of a run depend only on its setup and its script. @typedef {{ setup: string, script: ScriptEntry[] }} Recipe */
/** A variant with the setup of a run, and the time up to which their scripts agree. @typedef {{ rule: number, same_ms: number }} Match */

/**
 * Returns the steps of both runs, or null unless they show a ready scenario with and without a rule.
 * @param {Scenario[]} scenarios as their players have them, with all defaults
 * @param {Lesson[]} lessons of that protocol
 * @returns {(RunGuide | null)[] | null}
 */
export function guidesOf(scenarios, lessons) {
  const recipes = scenarios.map(recipeOf);
  const candidates = lessons
    .filter(({ guide }) => guide)
    .map((lesson) => ({ lesson, matches: matchesOf(lesson, recipes) }));
  const wholeIn = (/** @type {(typeof candidates)[number]} */ { matches }) =>
    new Set(matches.flatMap((match) => (match?.same_ms === Infinity ? [match.rule] : []))).size;
  const hasOtherRules = recipes[0].setup !== recipes[1].setup;
  const found =
    candidates.find((each) => wholeIn(each) === 2) ??
    candidates.find((each) => hasOtherRules && wholeIn(each) === 1);
  return found?.matches.map((match, k) => match && guideOf(found.lesson, match, scenarios[k])) ?? null;
}

/** The time before which two runs must be the same. @param {Scenario[]} scenarios with all defaults */
export function surelySameUntil(scenarios) {
  const [a, b] = scenarios.map(recipeOf);
  return a.setup === b.setup ? sameUntil(a.script, b.script) : 0;
}

/** @param {Scenario} full with all defaults @returns {Recipe} */
function recipeOf(full) {
  const { version, nodes, seed, options, network, clients, sites, invariants, script = [] } = full;
  return {
    setup: JSON.stringify([version, nodes, seed, options, network, clients, sites, invariants]),
    script,
  };
}

/** Returns the variant of a lesson that agrees longest with each run. @param {Lesson} lesson @param {Recipe[]} recipes */
function matchesOf(lesson, recipes) {
  const variants = [-1, ...lesson.rules.keys()].map((rule) => ({
    rule,
    // The simulator fills in all defaults.
    ...recipeOf(
      withSimulation(lesson.scenario.protocol ?? "", scenarioOf(lesson, rule), (sim) => sim.scenario()),
    ),
  }));
  return recipes.map((recipe) =>
    variants
      .filter(({ setup }) => setup === recipe.setup)
      .map(({ rule, script }) => ({ rule, same_ms: sameUntil(script, recipe.script) }))
      .reduce(
        (best, next) => (best && best.same_ms >= next.same_ms ? best : next),
        /** @type {Match | null} */ (null),
      ),
  );
}

/** Returns the time of the first action that only one of two scripts has. @param {ScriptEntry[]} a @param {ScriptEntry[]} b */
function sameUntil(a, b) {
  const [first, second] = [a, b].map((script) => script.toSorted((x, y) => x.at_ms - y.at_ms));
  for (let k = 0; k < Math.max(a.length, b.length); k++)
    if (JSON.stringify(first[k]) !== JSON.stringify(second[k]))
      return Math.min(first[k]?.at_ms ?? Infinity, second[k]?.at_ms ?? Infinity);
  return Infinity;
}

/**
 * A comparison gives both runs the same faults. A run with other faults keeps only the steps before them.
 * @param {Lesson} lesson
 * @param {Match} match
 * @param {Scenario} scenario
 * @returns {RunGuide}
 */
function guideOf(lesson, { rule, same_ms }, scenario) {
  const original = scenarioOf(lesson, rule);
  const variant = rule < 0 ? lesson.guide : lesson.rules[rule];
  const all = variant?.steps ?? [];
  const isWhole = same_ms === Infinity;
  const end = isWhole
    ? -1
    : placeSteps(original, all).findIndex(({ script, place }) => script || place.now >= same_ms);
  const guide = {
    idea: "",
    picture: variant?.picture ?? lesson.guide?.picture,
    steps: end < 0 ? all : all.slice(0, end),
  };
  const answer = rule < 0 ? lesson.answer : lesson.rules[rule].then;
  return {
    lesson: {
      name: lesson.name,
      scenario: { ...scenario, until_ms: original.until_ms },
      answer,
      rules: [],
      guide,
    },
    isWhole: isWhole && all.length > 0,
  };
}
