// `synod grade`: a folder of submissions becomes a table, a CSV file or Gradescope's results.

import assert from "node:assert/strict";
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { csvParse } from "d3-dsv";
import { textOf } from "../../../www/exercises/judge/format.js";
import { summaryOf } from "../../../www/exercises/judge/stages.js";
import { csvOf } from "../../../www/exercises/grader/reports.js";
import { CLASSES } from "../../../www/exercises/code/classes.js";
import { GOOD, exerciseOf, exercises, exported, folderWith, root, rowsOf, synod } from "../handed-in.js";

const summary = ({ student, exercise, problem }) => [student, exercise?.id, problem].join(" ").trim();

test("each submission gets a row, and a bad one stops nothing", () => {
  const folder = folderWith({
    "ann.json": exported({ own: { javascript: { code: GOOD } } }),
    "bob/week 1/OWN.JS": GOOD,
    "bob/notes.txt": "",
    "cat/own.js": "function on_request() { (function f() { try { f(); } finally { f(); } })(); }",
    "dan.js": GOOD.repeat(30_000),
    "eve.json": "{",
    "fay.zip": "PK",
    "gus.js": GOOD,
    "hal/own.js": "\n\nmissing();",
    ".DS_Store": "",
  });
  symlinkSync("nowhere", join(folder, "ivy.py"));
  const csv = join(root, "out/marks.csv");
  const { status, stdout } = synod(folder, "--csv", csv);
  const expected = [
    /^ann +ann.json +own +javascript +1 of 1 +passes/,
    /^bob +bob\/week 1\/OWN.JS +own +javascript +1 of 1 +passes/,
    /^bob +bob\/notes.txt +skipped +This is no .py/,
    /^cat .* 0 of 1 +fails .*was stopped/,
    /^dan .*not graded +The file is larger than 1 MB/,
    /^eve .*not graded .*not valid JSON/,
    /^fay .*not graded .*archive is damaged/,
    /^gus .*not graded .*not recognised/,
    /^hal .*fails .*line 3: ReferenceError/,
    /^ivy.* not graded +This cannot be read/,
  ];
  const [, ...lines] = stdout.trimEnd().split("\n");
  assert.equal(lines.length, expected.length, stdout);
  for (const [place, line] of lines.entries()) assert.match(line, expected[place]);
  assert.equal(status, 2);
  const rows = csvParse(readFileSync(csv, "utf8").slice(1));
  assert.deepEqual(
    rows.slice(1, 5).map(({ student, passed, checks, result }) => [student, passed, checks, result].join()),
    ["bob,1,1,passes", "bob,,,skipped", "cat,0,1,fails", "dan,,,not graded"],
  );
});

test("encodings, line ends and capitals in the extension change nothing", async () => {
  const code = "# é\ndef on_start(saved): pass\n";
  const windows = code.replaceAll("\n", "\r\n");
  const json = exported({ own: { python: { code: windows } } });
  const rows = await rowsOf({
    "a/own.PY": `\uFEFF${windows}`,
    "b/own.py": Buffer.from(`\uFEFF${windows}`, "utf16le"),
    "c/own.py": Buffer.from(`\uFEFF${code}`, "utf16le").swap16(),
    "f.JSON": Buffer.from(`\uFEFF${json}`, "utf16le"),
  });
  assert.deepEqual(
    rows.map((row) => [row.exercise?.id, row.language, row.code]),
    Array(4).fill(["own", "python", code]),
  );
});

test("the exercise is recognised from a class, from the starter's functions, or from the path", async () => {
  const idOf = async (name, code) => (await rowsOf({ [name]: code }))[0].exercise?.id;
  for (const [name, id] of Object.entries(CLASSES)) {
    assert.equal(await idOf("ann.py", `class ${name}:\n    pass`), id);
    const { source } = exercises.find((exercise) => exercise.id === id);
    assert.equal(await idOf("ann.py", textOf(source.python, "starter")), id);
    assert.equal(await idOf("ann.js", textOf(source.javascript, "solution")), id);
  }
  assert.equal(await idOf("ann_1234_Raft-2.js", GOOD), "raft");
  assert.equal(await idOf("raft.py", "class PaxosNode: pass"), "paxos");
  assert.equal(await idOf("draft.js", GOOD), undefined);
});

test("a named exercise is the only one, also for a file that is not recognised", async () => {
  const files = {
    "ann.js": GOOD,
    "bob/paxos.js": GOOD,
    "bob/raft.js": GOOD,
    "cat.json": exported({ paxos: { javascript: { code: GOOD } } }),
    "dan.py": "class PaxosNode: pass",
    "eve.js": textOf(exerciseOf("paxos").source.javascript, "solution"),
    "fay.pdf": "%PDF-1.4",
  };
  assert.deepEqual((await rowsOf(files, "raft")).map(summary), [
    "ann raft",
    "bob raft",
    "bob  This has code for paxos, which was not asked for.",
    ...["cat", "dan", "eve"].map(
      (student) => `${student} raft This has code for paxos, which was not asked for.`,
    ),
    "fay raft This is no .py, .ipynb or .js file, and no export.",
  ]);
});

