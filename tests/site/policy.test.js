// The page's Content-Security-Policy: nothing foreign, and no inline script.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { hashOf } from "../../tools/offline.js";

const policyOf = (/** @type {string} */ page) =>
  /http-equiv="Content-Security-Policy"\s+content="([^"]*)"/.exec(page)?.[1] ?? "";
const policy = policyOf(readFileSync("www/index.html", "utf8"));
const directives = new Map(
  policy
    .split(";")
    .map((each) => each.trim().split(/\s+/))
    .map(([name, ...sources]) => [name, sources]),
);

test("the page may neither load from elsewhere nor send anything elsewhere", () => {
  assert.deepEqual(directives.get("default-src"), ["'none'"]);
  assert.deepEqual(directives.get("connect-src"), ["'self'"]);
  for (const [name, sources] of directives)
    for (const source of sources)
      assert.match(source, /^('(self|none|wasm-unsafe-eval|unsafe-inline)'|data:|blob:)$/, name);
});

test("the page allows no inline script", () => {
  assert.deepEqual(directives.get("script-src"), ["'self'", "'wasm-unsafe-eval'"]);
});

test("the frame for users' code allows no connection, and no inline script but its own", () => {
  const frame = readFileSync("www/lib/sandbox.html", "utf8");
  const [, script] = /<script>(.*)<\/script>/s.exec(frame) ?? [];
  const expected = `default-src 'none'; script-src '${hashOf(script)}' 'unsafe-eval' blob:; worker-src blob:`;
  assert.equal(policyOf(frame), expected);
});
