// .ci/run, in small checkouts whose build.sh only prints what it finds; and the workflow's versions.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import test from "node:test";
import { PARTS } from "../../tools/test-plan.js";

const onLinux = { skip: process.platform !== "linux" && ".ci/run needs Linux" };

/** @param {import("node:test").TestContext} t */
function machine(t) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "synod-ci-")));
  t.after(() => rmSync(root, { recursive: true }));
  const env = { PATH: process.env.PATH, HOME: root, SYNOD_CACHE: join(root, "the cache") };
  /** Makes a checkout in a new folder and runs CI there. @param {string} folder @param {Record<string, string>} files */
  const run = (folder, files, ...args) => {
    const checkout = join(root, folder, "synod");
    for (const [name, text] of Object.entries({ ".ci/run": readFileSync(".ci/run"), ...files })) {
      mkdirSync(dirname(join(checkout, name)), { recursive: true });
      writeFileSync(join(checkout, name), text, { mode: 0o755 });
    }
    const { status, stdout } = spawnSync("bash", [".ci/run", ...args], {
      cwd: checkout,
      env,
      encoding: "utf8",
    });
    return { status, lines: stdout.trim().split("\n").slice(1) };
  };
  return { run, copy: join(env.SYNOD_CACHE, "ci", "synod") };
}

test("CI tests each checkout in the same folder, and only changed files get a new time", onLinux, (t) => {
  const { run, copy } = machine(t);
  const same = {
    "build.sh": "[ $# = 1 ] || exit 0; pwd -P; cat changed ../shared/data",
    ".gitignore": "/made\n",
    same: "",
  };
  const first = run("first", { ...same, changed: "one\n", removed: "", "../shared/data": "A" });
  assert.deepEqual(first, { status: 0, lines: [copy, "one", "A"] });
  writeFileSync(join(copy, "made"), "");
  const timeOf = (/** @type {string} */ name) => statSync(join(copy, name), { bigint: true }).mtimeNs;
  const before = { same: timeOf("same"), changed: timeOf("changed") };

  const second = run("second one", { ...same, changed: "two\n", "../shared/data": "B" });
  assert.deepEqual(second, { status: 0, lines: [copy, "two", "B"] });
  assert.equal(timeOf("same"), before.same);
  assert.ok(timeOf("changed") > before.changed);
  assert.ok(!existsSync(join(copy, "removed")));
  assert.ok(!existsSync(join(copy, "made")));
});

test("CI restores a file that an earlier run has changed", onLinux, (t) => {
  const { run } = machine(t);
  const files = { "build.sh": "[ $# = 1 ] || exit 0; cat golden; echo wrong >golden", golden: "right\n" };
  assert.deepEqual(run("first", files).lines, ["right"]);
  assert.deepEqual(run("second", files).lines, ["right"]);
});

test("CI runs the default suite and then its further tests, and fails if either fails", onLinux, (t) => {
  const { run } = machine(t);
  for (const failing of ["test", "test ci lint"]) {
    const result = run("first", { "build.sh": `echo "$@"; [ "$*" != "${failing}" ] || exit 3` });
    assert.deepEqual(result, { status: 1, lines: ["test", "test ci lint", `Failed: ./build.sh ${failing}`] });
  }
  assert.deepEqual(run("first", {}, "all").lines, ["test", "test rest lint"]);
  assert.match(readFileSync(".github/workflows/ci.yml", "utf8"), /run: bash \.ci\/run all$/m);
});

test("the workflow runs the long tests of every part", () => {
  const [, listed] = /^ +part:\s+\[(.*?)\]/ms.exec(readFileSync(".github/workflows/ci.yml", "utf8"));
  assert.deepEqual(listed.match(/\w+/g), Object.keys(PARTS).sort());
});

test("the workflow names exact versions, and one version of Rust", () => {
  const files = [".github/workflows/ci.yml", ".github/actions/tools/action.yml"];
  const text = files.map((file) => readFileSync(file, "utf8")).join("");
  const versions = text.match(/(?<=@v|\brust:|RUST: |node-version: )[\w.]+/g);
  assert.deepEqual(
    versions.filter((version) => !/^\d+\.\d+\.\d+$/.test(version)),
    [],
  );
  assert.equal(new Set(text.match(/(?<=\brust:|RUST: )[\d.]+/g)).size, 1);
  assert.doesNotMatch(text, /-latest\b/);
});
