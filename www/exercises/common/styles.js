// The ways in which a learner can write an exercise. Python has two, handlers and a class, and the code shows which it is.

import { driving } from "../code/classes.js";
import { exerciseFor, textOf } from "../engine.js";

/** @import { Exercise, Language } from "../engine.js" */

/** @typedef {Language | "class"} Style */
/** @typedef {import("./work.js").Work} Work */

/** The styles of an exercise, with their labels. @param {Exercise | null} exercise @returns {[Style, string][]} */
export const stylesOf = (exercise) => [
  ["python", "Python"],
  ...(exercise?.classes ? [/** @type {[Style, string]} */ (["class", "Python class"])] : []),
  ["javascript", "JavaScript"],
];

/** @param {Style} style @returns {Language} */
export const languageOf = (style) => (style === "class" ? "python" : style);

/** @param {Exercise} exercise @param {Language} language @param {string} code @returns {Style} */
export const styleOf = (exercise, language, code) =>
  exerciseFor(exercise, language, driving(code, exercise.class)).isClass ? "class" : language;

/** Whether the starter leaves something to write. @param {Exercise} exercise @param {Language} language */
export const hasSolution = ({ source }, language) =>
  textOf(source[language], "solution") !== textOf(source[language], "starter");

/** The starter with a Python class; null if the exercise has none. @param {Exercise} exercise */
export const classStarter = ({ classes }) => (classes ? textOf(classes.source.python, "starter") : null);

/** @param {Exercise} exercise @param {Style} style @returns {Work} */
export function starterWork(exercise, style) {
  const code =
    (style === "class" && classStarter(exercise)) || textOf(exercise.source[languageOf(style)], "starter");
  return { code, hints: 0, shown: false, passed: [] };
}

/** @param {Exercise} exercise @param {Language} language @param {string} code */
export const isStarter = (exercise, language, code) =>
  code === starterWork(exercise, styleOf(exercise, language, code)).code;

/**
 * Returns Python work in the wanted style. Code in the other style is set aside, so that it can come back.
 * @param {Exercise} exercise @param {Work} work @param {Style} style
 * @returns {Work}
 */
export function inStyle(exercise, work, style) {
  const fits = (/** @type {string} */ code) => styleOf(exercise, languageOf(style), code) === style;
  if (fits(work.code)) return work;
  const { set_aside: other } = work;
  const code = other !== undefined && fits(other) ? other : starterWork(exercise, style).code;
  const set_aside = isStarter(exercise, languageOf(style), work.code) ? undefined : work.code;
  return { ...work, code, set_aside, shown: false, passed: [] };
}
