// Divides an exercise into the parts that the page shows one at a time.

import { isExtra } from "../engine.js";

/** @import { Check, Exercise, Task } from "../engine.js" */

/**
 * The target comes after the last task, and has all checks that are not extra.
 * @typedef {Task & { number: number, checks: Check[], isTarget?: boolean }} Part
 */

/** Lists the parts. The list is empty if the checks belong to no parts. @param {Exercise} exercise @returns {Part[]} */
export function partsOf(exercise) {
  const { tasks = [], checks, target } = exercise;
  const parts = (checks.every(({ part }) => part) ? tasks : []).map((task, index) => ({
    ...task,
    number: index + 1,
    checks: checks.filter(({ part }) => part === index + 1),
  }));
  if (!target?.below || parts.length === 0) return parts;
  const { why, what = "", hints = [] } = target;
  const title = "Beat the target";
  const required = checks.filter((check) => !isExtra(exercise, check));
  return [...parts, { title, why, what, hints, number: parts.length + 1, checks: required, isTarget: true }];
}

/**
 * Finds the part that a link names. Links count the parts of the handlers, whatever style the learner writes in.
 * @param {Part[]} parts
 * @param {string} name a number, or "target"
 */
export function linkedPart(parts, name) {
  if (name === "target") return parts.at(-1);
  const wanted = Number(name);
  return (
    parts.find(({ matches }) => matches?.includes(wanted)) ?? parts.find(({ number }) => number === wanted)
  );
}

/**
 * Returns the first part with a check that has not passed, or else the last part. Extra ones do not count.
 * @param {Part[]} parts
 * @param {string[]} passed the names of the checks that have passed
 */
export function firstOpenPart(parts, passed) {
  const required = parts.filter(({ extra }) => !extra);
  const isOpen = (/** @type {Check} */ { name, extra }) => !extra && !passed.includes(name);
  return required.find(({ checks }) => checks.some(isOpen)) ?? required.at(-1);
}

/**
 * Sorts checks so that the first verdicts come soon: single runs before many runs, and in each group the part's own first.
 * Among those, the shortest runs come first. Deep checks come last.
 * @param {Check[]} checks
 * @param {number} [part] the part that the learner works on
 */
export function inRunningOrder(checks, part) {
  const rankOf = (/** @type {Check} */ check) =>
    (check.deep ? 4 : (check.seeds ?? 1) > 1 || check.search ? 2 : 0) + (check.part === part ? 0 : 1);
  const lengthOf = (/** @type {Check} */ { seeds = 1, scenario }) =>
    seeds * scenario.nodes * scenario.until_ms;
  return [...checks].sort((a, b) => rankOf(a) - rankOf(b) || lengthOf(a) - lengthOf(b));
}
