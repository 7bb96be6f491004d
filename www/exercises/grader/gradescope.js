// Grades one student's works within the memory and the time that Gradescope gives, and writes its results.json.
import { repetitionOf } from "../common/words.js";
import { inStages, isExtra, mayRun, notRun, summaryOf, undecided } from "../engine.js";
import { version } from "../../system/files.js";
import { jsonFormat } from "../../system/output.js";
import { DEADLINE_SECONDS } from "./limits.js";
import { Grader } from "./pool.js";
import { WAITS, checksOf, coverageWords, markOf, noteOf, printable, takeVerdicts } from "./results.js";

/** @import { Check, Exercise, Verdict } from "../engine.js" */
/** @typedef {import("./submissions.js").Row} Row */
/** @typedef {Row & import("./pool.js").Work} WorkRow */

/** Gradescope ends an autograder that needs more than 768 MB. The examiner and the learner's process have a heap each. */
const HEAP_MB = 256;
const TEXT_LENGTH_MAX = 2000;

/** The placeholder that `run_autograder` writes has only these two fields. */
export const GRADESCOPE_FORMAT = jsonFormat(
  "Gradescope's results",
  ({ score, output }) => typeof score === "number" && typeof output === "string",
);

/**
 * Runs the quick checks of all works, then the deep ones, and then the extra ones. So a slow work costs only its own points.
 * @param {WorkRow[]} works
 * @param {{ seconds?: number, deadline?: number }} limits `deadline` counts the seconds since the process began
 * @param {() => void} onChange called after each verdict
 */
export async function gradeInTime(works, { seconds, deadline = DEADLINE_SECONDS }, onChange) {
  const grader = new Grader({ seconds, heap_mb: HEAP_MB });
  const isDone = (/** @type {WorkRow} */ row) => summaryOf(row.exercise, row.verdicts ?? []).isDone;
  const isBeaten = (/** @type {WorkRow} */ row) =>
    !isDone(row) && works.some((other) => other.exercise.id === row.exercise.id && isDone(other));
  for (const [isDeep, isOfExtra] of [
    [false, false],
    [true, false],
    [false, true],
    [true, true],
  ])
    for (const [place, row] of works.entries()) {
      const isNow = (/** @type {Check} */ check) =>
        Boolean(check.deep) === isDeep && isExtra(row.exercise, check) === isOfExtra;
      if (row.problem || ((isDeep || isOfExtra) && isBeaten(row))) continue;
      // The quick checks of an endless work leave time for the others. A deep check is worth nothing until it ends.
      const share = isDeep || isOfExtra ? 1 : 1 / (works.length - place + 1);
      const ms = Math.floor((deadline * 1000 - performance.now()) * share);
      await runChecks(grader, row, inStages(row.exercise).filter(isNow), ms, onChange);
    }
  grader.stop();
  for (const row of works) {
    if (row.problem) continue;
    const open = checksOf(row).filter(({ verdict }) => !verdict);
    const counting = open.filter(({ isExtra }) => !isExtra).length;
    if (isBeaten(row) && (counting > 0 || !markOf(row))) {
      row.problem = "Another submission for this exercise has passed, so this one was not finished.";
      row.isMinor = true;
    } else if (!isBeaten(row)) {
      const late = open.map(({ check }) => undecided(check, `The time of ${deadline} s ran out.`));
      row.verdicts = [...(row.verdicts ?? []), ...late];
    }
  }
}