test("no cell of the CSV file is a formula or breaks a line", () => {
  const texts = ["=1+1", "+1", "-1", "@A1", "\t=1", ' "=1', "a;=1", 'a",=1', "a\r\n=1"];
  const csv = csvOf(texts.map((text) => ({ student: text, file: text, problem: text })));
  const cells = csvParse(csv.slice(1)).flatMap(Object.values);
  assert.equal(cells.length, texts.length * 8);
  for (const cell of cells) assert.doesNotMatch(cell, /(^|;)[\s"]*[=+@-]|[\r\n]/);
});

test("Gradescope gets each check of the best work, and no points for missing work", () => {
  const folder = folderWith({ "first/own.js": "missing();", "second/own.js": GOOD });
  const file = join(root, "results/results.json");
  const { status } = synod(folder, "--gradescope", file, "--exercise", "own", "--exercise", "raft");
  const { score, tests } = JSON.parse(readFileSync(file, "utf8"));
  const missing = Array(summaryOf(exerciseOf("raft"), []).total).fill(["Raft", 0, 1, "failed"]);
  assert.deepEqual(
    tests
      .filter((it) => !it.name.includes("extra part"))
      .map((it) => [it.name.split(":")[0], it.score, it.max_score, it.status]),
    [...missing, ["Your own", 1, 1, "passed"]],
  );
  assert.match(tests[0].output, /no submission for this exercise/);
  assert.deepEqual([score, status], [1, 0]);
});

test("Gradescope's deadline ends the grading, and what has not run has no score", () => {
  const file = join(root, "late/results.json");
  const endless = "function on_request() { (function f() { try { f(); } finally { f(); } })(); }";
  const { status } = synod(folderWith({ "own.js": endless }), "--gradescope", file, "--deadline", "1");
  const { output, tests } = JSON.parse(readFileSync(file, "utf8"));
  assert.match(output, /^Nothing has been graded[^]*The time of 1 s ran out/);
  assert.deepEqual([status, tests.length, tests[0].score], [2, 1, undefined]);
});

test("a teacher's exercise is graded, within the time limit", () => {
  const scenario = { nodes: 1, script: [{ at_ms: 1, node: 0, op: "ask" }], until_ms: 50 };
  const check = { name: "One", demands: "The answer is 1.", scenario, expect: { results: [1] } };
  const exercise = (checks) =>
    JSON.stringify({ title: "One", goal: "Answer.", text: ["Answer."], hints: ["a", "b", "c"], checks });
  const own = folderWith({
    "index.json": JSON.stringify(["one", "long"].map((id) => ({ id, title: id }))),
    "one/exercise.json": exercise([check]),
    "long/exercise.json": exercise([{ ...check, seeds: 1000 }]),
    ...Object.fromEntries(
      ["one", "long"].flatMap((id) => ["js", "py"].map((it) => [`${id}/solution.${it}`, ""])),
    ),
  });
  const quick = synod(folderWith({ "one.js": GOOD }), "--exercises", own);
  assert.match(quick.stdout, /one +javascript +1 of 1 +passes/, quick.stderr);
  assert.equal(quick.status, 0);
  const slow = `for (let round = 0; round < 900000; round++);\n${GOOD}`;
  const late = synod(folderWith({ "long.js": slow }), "--exercises", own, "--timeout", "1");
  assert.match(late.stdout, /javascript +not graded .*time limit of 1 s/);
  assert.equal(late.status, 2);
  const alone = [join(folderWith({ "long.js": slow }), "long.js"), "--exercises", own, "--timeout", "1"];
  const [shown, forTests] = [synod(...alone), synod(...alone, "--for-tests")];
  assert.match(shown.stdout, /undecided One\n\nOne: no verdict\. .*time limit of 1 s/);
  assert.match(forTests.stderr, /^There is no verdict/);
  assert.deepEqual([shown.status, forTests.status, forTests.stdout], [2, 2, ""]);
});

test("wrong arguments are refused in a sentence", () => {
  const folder = folderWith({ "own.js": GOOD });
  for (const [args, message] of [
    [[], /^Name a folder/],
    [[folder, "--cvs", "a"], /unknown option '--cvs'\n.*--csv/],
    [[folder, "--csv", "--json"], /'--csv' has no value/],
    [[join(root, "missing")], /^There is no folder/],
    [[folder, "--exercise", "rafts"], /^There is no exercise “rafts”/],
    [[folder, "--jobs", "0"], /--jobs .* needs a whole number/],
    [[folder, "--layout", "flat"], /^--layout needs/],
    [[folder, "--deadline", "5"], /^--deadline needs --gradescope/],
    [["--autograder", join(root, "a.zip")], /^Name the exercises/],
    [[folder, "--csv", root], /cannot be written/],
  ]) {
    const { status, stderr } = synod(...args);
    assert.match(stderr, message);
    assert.equal(status, 2);
  }
});
