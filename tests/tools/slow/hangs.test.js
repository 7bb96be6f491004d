// In the default suite, a test in an endless loop fails and is named, whichever runner has it.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import test from "node:test";
import { planFor } from "../../../tools/test-plan.js";
import { KINDS } from "../../../tools/tests.js";
import { cargoLimit } from "../../../tools/time-limit.js";

function folderWith(t, files, parent = tmpdir()) {
  const folder = mkdtempSync(join(parent, "synod-hang-"));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Stands in for a step of tools/run.js. */
function output(command, args, { env } = {}) {
  const PATH = `${resolve("node_modules/.bin")}:${process.env.PATH}`;
  const { status, stdout, stderr } = spawnSync(command, args, {
    env: { ...process.env, NODE_TEST_CONTEXT: undefined, PATH, ...env },
    encoding: "utf8",
    timeout: 120_000,
  });
  return { code: status, output: stdout + stderr };
}

const PLAN = { ...planFor([]), limitMs: 4000 };

test("only the default suite has a limit, of less than three minutes", () => {
  assert.ok(planFor([]).limitMs < 180_000);
  assert.equal(planFor(["all"]).limitMs, undefined);
});

test("a file in Node, also one whose tests have ended", async (t) => {
  const folder = folderWith(t, {
    "spins.test.cjs": `require("node:test")("a", () => { for (;;); });`,
    "stays.test.cjs": `require("node:test")("a", () => void setInterval(() => {}, 100));`,
  });
  const nodeFiles = ["spins", "stays"].map((name) => join(folder, `${name}.test.cjs`));
  const ended = await KINDS.js.run({ output }, { ...PLAN, nodeFiles });
  assert.equal(ended.code, 1);
  assert.match(ended.output, /spins\.test\.cjs hangs/);
  assert.match(ended.output, /stays\.test\.cjs hangs/);
});

test("a test of the page, and the reason of a skipped one is printed", async (t) => {
  const spec = `import { test } from "@playwright/test";
    test("endless", () => { for (;;); });
    test("other", () => test.skip(true, "why"));`;
  // A file outside the checkout could not import Playwright.
  const folder = folderWith(t, { "spins.spec.mjs": spec }, "tests");
  const config = join(folder, "playwright.config.js");
  writeFileSync(
    config,
    `import all from "../playwright.config.js";
    export default { ...all, testMatch: "*.spec.mjs", outputDir: "results", webServer: undefined };`,
  );
  const withConfig = (command, args, how) => output(command, args.with(args.indexOf("tests"), config), how);
  const ended = await KINDS.page.run({ output: withConfig }, { ...PLAN, limitMs: 20_000, pageFiles: [] });
  assert.equal(ended.code, 1);
  assert.match(ended.output, /1 failed\n.*spins\.spec\.mjs.*endless/);
  assert.match(ended.output, /^skipped because: why$/m);
});

test("a test program in Rust, and the next one still runs", (t) => {
  const folder = folderWith(t, {
    "Cargo.toml": `[package]\nname = "hang"\nedition = "2021"\n[workspace]`,
    "tests/spins.rs": "#[test] fn endless() { loop {} }",
    "tests/works.rs": "#[test] fn ends() {}",
  });
  const args = ["test", "--no-fail-fast", "--manifest-path", join(folder, "Cargo.toml"), ...cargoLimit(4000)];
  const ended = output("cargo", args, { env: { CARGO_TARGET_DIR: folder } });
  assert.equal(ended.code, 101);
  assert.match(ended.output, /spins-\w+ hangs/);
  assert.match(ended.output, /test ends \.\.\. ok/);
});
