// What the tests of VectorClockStore and CRDTDocument share.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../www/exercises/judge/checks.js";
import { textOf } from "../../www/exercises/judge/format.js";
import { shrinkFailure } from "../../www/exercises/judge/shrink.js";
import { isExtra } from "../../www/exercises/judge/stages.js";
import { exerciseOf, run, startPython } from "./run.js";
import { ONE_IN, sampleOf } from "../common/sample.js";
import { lineIn, withBodies } from "./edits.js";

/** The exercise for a class, with ways to judge code by it. Without `isWhole`, these run only the quick checks that count. */
export async function benchOf(id, isWhole = true) {
  await startPython();
  const exercise = (await exerciseOf(id)).classes;
  const checkOf = (name) => exercise.checks.find((it) => it.name === name);
  const verdictOf = (code, check, seeds) => runCheck(run, exercise, check, "python", code, seeds);
  /** The failure of the first check that fails. With `isQuick`, each check runs a sample of its seeds. */
  const firstFailure = (code, isQuick) => {
    for (const check of exercise.checks.filter((it) => isWhole || !(it.deep || isExtra(exercise, it)))) {
      const seeds = Array.from({ length: check.seeds ?? 1 }, (_, at) => at + 1);
      const { failure } = verdictOf(code, check, isQuick ? sampleOf(seeds) : seeds);
      if (failure) return failure;
    }
  };
  return {
    solution: textOf(exercise.source.python, "solution"),
    starter: textOf(exercise.source.python, "starter"),
    firstFailure,
    assertPasses: (code) => assert.equal(firstFailure(code, true)?.text, undefined),
    /** Asserts a check's failure, in the whole run and in the small one that the stage plays. */
    assertFinds(code, name, text, line) {
      const verdict = verdictOf(code, checkOf(name));
      assert.ok(verdict.failure, `“${name}” passes`);
      // Shrinking takes many runs, so only the long tests let it finish.
      let runs = 0;
      const small = shrinkFailure(run, exercise, checkOf(name), verdict, () => ONE_IN === 1 || runs++ < 4);
      for (const { failure } of [verdict, small]) {
        assert.match(failure.text, text);
        assert.equal(failure.line, line, failure.text);
      }
    },
  };
}

/** The method that has a line of the code. */
const methodAt = (code, line) =>
  [
    ...code
      .split("\n")
      .slice(0, line)
      .join("\n")
      .matchAll(/^ {4}def (\w+)/gm),
  ].at(-1)[1];

/** Tests our own solution, its starter, and its variants. */
export function testOwnClass(
  { solution, starter, firstFailure, assertPasses },
  firstPart,
  { WRONG, CORRECT },
) {
  const variant = ({ code = "", bodies }) => `${code}\n${withBodies(solution, bodies)}`;

  test("our solution passes", () => assertPasses(solution));

  test("our starter has an empty method, and lines that fit the editor", () => {
    const { text, line } = firstFailure(starter);
    assert.match(text, new RegExp(`${firstPart}: this method is still empty`));
    assert.equal(line, lineIn(starter, firstPart));
    assert.deepEqual(`${starter}\n${solution}`.match(/^.{81,}/gm), null);
  });

  for (const [name, wrong] of sampleOf(Object.entries(WRONG)))
    test(`a class fails that ${name}`, () => {
      const code = variant(wrong);
      const failure = firstFailure(code);
      assert.match((failure?.step ? failure.rule : failure?.text) ?? "passes", wrong.rule);
      if (wrong.method) assert.equal(methodAt(code, failure.line), wrong.method, failure.text);
    });

  for (const [name, correct] of sampleOf(Object.entries(CORRECT)))
    test(`a class passes that ${name}`, () => assertPasses(variant(correct)));
}
