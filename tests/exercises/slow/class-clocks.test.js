// The class VectorClockStore: our own, and the stand-in for the sheet's starter.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { scenarioOf, textOf } from "../../../www/exercises/judge/format.js";
import { isExtra } from "../../../www/exercises/judge/stages.js";
import * as variants from "../class-clocks-variants.js";
import { benchOf, testOwnClass } from "../class-replicas.js";
import { exerciseOf, forDesign, run } from "../run.js";
import { LONG, sampleOf } from "../../common/sample.js";
import { lineIn, replaced, withBodies, withLine } from "../edits.js";
import { caseOf } from "../samples.js";
import { KEEP_DIFFERENT, completed, mended, withClockForEachKey } from "../starters/clocks.js";
import { standInFor } from "../starters/read.js";

const bench = await benchOf("clocks");
const { assertFinds } = bench;
const exercise = (await exerciseOf("clocks")).classes;
const whole = await exerciseOf("clocks", 1);
const checkOf = (name, { checks } = whole.classes) => checks.find((it) => it.name === name);
const verdictOf = (code, check, seed = 1) =>
  runCheck(run, exercise, check, "python", code, [seed], { shrinks: false });

/** Only the long tests run the deep checks for each class. */
const REQUIRED = exercise.checks.filter((it) => !isExtra(exercise, it) && !(it.deep && LONG.skip));

function firstFailure(code, checks = REQUIRED) {
  for (const check of checks) {
    const { failure } = verdictOf(code, check);
    if (failure) return failure;
  }
}
const assertPasses = (code, checks = REQUIRED.map(forDesign)) =>
  assert.equal(firstFailure(code, checks)?.text, undefined);

testOwnClass({ ...bench, solution: variants.PLAIN, firstFailure, assertPasses }, "_new_version", variants);

test("our class fits the editor, and meets the extra parts, which a plain class fails", () => {
  assert.equal(bench.solution.match(/^.{81,}/gm), null);
  assertPasses(bench.solution, exercise.checks);
  const extras = exercise.checks.filter((it) => isExtra(exercise, it));
  assert.equal(extras.length, 3);
  for (const check of extras)
    assert.match(verdictOf(variants.PLAIN, check).failure?.kind ?? "passes", /rule|answer/);
});

test("our handlers pass the deep checks and the extra ones", async () => {
  const handlers = await exerciseOf("clocks");
  for (const language of ["javascript", "python"])
    for (const check of handlers.checks.filter(({ deep }) => deep)) {
      const code = textOf(handlers.source[language], "solution");
      assert.equal(runCheck(run, handlers, check, language, code).failure?.text, undefined);
    }
});

test("handlers that never catch up are told who waits for what", () => {
  const code = textOf(whole.source.javascript, "solution").replace("others.length > 0", "false");
  const { failure } = runCheck(run, whole, checkOf("Many keys", whole), "javascript", code);
  assert.match(failure.text, /waited 30.* Node \d waits for the version .* which node \d has/);
  assert.match(
    code
      .split("\n")
      .slice(0, failure.line)
      .findLast((it) => /^function/.test(it)),
    /on_timer/,
  );
});

for (const [name, wrong] of sampleOf(Object.entries(variants.SUBTLE)))
  test(`a deep check sees a class that ${name}`, wrong.check ? LONG : {}, () => {
    const { failure } = verdictOf(variants.codeOf(wrong), checkOf(wrong.check ?? "Adversary"));
    assert.match(failure?.rule ?? "passes", wrong.rule);
    assert.ok(failure.line);
  });

test("the adversary finds the sample mistakes early", () => {
  const check = checkOf("Adversary");
  for (const name of ["clocks-fixed-members", "clocks-ignores-resolver"])
    for (const seed of [1, 2])
      assert.equal(verdictOf(caseOf(name), { ...check, steps: check.steps / 3 }, seed).failure?.kind, "rule");
});

test("the sample control passes", LONG, () => assertPasses(caseOf("clocks-control"), REQUIRED));

