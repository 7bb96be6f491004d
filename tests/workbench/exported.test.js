// The lecturer's view of an export counts as the grader does.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { readExercise } from "../../www/exercises/engine.js";
import { isExtra } from "../../www/exercises/judge/stages.js";
import { storedResult } from "../../www/exercises/common/exported.js";
import { markOf } from "../../www/exercises/common/mark.js";
import { inStyle } from "../../www/exercises/common/styles.js";

const paxos = await readExercise("paxos", (path) => readFile(`www/content/exercises/${path}`));
const resultOf = (python) => storedResult({ paxos: { python } }, paxos, "python");

for (const [form, code, other] of [
  [paxos, "def on_start(): ...", "class"],
  [paxos.classes, "class PaxosNode:\n    pass\n", "python"],
])
  test(`extra checks and a look at the style “${other}” do not count`, () => {
    const required = form.checks.filter((check) => !isExtra(form, check)).map(({ name }) => name);
    const passed = form.checks.map(({ name }) => name);
    const mark = markOf(
      form,
      code,
      passed.map((name) => ({ name, passed: true })),
    );
    const done = `done, ${required.length} of ${required.length} checks passed`;
    assert.equal(resultOf({ code, passed, mark }), done);
    assert.equal(resultOf(inStyle(paxos, { code, passed, mark }, other)), done);
    const begun = { code, passed: required.slice(0, 2) };
    assert.equal(resultOf(begun), `2 of ${required.length} checks passed`);
    assert.equal(resultOf(inStyle(paxos, begun, other)), "begun");
    assert.equal(resultOf({ code: `${code}# not checked yet`, passed, mark }), "begun");
  });
