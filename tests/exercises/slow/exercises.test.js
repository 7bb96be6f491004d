// Exercises: reference solutions pass every check in both languages; mistakes are seen by the checks that are there for them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { scenarioOf, textOf } from "../../../www/exercises/judge/format.js";
import { checkAll, exerciseOf, run, runTraced, startPython, withHandlerTime } from "../run.js";
import { WRONG, withMistake } from "../wrong.js";

/** @type {{ id: string }[]} */
const list = JSON.parse(readFileSync("www/content/exercises/index.json", "utf8"));
const all = await Promise.all(list.map(({ id }) => exerciseOf(id)));
/** Those with something left to do. */
const exercises = all.filter(({ id }) => id !== "own");
await startPython();

/** @param {import("../../../www/exercises/judge/checks.js").Verdict[]} verdicts */
const failed = (verdicts) => verdicts.filter(({ passed }) => !passed).map(({ name }) => name);

test("there are at least six exercises with 35 checks", () => {
  assert.ok(exercises.length >= 6);
  assert.ok(exercises.flatMap(({ checks }) => checks).length >= 35);
});

test("a protocol of one's own begins with code that runs", () => {
  const own = all.filter((exercise) => !exercises.includes(exercise));
  for (const exercise of own)
    for (const language of /** @type {const} */ (["javascript", "python"]))
      assert.deepEqual(
        failed(checkAll(exercise, language, textOf(exercise.source[language], "starter"))),
        [],
      );
});

test("nodes that answer each other without end are stopped", () => {
  const [own] = all.filter(({ id }) => id === "own");
  const code = `
    function on_request() { send(1, "hop"); }
    function on_message() { for (let copy = 0; copy < 3; copy++) send((me + 1) % 5, "hop"); }`;
  const [{ failure }] = checkAll(own, "javascript", code);
  assert.match(failure?.text ?? "", /more than 2,000 messages/);
});

test("large messages and growing variables are stopped", () => {
  const [own] = all.filter(({ id }) => id === "own");
  const errorOf = (/** @type {"javascript" | "python"} */ language, /** @type {string} */ code) =>
    withHandlerTime(2, () => checkAll(own, language, code))[0].failure?.text ?? "";
  const everyMs = (/** @type {string} */ statement) => `
    const all = [];
    function on_start() { if (me === 0) set_timer("again", 1); }
    function on_timer() { ${statement}; on_start(); }`;
  assert.match(errorOf("javascript", everyMs('send(1, "x".repeat(100_000))')), /20,000,000 characters/);
  assert.match(errorOf("javascript", everyMs("all.push(new Array(100_000).fill(0))")), /too much memory/);
  const python = `
all = {}
def on_start(saved):
    if me == 0:
        set_timer("again", 1)
def on_timer(name):
    all[time()] = [0] * 50000
    on_start(None)`;
  assert.match(errorOf("python", python), /too much memory/);
});

test("handlers that compute too long are stopped, before a closure can exhaust the memory", () => {
  const [own] = all.filter(({ id }) => id === "own");
  const code = `
    const keep = ((all) => () => all.push(0))([]);
    function on_start() { set_timer("again", 1); }
    function on_timer() { keep(); on_start(); }`;
  const errorIfHandlersTake = (/** @type {number} */ ms) =>
    withHandlerTime(ms, () => checkAll(own, "javascript", code))[0].failure?.text ?? "";
  assert.match(errorIfHandlersTake(5), /computed for too long, so the run could not finish/);
  assert.doesNotMatch(errorIfHandlersTake(0.01), /computed/);
});

test("a digest does not pass as a signature", () => {
  const [own] = all.filter(({ id }) => id === "own");
  const code = {
    javascript:
      "function on_request(client) { reply(client, nodes.some((node) => verify(node, 1, digest(1)))); }",
    python:
      "def on_request(client, op):\n    reply(client, any(verify(node, 1, digest(1)) for node in nodes))",
  };
  const check = { ...own.checks[0], expect: { results: [false] } };
  for (const language of /** @type {const} */ (["javascript", "python"]))
    assert.equal(runCheck(run, own, check, language, code[language]).failure, undefined);
});

/** What a check without its rules says of the Paxos solution with a change. @param {string} name @param {[string, string][]} changes */
function complaint(name, ...changes) {
  const paxos = all.find(({ id }) => id === "paxos");
  const named = paxos.checks.find((each) => each.name === name);
  assert.ok(named);
  const check = { ...named, expect: { ...named.expect, monitor: undefined } };
  const code = changes.reduce(
    (code, change) => withMistake(code, { change, fails: [] }),
    textOf(paxos.source.javascript, "solution"),
  );
  const { failure } = runCheck(run, paxos, check, "javascript", code);
  assert.ok(!failure || (failure.rule && failure.line), failure?.text);
  return failure?.detail ?? failure?.text ?? "";
}

