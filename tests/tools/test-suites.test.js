// Which tests each suite of `./build.sh test` runs, and what it reports.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import test from "node:test";
import { apt } from "../../tools/system-packages.js";
import { countTests, fileTimes } from "../../tools/test-output.js";
import { SLOW_FILES, planFor } from "../../tools/test-plan.js";
import { randomRunModules } from "../../tools/tests.js";

/** Whether Playwright runs a test with this tag. */
const runs = ({ pageFilter: [flag, pattern] }, tag) =>
  !flag || new RegExp(pattern).test(tag) === (flag === "--grep");
const TAGS = ["@journey", "", "@long"];

test("the default suite and the rest together run everything of `all`", () => {
  const [usual, rest, all] = [[], ["rest"], ["all"]].map(planFor);
  for (const field of ["kinds", "nodeFiles"])
    assert.deepEqual(new Set([...usual[field], ...rest[field]]), new Set(all[field]), field);
  assert.deepEqual(
    [usual, rest, all].map((plan) => TAGS.filter((tag) => runs(plan, tag))),
    [["@journey"], [""], ["@journey", ""]],
  );
  assert.deepEqual([usual.env.SYNOD_QUICK, rest.env.SYNOD_QUICK], ["1", undefined]);
  assert.ok(
    rest.nodeFiles.includes("tests/playground/slow/steps.test.js"),
    "the default suite runs a sample of it",
  );
  assert.deepEqual([usual.hasOtherBrowsers, rest.hasOtherBrowsers], [false, true]);
  assert.deepEqual(SLOW_FILES.filter(existsSync), SLOW_FILES);
});

test("a kind that is named runs as in `all`", () => {
  assert.deepEqual(planFor(["page", "js"]), { ...planFor(["all"]), kinds: ["page", "js"] });
});

test("the long tests run every case that the others leave out, with the published modules", () => {
  const long = planFor(["long"]);
  assert.deepEqual(long.kinds, ["long", "native", "js", "page", "packages", "library", "postgres", "nginx"]);
  assert.deepEqual([long.env.SYNOD_LONG, long.profile], ["1", "module"]);
  assert.deepEqual(
    TAGS.filter((tag) => runs(long, tag)),
    ["@journey", "@long"],
  );
  for (const word of ["page", "all"]) assert.deepEqual(planFor([word, "long"]).pageFilter, []);
});

test("the long tests make their many random runs of every system", () => {
  const systems = readdirSync("tests/protocols").filter((name) => name !== "main.rs");
  assert.deepEqual(
    new Set(randomRunModules().map((module) => module.split("::")[0])),
    new Set(systems.map((name) => name.replace(/\.rs$/, ""))),
  );
});

test("what the test runners say they ran is added up", () => {
  const output = `
test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out
test result: FAILED. 3 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out
\x1b[34mℹ pass 160\x1b[39m
ℹ fail 1
ℹ skipped 4
  2 failed
  3 skipped
  161 passed (5.9m)
`;
  assert.deepEqual(countTests(output), { passed: 336, failed: 5, skipped: 8 });
});

test("the time of each file is read from every runner", () => {
  const output = `
     Running tests/simulator/main.rs (target/debug/deps/sim-1)
test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; finished in 2.50s
  ✓   7 tests/kv/slow/kv.spec.js:3:1 › one (and more) (1.5m)
  ✘  12 tests/kv/slow/kv.spec.js:9:1 › two (800ms)
`;
  assert.deepEqual(fileTimes(output), [
    ["tests/kv/slow/kv.spec.js", 90_800],
    ["tests/simulator/main.rs", 2500],
  ]);
  const file = "tests/site/styles.test.js";
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const { stdout } = spawnSync("node", ["--test", "--test-reporter=./tools/test-output.js", file], { env });
  assert.deepEqual(
    fileTimes(`${stdout}`).map(([name]) => name),
    [file],
  );
});

test("system packages are named before apt runs, and a failure gives the command", async (t) => {
  t.mock.method(process, "getuid", () => 0);
  const seen = [];
  t.mock.method(console, "log", (line) => seen.push(line));
  await apt({ run: async (_, args) => void seen.push(args.at(-1)) }, "one", "two");
  assert.deepEqual(seen, ["Installing system packages with apt: one, two", "update", "two"]);
  await assert.rejects(
    apt({ run: () => Promise.reject(new Error()) }, "three"),
    /as root.*\n.* install .* three$/,
  );
});

test("without root and sudo, nothing is installed", async (t) => {
  t.mock.method(process, "getuid", () => 1000);
  const { PATH } = process.env;
  t.after(() => Object.assign(process.env, { PATH }));
  process.env.PATH = "";
  await assert.rejects(apt({ run: () => assert.fail() }, "one"), /These system packages are missing: one\./);
});
