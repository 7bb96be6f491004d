// Shared by the tests of `PBFTNode` and `DistributedLockManager`.

import assert from "node:assert/strict";
import { runCheck } from "../../www/exercises/judge/checks.js";
import { textOf } from "../../www/exercises/judge/format.js";
import { exerciseOf, forDesign, run, startPython } from "./run.js";
import { LONG } from "../common/sample.js";
import { replaced } from "./edits.js";

/** Loads the exercise for a class, and returns ways to judge code by it. */
export async function classExercise(id) {
  await startPython();
  const exercise = (await exerciseOf(id)).classes;
  const checkOf = (name) => exercise.checks.find((check) => check.name === name);
  const verdictOf = (code, name, seeds) => runCheck(run, exercise, checkOf(name), "python", code, seeds);
  /** Outside the long tests, a generated check runs only its first two seeds. */
  const failuresOf = (code, checks = exercise.checks) =>
    checks.flatMap((check) => {
      const seeds = LONG.skip && check.seeds ? [1, 2] : undefined;
      const { failure, scenario } = runCheck(run, exercise, check, "python", code, seeds);
      return failure ? [`${check.name}, seed ${scenario.seed}: ${failure.text}`] : [];
    });
  return {
    exercise,
    checkOf,
    verdictOf,
    solution: textOf(exercise.source.python, "solution"),
    starter: textOf(exercise.source.python, "starter"),
    failureOf: (code, name) => verdictOf(code, name).failure ?? assert.fail(`“${name}” passes`),
    failuresOf,
    /** The same for one of many correct designs. */
    designFailuresOf: (code, checks = exercise.checks) => failuresOf(code, checks.map(forDesign)),
  };
}

/** Applies pairs of an old text and a new one. */
export const changed = (code, ...pairs) => replaced(code, ...pairs.flat());

/** The starter, with the reference's code for the parts up to `last`. */
export const solvedUpTo = (source, last) =>
  source.replaceAll(/^ *(?:#|\/\/) ---- solution\n.*?---- end$/gms, (section) =>
    textOf(section, Number(/Part (\d+):/.exec(section)?.[1] ?? 1) <= last ? "solution" : "starter"),
  );
