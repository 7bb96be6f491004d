// What the table, the CSV file, the JSON and Gradescope's results say about the same rows.

import assert from "node:assert/strict";
import { test } from "node:test";
import { csvParse } from "d3-dsv";
import manifest from "../../package.json" with { type: "json" };
import { gradescopeOf } from "../../www/exercises/grader/gradescope.js";
import { Progress } from "../../www/exercises/grader/progress.js";
import { undecided } from "../../www/exercises/judge/stages.js";
import { csvOf, jsonOf, tableOf, totalsOf } from "../../www/exercises/grader/reports.js";
import { takeVerdicts } from "../../www/exercises/grader/results.js";

const checks = [{ name: "Quick" }, { name: "Deep", deep: true }, { name: "More", extra: true }];
const exercise = {
  id: "locks",
  title: "Locks",
  checks: checks.map((it) => ({ ...it, demands: "It works." })),
};
const coverage = { runs: 40, steps: 900, lines: [1], runnable: [1, 2], reached: ["A", "B"], missed: ["C"] };
const fails = (name, text, at_ms = 0) => ({ name, passed: false, failure: { text, line: 1, at_ms } });
const QUICK = { name: "Quick", passed: true, figures: "31 locks per second" };

/** What each report says about one student's rows. */
function reportsOf(...rows) {
  const whole = rows.map((row) => ({ student: "ann", file: "a.py", ...row }));
  return {
    line: tableOf(whole).lineOf(whole[0]),
    cells: csvParse(csvOf(whole).slice(1))[0],
    entry: JSON.parse(jsonOf(whole))[0],
    results: JSON.parse(gradescopeOf(whole, [exercise])),
  };
}

function graded(verdicts, fields) {
  const row = { exercise, language: "python", code: "a\nb", ...fields };
  takeVerdicts(row, verdicts);
  return row;
}

const scoresOf = ({ tests }) => tests.map(({ score }) => score);

test("extra parts, coverage and figures stand beside the marks", () => {
  const row = graded([QUICK, { name: "Deep", passed: true, coverage }, fails("More", "No.")]);
  const { line, cells, entry, results } = reportsOf(row);
  const note =
    "Extra: 0 of 1 check. 40 runs reached 2 of 3 coverage goals; 1 line never ran. 31 locks per second.";
  assert.match(line, /2 of 2 +passes/);
  assert.deepEqual([cells.passed, cells.checks, cells.result, cells.note], ["2", "2", "passes", note]);
  assert.ok(line.endsWith(note) && results.output.includes(`${note}\nGraded with Synod ${manifest.version}`));
  assert.deepEqual(
    [entry.marks, entry.extra],
    [
      { passed: 2, total: 2 },
      { passed: 0, total: 1 },
    ],
  );
  assert.deepEqual([entry.coverage.never_ran, entry.figures], [[{ file: "a.py", line: 2 }], [QUICK.figures]]);
  assert.deepEqual([results.score, scoresOf(results)], [2, [1, 1, undefined]]);
});

test("a deep check that waits for a quick one gets no point", () => {
  const { cells, results } = reportsOf(
    graded([fails("Quick", "KeyError: 'a'"), { name: "Deep", passed: false, skipped: true }]),
  );
  assert.match(
    cells.note,
    /^Quick: KeyError: 'a'\. 1 deep check did not run, since a quick one fails\. Extra/,
  );
  assert.deepEqual([cells.passed, cells.result, scoresOf(results)], ["0", "fails", [0, 0, undefined]]);
  assert.match(results.tests[1].output, /once the quick checks pass/);
});

test("Gradescope describes a failure once, and refers to it at later checks", () => {
  const { results } = reportsOf(
    graded([fails("Quick", "No."), fails("Deep", "No."), fails("More", "Never.")]),
  );
  assert.deepEqual(
    results.tests.map(({ output }) => output.split("\n")[1]),
    ["No.", "This is the same failure as in “Quick”.", "Never."],
  );
});

test("what is not graded has its cause and no points, in each report", () => {
  for (const [row, cause] of [
    [{ problem: "The archive is damaged." }, /damaged/],
    [{ exercise, problem: "This defines no class." }, /no class/],
    [graded([QUICK, fails("Deep", "line 1: a node has no module named 'numpy'")]), /numpy/],
    [graded([fails("Quick", "line 2: IndentationError")], { isPasted: true }), /lost its layout/],
    [graded([fails("Quick", "line 2: SyntaxError: expected ':'")]), /has a syntax error: line 2: expected/],
  ]) {
    const { line, cells, entry, results } = reportsOf(row);
    for (const text of [line, cells.note, entry.cause, results.output, results.tests[0].output])
      assert.match(text, cause);
    assert.doesNotMatch(line, /\d of \d/);
    assert.deepEqual(
      [cells.passed, cells.result, entry.marks, scoresOf(results)],
      ["", "not graded", null, [undefined]],
    );
    assert.match(results.output, /^Nothing has been graded/);
  }
});

