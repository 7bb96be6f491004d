// A learner's work survives storage that is full or damaged.

import assert from "node:assert/strict";
import { test } from "node:test";
import { WorkStore } from "../../www/exercises/workbench/work.js";

test("work that the browser cannot store is still exported, and damaged entries are left out", () => {
  const work = { code: "mine", hints: 0, shown: false, passed: [] };
  const full = {
    getItem: () => JSON.stringify({ own: { python: work }, text: { python: 5 }, pbft: null }),
    setItem: () => {
      throw new Error("the storage is full");
    },
  };
  Object.defineProperty(globalThis, "localStorage", { value: full });
  const store = new WorkStore();
  for (const exercise of ["paxos", "raft"]) assert.equal(store.keep(exercise, "python", work), false);
  assert.deepEqual(Object.keys(JSON.parse(store.toFile()).works), ["own", "paxos", "raft"]);
});
