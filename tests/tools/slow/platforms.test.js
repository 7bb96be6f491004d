// The versions of Node and the systems on which the tools and the npm package run.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import test from "node:test";
import { needWebKit } from "../../../tools/needs.js";

/** @param {import("node:test").TestContext} t */
function emptyFolder(t) {
  const folder = mkdtempSync(join(tmpdir(), "synod-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Node's option that runs some code before the program. @param {string} code */
const before = (code) => `--import=data:text/javascript,${encodeURIComponent(code)}`;

const VERSIONS = { "9.11.2": false, "20.19.0": false, "25.9.0": false, "26.0.0": true, "100.0.0": true };
const TOO_OLD = /^build\.sh: Node 26 or later is needed; found: v\d/;

test("build.sh refuses a Node before 26", (t) => {
  const folder = emptyFolder(t);
  const env = { PATH: `${folder}${delimiter}${process.env.PATH}` };
  for (const [version, isEnough] of Object.entries(VERSIONS)) {
    writeFileSync(join(folder, "node"), `#!/bin/sh\necho v${version}\n`, { mode: 0o755 });
    const { status, stderr } = spawnSync("./build.sh", ["build"], { env, encoding: "utf8" });
    assert.deepEqual([status, TOO_OLD.test(stderr)], isEnough ? [0, false] : [1, true], version);
  }
});

test("the tools refuse a Node before 26 also when npm starts them", () => {
  for (const [version, isEnough] of Object.entries(VERSIONS)) {
    const pretend = before(`Object.defineProperty(process.versions, "node", { value: "${version}" })`);
    const { status, stderr } = spawnSync(process.execPath, [pretend, "tools/cli.js", "help"], {
      encoding: "utf8",
    });
    assert.deepEqual([status, TOO_OLD.test(stderr)], isEnough ? [0, false] : [1, true], version);
  }
});

test("the npm package's CLI refuses a Node before 26", () => {
  const pretend = before(`Object.defineProperty(process.versions, "node", { value: "24.11.0" })`);
  const { status, stderr } = spawnSync(process.execPath, [pretend, "www/package/synod.js", "grade", "."]);
  assert.match(`${status} ${stderr}`, /^2 Node 26 or later is needed; found: v24\.11\.0/);
});

test("each place names the same Node", () => {
  const least = JSON.parse(readFileSync("package.json", "utf8")).engines.node.replace(">=", "");
  for (const file of ["README.md", "docs/internals/build.md", "build.sh", "src/cli/build_page.rs"])
    assert.ok(readFileSync(file, "utf8").includes(`Node ${least} or later`), file);
});

test("without WebKit, CI fails and other runs go on", async (t) => {
  const { env } = process;
  t.after(() => (process.env = env));
  const log = t.mock.method(console, "log", () => {});
  t.mock.method(process, "getuid", () => 0);
  // This step installs nothing.
  const step = /** @type {any} */ ({ run: async () => {} });
  process.env = { PATH: emptyFolder(t) };
  await needWebKit(step);
  assert.match(log.mock.calls.at(-1).arguments[0], /tests in WebKit are skipped/);
  process.env.CI = "1";
  await assert.rejects(needWebKit(step), /CI needs WebKitWebDriver and Xvfb/);
});
