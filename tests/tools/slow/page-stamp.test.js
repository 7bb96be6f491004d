// When a build may use the page that is in dist.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import test from "node:test";
import { hashSources, stampPage } from "../../../tools/page-stamp.js";

const SCRIPT = resolve("tools/page-stamp.js");
const mayUse = () => `${spawnSync("node", [SCRIPT]).stdout}` === "current\n";
function save(path, text = "") {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

test("the page is used again until one of its sources or its own files changes", (t) => {
  const [before, root] = [process.cwd(), mkdtempSync(join(tmpdir(), "synod-"))];
  t.after(() => (process.chdir(before), rmSync(root, { recursive: true })));
  process.chdir(root);
  assert.equal(mayUse(), false);
  const files = ["src/lib.rs", "www/a/b.js", "docs/a.schema.json", "www/pkg/raft.js", "dist/index.html"];
  for (const file of files) save(file);
  stampPage("release", hashSources());
  assert.equal(mayUse(), false, "the modules of the tests are not published");
  for (const file of [...files, "exercises/new/exercise.json", "dist/new.js"]) {
    stampPage("published", hashSources());
    save(file, "changed");
    assert.equal(mayUse(), false, file);
  }
  stampPage("published", hashSources());
  for (const file of ["docs/README.md", "crates/check/tests/a.rs", "dist/synod.html"]) save(file);
  assert.equal(mayUse(), true);
});
