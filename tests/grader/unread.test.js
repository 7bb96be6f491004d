// What may hold work, and was not read, is "not graded". So it cannot stand beside exit code 0.

import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { GOOD, folderWith, rowsAt, rowsOf, zipOf } from "./handed-in.js";

const PAXOS = "class PaxosNode:\n    pass\n";
const brief = ({ file, code, isMinor }) => `${file}: ${code ? "work" : isMinor ? "skipped" : "not graded"}`;
const link = (content) => ({ content, unixMode: 0o120777 });

test("reports, tools' files and litter beside a work are skipped", async () => {
  const names = [
    "README.md",
    "Makefile",
    "paxos.pdf",
    "eslint.config.mjs",
    ".DS_Store",
    "__MACOSX/._paxos.py",
  ];
  const rows = await rowsOf({
    "ann/paxos.py": PAXOS,
    ...Object.fromEntries(names.map((it) => [`ann/${it}`, "x"])),
  });
  assert.deepEqual(
    rows.map((row) => Boolean(row.code ?? row.isMinor)),
    Array(5).fill(true),
  );
});

test("a link that may lead to a folder is not graded", async () => {
  const zip = await zipOf({ "paxos.py": PAXOS, "report.pdf": link("../a.pdf"), src: link("../src") });
  assert.deepEqual((await rowsOf({ "ann.zip": zip, "bob/paxos.py": PAXOS })).map(brief), [
    "ann.zip/paxos.py: work",
    "ann.zip/src: not graded",
    "ann.zip/report.pdf: skipped",
    "bob/paxos.py: work",
  ]);
});

test("a folder that cannot be listed is not graded", async (t) => {
  const folder = folderWith({ "ann/paxos.py": PAXOS, "ann/hw.final/raft.py": "" });
  const { readdirSync } = fs;
  // Root could read a folder without permissions.
  t.mock.method(fs, "readdirSync", (path, options) => {
    if (path.endsWith("hw.final")) throw Object.assign(new Error(), { code: "EACCES" });
    return readdirSync(path, options);
  });
  syncBuiltinESMExports();
  const rows = await rowsAt(folder).finally(() => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  });
  assert.deepEqual(rows.map(brief), ["ann/paxos.py: work", "ann/hw.final: not graded"]);
});

test("a second solution in a text or in another language is graded, or not graded", async () => {
  for (const [name, code, result] of [
    ["clocks.txt", "class VectorClockStore:\n    pass\n", "work"],
    ["answer.txt", GOOD, "not graded"],
    ["raft.mjs", GOOD, "not graded"],
    ["paxos.ts", GOOD, "skipped"],
  ]) {
    const rows = await rowsOf({ "ann/paxos.py": PAXOS, [`ann/${name}`]: code });
    assert.deepEqual(new Set(rows.map(brief)), new Set(["ann/paxos.py: work", `ann/${name}: ${result}`]));
  }
});

test("a module that cannot be read does not run as an empty one", async () => {
  const folder = folderWith({ "paxos.py": `import rules\n${PAXOS}`, "rules.py": "#".repeat(1e6 + 1) });
  const [{ problem }] = await rowsAt(join(folder, "paxos.py"));
  assert.equal(problem, "It imports rules.py. The file is larger than 1 MB.");
});
