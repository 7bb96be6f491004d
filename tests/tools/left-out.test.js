// The summary of `./build.sh test` says what was not run.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { leftOut } from "../../tools/left-out.js";
import { skipLine, skipReasons } from "../../tools/test-output.js";
import { planFor } from "../../tools/test-plan.js";

const linesOf = (words, output = "") =>
  leftOut(planFor(words), output).map(({ count, what, command }) => `${count} ${what} | ${command}`);

test("skipped tests are counted by reason, across the runners", () => {
  const output = [
    "test rules::one ... ignored, slow\ntest rules::two ... ignored, slow\ntest rules::three ... ok\n",
    "test runtimes::long_go ... ignored, needs Go: run ./build.sh test long\n",
    "test traces::one ... ignored, needs the public editing traces: see docs/internals/testing.md\n",
    ...["a long test", "SYNOD_DATA has no a", "SYNOD_DATA has no b", "there is no Firefox here"].map(
      skipLine,
    ),
  ];
  assert.deepEqual(linesOf(["raft"], output.join("")), [
    "2 slow tests in Rust | ./build.sh test all",
    "1 skipped: there is no Firefox here | ./build.sh test all, on a machine that has it",
    "2 long tests | ./build.sh test long",
    "1 tests with public data | node tools/public-data.js && ./build.sh test all",
    "2 tests with other outside data | SYNOD_DATA=FOLDER ./build.sh test long",
  ]);
});

test("each suite names what it neither compiles nor loads", () => {
  const [usual, all] = [[], ["all"]].map(planFor);
  const lines = linesOf([]).join("\n");
  assert.match(lines, /^\d{2} other test programs in Rust.* all$/m);
  assert.ok(lines.includes(`${all.nodeFiles.length - usual.nodeFiles.length} files of other tests in Node`));
  assert.ok(lines.includes("1 kind of tests: wasm | ./build.sh test all"));
  assert.deepEqual(linesOf(["all"]), [
    "5 kinds of tests: long, packages, library, postgres, nginx | ./build.sh test long",
  ]);
  assert.match(linesOf(["ci"]).join("\n"), /files of other tests of the page/);
  assert.deepEqual(linesOf(["all", "long"]), []);
});

test("our reporter gives the reason of a test that Node skips", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "synod-skip-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "one.test.cjs");
  writeFileSync(file, `const test = require("node:test"); test("a", { skip: "why" }); test("b", () => {});`);
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const { stdout } = spawnSync("node", ["--test", "--test-reporter=./tools/test-output.js", file], { env });
  assert.deepEqual(skipReasons(`${stdout}`), ["why"]);
});
