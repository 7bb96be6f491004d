// A failure says where it was noticed, and lists the steps of its run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../www/exercises/judge/checks.js";
import { textOf } from "../../www/exercises/judge/format.js";
import { placesOf } from "../../www/exercises/judge/rules/places.js";
import { Random } from "../../www/exercises/judge/search/random.js";
import { strategyOf } from "../../www/exercises/judge/search/strategies.js";
import { exerciseOf, run } from "./run.js";

const check = {
  name: "Reads",
  demands: "A read follows a write.",
  scenario: {
    nodes: 3,
    script: [
      { at_ms: 10, node: 0, op: "write" },
      { at_ms: 100, node: 1, op: "read" },
    ],
    until_ms: 200,
  },
  expect: { results: ["ok", 1] },
};

async function failureOf(code, tried = check) {
  const verdict = runCheck(run, await exerciseOf("echo"), tried, "javascript", code);
  return { ...verdict.failure, places: placesOf(run, verdict) };
}

const callsIn = ({ methods }) => methods.map(({ method, text }) => method + text);

test("the list has the steps of all nodes in order, with their answers, and the failing one last", async () => {
  const { text, isNoticed, places } = await failureOf(`let value = 0;
function on_request(client, op) {
  if (op === "write") send(1, { type: "store" });
  reply(client, op === "read" ? value : "ok");
}
function on_message() {
  value = 2;
}`);
  assert.ok(isNoticed && text.endsWith("Noticed at line 4."), text);
  assert.deepEqual(
    places.map(({ line, methods, node, words, hasLine }) => [line, methods[0].method, node, words, hasLine]),
    [
      [3, "on_request", 0, 'Answers client 0: "ok"', false],
      [7, "on_message", 1, "", false],
      [3, "on_request", 1, "Answers client 0: 2", true],
    ],
  );
});

test("a long argument keeps its fields, only a long field is cut, and it is printed once", async () => {
  const { places } = await failureOf(`function on_request(client, op) {
  reply(client, op === "read" ? decide({ type: "append", entries: Array(50).fill(7), commit: 3 }) : "ok");
}
function decide(message) {
  return commitOf(message, 1);
}
function commitOf(append, factor) {
  return append.commit * factor;
}`);
  const [, outer, inner] = callsIn(places.at(-1));
  assert.match(outer, /^decide\(message=\{.*append.*entries: \[7, 7[^\]]*…, commit: 3 ?\}\) → 3$/);
  assert.equal(inner, "commitOf(append, factor=1) → 3");
});

test("a long run is folded, but each method that has run stays in view", async () => {
  const { places } = await failureOf(`let ticks = 0;
function on_start() {
  set_timer("tick", 1);
}
function on_timer() {
  if (++ticks === 5 && me === 2) once();
  set_timer("tick", 0.5);
}
function once() {
  log("once");
}
function on_request(client, op) {
  reply(client, op === "read" ? 2 : "ok");
}`);
  const shown = places.filter(({ isFolded }) => !isFolded);
  assert.deepEqual(
    shown.map(({ methods }) => methods.map(({ method }) => method).join()),
    ["on_start", "on_timer,once", "on_request", "on_timer", "on_request"],
  );
  assert.ok(places.length <= 400 && places.some(({ skipped }) => skipped > 0));
});

test("the step of the noticed line stays in view, though many steps follow", async () => {
  const late = { at_ms: 400, node: 1, op: "read" };
  const scenario = { ...check.scenario, script: [late], clients: { timeout_ms: 5000 }, until_ms: 900 };
  const { line, places } = await failureOf(
    `function on_start() {
  set_timer("tick", 1);
}
function on_timer() {
  set_timer("tick", 1);
}
function on_request(client, op) {
  log(op);
}`,
    { ...check, scenario, expect: { answered: true } },
  );
  const noticed = places.find(({ hasLine }) => hasLine);
  assert.deepEqual([noticed.isFolded, noticed.line, noticed.methods[0].method], [false, line, "on_request"]);
  assert.ok(places.at(-1).at_ms > noticed.at_ms + 200);
});

test("only the line that sends a forbidden message is shown as the mistake", async () => {
  const paxos = await exerciseOf("paxos");
  const solution = textOf(paxos.source.javascript, "solution");
  const firstFailure = (code) =>
    paxos.checks.reduce(
      (found, each) => found ?? runCheck(run, paxos, each, "javascript", code).failure,
      undefined,
    );
  const code = solution.replace("{ promised, accepted }", "{ accepted }");
  const { kind, line, isNoticed, text } = firstFailure(code);
  assert.deepEqual([kind, isNoticed], ["rule", undefined], text);
  assert.match(code.split("\n")[line - 1], /send\(/);
});

test("a proposer is not blamed for a value that its own acceptor has lost", async () => {
  const paxos = await exerciseOf("paxos");
  const code = textOf(paxos.source.javascript, "solution").replace(
    /(accepted = \{ ballot, value \};)(\s+)(remember\(\);)/,
    "$3$2$1",
  );
  const check = paxos.checks.find(({ name }) => name === "Any promises");
  const { text } = runCheck(run, paxos, check, "javascript", code).failure;
  assert.match(text, /but it had itself accepted .* It had restarted in between.* Noticed at line/);
});

test("shrinking tries plain names and values, and ends there", async () => {
  for (const [id, name] of [
    ["locks", "Any waits"],
    ["paxos", undefined],
  ]) {
    const { checks } = await exerciseOf(id);
    const { search } = checks.find((it) => it.deep && it.search && (!name || it.name === name));
    const { setup, simplerSetups } = strategyOf({ search });
    const namesOf = ({ owners = [], locks = [], values = [] }) => [...owners, ...locks, ...values];
    const isPlain = (it) => namesOf(it).every((text) => /^[a-z]{3,}$/.test(text));
    const random = new Random(1);
    const awkward = Array.from({ length: 40 }, (_, index) => setup(random, index)).filter(
      (it) => !isPlain(it),
    );
    assert.ok(awkward.length > 0);
    for (let last of awkward) {
      while (simplerSetups(last).length > 0) last = simplerSetups(last).at(-1);
      assert.ok(isPlain(last), JSON.stringify(last));
    }
  }
});
