// A checkout has all development packages, so a wrong import would show only in the installed npm package.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";

const { dependencies } = JSON.parse(readFileSync("package.json", "utf8"));

/** Static imports, and dynamic ones outside comments. */
const IMPORT = /^(?:import|export) (?:[^;]*?from )?"([^"]+)";|^(?!\s*\/?\*).*\bawait import\("(\.[^"]+)"\)/gm;

const packageOf = (specifier) => /^(@[^/]+\/)?[^/]+/.exec(specifier)[0];

test("the commands of the npm package import only its dependencies", () => {
  const files = new Set([
    "www/package/synod.js",
    "www/exercises/grader/command.js",
    "www/exercises/grader/worker.js",
  ]);
  const missing = [];
  for (const file of files)
    for (const [, named, awaited] of readFileSync(file, "utf8").matchAll(IMPORT)) {
      const name = named ?? awaited;
      if (name.startsWith(".")) files.add(join(dirname(file), name));
      else if (!name.startsWith("node:") && !Object.hasOwn(dependencies, packageOf(name)))
        missing.push(`${file}: ${name}`);
    }
  assert.ok(files.has("www/exercises/common/mark.js"), "The search reaches the grader's files");
  assert.ok(files.has("www/exercises/raft/index.js"), "The search reaches the exercises");
  assert.deepEqual(missing, []);
});
