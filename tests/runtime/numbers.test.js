// Numbers of any size in what a node answers.

import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../exercises/run.js";

test("a report holds an integer that JavaScript cannot count to", () => {
  const { history } = run({
    protocol: "custom",
    nodes: 1,
    options: { code: "function on_request(client) { reply(client, { ids: [2 ** 60, -(2 ** 53), 7] }); }" },
    script: [{ at_ms: 10, do: "request", node: 0, op: "ids" }],
    until_ms: 100,
  });
  assert.deepEqual(history[0].result, { ids: [2 ** 60, -(2 ** 53), 7] });
});
