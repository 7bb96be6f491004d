// The store while its storage fails, and the databases that "Delete everything" knows by name.

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { hasFailed, isStored, newItem, store } from "../../www/lib/work/store.js";
import { useStorage } from "../released/samples.js";

test("while writes fail, each item goes to localStorage with a constant number of reads", async (t) => {
  useStorage({});
  const read = t.mock.method(Object.getPrototypeOf(localStorage), "getItem");
  for (let k = 0; k < 100; k++) {
    store(newItem("notes", String(k), "{}"));
    assert.deepEqual([await isStored(), hasFailed()], [false, true]);
  }
  assert.equal(Object.keys(localStorage).length, 100);
  assert.ok(read.mock.callCount() <= 200, `${read.mock.callCount()} reads`);
});

test("“Delete everything” names each database", () => {
  const erasure = readFileSync("www/lib/work/erase.js", "utf8");
  const opened = globSync("www/**/*.js").flatMap((path) => [
    ...readFileSync(path, "utf8").matchAll(/openDB\(("[^"]+")/g),
  ]);
  assert.ok(opened.length > 0);
  assert.deepEqual(
    opened.map(([, name]) => name).filter((name) => !erasure.includes(name)),
    [],
  );
});