/** @param {Grader} grader @param {WorkRow} row @param {Check[]} checks @param {number} ms @param {() => void} onChange */
async function runChecks(grader, row, checks, ms, onChange) {
  const verdicts = [...(row.verdicts ?? [])];
  const only = checks.filter((check) => mayRun(row.exercise, check, verdicts)).map(({ name }) => name);
  const stop = new AbortController();
  const onVerdict = (/** @type {Verdict} */ { scenario: _scenario, example: _example, ...verdict }) => {
    verdicts.push(verdict);
    takeVerdicts(row, verdicts);
    if (row.problem) stop.abort();
    onChange();
  };
  const hasAllQuick = checksOf(row).every(({ check, verdict, isExtra }) => verdict || check.deep || isExtra);
  if (verdicts.some(({ passed }) => !passed) && hasAllQuick)
    for (const check of checks)
      if (!only.includes(check.name)) onVerdict(notRun(row.exercise, check, verdicts));
  if (only.length === 0 || ms <= 0) return;
  const timer = setTimeout(() => {
    stop.abort();
    grader.stop();
  }, ms);
  try {
    await grader.grade(row, { only, signal: stop.signal, onVerdict });
  } catch (error) {
    if (!stop.signal.aborted) row.problem = /** @type {Error} */ (error).message;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Each check is worth one point. Of several works on an exercise, the one that passes the largest share counts. Extra checks,
 * and all that could not be graded, have no score.
 * @param {Row[]} rows those of one student
 * @param {Exercise[]} exercises all, in their order
 */
export function gradescopeOf(rows, exercises) {
  const unread = rows.filter((row) => row.problem && !row.isMinor && !row.exercise);
  const tests = exercises.flatMap((exercise) => {
    const own = rows.filter((row) => row.exercise?.id === exercise.id);
    const [best] = own.sort((a, b) => rankOf(b) - rankOf(a));
    if (!best) return [];
    // The missing work may be in a file that could not be read.
    const hasScore = markOf(best) || (best.isMissing && unread.length === 0);
    return hasScore ? testsOf(best, exercise) : [notGraded(exercise.title, best)];
  });
  tests.push(...unread.map((row) => notGraded(row.file, row)));
  const head = !tests.some((test) => "score" in test)
    ? ["Nothing has been graded. Gradescope needs a score, but this one is no mark."]
    : tests.some(({ isLeftOut }) => isLeftOut)
      ? ["This score is no mark, because it leaves out what was not graded."]
      : [];
  const results = {
    score: rounded(tests.reduce((sum, test) => sum + test.points, 0)),
    output: [...head, ...rows.map(lineOf), `Graded with Synod ${version()}.`].join("\n"),
    output_format: "text",
    test_output_format: "text",
    tests: tests.map(({ points: _points, isLeftOut: _isLeftOut, ...test }) => test),
  };
  return `${JSON.stringify(results, null, 2)}\n`;
}

/** Whether the grader has left checks of a work undone, so that it has no mark. @param {Row} row */
const isOpen = (row) => row.code !== undefined && !markOf(row) && Boolean(row.verdicts ?? !row.problem);

/** An open work may still pass. So it comes after one that passes, and before one that fails. @param {Row} row */
function rankOf(row) {
  const mark = markOf(row);
  if (!mark) return isOpen(row) ? 1 : -1;
  return mark.isDone ? 2 : mark.passed / mark.total;
}

/** @param {Row} row */
function lineOf(row) {
  const mark = markOf(row);
  const note = mark ? `${mark.passed} of ${mark.total} checks pass. ${noteOf(row)}`.trim() : noteOf(row);
  return printable([row.file, row.exercise?.title, note].filter(Boolean).join(": "), TEXT_LENGTH_MAX);
}

/** @typedef {{ name: string, points: number, score?: number, max_score?: number, status?: string, output: string, isLeftOut?: boolean }} Test */

/** @param {string} name @param {Row} row @returns {Test} */
const notGraded = (name, row) => ({
  name: `${printable(name, 200)}: not graded`,
  points: 0,
  isLeftOut: true,
  ...(!isOpen(row) && { status: "failed" }),
  output: printable(noteOf(row), TEXT_LENGTH_MAX),
});

/** @param {number} points */
const rounded = (points) => Math.round(points * 100) / 100;

/** A class may have other checks than the handlers. Together, they are worth as much. @param {Row} row @param {Exercise} exercise @returns {Test[]} */
function testsOf(row, exercise) {
  const worth = summaryOf(exercise, []).total / summaryOf(row.exercise ?? exercise, []).total;
  const checks = checksOf(row).sort((a, b) => Number(a.isExtra) - Number(b.isExtra));
  return checks.map(({ check, verdict, failure, isExtra }, place) => {
    const earlier = checks.slice(0, place).flatMap((each) => each.verdict ?? []);
    const repetition = verdict?.failure && repetitionOf(verdict.failure, earlier);
    const hasResult = verdict ? !verdict.undecided : row.isMissing;
    const hasScore = !isExtra && hasResult;
    const points = hasScore && verdict?.passed ? worth : 0;
    const covered = verdict?.passed && coverageWords({ ...summaryOf(exercise, [verdict]), linesNotRun: [] });
    const lines = verdict
      ? [
          repetition ? `This is ${repetition}.` : failure,
          verdict.skipped && WAITS,
          verdict.undecided,
          covered,
          verdict.figures,
        ]
      : [row.isMissing ? row.problem : "This check has not run."];
    return {
      name: `${exercise.title}${isExtra ? ", extra part" : ""}: ${check.name}`,
      points,
      ...(hasScore && { score: rounded(points), max_score: rounded(worth) }),
      ...(hasResult && { status: verdict?.passed ? "passed" : "failed" }),
      output: [
        check.demands,
        ...lines.flatMap((line) => (line ? printable(line, TEXT_LENGTH_MAX) : [])),
      ].join("\n"),
    };
  });
}
