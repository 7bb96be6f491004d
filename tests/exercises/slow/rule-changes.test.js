// "Change a rule" says what breaks. Its search misses one known harm: a Paxos proposer that adds up the votes of its different ballots.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { exerciseFor } from "../../../www/exercises/judge/format.js";
import { Change, answerOf } from "../../../www/exercises/workbench/change.js";
import { CHANGES } from "../rule-changes.js";
import { exerciseOf, run, startPython } from "../run.js";

async function answerFor(context, id, style, pairs = [], depth = undefined) {
  await startPython();
  const { exercise: whole, language, working } = new Change(await exerciseOf(id, depth), style);
  let code = working;
  for (let k = 0; k < pairs.length; k += 2) {
    assert.ok(code.includes(pairs[k]), pairs[k]);
    code = code.replace(pairs[k], pairs[k + 1]);
  }
  const [exercise, verdicts] = [exerciseFor(whole, language, code), []];
  for (const check of exercise.checks)
    if (verdicts.at(-1)?.failure?.kind !== "answer")
      verdicts.push(runCheck(run, exercise, check, language, code));
  const { words, failed } = answerOf(verdicts);
  context.diagnostic(`${words} ${failed ? `${failed.coverage.steps} steps. ${failed.failure.text}` : ""}`);
  return words;
}

for (const [name, [id, answer, ...pairs]] of Object.entries(CHANGES))
  test(`${id}: ${name}`, async (context) =>
    assert.match(
      await answerFor(
        context,
        id.split(" ")[0],
        id.split(" ")[1] ?? "python",
        pairs,
        /harm/.test(answer) ? undefined : 1,
      ),
      new RegExp(answer),
    ));

for (const id of ["echo", "broadcast", "paxos", "raft", "clocks", "text", "pbft", "locks"])
  for (const style of ["javascript", "class"])
    test(`${id}, ${style}: the working code does no harm`, async (context) =>
      assert.match(await answerFor(context, id, style), /^No harm found in [1-9]/));
