// A run whose history is too hard to check does not pass.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runTrial } from "../../www/exercises/judge/trial.js";
import { run } from "./run.js";

test("a run passes only if the search for an order of its answers has ended", () => {
  const script = [{ at_ms: 1, node: 0, op: { write: "a", key: "x" } }];
  const scenario = { nodes: 1, model: "key_value", script, until_ms: 50 };
  const attempt = {
    exercise: { title: "Store", library: { javascript: "" }, parts: {} },
    check: { name: "Store", scenario, expect: { linearizable: true } },
    language: "javascript",
    code: "function on_request() {}",
  };
  assert.equal(runTrial(run, attempt, {}).failure, undefined);
  const outOfBudget = (...given) => ({ ...run(...given), linearizable: null });
  assert.throws(() => runTrial(outOfBudget, attempt, {}), /too many possible orders/);
});
