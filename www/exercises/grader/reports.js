// Writes graded rows as a table for the terminal, as CSV, and as JSON.
import { counted } from "../../lib/format.js";
import { version } from "../../system/files.js";
import { textFormat } from "../../system/output.js";
import { locate } from "../code/bundle.js";
import { checksOf, figuresOf, gapOf, markOf, noteOf, printable, resultOf } from "./results.js";

/** @typedef {import("./submissions.js").Row} Row */

const NOTE_LENGTH_MAX = 1000;
/** The widths of the terminal's columns are at most these. */
const NAME_WIDTH_MAX = 40;
const NOTE_WIDTH_MAX = 240;
const CSV_HEADING = ["student", "file", "exercise", "language", "passed", "checks", "result", "note"];

/**
 * A spreadsheet may have saved the file again, with quotes, another separator, or a first line that names the separator.
 * A table with a column of the teacher's own is no longer ours.
 */
export const CSV_FORMAT = textFormat("a table that --csv has written", (text) => {
  const [first] = text.replace(/^"?sep=.*\s+/i, "").split(/[\r\n]/, 1);
  const cells = first.toLowerCase().match(/[^",;|\s]+/g);
  return cells?.join() === CSV_HEADING.join();
});

/**
 * Returns the table's heading, and a function that formats a row. So each row can be printed as soon as it is graded.
 * @param {Row[]} rows
 */
export function tableOf(rows) {
  const namesOf = (/** @type {Row} */ { student, file, exercise, language }) =>
    [student, endOf(file), exercise?.id ?? "", language ?? ""].map((it) => printable(it, NAME_WIDTH_MAX));
  const heading = ["student", "file", "exercise", "language", "checks", "result", "note"];
  const widths = [...heading.slice(0, 4).map((it) => it.length), "10 of 10".length, "not graded".length];
  for (const row of rows)
    for (const [column, name] of namesOf(row).entries())
      widths[column] = Math.max(widths[column], name.length);
  const line = (/** @type {string[]} */ cells) => lineOf(cells, widths);
  return {
    heading: line(heading),
    /** @param {Row} row */
    lineOf(row) {
      const mark = markOf(row);
      const checks = mark ? `${mark.passed} of ${mark.total}` : "";
      return line([...namesOf(row), checks, resultOf(row), printable(noteOf(row), NOTE_WIDTH_MAX)]);
    },
  };
}

/**
 * The lines below the table: each student's total over all exercises. There are none if no student has several exercises.
 * @param {Row[]} rows
 */
export function totalsOf(rows) {
  /** @type {Map<string, Row[]>} */
  const students = new Map();
  for (const row of rows) {
    const key = JSON.stringify([row.student, row.id]);
    students.set(key, [...(students.get(key) ?? []), row]);
  }
  const totals = [...students.values()].map(totalOf);
  if (totals.every(({ exercises }) => exercises < 2)) return [];
  const table = [
    ["student", "exercises passed", "checks in total", "note"],
    ...totals.map(({ cells }) => cells),
  ];
  const widths = table[0].map((_, column) => Math.max(...table.map((cells) => cells[column].length)));
  return ["", ...table.map((cells) => lineOf(cells, widths))];
}

/** Of several works on an exercise, the best counts. @param {Row[]} own the rows of one student */
function totalOf(own) {
  const ids = new Set(own.flatMap(({ exercise, isMinor }) => (exercise && !isMinor ? exercise.id : [])));
  const marks = [...ids].flatMap((id) => {
    const all = own.flatMap((row) => (row.exercise?.id === id && markOf(row)) || []);
    return all.sort((a, b) => b.passed / b.total - a.passed / a.total).slice(0, 1);
  });
  const sum = (/** @type {"passed" | "total"} */ part) => marks.reduce((all, mark) => all + mark[part], 0);
  const ungraded = own.filter((row) => resultOf(row) === "not graded").length;
  const cells = [
    printable(own[0].student, NAME_WIDTH_MAX),
    marks.length > 0 ? `${marks.filter(({ isDone }) => isDone).length} of ${ids.size}` : "",
    marks.length > 0 ? `${sum("passed")} of ${sum("total")}` : "",
    ungraded > 0 ? `The total leaves out ${counted(ungraded, "row")} without a mark.` : "",
  ];
  return { exercises: ids.size, cells };
}

/** @param {string[]} cells @param {number[]} widths */
const lineOf = (cells, widths) =>
  cells
    .map((cell, column) => cell.padEnd(widths[column] ?? 0))
    .join("  ")
    .trimEnd();

/** The end of a long path tells the file. @param {string} path */
const endOf = (path) => (path.length > NAME_WIDTH_MAX ? `…${path.slice(1 - NAME_WIDTH_MAX)}` : path);

/** A row without a mark has empty cells, which a spreadsheet does not count as zero. @param {Row[]} rows */
export function csvOf(rows) {
  const lines = rows.map((row) => {
    const mark = markOf(row);
    const names = [row.student, row.file, row.exercise?.id ?? "", row.language ?? ""].map(textCell);
    return [...names, mark?.passed ?? "", mark?.total ?? "", resultOf(row), textCell(noteOf(row))];
  });
  // Without the byte order mark, Excel does not read UTF-8.
  return `\uFEFF${[CSV_HEADING, ...lines].map((cells) => `${cells.join(",")}\r\n`).join("")}`;
}

/**
 * An apostrophe keeps a spreadsheet from running a text as a formula. Some spreadsheets also begin a cell after each semicolon.
 * @param {string} text
 */
function textCell(text) {
  const safe = printable(text, NOTE_LENGTH_MAX).replaceAll(/(?<=^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "'");
  return safe && `"${safe.replaceAll('"', '""')}"`;
}

/** Has an entry for each row, and for each file that shares a row. What is not known is null. @param {Row[]} rows */
export function jsonOf(rows) {
  const entries = rows.flatMap(({ more, ...row }) =>
    more ? [row.file, ...more].map((file) => entryOf({ ...row, file, remark: undefined })) : entryOf(row),
  );
  return `${JSON.stringify(entries, null, 2)}\n`;
}

/** @param {Row} row */
function entryOf(row) {
  const mark = markOf(row);
  const placeOf = (/** @type {number} */ line) => locate(row.code ?? "", line, row.file.split("/").at(-1));
  return {
    synod: version(),
    student: row.student,
    id: row.id ?? null,
    late: Boolean(row.isLate),
    file: row.file,
    modules: row.modules ?? [],
    exercise: row.exercise?.id ?? null,
    language: row.language ?? null,
    result: resultOf(row),
    cause: gapOf(row) || null,
    remark: row.remark ?? null,
    marks: mark && { passed: mark.passed, total: mark.total },
    extra: mark && mark.extra,
    coverage: mark && {
      depth: row.depth ?? 1,
      runs: mark.runs,
      steps: mark.steps,
      reached: mark.reached,
      missed: mark.missed,
      never_ran: mark.linesNotRun.map(placeOf),
    },
    figures: mark ? figuresOf(row) : [],
    checks: (row.verdicts ? checksOf(row) : []).map(({ check, verdict, failure, isExtra }) => ({
      name: check.name,
      extra: isExtra,
      result: verdict?.passed ? "passes" : failure ? "fails" : verdict?.undecided ? "undecided" : "not run",
      failure: failure ?? null,
      place: verdict?.failure?.line ? placeOf(verdict.failure.line) : null,
    })),
  };
}
