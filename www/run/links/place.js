// The fields of a link that name a place in a ready scenario: its variant, and a step or a time.

import { fileName } from "../../lib/format.js";

const RECAP = "recap";

/** Returns the index of the rule that a link names, or -1. @param {Lesson} lesson @param {string | null} rule counted from 1 */
export const ruleIndex = ({ rules }, rule) => (rules[Number(rule) - 1] ? Number(rule) - 1 : -1);

/** Returns the index of a step, or -1. @param {Director} director @param {string} step its name as a link has it, or its number */
export function stepIndex({ steps }, step) {
  if (step === RECAP) return steps.length || -1;
  return steps[Number(step) - 1] ? Number(step) - 1 : steps.findIndex(({ name }) => fileName(name) === step);
}

/** Returns the fields that name the director's scenario, variant and step. @param {Director} director */
export function lessonFields(director) {
  const { lesson, rule, index, steps } = director;
  const name = index === steps.length ? RECAP : steps[index] ? fileName(steps[index].name) : "";
  // A name survives new steps before it. The number is for a name that occurs twice.
  const step = index < 0 || stepIndex(director, name) === index ? name : String(index + 1);
  return { lesson: lesson?.name ?? "", rule: rule < 0 ? "" : String(rule + 1), step: index < 0 ? "" : step };
}

/**
 * Goes to the step or the time that a link names. Returns an error message, or "".
 * @param {Director} director it has begun the link's scenario
 * @param {Partial<Pick<Route, "step" | "at" | "rule">>} route
 */
export function goToPlace(director, { step = null, at = null, rule = null }) {
  if (rule !== null && director.rule < 0)
    return `This scenario has no rule “${rule}”, so it opens with all its rules.`;
  const index = step === null ? -1 : stepIndex(director, step);
  if (index >= 0) director.goTo(index);
  else if (at !== null) {
    director.player.pause();
    director.player.seek(Number(at));
  } else if (step !== null) return `This scenario has no step “${step}”, so it opens at its first step.`;
  return "";
}
