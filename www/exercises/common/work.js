// The format of a learner's work, in the store and in an export. The grader reads it too.

import { fieldsOf, isRecord } from "../../lib/unchecked.js";
import { FILE_VERSION } from "../../lib/results.js";
import { CHECKS_VERSION, markIn } from "./mark.js";

/** @import { Language } from "../engine.js" */

/**
 * The work on one exercise in one language.
 * @typedef {object} Work
 * @property {string} code
 * @property {string} [set_aside] the Python code in the style that is not open: handlers or a class
 * @property {number} hints how many hints the learner has opened
 * @property {Record<string, number>} [part_hints] the same for each part, by its number, such as "2" or "class 2"
 * @property {boolean} shown whether the solution is open
 * @property {string[]} passed the checks that passed in the last complete grading
 * @property {number} [checks_version] the version of the checks that `passed` refers to
 * @property {import("./mark.js").Mark} [mark] that of the last code that was done
 */
/** @typedef {Record<string, Partial<Record<Language, Work>>>} Works by exercise and language */

/** The preference for the style that was chosen last. */
export const LANGUAGE = "exercises-language";
export const LANGUAGES = /** @type {const} */ (["python", "javascript"]);

/** The open code, and that of the other style. @param {Work} work */
export const codesOf = ({ code, set_aside }) => (set_aside === undefined ? [code] : [code, set_aside]);

/**
 * Reads the code in an export, or in a backup that was handed in by mistake.
 * @param {string} text
 * @param {string[]} exercises the IDs of the existing exercises
 * @returns {{ works: Works, left: string[] }} the work in the file, and a message for each part that was skipped
 */
export function readWorks(text, exercises) {
  /** @type {unknown} */
  let file;
  try {
    file = JSON.parse(text.trimStart());
  } catch {
    throw new Error("This is not an export of exercises: it is not valid JSON.");
  }
  if (fieldsOf(file).synod_backup === 1) file = asExport(fieldsOf(fieldsOf(file).kinds).code);
  if (!isRecord(file) || file.synod_exercises !== FILE_VERSION || !isRecord(file.works))
    throw new Error("This is not an export of exercises, or it comes from a later version.");
  /** @type {[string, Works[string]][]} */
  const found = [];
  /** @type {string[]} */
  const left = [];
  for (const [exercise, works] of Object.entries(file.works)) {
    if (!isRecord(works)) {
      left.push(`There is no code for “${exercise}”.`);
      continue;
    }
    const names = Object.keys(works);
    const languages = LANGUAGES.filter((language) => names.includes(language));
    for (const name of names)
      if (!languages.some((language) => language === name))
        left.push(`The code for “${exercise}” is in “${name}”, which is neither python nor javascript.`);
    if (languages.length > 0)
      found.push([
        exercise,
        Object.fromEntries(languages.map((language) => [language, workIn(works[language])])),
      ]);
  }
  if (found.length === 0) throw new Error(["This file has no code in it.", ...left].join(" "));
  const exists = (/** @type {string} */ exercise) => exercises.includes(exercise);
  for (const [exercise] of found)
    if (!exists(exercise))
      left.push(`There is no exercise “${exercise}”. There are: ${exercises.join(", ")}.`);
  return { works: Object.fromEntries(found.filter(([exercise]) => exists(exercise))), left };
}

/** @param {unknown} entries the code in a backup, with ids such as "paxos python" */
function asExport(entries) {
  /** @type {Record<string, object>} */
  const works = Object.create(null);
  for (const { id, value } of [entries ?? []].flat().map(fieldsOf)) {
    const [exercise, language] = String(id).split(/ (?=\w+$)/);
    works[exercise] = { ...works[exercise], [language]: value };
  }
  return { synod_exercises: FILE_VERSION, works };
}

/** @param {unknown} found */
const countIn = (found) => (Number.isInteger(found) ? Math.max(0, Number(found)) : 0);

/** @param {unknown} found @returns {Work} */
export function workIn(found) {
  const { code, set_aside, hints, part_hints, shown, passed, checks_version } = fieldsOf(found);
  const mark = markIn(fieldsOf(found).mark);
  if (typeof code !== "string") throw new Error("This file of exercises is damaged: an entry has no code.");
  return {
    code,
    ...(typeof set_aside === "string" && { set_aside }),
    hints: countIn(hints),
    part_hints: Object.fromEntries(
      Object.entries(fieldsOf(part_hints)).map(([part, it]) => [part, countIn(it)]),
    ),
    shown: shown === true,
    passed: checks_version === CHECKS_VERSION && Array.isArray(passed) ? passed.map(String) : [],
    checks_version: CHECKS_VERSION,
    ...(mark && { mark }),
  };
}
