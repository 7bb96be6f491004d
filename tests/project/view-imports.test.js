// Authors copy our views, so all that a view imports is released. docs/authoring/imports.md lists those names.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { importsOfViews } from "./view-imports.js";

const GUIDE = "docs/authoring/imports.md";
const pairsOf = ([file, ...names]) => names.map((name) => `${file} ${name}`);

const LISTED = [...readFileSync(GUIDE, "utf8").matchAll(/^\| `(.*?)` \| (.*?) \|/gm)].flatMap(
  ([, file, names]) => pairsOf([file, ...names.match(/[\w$]+/g)]),
);
const unlisted = (pairs) => pairs.filter((pair) => !LISTED.includes(pair));

test("each name that the guide lists can be imported", async () => {
  const missing = [];
  for (const pair of LISTED) {
    const [file, name] = pair.split(" ");
    if (!(name in (await import(`../../${file}`)))) missing.push(pair);
  }
  assert.deepEqual(missing, []);
});

test("our views import only what the guide lists", () => {
  const imports = importsOfViews();
  assert.ok(imports.includes("www/run/ring/ring.js drawRing"));
  assert.deepEqual(unlisted(imports), [], `add these to ${GUIDE}, which promises to keep them`);
});
