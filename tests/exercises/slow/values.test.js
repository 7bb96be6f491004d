// What checks say of values, in the learner's language.

import assert from "node:assert/strict";
import { test } from "node:test";
import { textOf } from "../../../www/exercises/judge/format.js";
import { inPython, inLanguage } from "../../../www/exercises/judge/values.js";
import { checkAll, exerciseOf, startPython } from "../run.js";

test("a learner who writes Python reads what is wrong with Python's values", async () => {
  await startPython();
  const paxos = await exerciseOf("paxos");
  const [promise] = checkAll(paxos, "python", textOf(paxos.source.python, "starter"));
  assert.match(
    inLanguage(promise, "python").failure?.text ?? "",
    /Expected: \{"type": "promise", "ballot": 8, "accepted": None\}\. /,
  );
  assert.equal(inLanguage(promise, "javascript"), promise);
});

test("only values are written again, not words or texts", () => {
  assert.equal(
    inPython('The answer to "{a: null}" was [true, false]. It is true: nothing is null.'),
    'The answer to "{a: null}" was [True, False]. It is true: nothing is null.',
  );
  assert.equal(inPython('{"type": "a: null", "of": {n: null}}'), '{"type": "a: null", "of": {"n": None}}');
});
