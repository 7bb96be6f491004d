// The hunt for runs that break a learner's code, and what makes a failing run small.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runCheck } from "../../www/features/exercises/checks.js";
import { textOf } from "../../www/features/exercises/format.js";
import { hunt } from "../../www/features/exercises/hunt.js";
import { shrinkFailure } from "../../www/features/exercises/shrink.js";
import { parseExercise } from "../../www/features/exercises/validate.js";
import * as simulator from "../../www/wasm/nodes.js";
import { exerciseOf, program, run } from "./exercise-run.js";
import { withMistake } from "./exercise-wrong.js";
import { sampleOf } from "./sample.js";

/** @param {string} id @param {[from: string, to: string]} [change] */
async function codeOf(id, change) {
  const exercise = await exerciseOf(id);
  const solution = textOf(exercise.source.javascript, "solution");
  return { exercise, code: change ? withMistake(solution, { change, fails: [] }) : solution };
}

/** A mistake for the hunt of each exercise to find. @type {Record<string, [from: string, to: string]>} */
const MISTAKES = {
  echo: ["from: sender", "from: me"],
  broadcast: [" || it.value !== value", ""],
  paxos: ["save({ promised, accepted })", "save({ promised, accepted: null })"],
  raft: ["save({ term, voted_for, entries })", "save({ term, voted_for, entries: [] })"],
  clocks: ["save(store);", ""],
  text: ["for (const one of others) add(one);", ""],
  pbft: ["quorum = 2 * faulty + 1", "quorum = 2 * faulty"],
  locks: [" || held.token !== token", ""],
  own: [
    "count = message.count;",
    'if (message.count < count) throw new Error("it went back"); count = message.count;',
  ],
};

/** @param {Awaited<ReturnType<typeof codeOf>>} work @param {number} limit how many runs to try */
const huntIn = (work, limit) =>
  hunt({ ...simulator, run }, program, { ...work, language: "javascript", seed: 1 }, (runs) => runs < limit);

for (const { id } of sampleOf(JSON.parse(readFileSync("www/content/exercises/index.json", "utf8")))) {
  test(`${id}: a hunt finds nothing in the solution`, async () => {
    const work = await codeOf(id);
    const runs = "model" in (work.exercise.hunt ?? {}) ? 150 : 40;
    assert.deepEqual(huntIn(work, runs), { runs, verdict: null });
  });

  test(`${id}: a hunt finds a short run that shows a mistake`, async () => {
    const { verdict } = huntIn(await codeOf(id, MISTAKES[id]), 2000);
    assert.ok(verdict?.failure && verdict.scenario);
    assert.ok(verdict.scenario.script.length <= 12, JSON.stringify(verdict.scenario.script));
  });
}

test("a hunt names the broken rule and its line, also where no client sees any harm", async () => {
  const mistakes = {
    paxos: ["save({ promised, accepted })", "save({ promised: 0, accepted })"],
    clocks: [") + 1", ")"],
  };
  for (const [id, change] of Object.entries(mistakes)) {
    const { failure } = huntIn(await codeOf(id, change), 12).verdict ?? {};
    assert.match(failure?.text, /^Broken rule: .* See line \d+\./, id);
  }
});

test("a hunt that cannot check its property is refused", () => {
  const file = JSON.parse(readFileSync("www/content/exercises/text/exercise.json", "utf8"));
  const parse = (/** @type {object} */ change) => () =>
    parseExercise("text", JSON.stringify({ ...file, hunt: { ...file.hunt, ...change } }));
  assert.throws(parse({ property: "converge" }), /at hunt\.property: Expected one of/);
  assert.throws(parse({ read: undefined }), /at hunt: The field “read” is missing/);
  assert.throws(parse({ requests: [] }), /at hunt\.requests: Expected a list of 1 or more/);
  assert.throws(parse({ until_ms: 500 }), /at hunt\.until_ms: .* from 1000 on/);
});

test("a run that fails a check is made small, and still shows the mistake", async () => {
  const { exercise, code } = await codeOf("paxos", ["last ? last.value : proposal.value", "proposal.value"]);
  const check = exercise.checks.find(({ name }) => name === "Stress test");
  assert.ok(check);
  const verdict = runCheck(run, exercise, check, "javascript", code);
  const small = shrinkFailure(run, exercise, check, verdict, () => true);
  assert.ok(small.failure && small.scenario && verdict.scenario);
  assert.match(small.failure.text, /^Broken rule: A proposer takes .* The harm: Client \d received/);
  assert.ok(small.scenario.script.length < verdict.scenario.script.length);
  assert.ok(small.scenario.script.length <= 4, JSON.stringify(small.scenario.script));
});
