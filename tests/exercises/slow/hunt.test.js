// The search that an exercise's field `hunt` describes, and what makes a failing run small.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { textOf } from "../../../www/exercises/judge/format.js";
import { readExercise } from "../../../www/exercises/engine.js";
import { shrinkFailure } from "../../../www/exercises/judge/shrink.js";
import { isExtra } from "../../../www/exercises/judge/stages.js";
import { parseExercise } from "../../../www/exercises/judge/validate.js";
import { run } from "../run.js";
import { withMistake } from "../wrong.js";
import { sampleOf } from "../../common/sample.js";

/** The hunts that a teacher could give to these exercises: one for each model and property. */
const HUNTS = {
  paxos: { nodes: 3, model: "consensus", workload: "proposals" },
  raft: { nodes: 3, model: "key_value", workload: "registers" },
  text: {
    nodes: 3,
    property: "convergence",
    demands: "Once the faults end, all nodes show the same text.",
    requests: [{ type: [0, "ab"] }, { type: [0, "c"] }, { type: [1, "de"] }, { erase: 0 }, { erase: 1 }],
    read: "read",
    until_ms: 2400,
  },
  pbft: {
    nodes: 4,
    property: "prefixes",
    demands: "All nodes execute requests in the same order.",
    requests: [{ write: "a" }, { write: "b" }, { write: "c" }, { write: "d" }, "read"],
    restarts: false,
    until_ms: 2000,
  },
  locks: {
    nodes: 3,
    property: "reference",
    demands: "Your lock manager grants and refuses the same requests as the reference solution.",
    requests: [
      { acquire: "door", by: "ann" },
      { acquire: "door", by: "bob" },
      { acquire: "door", by: "cem" },
      { release: "door", by: "ann", token: 1 },
      { release: "door", by: "ann", token: 2 },
      { release: "door", by: "bob", token: 1 },
      { release: "door", by: "bob", token: 2 },
      { held: "door" },
    ],
    until_ms: 1000,
  },
};

/** Reads an exercise with such a hunt in place of its own searches. */
const withHunt = (id) =>
  readExercise(id, async (path) => {
    const text = readFileSync(`www/content/exercises/${path}`, "utf8");
    if (!HUNTS[id] || path !== `${id}/exercise.json`) return text;
    const { class: _class, requirements: _requirements, tasks: _tasks, checks, ...file } = JSON.parse(text);
    const quick = checks.filter(({ search }) => !search).map(({ part: _part, ...check }) => check);
    return JSON.stringify({ ...file, checks: quick, hunt: HUNTS[id] });
  });

/** @param {string} id @param {[from: string, to: string]} [change] */
async function codeOf(id, change) {
  const exercise = await withHunt(id);
  const solution = textOf(exercise.source.javascript, "solution");
  return { exercise, code: change ? withMistake(solution, { change, fails: [] }) : solution };
}

/** A mistake for the hunt of each exercise to find. @type {Record<string, [from: string, to: string]>} */
const MISTAKES = {
  echo: ["from: sender", "from: me"],
  broadcast: [" || it.value !== value", ""],
  paxos: ["save({ promised, accepted })", "save({ promised, accepted: null })"],
  raft: ["save({ term, voted_for, entries })", "save({ term, voted_for, entries: [] })"],
  text: ["for (const one of others) add(one);", ""],
  pbft: ["quorum = 2 * faulty + 1", "quorum = 2 * faulty"],
  locks: [" || held.token !== token", ""],
  own: [
    "count = message.count;",
    'if (message.count < count) throw new Error("it went back"); count = message.count;',
  ],
};

const huntOf = ({ checks }) => checks.find(({ search }) => search === "hunt");
const huntIn = ({ exercise, code }, runs) =>
  runCheck(run, exercise, { ...huntOf(exercise), runs }, "javascript", code);

for (const id of sampleOf(Object.keys(MISTAKES))) {
  test(`${id}: a hunt finds nothing in the solution`, async () =>
    assert.equal(huntIn(await codeOf(id), 40).failure?.text, undefined));

  test(`${id}: a hunt finds a short run that shows a mistake, and names a rule and a line`, async () => {
    const { failure, plan } = huntIn(await codeOf(id, MISTAKES[id]), 2000);
    assert.ok(failure?.rule && failure.line, failure?.text);
    assert.ok(plan.moves.length <= 6, JSON.stringify(plan));
  });
}

test("a teacher's hunt changes no marks", async () => {
  const { exercise } = await codeOf("paxos");
  assert.ok(huntOf(exercise).deep && isExtra(exercise, huntOf(exercise)));
});

test("a hunt that cannot check its property is refused", () => {
  const file = JSON.parse(readFileSync("www/content/exercises/text/exercise.json", "utf8"));
  const parse = (/** @type {object} */ change) => () =>
    parseExercise("text", JSON.stringify({ ...file, hunt: { ...HUNTS.text, ...change } }));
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
  const small = shrinkFailure(run, exercise, check, verdict);
  assert.ok(small.failure && small.scenario && verdict.scenario);
  assert.match(small.failure.text, /^Broken rule: A proposer takes .* Later in this run: Client \d received/);
  assert.ok(small.scenario.script.length < verdict.scenario.script.length);
  assert.ok(small.scenario.script.length <= 4, JSON.stringify(small.scenario.script));
});
