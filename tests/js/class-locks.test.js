// `DistributedLockManager`: the sheet's starter, our own, and solutions with mistakes or of other shapes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { shrinkFailure } from "../../www/features/exercises/shrink.js";
import { OTHER_SHAPES, WRONG, completed, mended } from "./class-locks-variants.js";
import { LONG, changed, classExercise } from "./class-variants.js";
import { run } from "./exercise-run.js";
import { NEEDS_SHEET, lineIn, starterOf } from "./sheet.js";

const { exercise, checkOf, solution, starter, verdictOf, failureOf, failuresOf } =
  await classExercise("locks");
const shrunk = (code, name) =>
  shrinkFailure(run, exercise, checkOf(name), verdictOf(code, name), () => true).failure;

test("the untouched sheet has an empty method", NEEDS_SHEET, () => {
  const code = starterOf("DistributedLockManager");
  const { text, line } = failureOf(code, "One holder");
  assert.match(text, /_grant_lock: this method is still empty/);
  assert.equal(line, lineIn(code, "_grant_lock"));
});

test("the completed sheet decides before it replicates", NEEDS_SHEET, () => {
  const code = completed();
  for (const name of ["One holder", "First come, first served"])
    assert.ok(verdictOf(code, name).passed, name);
  const { text, line } = shrunk(code, "A leader is cut off");
  assert.match(
    text,
    /only after Raft has committed it.* Node 0 answered .* with True before a majority.*The harm/,
  );
  assert.equal(line, lineIn(code, "acquire", /return True/));
});

test("the completed sheet leaves a deadlocked waiter in the queue", NEEDS_SHEET, () => {
  const code = completed();
  const { text, line } = shrunk(code, "Deadlock");
  assert.match(text, /No cycle of waiting owners stays.*"door", by: "bob".*stayed in the queue.*The harm/);
  assert.equal(line, lineIn(code, "acquire", /append/));
});

test("the mended sheet passes", NEEDS_SHEET, () => assert.deepEqual(failuresOf(mended()), []));

test("our solution passes, and our starter has empty methods", () => {
  assert.deepEqual(failuresOf(solution), []);
  const { text, line } = failureOf(starter, "One holder");
  assert.match(text, /this method is still empty/);
  assert.equal(line, lineIn(starter, "_take"));
});

test("an error in a committed command points into the learner's code", () => {
  const code = changed(solution, ["self.clock = max(", "self.clock = maximum("]);
  const { text, line } = failureOf(code, "One holder");
  assert.match(text, /NameError: name 'maximum'/);
  assert.equal(line, lineIn(code, "_apply", /maximum/));
});

for (const [name, [check, rule, ...pairs]] of Object.entries(WRONG))
  test(`a lock manager that ${name} fails`, LONG, () => {
    const code = changed(solution, ...pairs);
    const { text, line } = failureOf(code, check);
    assert.match(text, rule);
    assert.ok(line > 0);
  });

for (const [name, reshape] of Object.entries(OTHER_SHAPES))
  test(`another shape passes: ${name}`, LONG, async () => {
    const raft = await classExercise("raft");
    assert.deepEqual(failuresOf(reshape(solution, raft.solution)), []);
  });
