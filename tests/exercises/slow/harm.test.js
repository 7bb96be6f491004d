// After a broken rule of Raft, Paxos or the locks, a sequel finds the harm.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { harmAfter } from "../../../www/exercises/judge/harm.js";
import { shrinkFailure } from "../../../www/exercises/judge/shrink.js";
import { judgeRun } from "../../../www/exercises/judge/trial.js";
import { classExercise } from "../class-variants.js";
import { replaced } from "../edits.js";
import { run } from "../run.js";

/** The verdict that a student sees after some changes to our class. Its plain scenario must break the same rule. */
async function shownFor(id, name, ...texts) {
  const { exercise, checkOf, solution } = await classExercise(id);
  const check = checkOf(name);
  const verdict = runCheck(run, exercise, check, "python", replaced(solution, ...texts));
  const shown = shrinkFailure(run, exercise, check, verdict);
  const { failure } = judgeRun(run, shown.scenario, { expect: { monitor: check.expect.monitor } });
  assert.equal(failure.rule, verdict.failure.rule);
  assert.ok(shown.failure.line > 0);
  return shown;
}

test("raft: an entry of an older term is committed, and then overwritten", async () => {
  const change = ["self.term_at(stored) == self.current_term", "True"];
  const { failure, scenario } = await shownFor("raft", "Entries of older terms", ...change);
  assert.match(
    failure.text,
    /Later in this run: Node 0 had committed entry 1, from term 1\. .* term 2 in its place/,
  );
  assert.ok(failure.at_ms < failure.harm.at_ms && failure.harm.at_ms <= scenario.until_ms);
});

test("raft: a node with an old log is elected, and a write is lost", async () => {
  const change = ['(request["last_term"], request["last_index"]) >= own', "True"];
  const { failure } = await shownFor("raft", "Up-to-date logs", ...change);
  assert.match(failure.text, /at least as up to date.*Later in this run/);
});

/** The failure that a sequel gives the run of a check. */
async function sequelTo(id, name, ...texts) {
  const { exercise, checkOf, solution } = await classExercise(id);
  const [check, code] = [checkOf(name), replaced(solution, ...texts)];
  const { scenario, failure } = runCheck(run, exercise, check, "python", code, [1], { shrinks: false });
  return harmAfter(run, [scenario], check, failure, code)?.failure.text ?? "";
}

test("paxos: a proposer ignores the promises' values, and a second value is chosen", async () =>
  assert.match(
    await sequelTo("paxos", "Another value has won", "last.value if last else value", "value"),
    /Later in this run: Client \d+ was told that .* is chosen, but an earlier/,
  ));

test("locks: a lease ends early, and two clients hold the lock", async () =>
  assert.match(
    await sequelTo("locks", "Lock expiry", "self.clock + timeout", "self.clock + timeout / 10"),
    /Later in this run: Both \w+ and \w+ were told/,
  ));

test("a search shrinks a plan together with its sequel", async () => {
  const { exercise, checkOf, solution } = await classExercise("raft");
  const code = replaced(solution, '(request["last_term"], request["last_index"]) >= own', "True");
  const check = { ...checkOf("A few terms"), steps: 5000 };
  const { plan, failure } = runCheck(run, exercise, check, "python", code);
  assert.ok(plan.sequel > 0 && failure.harm, failure.text);
});
