import assert from "node:assert/strict";
import { readFileSync, statSync } from "node:fs";
import { test } from "node:test";
import { initSync, version } from "../../www/pkg/raft.js";

test("the module that is served loads in Node", () => {
  initSync({ module: readFileSync("www/pkg/raft_bg.wasm") });
  assert.equal(version(), JSON.parse(readFileSync("package.json", "utf8")).version);
});

test("a protocol's module does not link the other protocols", () => {
  const sizeOf = (name) => statSync(`www/pkg/${name}_bg.wasm`).size;
  // The hunt's module has them all.
  for (const name of ["paxos", "raft", "pbft", "kv", "locks", "sequence", "custom"])
    assert.ok(sizeOf(name) < sizeOf("hunt") / 2, name);
});
