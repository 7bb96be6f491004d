// One exercise from end to end, as handlers and as a class. The slow tests do this for all exercises.

import assert from "node:assert/strict";
import { test } from "node:test";
import { textOf } from "../../../www/exercises/judge/format.js";
import { checkAll, exerciseOf, startPython } from "../run.js";

await startPython();
const paxos = await exerciseOf("paxos");

for (const [form, language, source] of [
  ["JavaScript handlers", "javascript", paxos.source.javascript],
  ["a Python class", "python", paxos.classes.source.python],
])
  test(`Paxos as ${form}: the solution passes the quick checks, and the starter does not`, () => {
    const failuresOf = (version) =>
      checkAll(paxos, language, textOf(source, version)).flatMap(({ failure }) => failure?.text ?? []);
    assert.deepEqual(failuresOf("solution"), []);
    assert.notDeepEqual(failuresOf("starter"), []);
  });
