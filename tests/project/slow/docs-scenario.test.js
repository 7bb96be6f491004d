// Follows docs/authoring/scenario.md in a copy of the checkout: its two files, and then its commands.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { copyCheckout } from "../../tools/checkout-copy.js";
import { blocksOf, proseOf } from "../manual.js";

const PAGE = "docs/authoring/scenario.md";

test("the manual's scenario can be registered, and passes the tests of its steps", (t) => {
  const cwd = copyCheckout();
  t.after(() => rmSync(cwd, { recursive: true }));
  for (const folder of ["tests/common", "tests/playground", "tests/data"])
    cpSync(folder, join(cwd, folder), { recursive: true });
  const paths = [...proseOf(PAGE).matchAll(/Save this as `(.*?)`/g)].map(([, path]) => path);
  // With this variable, a nested `node --test` would report to this run.
  const { NODE_TEST_CONTEXT: _, ...env } = process.env;
  let printed = "";
  for (const { language, text } of blocksOf(PAGE)) {
    if (language === "json") writeFileSync(join(cwd, paths.shift()), text);
    else {
      const { status, stdout, stderr } = spawnSync(text, { cwd, env, shell: true, encoding: "utf8" });
      assert.equal(status, 0, `${text}\n${stdout}${stderr}`);
      printed = stdout;
    }
  }
  assert.deepEqual(paths, []);
  assert.match(printed, /pass their tests/);

  const file = join(cwd, "www/content/steps/raft/early-bird.json");
  const wrong = readFileSync(file, "utf8").replace('"mark": {', '"mark": { "outline": ["node1"],');
  writeFileSync(file, `\ufeff${wrong.replaceAll("\n", "\r\n")}`, "utf16le");
  const { status, stdout } = spawnSync("node", ["tools/scenario.js", "raft/early-bird"], { cwd, env });
  assert.equal(status, 1);
  assert.match(`${stdout}`, /early-bird\.json, line \d+.*no part “node1” \(it has: .*node 1/);
  assert.equal(readFileSync(file, "utf8"), wrong);
});
