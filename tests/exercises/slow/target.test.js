// The reference solution misses each target, and a solution that passes all checks beats it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { beats, checkOfTarget, measure } from "../../../www/exercises/judge/cost.js";
import { textOf } from "../../../www/exercises/judge/format.js";
import { FASTER } from "../faster.js";
import { checkAll, exerciseOf, run, startPython } from "../run.js";
import { withMistake } from "../wrong.js";

const list = JSON.parse(readFileSync("www/content/exercises/index.json", "utf8"));
const changed = (code, changes) => changes.reduce((text, change) => withMistake(text, { change }), code);
const failures = (verdicts) => verdicts.flatMap(({ failure }) => failure?.text ?? []);

async function costOf(exercise, language, code) {
  const verdictOf = async (check, seed) => runCheck(run, exercise, check, language, code, [seed]);
  const { cost, failure } = await measure(exercise.target, verdictOf);
  assert.equal(failure?.text, undefined);
  return cost;
}

for (const { id } of list.filter(({ id }) => id !== "own"))
  for (const language of process.env.SYNOD_LONG ? ["javascript", "python"] : ["javascript"])
    test(`${id}, ${language}: the target can be beaten while all checks pass`, async () => {
      if (language === "python") await startPython();
      const exercise = await exerciseOf(id);
      const reference = textOf(exercise.source[language], "solution");
      const faster = changed(reference, FASTER[id][language]);
      assert.equal(beats(await costOf(exercise, language, reference), exercise.target), false);
      assert.equal(beats(await costOf(exercise, language, faster), exercise.target), true);
      assert.deepEqual(failures(checkAll(exercise, language, faster)), []);
    });

test("the cost counts messages between nodes, and the time until each answer", async () => {
  const echo = await exerciseOf("echo");
  const { scenario } = echo.target;
  const delays = { network: { latency_ms: [10, 10] }, clients: { latency_ms: [1, 1] } };
  const exercise = { ...echo, target: { ...echo.target, scenario: { ...scenario, ...delays } } };
  const reference = textOf(echo.source.javascript, "solution");
  assert.deepEqual(await costOf(exercise, "javascript", reference), { messages: 2, latency_ms: 22 });
  const noisy = changed(reference, [["send(node,", "broadcast({}); send(me, {}); send(node,"]]);
  assert.equal((await costOf(exercise, "javascript", noisy)).messages, 4);
});

test("a run with a wrong answer has no cost", async () => {
  const echo = await exerciseOf("echo");
  const code = "function on_request(client) { reply(client, 1); }";
  const { passed, cost } = runCheck(run, echo, checkOfTarget(echo.target), "javascript", code);
  assert.deepEqual([passed, cost], [false, undefined]);
});

test("a lock manager may not bypass the log with an answer that can change, and needs no such function", async () => {
  const locks = await exerciseOf("locks");
  const reference = textOf(locks.source.javascript, "solution");
  const head = "function answer_at_once(op) {";
  const [check] = locks.checks;
  const judge = (to) => runCheck(run, locks, check, "javascript", changed(reference, [[head, to]]));
  const stale = `${head} if (op.held) return locks[op.held]?.owner;`;
  assert.match(judge(stale).failure?.text ?? "", /bypasses the log only if/);
  assert.ok(judge("function unused(op) {").passed);
});
