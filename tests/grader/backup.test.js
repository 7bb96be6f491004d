// A student may hand in a backup in place of the export.

import assert from "node:assert/strict";
import { test } from "node:test";
import { rowsOf } from "./handed-in.js";

const backupOf = (kinds) => JSON.stringify({ synod_backup: 1, kinds });

test("a backup's current code is graded, and its row says what the file is", async () => {
  const entry = (code) => ({ id: "echo javascript", value: { code }, time: 1 });
  const kinds = { code: [entry("// now")], changes: [entry("// a changed rule")] };
  const rows = await rowsOf({ "ann/synod-backup.json": backupOf(kinds) });
  assert.deepEqual(
    rows.map(({ exercise, code }) => [exercise.id, code]),
    [["echo", "// now"]],
  );
  assert.match(rows[0].remark, /This is a backup/);
});

test("a backup without code is not graded", async () => {
  const [{ problem, isMinor }] = await rowsOf({ "ann/synod-backup.json": backupOf({}) });
  assert.deepEqual([problem, Boolean(isMinor)], ["This file has no code in it.", false]);
});
