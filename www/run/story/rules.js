// The rules that hold a ready scenario together: what its run becomes without one of them.

import { isRecord } from "../../lib/unchecked.js";

/**
 * A rule of a ready scenario, as its steps file has it.
 * @typedef {object} Rule
 * @property {string} rule what it says
 * @property {Partial<Scenario>} without what is different where it is left out; or where it is put back, if it is missing
 * @property {ScriptEntry[]} [also] what happens besides, for the harm to be seen
 * @property {boolean} [missing] whether the scenario itself leaves it out
 * @property {string} then what happens then, and why
 * @property {import("../picture/types").Step[]} steps the steps of that run
 * @property {string} [picture] the picture of that run
 */

/**
 * The scenario without a rule.
 * @param {Scenario} scenario
 * @param {Pick<Rule, "without" | "also"> & Partial<Rule>} rule
 * @returns {Scenario}
 */
export function without(scenario, { without: change, also = [], then = "" }) {
  // The lead-in, the description and the expected result are about the unchanged run.
  const { watch: _, expect: __, ...kept } = /** @type {Scenario & { expect?: unknown }} */ (scenario);
  const { script = [], ...changed } = /** @type {Scenario} */ (merged(kept, change));
  // What is done at one moment is done in this order.
  return { ...changed, about: then, script: [...script, ...also].sort((a, b) => a.at_ms - b.at_ms) };
}

/**
 * The index of the rule that cures a scenario's trouble, or -1: a missing rule that a user can put in by a setting.
 * @param {Pick<Lesson, "rules">} lesson
 */
export const fixOf = ({ rules }) =>
  rules.findIndex(
    ({ missing, without: { script, sites, options } }) =>
      missing && (!script || sites) && !("mutant" in Object(options)),
  );

/**
 * The scenario with a rule and without it. Where the rule is an option, both runs have the same faults.
 * @param {Scenario} scenario
 * @param {Rule} rule
 * @returns {[Scenario, Scenario]}
 */
export function bothWays(scenario, rule) {
  const { options, ...faults } = rule.without;
  const original = options ? without(scenario, { without: faults, also: rule.also }) : scenario;
  const changed = without(scenario, rule);
  const [kept, leftOut] = rule.missing ? [changed, original] : [original, changed];
  return [
    { ...kept, title: "With all rules" },
    { ...leftOut, title: `Left out: ${rule.rule}` },
  ];
}

/**
 * A copy in which what `change` names is as it says.
 * @param {unknown} value
 * @param {unknown} change
 * @returns {unknown}
 */
function merged(value, change) {
  if (!isRecord(change) || !isRecord(value)) return change;
  const parts = Object.entries(change).map(([name, part]) => [name, merged(value[name], part)]);
  return { ...value, ...Object.fromEntries(parts) };
}
