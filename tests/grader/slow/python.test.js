// `synod grade` on Python as students hand it in. Each work starts an interpreter, so the default suite leaves this out.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { csvParse } from "d3-dsv";
import { folderWith, notebook, root, synod, zipOf } from "../handed-in.js";

test("a zip with notebooks and modules is graded, and a missing module gives no mark", async () => {
  const own = "def on_request(client, op):\n    reply(client, answer())";
  const zip = await zipOf({
    "annlee_LATE_11_901_own-1.py": `from helper import answer\n${own}`,
    "annlee_LATE_11_902_helper-2.py": "def answer():\n    return 1",
    "bobray_12_903_own.ipynb": notebook("!pip install x", "def answer():\n    return [][0]", own),
    "catsun_13_904_own.py": `from numpy import answer\n${own}`,
  });
  const csv = join(root, "zip.csv");
  const { status, stdout, stderr } = synod(
    join(folderWith({ "all.zip": zip }), "all.zip"),
    "--json",
    "--csv",
    csv,
  );
  assert.equal(status, 2, stderr);
  const [ann, bob, cat] = JSON.parse(stdout);
  assert.deepEqual(
    [ann.student, ann.id, ann.late, ann.marks],
    ["annlee", "11", true, { passed: 1, total: 1 }],
  );
  assert.deepEqual(ann.modules, ["annlee_LATE_11_902_helper-2.py"]);
  assert.deepEqual(bob.checks[0].place, { file: "bobray_12_903_own.ipynb", cell: 2, line: 2 });
  assert.match(bob.checks[0].failure, /line 2 of cell 2 of .*IndexError/);
  assert.deepEqual([cat.result, cat.marks], ["not graded", null]);
  assert.match(cat.cause, /no module named 'numpy'/);
  assert.deepEqual(
    csvParse(readFileSync(csv, "utf8").slice(1)).map(({ passed }) => passed),
    ["1", "0", ""],
  );
});
