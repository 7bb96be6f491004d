// Reads the steps file of a ready scenario: its steps, its answer, and its rules with their own steps.
// docs/authoring/scenario.md describes the format.

import { Mistake, fields, flag, listOf, object, positiveWhole } from "../../lib/data/shapes.js";
import { requireKnown, requireUnique, shape, text } from "../../lib/data/shapes.js";
import { isRecord } from "../../lib/unchecked.js";
import { isStepId } from "./step-id.js";
import { markShape, whenShape } from "./selector-shapes.js";

/** @import { Shape } from "../../lib/data/shapes.js" */
/** @import { LessonGuide, Step } from "../picture/types" */
/** @import { Rule } from "./rules.js" */

/** What a steps file adds to a scenario. @typedef {Pick<Lesson, "answer" | "rules" | "keywords" | "guide">} Teaching */
/** @typedef {LessonGuide & { answer: string, keywords?: string[], rules?: Rule[] }} StepsFile */

export const stepId = shape(
  "an id of small letters, digits and hyphens, such as “node-2-wins” (not a number, and not “recap”)",
  isStepId,
);
export const WORDS = { name: text, headline: text, why: text };
const rust = shape("a name, a function’s address, or false", (it) => it === false || typeof it === "string");
export const STEP = { rust, when: whenShape, mark: markShape, picture: text, script: listOf(object) };
export const GALLERY = { first: positiveWhole, replaced_by: text, picture: text };

/** @type {Shape} */
function steps(value, path) {
  listOf(fields({ id: stepId, ...WORDS }, STEP), 1)(value, path);
  requireUnique(value, "id", path);
}

const rule = fields(
  { rule: text, without: object, then: text, steps },
  { missing: flag, also: listOf(object), picture: text },
);

/** @type {Shape} */
export function stepsFile(value, path) {
  if (isRecord(value) && "without" in value)
    throw new Mistake([...path, "without"], "Move these steps into their rules, as “steps”.");
  const optional = { ...GALLERY, thumbnail: stepId, keywords: listOf(text), rules: listOf(rule) };
  fields({ idea: text, answer: text, steps }, optional)(value, path);
  const ids = value.steps.map((/** @type {Step} */ step) => step.id);
  if (value.thumbnail) requireKnown(value.thumbnail, ids, "step", [...path, "thumbnail"]);
}

/** @param {StepsFile} file @returns {Teaching} */
export const teachingOf = ({ answer, rules = [], keywords, ...guide }) => ({
  answer,
  ...(keywords && { keywords }),
  rules,
  guide,
});
