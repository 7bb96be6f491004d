// The given code of the PBFT exercise begins a view only once.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCheck } from "../../../www/exercises/judge/checks.js";
import { textOf } from "../../../www/exercises/judge/format.js";
import { Script } from "../../../www/exercises/judge/generators/script.js";
import { signed } from "../../../www/exercises/pbft/monitor/signatures.js";
import { exerciseOf, run, startPython } from "../run.js";

/** The primary of view 1 repeats its new-view message between two proposals for number 1. */
function repeatedView() {
  const script = new Script(1);
  const changes = [0, 1, 2].map((node) => signed(node, { type: "view_change", view: 1, prepared: [] }));
  const voteFor = (write) => ({ view: 1, number: 1, request: { client: "c99#1", op: { write } } });
  for (const write of "ab") {
    script.send(1, 3, signed(1, { type: "new_view", view: 1, changes }));
    script.send(1, 3, signed(1, { type: "pre_prepare", ...voteFor(write) }));
  }
  for (const type of ["prepare", "commit"])
    for (const node of [0, 1, 2]) script.send(node, 3, signed(node, { type, ...voteFor("a") }));
  script.request(3, "read");
  const results = [...Array(10).fill("sent"), "a"];
  return {
    name: "Repeated view",
    scenario: script.driven(4, 3, "puppet"),
    expect: { monitor: "pbft", results },
  };
}

for (const language of ["javascript", "python"])
  test(`${language}: a node keeps its proposals when the new-view message arrives again`, async () => {
    await startPython();
    const exercise = await exerciseOf("pbft");
    const code = textOf(exercise.source[language], "solution");
    assert.equal(runCheck(run, exercise, repeatedView(), language, code).failure?.text, undefined);
  });
