// Turns what a class has handed in into rows. Each file is in a work, or gets a row that says why it is not.
import { statSync } from "node:fs";
import { basename, resolve } from "node:path";
import { counted } from "../../lib/format.js";
import { isArchive } from "./archives.js";
import { readHanded } from "./entries.js";
import { CODE_FILES_MAX, LAYOUTS, stemOf, submissionsIn } from "./layouts.js";
import { worksOfFile } from "./neighbours.js";
import { chooseWorks, worksIn } from "./works.js";

/** @import { Exercise, Language } from "../engine.js" */

/**
 * A row of the table. It has either code and an exercise, or a problem.
 * @typedef {object} Row
 * @property {string} student
 * @property {string} [id] the student's number in Moodle or Canvas
 * @property {boolean} [isLate] Canvas says so
 * @property {string} file its path below the folder of submissions
 * @property {Exercise} [exercise]
 * @property {Language} [language]
 * @property {string} [code]
 * @property {string[]} [modules] the other files in the code
 * @property {boolean} [isPasted]
 * @property {string} [remark]
 * @property {string} [problem]
 * @property {boolean} [isMinor] the file is no work, and the student has one; it does not change the exit code
 * @property {boolean} [isMissing] the student has handed in nothing for this exercise
 * @property {string[]} [more] further files with the same problem
 * @property {import("../engine.js").Verdict[]} [verdicts]
 * @property {number} [depth] the share of the deep search, if SYNOD_DEPTH has cut it
 */
/** @typedef {import("./works.js").Course} Course */

const WORKS_MAX = 100;
/** Further files of a student that have the same problem share the last row. */
const SAME_ROWS_MAX = 5;

/**
 * `path` is a folder, an archive or a file.
 * @param {string} path
 * @param {Course} course
 * @param {object} [options]
 * @param {import("./layouts.js").LayoutName} [options.layout]
 * @param {(sentence: string) => void} [options.onLayout] hears how a folder or an archive was read
 * @param {string[]} [options.ignored] the paths of files that are no submissions
 * @returns {Promise<Row[]>}
 */
export async function readSubmissions(path, course, { layout, onLayout, ignored = [] } = {}) {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new Error(`There is no folder or file “${path}”.`);
  const whole = resolve(path);
  if (!stats.isDirectory() && !isArchive(whole))
    return rowsOf({ student: stemOf(basename(whole)) }, basename(whole), worksOfFile(whole, course));
  const handed = (await readHanded(whole)).filter(
    ({ parts }) => !ignored.includes(resolve(whole, ...parts.slice(1))),
  );
  const { submissions, layouts } = submissionsIn(
    [{ parts: [basename(whole).normalize(), ""] }, ...handed],
    course,
    layout,
  );
  if (submissions.length === 0) throw new Error(`The folder “${path}” is empty.`);
  const names = layouts.map((name) => `${name} (${LAYOUTS[name]})`).join(" and ");
  onLayout?.(`${counted(submissions.length, "student")}, in the layout ${names}.`);
  return submissions.flatMap(({ files, place, ...student }) => {
    const refused = (/** @type {string} */ problem) => [{ ...student, file: place, problem }];
    if (files.filter(({ sources }) => sources).length > CODE_FILES_MAX)
      return refused(`The student has more than ${CODE_FILES_MAX} files of code.`);
    const chosen = chooseWorks(worksIn(files, course), course);
    if (chosen.works.length > WORKS_MAX)
      return refused(`The student has more than ${WORKS_MAX} submissions.`);
    return rowsOf(student, place, chosen);
  });
}

/** @param {import("./layouts.js").Student} student @param {string} place @param {ReturnType<typeof chooseWorks>} chosen @returns {Row[]} */
function rowsOf(student, place, { works, left, missing }) {
  // Without any work, each file may be the one that the student meant.
  const causes = left.map((it) => ({ ...it, isMinor: Boolean(it.isMinor) && works.length > 0 }));
  const major = folded(causes.filter(({ isMinor }) => !isMinor));
  // A file that was handed in instead of the only work takes that work's row.
  const instead = works.length === 0 && missing.length === 1 && major.find(({ exercise }) => !exercise);
  const rows = [
    ...works,
    ...missing.map((exercise) =>
      instead
        ? { ...instead, exercise }
        : { file: "", exercise, problem: "There is no submission for this exercise.", isMissing: true },
    ),
    ...major.filter((row) => row !== instead),
    ...folded(causes.filter(({ isMinor }) => isMinor)),
  ];
  if (rows.length === 0) return [{ ...student, file: place, problem: "There is no file here." }];
  return rows.map((row) => ({ ...student, ...row }));
}

/** @param {import("./works.js").Left[]} left */
function folded(left) {
  /** @type {Map<string, (import("./works.js").Left & { more?: string[] })[]>} */
  const byProblem = new Map();
  for (const cause of left) {
    const same = byProblem.get(cause.problem) ?? [];
    byProblem.set(cause.problem, same);
    if (same.length < SAME_ROWS_MAX || cause.exercise) same.push({ ...cause });
    else (same[same.length - 1].more ??= []).push(cause.file);
  }
  return [...byProblem.values()].flat().map((row) => ({
    ...row,
    ...(row.more && {
      remark: `The same holds for ${counted(row.more.length, "more file")}: ${row.more.join(", ")}.`,
    }),
  }));
}
