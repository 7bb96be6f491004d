// The adversary, the long runs and the rules of the exercise on a shared text.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { exerciseFor, textOf } from "../../../www/exercises/judge/format.js";
import { inStages, isExtra } from "../../../www/exercises/judge/stages.js";
import { DESIGNS, MISTAKES } from "../class-text-mistakes.js";
import { exerciseOf, forDesign, run, startPython, withHandlerTime } from "../run.js";
import { LONG } from "../../common/sample.js";
import { replaced } from "../edits.js";
import { caseOf } from "../samples.js";

await startPython();
const handlers = await exerciseOf("text", 1);
const OURS = textOf(handlers.classes.source.python, "solution");
const [JAVASCRIPT, PYTHON] = ["javascript", "python"].map((it) => textOf(handlers.source[it], "solution"));

/** `change` replaces fields of the check. */
function verdictOf(code, name, { language = "python", change, shrinks = false } = {}) {
  const exercise = exerciseFor(handlers, language, code);
  const check = { ...exercise.checks.find((it) => it.name === name), ...change };
  return runCheck(run, exercise, check, language, code, undefined, { shrinks });
}

/** The names of the checks that fail, with those of extra ones in brackets. */
function failedBy(code, language = "python", adjusted = (check) => check) {
  const exercise = exerciseFor(handlers, language, code);
  return inStages(exercise)
    .filter((check) => !verdictOf(code, check.name, { language, change: adjusted(check) }).passed)
    .map((check) => (isExtra(exercise, check) ? `(${check.name})` : check.name));
}

/** The failure of a class in a script. Each entry is a node and its request, or another action. */
function failureIn(code, ...entries) {
  const script = entries.map((it, at) => ({
    at_ms: 1 + 9 * at,
    ...(it.do ? it : { node: it[0], op: it[1] }),
  }));
  const scenario = {
    nodes: 2,
    network: { latency_ms: [2, 2] },
    clients: { latency_ms: [1, 1] },
    script,
    until_ms: 90,
  };
  return verdictOf(code, "Typing", { change: { scenario, expect: { monitor: "text-class" } } }).failure?.text;
}

test("the rules count equal letters", () => {
  const offline = [
    { do: "isolate", node: 0 },
    [0, { type: [0, "aa"] }],
    [1, { type: [0, "aa"] }],
    { do: "heal" },
  ];
  const script = [...offline, [0, { sync: 1 }], [0, { erase: 0 }]];
  assert.equal(failureIn(OURS, ...script), undefined);
  const skipping = MISTAKES["Any order"]["skips a merge if the texts are equal"];
  assert.match(failureIn(skipping, ...script), /Node 1 shows "aa", with one "a" too few/);
});

test("the rules see that the wrong one of two equal letters is deleted", () => {
  const byValue = replaced(
    OURS,
    'self._delete_by_id(operation["char_id"])',
    'next(it for it in self._shown() if it.value == "l").visible = False',
  );
  const failure = failureIn(byValue, [0, { type: [0, "lol"] }], [0, { erase: 2 }]);
  assert.match(failure, /Node 1 shows "ol", but node 0 has shown "lo" after the same edits/);
});

test("two documents in one program stay apart", () => {
  const [sharing] = Object.values(MISTAKES["Two documents"]);
  assert.match(verdictOf(sharing, "Two documents").failure.rule, /only through its own methods/);
});

test("a failure in a long text quotes the place, and names a line", () => {
  const floats = replaced(
    OURS,
    "start = left or ()",
    "return ((left or [0])[0] / 2 + (right or [1])[0] / 2,)",
  );
  const { failure } = verdictOf(floats, "Long texts");
  assert.match(
    failure.text,
    /made 20 edits to a text of 44 letters, and shows "….{1,18}" in place of .* around index 5\d/,
  );
  assert.match(floats.split("\n")[failure.line - 1], /\/ 2/);
});

test("words that mix fail only the extra part", () => {
  assert.match(verdictOf(DESIGNS.digits, "Unmixed words").failure.text, /do not mix\. Noticed at line/);
  assert.ok(isExtra(handlers.classes, handlers.classes.checks.at(-1)));
});

test("the adversary finds a short run in which a client sees the mistake", LONG, () => {
  const code = replaced(JAVASCRIPT, "save({ letters, count })", "save({ letters: visible(), count })");
  const { failure, plan } = verdictOf(code, "Any order", { language: "javascript", shrinks: true });
  assert.match(failure.text, /but its edits give .* Later in this run: Client \d was shown this text/);
  assert.ok(plan.moves.length <= 5, JSON.stringify(plan));
});

test("handlers execute a request once, even if it arrives twice", () => {
  const code = replaced(JAVASCRIPT, "done[client] = true;", "");
  assert.match(
    verdictOf(code, "Any order", { language: "javascript" }).failure.rule,
    /executes a request once/,
  );
});

test("if handlers never catch up, the failure says who waits for what", () => {
  const code = replaced(JAVASCRIPT, "others.length > 0", "false");
  const { failure } = verdictOf(code, "Any order", { language: "javascript" });
  assert.match(failure.text, /Node \d waits for .*, which node \d has\. Broken rule: .* same text/);
});

for (const [name, mistakes] of Object.entries(MISTAKES))
  test(`“${name}” finds each of its mistakes`, LONG, () => {
    for (const [mistake, code] of Object.entries(mistakes)) {
      const { failure } = verdictOf(code, name);
      assert.ok(failure?.rule && failure.line, `${mistake}: ${failure?.text}`);
      assert.doesNotMatch(failure.text, /NameError|SyntaxError|AttributeError|TypeError|Endless/, mistake);
    }
  });

test("our class passes at full depth", LONG, () => assert.deepEqual(failedBy(OURS), []));

for (const [name, code] of Object.entries(DESIGNS))
  test(`the class ${name} passes`, LONG, () =>
    assert.deepEqual(
      failedBy(code, "python", forDesign),
      ["digits", "dots"].includes(name) ? ["(Unmixed words)"] : [],
    ),
  );

test("our handlers pass at full depth, and those that halve a place fail only the extra check", LONG, () => {
  assert.deepEqual(failedBy(PYTHON), []);
  // The tests' clock advances with each reading, and so charges JavaScript's loops far more than they take.
  withHandlerTime(0, () => {
    assert.deepEqual(failedBy(JAVASCRIPT, "javascript"), []);
    assert.deepEqual(failedBy(replaced(JAVASCRIPT, "[0] - 1", "[0] / 2"), "javascript", forDesign), [
      "(Room at the start)",
    ]);
  });
});

test("the sample classes are judged rightly", LONG, () => {
  assert.match(verdictOf(caseOf("text-decimal-midpoint"), "Long texts").failure.rule, /where it was typed/);
  assert.match(verdictOf(caseOf("text-rga-recursive"), "Long texts").failure.text, /RecursionError/);
  assert.deepEqual(failedBy(caseOf("text-control")), ["(Unmixed words)"]);
});
