// Reads the steps file of a ready scenario: its steps, its answer, and its rules with their own steps.
// docs/authoring/scenario.md describes the format.

import { Mistake, fields, flag, listOf, object, positiveWhole } from "../../lib/data/shapes.js";
import { requireKnown, requireUnique, shape, text } from "../../lib/data/shapes.js";
import { isRecord } from "../../lib/unchecked.js";
import { isStepId } from "../links/place.js";
import { markShape, whenShape } from "./selector-shapes.js";

/** @import { Shape } from "../../lib/data/shapes.js" */
/** @import { LessonGuide, Step } from "../picture/types" */
/** @import { Rule } from "./rules.js" */

/** What a steps file adds to a scenario. @typedef {Pick<Lesson, "answer" | "rules" | "keywords" | "guide">} Teaching */
/** @typedef {{ steps: Step[], picture?: string }} Variant */
/**
 * @typedef {Omit<LessonGuide, "thumbnail" | "without"> & { thumbnail?: string, answer: string, keywords?: string[], rules?: (Rule & Variant)[] }} StepsFile
 */

const id = shape(
  "an id of small letters, digits and hyphens, such as “node-2-wins” (not a number, and not “recap”)",
  isStepId,
);
const WORDS = { name: text, headline: text, why: text };
const STEP = { when: whenShape, mark: markShape, picture: text, script: listOf(object) };
const GALLERY = { first: positiveWhole, replaced_by: text, picture: text };

/** @type {Shape} */
function steps(value, path) {
  listOf(fields({ id, ...WORDS }, STEP), 1)(value, path);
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
  const optional = { ...GALLERY, thumbnail: id, keywords: listOf(text), rules: listOf(rule) };
  fields({ idea: text, answer: text, steps }, optional)(value, path);
  const ids = value.steps.map((/** @type {Step} */ step) => step.id);
  if (value.thumbnail) requireKnown(value.thumbnail, ids, "step", [...path, "thumbnail"]);
}

const earlierSteps = listOf(fields(WORDS, { id, ...STEP }));
/** In the earlier layout, a file of points has the answer and the rules, and `without` has the steps of each rule. */
const earlierFile = fields(
  { idea: text, steps: earlierSteps },
  {
    ...GALLERY,
    thumbnail: positiveWhole,
    without: listOf(fields({ steps: earlierSteps }, { picture: text })),
  },
);

/**
 * Throws if the file has a mistake. A file in the earlier layout opens in spite of its mistakes.
 * @param {import("../../lib/data/file.js").DataFile} file
 * @param {(mistake: Error) => void} warn receives the first mistake of such a file
 * @returns {Teaching}
 */
export function readStepsFile(file, warn) {
  const { value } = file;
  if (!isRecord(value) || "answer" in value || "rules" in value) return teachingOf(file.read(stepsFile));
  try {
    file.read(earlierFile);
  } catch (error) {
    warn(/** @type {Error} */ (error));
  }
  return { answer: "", rules: [], guide: file.value };
}

/** @param {StepsFile} file @returns {Teaching} */
export function teachingOf({ answer, rules = [], keywords, thumbnail, ...guide }) {
  return {
    answer,
    ...(keywords && { keywords }),
    rules: rules.map(({ steps: _steps, picture: _picture, ...rule }) => rule),
    guide: {
      ...guide,
      ...(thumbnail && { thumbnail: guide.steps.findIndex((step) => step.id === thumbnail) + 1 }),
      without: rules.map(({ steps, picture }) => ({ steps, ...(picture && { picture }) })),
    },
  };
}
