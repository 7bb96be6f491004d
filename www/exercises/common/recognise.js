// Finds the exercise that a loose file of code belongs to.

import { CLASSES, classIn } from "../code/classes.js";

/** @import { Exercise, Language } from "../engine.js" */

export const TEST_FILE = /(^|\/)(test_[^/]*|tests?|conftest|[^/]*[._]tests?)\.\w+$/i;
/** The top-level functions of Python and JavaScript. */
const FUNCTION = /^(?:async +)?(?:def|function) +(\w+)/gm;
/** One shared name, such as `start`, may be chance. */
const SHARED_NAMES_MIN = 2;

/** @param {string} code */
const functionsIn = (code) => new Set(Array.from(code.matchAll(FUNCTION), ([, name]) => name));

/**
 * Tries the code's class, the file's exact name, the code's functions, and the words in the path.
 * @param {Exercise[]} exercises
 * @param {{ path: string, language: Language, code: string }} file `path` is below the folder of submissions
 * @returns {Exercise | undefined}
 */
export function recognise(exercises, { path, language, code }) {
  const withId = (/** @type {string} */ name) => exercises.find(({ id }) => id.toLowerCase() === name);
  const byClass = language === "python" ? CLASSES[classIn(code) ?? ""] : "";
  const lowerPath = path.toLowerCase();
  return (
    withId(byClass) ??
    withId(lowerPath.replace(/^.*[/\\]/, "").replace(/\.[^.]*$/, "")) ??
    byFunctions(exercises, language, code) ??
    onlyOne(exercises.filter(({ id }) => wordsOf(lowerPath).includes(wordsOf(id.toLowerCase()))))
  );
}

/** The exercise with the most functions in the code that no other exercise has. @param {Exercise[]} exercises @param {Language} language @param {string} code */
export function byFunctions(exercises, language, code) {
  const known = exercises.map(({ source }) => functionsIn(source[language]));
  const telling = [...functionsIn(code)].filter((name) => known.filter((it) => it.has(name)).length === 1);
  const scores = known.map((names) => telling.filter((name) => names.has(name)).length);
  const best = Math.max(SHARED_NAMES_MIN, ...scores);
  return onlyOne(exercises.filter((_, place) => scores[place] === best));
}

/** Whether code has a function of an exercise's solution. @param {Exercise} exercise @param {Language} language @param {string} code */
export function sharesFunctions({ source }, language, code) {
  const known = functionsIn(source[language]);
  return [...functionsIn(code)].some((name) => known.has(name));
}

/** @param {Exercise[]} exercises */
const onlyOne = (exercises) => (exercises.length === 1 ? exercises[0] : undefined);

/** The words of a text, with a space before and after each. @param {string} text */
const wordsOf = (text) => ` ${text.match(/\p{L}+/gu)?.join(" ")} `;
