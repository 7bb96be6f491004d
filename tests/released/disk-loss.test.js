// The links with `disk_loss` that 9c451347 has made keep their meaning.
import assert from "node:assert/strict";
import { test } from "node:test";
import { unpackRun } from "../../www/run/links/share.js";
import { started } from "../common/modules.js";
import { readJson, withKeysOf } from "./samples.js";

for (const { name, link, script, violated, results, elected } of readJson("9c451347", "disk-loss.json"))
  test(`the run ${name} keeps its actions, leaders and results`, async () => {
    const { scenario } = await unpackRun(link.split("run=")[1]);
    const { run } = await started(scenario.protocol);
    const { violations, history, milestones } = run(scenario);
    const expected = { script, violated, results, elected };
    const found = {
      script: scenario.script,
      violated: [...new Set(violations.map(({ invariant }) => invariant))].sort(),
      results: history.map(({ result }) => result),
      elected: milestones
        .filter(({ kind }) => kind === "elected")
        .map(({ node, fields }) => [node, fields.term]),
    };
    assert.deepEqual(withKeysOf(expected, found), expected);
  });
