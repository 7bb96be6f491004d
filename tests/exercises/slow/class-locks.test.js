// `DistributedLockManager`: a stand-in for the sheet's starter, our own, and solutions with mistakes or of other shapes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { isExtra, withDepth } from "../../../www/exercises/judge/stages.js";
import { shrinkFailure } from "../../../www/exercises/judge/shrink.js";
import { RACES } from "../../../www/exercises/locks/adversary/races.js";
import { Group } from "../../../www/exercises/locks/monitor/class-group.js";
import { OTHER_SHAPES, WRONG, WRONG_SHAPES } from "../class-locks-variants.js";
import { changed, classExercise } from "../class-variants.js";
import { exerciseOf, run } from "../run.js";
import { LONG } from "../../common/sample.js";
import { lineIn } from "../edits.js";
import { caseOf, needs } from "../samples.js";
import { completed, mended } from "../starters/locks.js";
import { standInFor } from "../starters/read.js";

const { exercise, checkOf, solution, starter, verdictOf, failureOf, failuresOf } =
  await classExercise("locks");
const raft = (await classExercise("raft")).solution;
/** The failures in the checks that count. Many designs run, so each gets a part of the searches. */
const requiredFailuresOf = (code, depth = LONG.skip ? 1 : 0.2) =>
  withDepth(exercise, depth)
    .checks.filter((check) => !isExtra(exercise, check))
    .flatMap((check) => runCheck(run, exercise, check, "python", code).failure?.text ?? []);
const shrunk = (code, name) =>
  shrinkFailure(run, exercise, checkOf(name), verdictOf(code, name), () => true).failure;

test("the untouched stand-in has an empty method", () => {
  const code = standInFor("locks");
  const { text, line } = failureOf(code, "One holder");
  assert.match(text, /_grant_lock: this method is still empty/);
  assert.equal(line, lineIn(code, "_grant_lock"));
});

test("the completed stand-in decides before it replicates", () => {
  const code = completed();
  for (const name of ["One holder", "First come, first served"])
    assert.ok(verdictOf(code, name).passed, name);
  const { text, line } = shrunk(code, "A leader is cut off");
  assert.match(
    text,
    /only after Raft has committed it.* Node 0 answered .* with True before a majority.*Later in this run/,
  );
  assert.equal(line, lineIn(code, "acquire", /return True/));
});

test("the completed stand-in leaves a deadlocked waiter in the queue", () => {
  const code = completed();
  const { text, line } = shrunk(code, "Deadlock");
  assert.match(text, /No cycle of waiting owners stays.*"door", by: "bob".*stayed in the queue/);
  assert.equal(line, lineIn(code, "acquire", /append/));
});

test("the mended stand-in passes", () => assert.deepEqual(requiredFailuresOf(mended()), []));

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

test("a run with too many states for the monitor does not pass", (t) => {
  t.mock.method(Group.prototype, "search", () => null);
  const check = () => runCheck(run, exercise, checkOf("One holder"), "python", solution);
  assert.throws(check, /too many possible orders/);
});

test("the check of races plays all of them", async () => {
  const { checks } = (await exerciseOf("locks", 1)).classes;
  assert.equal(checks.find(({ name }) => name === "Every race").runs, RACES.length);
});

test("a lock manager runs on a Raft that has no on_commit and elects slowly", () => {
  const code = OTHER_SHAPES["a Raft with slow elections"](solution, raft);
  assert.equal(verdictOf(code, "A leader crashes").failure, undefined);
});

test("a request that is never answered says who waits for what", () => {
  const code = changed(solution, ["return self.results.pop(key)", "await asyncio.Event().wait()"]);
  const { text, line } = failureOf(code, "One holder");
  assert.match(text, /ann waits for node 0 to answer .* All is committed, and ann holds "door"/);
  assert.ok(line > 0);
});

const WRONG_CODE = [
  ...Object.entries(WRONG).map(([name, [check, rule, ...pairs]]) => [
    name,
    check,
    rule,
    (code) => changed(code, ...pairs),
  ]),
  ...Object.entries(WRONG_SHAPES).map(([name, rest]) => [name, ...rest]),
];

/** Only this one is no long test. It ends with two holders of one lock. */
const SAMPLE = "logs a plain grant if the lock seems free";

for (const [name, check, rule, reshape] of WRONG_CODE)
  test(`a lock manager that ${name} fails`, name === SAMPLE ? {} : LONG, () => {
    const code = reshape(solution, raft);
    const { failure } = runCheck(run, exercise, checkOf(check), "python", code, undefined, {
      shrinks: false,
    });
    assert.match(failure?.text ?? "", rule);
    assert.ok(failure.line > 0);
  });

for (const [name, reshape] of Object.entries(OTHER_SHAPES))
  test(`another shape passes: ${name}`, LONG, () =>
    assert.deepEqual(requiredFailuresOf(reshape(solution, raft)), []),
  );

const SAMPLES = {
  "locks-control": /^$/,
  "locks-on-own-raft": /^$/,
  "locks-expiry-names-no-grant": /A holder keeps its lock|expires/,
  "locks-grant-closes-cycle": /No cycle of waiting owners stays/,
};

for (const [name, failure] of Object.entries(SAMPLES))
  test(`${name} gets its verdict`, needs(`${name}.py`, LONG), () => {
    assert.match(requiredFailuresOf(caseOf(name), 1).join("\n"), failure);
  });