test("a SyntaxError that running code raises is an ordinary failure", () => {
  const { cells } = reportsOf(graded([fails("Quick", "line 2: SyntaxError: not valid JSON", 12)]));
  assert.deepEqual([cells.passed, cells.result], ["0", "fails"]);
});

test("missing work has zero points on Gradescope only if each file could be read", () => {
  const missing = {
    file: "",
    exercise,
    problem: "There is no submission for this exercise.",
    isMissing: true,
  };
  assert.deepEqual(scoresOf(reportsOf(missing).results), [0, 0, undefined]);
  assert.deepEqual(scoresOf(reportsOf(missing, { problem: "Damaged." }).results), [undefined, undefined]);
});

const late = (name) => undecided({ name }, "The time ran out.");
const DEEP = { name: "Deep", passed: true };

test("a work whose time ran out has no mark in any report, also if an extra check has failed", () => {
  const { line, cells, entry, results } = reportsOf(graded([QUICK, late("Deep"), fails("More", "No.")]));
  for (const text of [line, cells.note, entry.cause, results.output, results.tests[0].output])
    assert.match(text, /The time ran out\. So 1 check has no result\.$/m);
  assert.deepEqual([cells.passed, cells.checks, cells.result, entry.marks], ["", "", "not graded", null]);
  assert.deepEqual(
    entry.checks.map(({ result }) => result),
    ["passes", "undecided", "fails"],
  );
  assert.deepEqual([scoresOf(results), results.tests[0].status], [[undefined], undefined]);
  assert.match(results.output, /^Nothing has been graded/);
});

test("a failure before the time ran out gives a mark, and so do open extra checks", () => {
  const failed = reportsOf(graded([fails("Quick", "No."), late("Deep"), late("More")]));
  assert.deepEqual([failed.cells.result, scoresOf(failed.results)], ["fails", [0, undefined, undefined]]);
  assert.match(failed.cells.note, /^The time ran out\. So 1 check has no result\. Quick: No\./);
  const { cells } = reportsOf(graded([QUICK, DEEP, late("More")]));
  assert.equal(cells.result, "passes");
  assert.match(cells.note, /So 1 extra check has no result/);
});

test("on Gradescope, a failing version is not the mark while a better one may be open", () => {
  const [open, failing] = [graded([QUICK, late("Deep")]), graded([QUICK, fails("Deep", "No.")])];
  assert.deepEqual(scoresOf(reportsOf(failing, open).results), [undefined]);
  assert.equal(reportsOf(open, graded([QUICK, DEEP])).results.score, 2);
  const { output } = reportsOf(graded([QUICK, DEEP]), { problem: "Damaged." }).results;
  assert.match(output, /^This score is no mark/);
});

test("each report says that SYNOD_DEPTH has cut the search", () => {
  const { line, cells, entry, results } = reportsOf(graded([QUICK, DEEP], { depth: 0.1 }));
  for (const text of [line, cells.note, results.output]) assert.match(text, /SYNOD_DEPTH has cut .* 0\.1/);
  assert.equal(entry.coverage.depth, 0.1);
});

test("a log gets a line of progress each minute, and a terminal one line that changes", () => {
  let [now_ms, written] = [0, []];
  const write = (text) => written.push(text);
  const log = new Progress(10, { write }, () => now_ms);
  for (const work of [0, 1, 2]) {
    now_ms += 30_000;
    log.note(work, 1);
  }
  assert.deepEqual(written.splice(0), ["Graded 2 of 10 submissions, about 4 min left\n"]);
  const terminal = new Progress(10, { write, isTTY: true }, () => now_ms);
  terminal.note(0, 0.5);
  terminal.clear();
  assert.deepEqual(written, ["\rGraded 0 of 10 submissions\u001b[K", "\r\u001b[K"]);
});

test("each student gets a total over the best work on each exercise, and what is not graded is no zero", () => {
  const other = { ...exercise, id: "raft" };
  const work = (student, on, ...names) => ({
    ...{ student, file: "a.py", exercise: on, code: "" },
    verdicts: checks.map(({ name }) => (names.includes(name) ? { name, passed: true } : fails(name, "No."))),
  });
  const rows = [
    work("ann", exercise, "Quick"),
    work("ann", exercise, "Quick", "Deep"),
    work("ann", other, "Quick", "More"),
    { student: "ann", file: "notes.txt", problem: "This is no code.", isMinor: true },
    { ...work("ann", exercise), id: "2" },
    { student: "bob", file: "", exercise, problem: "It is missing.", isMissing: true },
    work("bob", other, "Quick", "Deep"),
    { student: "cat\n", file: "a.zip", problem: "It is damaged." },
  ];
  assert.deepEqual(
    totalsOf(rows).map((line) => line.split(/  +/)),
    [
      [""],
      ["student", "exercises passed", "checks in total", "note"],
      ["ann", "1 of 2", "3 of 4"],
      ["ann", "0 of 1", "0 of 2"],
      ["bob", "1 of 2", "2 of 2", "The total leaves out 1 row without a mark."],
      ["cat\\n", "The total leaves out 1 row without a mark."],
    ],
  );
  assert.deepEqual(totalsOf(rows.slice(0, 2)), []);
});
