// Which tests each suite of `./build.sh test` runs, and what it reports.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import test from "node:test";
import { apt } from "../../tools/system-packages.js";
import { countTests, fileTimes } from "../../tools/test-output.js";
import { PARTS, filesIn, planFor } from "../../tools/test-plan.js";
import { RANDOM_PARTS } from "../../tools/tests.js";

const programsOf = ({ rustPrograms }) => rustPrograms;

test("the default suite and the rest together run everything of `all`", () => {
  const [usual, rest, all] = [[], ["rest"], ["all"]].map(planFor);
  assert.deepEqual(new Set([...usual.kinds, ...rest.kinds]), new Set(all.kinds));
  for (const field of ["nodeFiles", "pageFiles", "unitRuns"])
    assert.deepEqual([...usual[field], ...rest[field]].sort(), all[field].toSorted(), field);
  assert.deepEqual(programsOf(rest), programsOf(all));
  assert.deepEqual([usual.hasOtherBrowsers, rest.hasOtherBrowsers], [false, true]);
  assert.equal(usual.profile, "draft", "it reuses the modules of `serve`");
});

test("CI runs all of Rust, wasm-pack, the released samples, and a part of the other slow tests", () => {
  const [ci, rest] = [["ci"], ["rest"]].map(planFor);
  for (const field of ["kinds", "rustPrograms", "unitRuns"]) assert.deepEqual(ci[field], rest[field], field);
  const files = [...ci.nodeFiles, ...ci.pageFiles];
  for (const file of filesIn("tests/released/slow", ".js")) assert.ok(files.includes(file), file);
  assert.ok(ci.pageFiles.length < rest.pageFiles.length);
  assert.deepEqual(planFor(["ci", "all"]), planFor(["all"]));
});

test("CI runs every file that is not slow", () => {
  const filesOf = ({ nodeFiles, pageFiles }) => [...nodeFiles, ...pageFiles];
  const quick = (...suites) =>
    suites
      .map(planFor)
      .flatMap(filesOf)
      .filter((file) => !file.includes("/slow/"));
  assert.deepEqual(quick([], ["ci"]).sort(), quick(["all"]).sort());
});

test("the default suite builds no CLI", () => {
  const { hasProgram, rustBuild } = planFor([]);
  assert.equal(hasProgram, false);
  const { stdout } = spawnSync("cargo", ["tree", "--edges=normal", ...rustBuild], { encoding: "utf8" });
  assert.match(stdout, /synod-check/);
  assert.doesNotMatch(stdout, /tokio|clap|synod-relay|synod-harness/);
});

test("each Rust test in a module `slow` is ignored, so that the default suite leaves it out", () => {
  const files = programsOf(planFor([])).flatMap((part) => filesIn(`tests/${part}`, ".rs"));
  for (const file of files.filter((file) => /\bslow\b/.test(file)))
    assert.ok(!/#\[test\]\s+fn/.test(readFileSync(file, "utf8")), file);
});

test("the manual says what each Cargo profile is for", () => {
  const namesIn = (file, pattern) =>
    readFileSync(file, "utf8").split("## Cargo profiles").at(-1).match(pattern);
  assert.deepEqual(
    namesIn("docs/internals/build.md", /(?<=^\| `)\w+/gm),
    namesIn("Cargo.toml", /(?<=^\[profile\.)\w+(?=\])/gm),
  );
});

test("no file of tests is left out", () => {
  const all = planFor(["all"]);
  const ofOtherKinds = /^tests\/(library|packages|postgres|nginx|data)\//;
  const files = [".test.js", ".spec.js"].flatMap((ending) => filesIn("tests", ending));
  assert.deepEqual(
    new Set(files.filter((file) => !ofOtherKinds.test(file))),
    new Set([...all.nodeFiles, ...all.pageFiles]),
  );
  const args = ["metadata", "--no-deps", "--format-version=1"];
  const { packages } = JSON.parse(spawnSync("cargo", args, { encoding: "utf8" }).stdout);
  const programs = packages.flatMap(({ targets }) => targets).filter(({ kind }) => kind.includes("test"));
  assert.deepEqual(programs.map(({ name }) => name).sort(), [...programsOf(all), "web"].sort());
});

test("the default suite checks each system in Rust, in Node and in a browser", () => {
  const plan = planFor([]);
  for (const part of ["paxos", "raft", "pbft", "kv", "locks", "sequence", "editor"]) {
    assert.ok(programsOf(plan).includes(part), part);
    for (const files of [plan.nodeFiles, plan.pageFiles])
      assert.ok(
        files.some((file) => file.startsWith(`tests/${part}/`)),
        part,
      );
  }
});

test("a part runs its own tests in full, and needs only the kinds that it has", () => {
  const editor = planFor(["editor"]);
  assert.deepEqual(editor.pageFiles, filesIn("tests/editor", ".spec.js"));
  assert.deepEqual(editor.rustPrograms, ["editor"]);
  assert.deepEqual(planFor(["exercises"]).kinds, ["js"]);
  assert.deepEqual(planFor(["raft", "native"]).kinds, ["native"]);
  assert.deepEqual(programsOf(planFor(["harness"])), ["harness", "supervisor"]);
  for (const part of Object.keys(PARTS)) assert.ok(readdirSync("tests").includes(part), part);
});

test("a kind that is named runs as in `all`", () => {
  assert.deepEqual(planFor(["page", "js"]), { ...planFor(["all"]), kinds: ["page", "js"], isWhole: false });
});

test("the long tests run every case that the others leave out, with the published modules", () => {
  const long = planFor(["long"]);
  assert.deepEqual(long.kinds, ["long", "native", "js", "page", "packages", "library", "postgres", "nginx"]);
  assert.deepEqual([long.env.SYNOD_LONG, long.profile], ["1", "published"]);
  const titles = ["kv/journey.spec.js one", "kv/slow/kv.spec.js two", "kv/slow/kv.spec.js three @long"];
  assert.deepEqual(
    titles.map((title) => new RegExp(long.pageFilter[1]).test(title)),
    [true, false, true],
  );
  for (const word of ["page", "all"]) assert.deepEqual(planFor([word, "long"]).pageFilter, []);
});

test("the long tests make their many random runs of every system", () => {
  const hasRuns = (part) =>
    filesIn(`tests/${part}`, ".rs").some((file) => readFileSync(file, "utf8").includes("seeds::seeds"));
  assert.deepEqual(RANDOM_PARTS, Object.keys(PARTS).filter(hasRuns));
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
  assert.deepEqual(countTests(output), { passed: 336, failed: 5 });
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
