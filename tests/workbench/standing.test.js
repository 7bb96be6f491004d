// When the page calls an exercise done, and what it says before that.
import assert from "node:assert/strict";
import { test } from "node:test";
import { repetitionOf } from "../../www/exercises/common/words.js";
import { extraWords } from "../../www/exercises/workbench/covered.js";
import { Grader } from "../../www/exercises/workbench/grader.js";
import { standingOf } from "../../www/exercises/workbench/standing.js";

const exercise = {
  tasks: [{}, { extra: true }],
  checks: [
    { name: "quick", part: 1 },
    { name: "deep", part: 1, deep: true },
    { name: "extra", part: 2 },
  ],
};

/** Gives the grader new code and these verdicts on it, as if the quick checks had ended. */
function edit(grader, results) {
  grader.grade(exercise, "javascript", "", 1e6);
  clearTimeout(grader.timer);
  for (const [name, passed] of Object.entries(results))
    grader.add({ name, passed, ...(!passed && { failure: { text: "wrong" } }) });
  if ("quick" in results) grader.state = "done";
  return standingOf(exercise, grader, { isBusy: true }).phase;
}

test("an exercise is done without its extra parts, but only after the deep search of the current code", () => {
  const grader = new Grader(() => {});
  assert.equal(edit(grader, { quick: true, extra: false, deep: true }), "done");
  assert.equal(edit(grader, {}), "checking");
  assert.equal(edit(grader, { quick: true, extra: false }), "searching");
  assert.equal(grader.verdictOf("deep"), null);
});

test("what the deep search has found stays readable after an edit, but counts no longer", () => {
  const grader = new Grader(() => {});
  assert.equal(edit(grader, { quick: true, deep: false }), "fails");
  assert.equal(edit(grader, { quick: true }), "searching");
  assert.equal(grader.verdictOf("deep").failure.text, "wrong");
  assert.equal(edit(grader, { quick: true, deep: true }), "done");
});

test("deep checks that have not run are not taken for failing ones", () => {
  const grader = new Grader(() => {});
  const words = () => standingOf(exercise, grader, { isBusy: false }).words;
  edit(grader, { quick: false });
  assert.equal(words(), "0 of 2 checks pass. Next: quick. 1 deep check has not run.");
  edit(grader, { quick: true, deep: false });
  assert.equal(words(), "1 of 2 checks passes. Next: deep.");
});

test("no check is counted while a quick one still runs", () => {
  const grader = new Grader(() => {});
  const checks = [...exercise.checks, { name: "slow", part: 1 }];
  const longer = { ...exercise, checks };
  const words = () => standingOf(longer, grader, { isBusy: false }).words;
  grader.grade(longer, "javascript", "", 1e6);
  clearTimeout(grader.timer);
  grader.add({ name: "quick", passed: false, failure: { text: "wrong" } });
  assert.equal(words(), "The checks are running. Next: quick.");
  grader.add({ name: "slow", passed: true });
  assert.equal(words(), "1 of 3 checks passes. Next: quick. 1 deep check has not run.");
});

test("a failure that an earlier check has too is named as a repetition", () => {
  const error = (node) => ({ kind: "error", text: `The code of node ${node} has failed: oops`, line: 3 });
  const broken = (rule, line, text) => ({ kind: "rule", rule, line, text });
  const earlier = [
    { name: "A" },
    { name: "B", failure: error(0) },
    { name: "C", failure: broken("Vote once.", 7, "It voted for 1 and 2.") },
    { name: "D", failure: broken("Persist.", null, "It forgot.") },
  ];
  const cases = [
    [error(2), "the same error as in “B”"],
    [broken("Vote once.", 7, "It voted for 0 and 2."), "the same broken rule, on the same line, as in “C”"],
    [broken("Persist.", null, "It forgot."), "the same failure as in “D”"],
    [broken("Vote once.", 8, "It voted for 0 and 2."), ""],
    [broken("Persist.", 7, "It forgot its vote."), ""],
    [broken("Persist.", null, "It forgot its vote."), ""],
  ];
  for (const [failure, words] of cases) assert.equal(repetitionOf(failure, earlier), words);
});

test("a syntax error stands for all checks, until one verdict shows that it is gone", () => {
  const grader = new Grader(() => {});
  const words = () => standingOf(exercise, grader, { isBusy: false }).words;
  const failing = (name, at_ms) => ({ name, passed: false, failure: { text: "SyntaxError: oops", at_ms } });
  edit(grader, {});
  for (const name of ["quick", "extra"]) grader.add(failing(name, 0));
  edit(grader, {});
  assert.equal(words(), "The code has a syntax error.");
  grader.add(failing("quick", 12));
  assert.match(words(), /Next: quick/);
});

test("extra checks are counted only once they have run", () => {
  const grader = new Grader(() => {});
  const wordsIf = (isBusy) => extraWords(exercise, { grader, hunter: { isBusy } });
  edit(grader, { quick: true, deep: true });
  assert.equal(wordsIf(true), "The extra checks are still running.");
  assert.equal(wordsIf(false), "0 of 1 extra check passed, and 1 has not run.");
  edit(grader, { quick: true, deep: true, extra: true });
  assert.equal(wordsIf(false), "1 of 1 extra check passed.");
});