test("a check says of a message without an answer that it has none", () => {
  const refuse = 'return send(sender, { type: "refuse", ballot, promised });';
  assert.equal(
    complaint("Promise", [refuse, "return;"]),
    'There was no answer to {type: "prepare", ballot: 5}. Expected: {type: "refuse", ballot: 5, promised: 8}. Node 1 waits for the reply of node 0.',
  );
});

test("a wrong answer lists its fields in the order of the expected one", () => {
  assert.match(
    complaint("Promise", ['"promise", ballot, accepted }', '"promise", ballot, accepted: 0 }']),
    /was \{type: "promise", ballot: 8, accepted: 0\}\. Expected: \{type: "promise", ballot: 8, accepted: null\}/,
  );
});

test("a check tells a refusal from silence, and leaves texts as they are", () => {
  const reply = "for (const client of waiting) reply(client, value);";
  assert.equal(
    complaint("One proposer", [reply, "for (const client of waiting) reply(client, { error: 'busy' });"]),
    'The request {propose: "green"} was refused: busy. Expected: "green".',
  );
  assert.equal(
    complaint("One proposer", [reply, "for (const client of waiting) reply(client, 'a,b');"]),
    'The answer to {propose: "green"} was "a,b". Expected: "green".',
  );
  assert.match(
    complaint("Stress test", [reply, ""], ["return reply(client, chosen.value)", "return"]),
    /^There was no answer to \{propose: "a"\}\. Client 0 waits for node \d, which /,
  );
});

test("a check names the clients that received different values", () => {
  assert.match(
    complaint("Stress test", ["last ? last.value : proposal.value", "proposal.value"]),
    /^Client \d received [a-e], (but client \d received|and later) [a-e]\.$/,
  );
});

test("a check begins with a capital letter when it tells of an error", () => {
  assert.match(
    complaint("Promise", ["promised = ballot;", "oops();"]),
    /^The code of node 0 has failed: line/,
  );
});

test("code that does nothing passes no check", () => {
  for (const exercise of all)
    assert.deepEqual(
      checkAll(exercise, "javascript", "").filter(({ passed }) => passed),
      [],
      exercise.id,
    );
});

test("the line of an error is where the code failed, whatever the message says", async () => {
  const exercise = await exerciseOf("paxos");
  const lineOf = (/** @type {string} */ code) => checkAll(exercise, "javascript", code)[0].failure?.line;
  assert.equal(lineOf("\n\nmissing();"), 3);
  assert.equal(lineOf('throw "line 1: a text has no stack";'), null);
});

test("marking the lines that ran does not change a run", () => {
  for (const exercise of all)
    for (const language of /** @type {const} */ (["javascript", "python"])) {
      const code = textOf(exercise.source[language], "solution");
      const scenario = { ...scenarioOf(exercise, exercise.checks[0], language, code), until_ms: 300 };
      assert.equal(runTraced(scenario).trace_hash, run(scenario).trace_hash, `${exercise.id}, ${language}`);
    }
});

test("a variable can have the name of a call", () => {
  assert.equal(complaint("Promise", ["function remember", "let time = 0;\nfunction remember"]), "");
});

for (const exercise of exercises) {
  const { id, source } = exercise;
  const checks = exercise.checks.filter(({ deep }) => !deep);
  for (const language of /** @type {const} */ (["javascript", "python"])) {
    test(`${id}: the solution in ${language} passes every check, and the starter does not`, () => {
      const verdicts = checkAll(exercise, language, textOf(source[language], "solution"));
      assert.deepEqual(
        verdicts.flatMap(({ name, failure }) => (failure ? [`${name}: ${failure.text}`] : [])),
        [],
      );
      const [first] = checks;
      const starter = textOf(source[language], "starter");
      const { passed, failure } = runCheck(run, exercise, first, language, starter);
      assert.equal(passed, false);
      assert.doesNotMatch(failure?.text ?? "", /Error/, "the starter runs");
    });
  }
  test(`${id}: each check sees a mistake, and no other check complains of it without reason`, () => {
    const seen = new Set();
    const scripted = checks.filter(({ generate, search }) => !generate && !search);
    for (const wrong of WRONG[id] ?? []) {
      const code = withMistake(textOf(source.javascript, "solution"), wrong);
      const names = failed(checkAll({ ...exercise, checks: scripted }, "javascript", code));
      assert.deepEqual(names, wrong.fails, `with “${wrong.change[1]}” for “${wrong.change[0]}”`);
      const unseen = checks.filter((check) => !scripted.includes(check) && !seen.has(check.name));
      for (const name of [...names, ...failed(checkAll({ ...exercise, checks: unseen }, "javascript", code))])
        seen.add(name);
    }
    assert.deepEqual(
      checks.map(({ name }) => name).filter((name) => !seen.has(name)),
      [],
    );
  });
}
