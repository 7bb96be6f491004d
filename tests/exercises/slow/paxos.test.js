// The adversary of Paxos finds mistakes that need a rare run, and passes correct designs of other shapes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { exerciseFor } from "../../../www/exercises/judge/format.js";
import { isExtra } from "../../../www/exercises/judge/stages.js";
import { compare, isSafe } from "../../../www/exercises/paxos/monitor/ballots.js";
import { judgeRun } from "../../../www/exercises/judge/trial.js";
import { exerciseOf, run, startPython } from "../run.js";
import { CORRECT, WRONG } from "../paxos-variants.js";
import { LONG } from "../../common/sample.js";
import { caseOf } from "../samples.js";

/** The search finds these in its first runs, so the default suite has them too. */
const SOON = /^(a retry skips|a proposer gives way|handlers keep their|handlers have one digit)/;

await startPython();
const [whole, shallow] = [await exerciseOf("paxos", 1), await exerciseOf("paxos", LONG.skip ? 0.02 : 0.1)];

function verdictOf({ language, code, check: name }, options) {
  const exercise = exerciseFor(whole, language, code);
  const check = exercise.checks.find((it) => it.name === name);
  return { check, ...runCheck(run, exercise, check, language, code, undefined, options) };
}

for (const wrong of WRONG)
  test(`“${wrong.check}” fails if ${wrong.name}`, SOON.test(wrong.name) ? {} : LONG, () => {
    const { failure } = verdictOf(wrong, { shrinks: false });
    assert.match(failure?.rule ?? "", wrong.rule);
    assert.ok(failure.line > 0);
  });

for (const { name, language, code } of CORRECT)
  test(`all checks pass ${name}`, name.startsWith("handlers that answer") ? {} : LONG, () => {
    const exercise = exerciseFor(shallow, language, code);
    for (const check of exercise.checks.filter((it) => !isExtra(exercise, it)))
      assert.equal(runCheck(run, exercise, check, language, code).failure?.text, undefined, check.name);
  });

test("a stalled proposer's failure says what it lacks", () => {
  const { failure } = verdictOf(
    WRONG.find(({ name }) => name === "a proposer gives way to any earlier value"),
    { shrinks: false },
  );
  assert.match(
    failure.detail,
    /Node \d has made \d+ attempts\. Its number \d+ has \d promises, which is a majority/,
  );
});

test("the run of a proposer that trusts equal values tells two clients different ones", LONG, () => {
  for (const name of ["Any promises", "Ballot after ballot"]) {
    const { check, scenario } = verdictOf({
      language: "python",
      code: caseOf("paxos-same-value-counts-as-chosen"),
      check: name,
    });
    assert.match(
      judgeRun(run, scenario, check).harm.text,
      /was told that .* but an earlier request was answered with/,
    );
  }
});

test("ballots are ordered as numbers, tuples, or texts that begin with a number", () => {
  for (const [low, high] of [
    [null, 0],
    [9, 10],
    [
      [9, "node2"],
      [10, "node1"],
    ],
    [
      [1, "node10"],
      [1, "node2"],
    ],
    ["9.node2", "10.node1"],
    ["007.a", "007.b"],
  ])
    assert.deepEqual([compare(low, high) < 0, compare(high, low) > 0, compare(low, low)], [true, true, 0]);
});

test("a value is safe if no majority's reports contradict it", () => {
  const [old, recent, later] = ["old", "recent", "later"].map((value, ballot) => ({ ballot, value }));
  const safeAfter = (reports, proposals = []) =>
    ["own", "old", "recent", "later"].filter((value) =>
      isSafe(
        value,
        reports.map((accepted, node) => ({ node, accepted })),
        { majority: 2, isProposed: value === "own", proposals },
      ),
    );
  assert.deepEqual(safeAfter([null, null]), ["own"]);
  assert.deepEqual(safeAfter([old, recent]), ["recent"]);
  assert.deepEqual(safeAfter([null, old, recent]), ["old", "recent"]);
  assert.deepEqual(safeAfter([old, recent], [old, recent, later]), ["recent", "later"]);
});
