// The hunt for runs that break a learner's code, and what makes a failing run small.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../www/exercises/checks.js";
import { clusterOf, textOf } from "../../www/exercises/format.js";
import { hunt } from "../../www/exercises/hunt.js";
import { shrinkFailure } from "../../www/exercises/shrink.js";
import * as simulator from "../../www/wasm-nodes.js";
import { beHunted, exerciseOf } from "./exercise-run.js";
import { withMistake } from "./exercise-wrong.js";

/** @param {string} id @param {[from: string, to: string]} [change] */
async function codeOf(id, change) {
  const exercise = await exerciseOf(id);
  const solution = textOf(exercise.source.javascript, "solution");
  return { exercise, code: change ? withMistake(solution, { change, fails: [] }) : solution };
}

/** What each exercise with a hunt must not forget. @type {Record<string, [from: string, to: string]>} */
const FORGETFUL = {
  paxos: ["save({ promised, accepted })", "save({ promised, accepted: null })"],
  raft: ["save({ term, voted_for, entries })", "save({ term, voted_for, entries: [] })"],
};

for (const [id, change] of Object.entries(FORGETFUL)) {
  test(`${id}: a hunt finds nothing in the solution`, async () => {
    const { exercise, code } = await codeOf(id);
    beHunted(clusterOf(exercise, "javascript", code));
    const { runs, verdict } = hunt(simulator, 1, (runs) => runs < 150);
    assert.deepEqual([runs, verdict], [150, null]);
  });

  test(`${id}: a hunt finds a short run that shows what is forgotten`, async () => {
    const { exercise, code } = await codeOf(id, change);
    beHunted(clusterOf(exercise, "javascript", code));
    const { verdict } = hunt(simulator, 1, () => true);
    assert.ok(verdict?.failure && verdict.scenario);
    assert.ok(verdict.scenario.script.length <= 12, JSON.stringify(verdict.scenario.script));
  });
}

test("a run that fails a check is made small, and still shows the mistake", async () => {
  const { exercise, code } = await codeOf("paxos", ["last ? last.value : proposal.value", "proposal.value"]);
  const check = exercise.checks.find(({ name }) => name === "Storm");
  assert.ok(check);
  const verdict = runCheck(simulator.run, exercise, check, "javascript", code);
  const small = shrinkFailure(simulator.run, exercise, check, verdict, () => true);
  assert.ok(small.failure && small.scenario && verdict.scenario);
  assert.ok(small.scenario.script.length < verdict.scenario.script.length);
  assert.ok(small.scenario.script.length <= 4, JSON.stringify(small.scenario.script));
});