test("a write that is dropped for an equal value is not blamed on a clock", () => {
  const code = variants.codeOf(variants.WRONG["takes equal values for copies"]);
  const steps = [
    [0, { put: ["cart", "tea"] }],
    [0, { get: "cart", by: "ann" }],
    [0, { sync: 1 }],
    [1, { put: ["cart", "tea"] }],
    [0, { put: ["cart", "jam"], by: "ann" }],
    [0, { sync: 1 }],
  ];
  const script = steps.map(([node, op], at) => ({ at_ms: 1 + 10 * at, node, op }));
  const scenario = {
    nodes: 2,
    network: { latency_ms: [3, 3] },
    clients: { latency_ms: [1, 1] },
    script,
    until_ms: 70,
  };
  const { failure } = verdictOf(code, { name: "Equal", scenario, expect: { monitor: "clocks-class" } });
  assert.match(failure.text, /Node 1 would, if a client read now, return "jam"/);
  assert.match(failure.text, /lost "tea" from node 1\. Node 0 wrote an equal value/);
});

test("a constructor without a resolver is explained", () => {
  const code = replaced(variants.PLAIN, ", conflict_resolver=None", "", "conflict_resolver or ", "");
  const text = /Broken rule: The constructor takes a conflict resolver/;
  assertFinds(code, "Another resolver", text, lineIn(code, "__init__"));
});

test("a request with a wrong field is refused, and changes nothing", () => {
  const bad = [
    { join: 3 },
    { join: "a", resolver: "none" },
    { meet: 0 },
    { meet: 7 },
    { fill: -1 },
    { move: "cart" },
  ];
  const ops = [{ put: ["cart", "tea"] }, ...bad, { get: "cart" }];
  const scenario = {
    nodes: 2,
    script: ops.map((op, at) => ({ at_ms: 1 + 30 * at, node: 0, op })),
    until_ms: 260,
  };
  const check = { name: "Bad", scenario, expect: { monitor: "clocks-class" } };
  assert.equal(verdictOf(bench.solution, check).failure, undefined);
  const { history } = run(scenarioOf(exercise, check, "python", bench.solution));
  assert.deepEqual(
    history.map(({ error, result }) => (error ? "refused" : result)),
    ["ok", ...bad.map(() => "refused"), "tea"],
  );
});

const standIn = standInFor("clocks");

test("the untouched stand-in has an empty method", () => {
  const line = lineIn(standIn, "_find_concurrent_versions");
  assertFinds(standIn, "Concurrent writes", /this method is still empty/, line);
});

test("one clock for all keys erases a version that nobody has read", () => {
  for (const code of [completed(), completed(standIn, KEEP_DIFFERENT)]) {
    const text = /Broken rule: A write replaces only .* erased "milk"/;
    assertFinds(code, "A blind write", text, lineIn(code, "put", /clock=/));
    assert.match(firstFailure(code).text, text);
  }
});

test("a resolved version needs a new clock", () => {
  for (const code of [completed(), completed(standIn, KEEP_DIFFERENT), withClockForEachKey(completed())]) {
    const line = lineIn(code, "_default_resolver", /clock=/);
    assertFinds(
      code,
      "Two nodes resolve",
      /Broken rule: Different values of a key have different clocks/,
      line,
    );
  }
});

test("a resolver that raises its counter must not let the next write take the same one", () => {
  const raised = "merged_clock.increment(self.node_id)\n$&";
  const code = withLine(withClockForEachKey(completed()), "_default_resolver", /return/, raised);
  assertFinds(
    code,
    "Ending a conflict",
    /replaces all versions .* which is not after/,
    lineIn(code, "put", /clock=/),
  );
});

test("the stand-in passes once both bugs are mended", () => {
  assertPasses(mended());
});

test("a learner's own VectorClock wins", () => {
  const code = `class VectorClock:\n    def __init__(self, node_id):\n        raise ValueError("mine")\n${bench.solution}`;
  assertFinds(code, "Concurrent writes", /ValueError: mine/, 3);
});

test("an error in a supplied class has the line of the learner's call", () => {
  const code = withBodies(bench.solution, {
    _new_version: "return VectorClock(self.node_id).merge(context)",
  });
  assertFinds(
    code,
    "Concurrent writes",
    /needs a VectorClock, not None/,
    lineIn(code, "_new_version", /merge/),
  );
});

test("a field that cannot be copied, and a wrong result of get, are explained", () => {
  const lazy = withLine(bench.solution, "__init__", /self.store/, "$&\nself.names = (name for name in 'ab')");
  assertFinds(lazy, "Concurrent writes", /can hold only data/, lineIn(lazy, "__init__"));
  const bare = withBodies(bench.solution, { get: "return None" });
  assertFinds(bare, "Concurrent writes", /get must return a value and its clock/, lineIn(bare, "get"));
});
