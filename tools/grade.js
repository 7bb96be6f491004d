// Grades one file, and prints each check: `node tools/grade.js FILE` for an export, or `node tools/grade.js CODE.py EXERCISE`.
// A third argument names the only check to run. The variable SYNOD_DEPTH scales the deep search.
// `synod grade` (www/exercises/grader/command.js) grades a folder.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { depthWords, repetitionOf } from "../www/exercises/common/words.js";
import { exerciseFor, isExtra, summaryOf } from "../www/exercises/engine.js";
import { readWorks } from "../www/exercises/common/work.js";
import { readCourse } from "../www/exercises/grader/command.js";
import { languageOf, readText } from "../www/exercises/grader/files.js";
import { requireWorks } from "../www/exercises/grader/neighbours.js";
import { gradeAll, searchDepth } from "../www/exercises/grader/pool.js";
import { exportedCodes } from "../www/exercises/common/exported.js";
import { counted } from "../www/lib/format.js";
import { escapeControls } from "../www/lib/text.js";
import { withPlaces } from "../www/exercises/code/bundle.js";
import { ROOT } from "../www/system/files.js";

/** @import { Exercise, Language, Verdict } from "../www/exercises/engine.js" */

/**
 * The works in a file, and a sentence for each thing in it that cannot be graded.
 * @param {string} path
 * @param {string | undefined} id the exercise behind a file of code
 * @returns {Promise<{ found: Omit<import("../www/exercises/grader/pool.js").Work, "file">[], left: string[] }>}
 */
async function worksIn(path, id) {
  const isCode = languageOf(path) || /\.ipynb$/i.test(path);
  if (isCode && !id) throw new Error("Name the exercise after the file: node tools/grade.js raft.py raft");
  const course = await readCourse(undefined, id ? [id] : []);
  if (isCode) return { found: requireWorks(path, course).works, left: [] };
  const { works, left } = readWorks(
    readText(path),
    course.exercises.map((exercise) => exercise.id),
  );
  if (id && !works[id]) throw new Error(`This file has no code for “${id}”.`);
  const found = (id ? course.wanted : course.exercises).flatMap((exercise) =>
    /** @type {Language[]} */ (Object.keys(works[exercise.id] ?? {})).flatMap((language) =>
      exportedCodes(works, exercise, language).map((code) => ({
        exercise: exerciseFor(exercise, language, code),
        language,
        code,
      })),
    ),
  );
  return { found, left };
}

async function grade() {
  const [path, only, checkName] = process.argv.slice(2);
  if (!path) throw new Error("usage: node tools/grade.js FILE [EXERCISE [CHECK]]");
  if (!existsSync(join(ROOT, "www/pkg/custom_bg.wasm"))) throw new Error("Run ./build.sh build first.");
  const { found, left } = await worksIn(path, only);
  const works = found.map((work) => ({ ...work, file: path, exercise: withOnly(work.exercise, checkName) }));
  let status = 0;
  for (const [place, verdicts] of gradeAll(works).entries())
    status = Math.max(status, print(works[place], await verdicts, checkName === undefined));
  for (const sentence of left) console.error(escapeControls(sentence));
  return left.length > 0 ? 2 : status;
}

/** @param {Exercise} exercise @param {string} [name] that of the only check to keep @returns {Exercise} */
function withOnly(exercise, name) {
  if (name === undefined) return exercise;
  const check = exercise.checks.find((each) => each.name.toLowerCase() === name.toLowerCase());
  if (check) return { ...exercise, checks: [{ ...check, extra: false }] };
  const names = exercise.checks.map((each) => `“${each.name}”`).join(", ");
  throw new Error(`There is no check “${name}”. There are: ${names}.`);
}

/**
 * Returns the exit code.
 * @param {import("../www/exercises/grader/pool.js").Work} work
 * @param {Verdict[]} verdicts
 * @param {boolean} isWhole whether the work has all checks of its exercise
 */
function print({ exercise, language, code }, verdicts, isWhole) {
  const say = (/** @type {string} */ line) => console.log(escapeControls(withPlaces(line, code)));
  const { isDone, isDecided, passed, total, linesNotRun } = summaryOf(exercise, verdicts);
  say(`${exercise.title}, ${language}: ${isDecided ? `${passed} of ${total} checks pass` : "no verdict"}`);
  for (const [place, { name, failure, skipped, undecided, figures, coverage }] of verdicts.entries()) {
    const check = exercise.checks[place];
    const failing = failure?.unfinished ? "not finished" : "fails ";
    const state = skipped ? "waits " : undecided ? "undecided" : failure ? failing : "passes";
    const fault = failure && (repetitionOf(failure, verdicts.slice(0, place)) || failure.text);
    const words = skipped ? "It runs once the quick checks pass." : (undecided ?? fault ?? figures);
    const label = isExtra(exercise, check)
      ? `extra   ${name}${skipped || undecided ? "" : failure ? " (not met)" : " (met)"}`
      : `${state}  ${name}`;
    say(`  ${label}${words ? `: ${words}` : ""}`);
    if (!check.deep || !coverage || failure) continue;
    const { runs, steps, reached = [], missed = [] } = coverage;
    const known = reached.length + missed.length;
    const situations = known > 0 ? `, ${reached.length} of ${counted(known, "coverage goal")}` : "";
    say(`          ${counted(runs, "run")}, ${counted(steps, "step")}${situations}`);
    for (const situation of missed) say(`          not reached: ${situation}`);
  }
  if (isWhole && isDone && linesNotRun.length > 0)
    say(`  Never ran: ${linesNotRun.map((line) => `line ${line}`).join(", ")}.`);
  if (isDone && searchDepth() < 1 && exercise.checks.some(({ deep }) => deep))
    say(`  ${depthWords(searchDepth())}`);
  return isDone ? 0 : isDecided ? 1 : 2;
}

try {
  process.exitCode = await grade();
} catch (error) {
  console.error(escapeControls(/** @type {Error} */ (error).message));
  process.exitCode = 2;
}
