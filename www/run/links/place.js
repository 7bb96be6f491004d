// The fields of a link that name a place in a ready scenario: its variant, and a step or a time.

import { fileName } from "../../lib/format.js";
import { RECAP, isStepId } from "../story/step-id.js";

/** @import { Director } from "../story/director.js" */

/** A step from a file in the earlier layout has no id. @typedef {{ id?: string, name: string }} Named */

/** Returns the index of the rule that a link names, or -1. @param {Lesson} lesson @param {string | null} rule counted from 1 */
export const ruleIndex = ({ rules }, rule) => (rules[Number(rule) - 1] ? Number(rule) - 1 : -1);

/**
 * Returns the field that names a step in a link: its id, or "ID.2" for the second step with that id. A comparison has the steps
 * of two runs, so its ids can repeat.
 * @param {Named[]} steps
 * @param {number} index the index after the last step is the recap
 */
export function stepField(steps, index) {
  if (index === steps.length) return RECAP;
  const ids = steps.map(({ id, name }) => id ?? fileName(name));
  if (!isStepId(ids[index])) return String(index + 1);
  const count = ids.slice(0, index + 1).filter((id) => id === ids[index]).length;
  return count > 1 ? `${ids[index]}.${count}` : ids[index];
}

/**
 * Returns the index of the step that a link names, or -1. The index after the last step is the recap.
 * @param {Named[]} steps
 * @param {string} field a step's id, its number, its visible name as an address has it, or "recap"
 */
export function findStep(steps, field) {
  if (field === RECAP) return steps.length;
  if (steps[Number(field) - 1]) return Number(field) - 1;
  const index = steps.findIndex((_, k) => stepField(steps, k) === field);
  return index >= 0 ? index : steps.findIndex(({ name }) => fileName(name) === field);
}

/** Returns the fields that name the director's scenario, variant and step. @param {import("../story/types").ReadOnlyDirector} director */
export function lessonFields({ lesson, rule, guide: { index, steps } }) {
  return {
    ...(lesson?.source && { run: lesson.source.packed }),
    lesson: lesson?.name ?? "",
    rule: rule < 0 ? "" : String(rule + 1),
    step: index < 0 ? "" : stepField(steps, index),
  };
}

/**
 * Goes to the step or the time that a link names. Returns an error message, or "".
 * @param {Director} director it has begun the link's scenario
 * @param {Partial<Pick<Route, "step" | "at" | "rule">>} route
 */
export function goToPlace(director, { step = null, at = null, rule = null }) {
  if (rule !== null && director.rule < 0)
    return `This scenario has no rule “${rule}”, so it opens with all its rules.`;
  const index = step === null || director.steps.length === 0 ? -1 : findStep(director.steps, step);
  if (index >= 0) director.goTo(index);
  else if (at !== null) {
    director.player.pause();
    director.player.seek(Number(at));
  } else if (step !== null) return `This scenario has no step “${step}”, so it opens at its first step.`;
  return "";
}
