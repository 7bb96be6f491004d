// Writes graded rows as a table for the terminal, as CSV, and as Gradescope's results.json.
import { escapeControls } from "../../www/lib/text.js";

/** @typedef {import("./submissions.js").Row} Row */

const NOTE_LENGTH_MAX = 500;
/** The widths of the terminal's columns are at most these. */
const NAME_WIDTH_MAX = 40;
const NOTE_WIDTH_MAX = 120;

/** @param {string} text @param {number} length */
const cut = (text, length) => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

/** @param {Row} row */
const passedIn = ({ verdicts = [] }) => verdicts.filter(({ passed }) => passed).length;

/** @param {Row} row */
export function resultOf({ verdicts }) {
  if (!verdicts) return "not graded";
  return verdicts.every(({ passed }) => passed) ? "passes" : "fails";
}

/** The problem, or the first failure. @param {Row} row */
function noteOf({ problem, verdicts }) {
  const failed = verdicts?.find(({ passed }) => !passed);
  return problem ?? (failed ? `${failed.name}: ${failed.failure?.text}` : "");
}

/** Also escapes the marks that reverse or break a line. @param {string} text @param {number} length */
const printable = (text, length) =>
  cut(escapeControls(cut(text, length)).replaceAll(/[\t\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, " "), length);

/**
 * Returns the table's heading, and a function that formats a row. So each row can be printed as soon as it is graded.
 * @param {Row[]} rows
 */
export function tableOf(rows) {
  const namesOf = (/** @type {Row} */ { student, file, exercise, language }) =>
    [student, file, exercise?.id ?? "", language ?? ""].map((it) => printable(it, NAME_WIDTH_MAX));
  const heading = ["student", "file", "exercise", "language", "checks", "result", "note"];
  const widths = [...heading.slice(0, 4).map((it) => it.length), "10 of 10".length, "not graded".length];
  for (const row of rows)
    for (const [column, name] of namesOf(row).entries())
      widths[column] = Math.max(widths[column], name.length);
  const line = (/** @type {string[]} */ cells) =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd();
  return {
    heading: line(heading),
    /** @param {Row} row */
    lineOf(row) {
      const checks = row.verdicts ? `${passedIn(row)} of ${row.verdicts.length}` : "";
      return line([...namesOf(row), checks, resultOf(row), printable(noteOf(row), NOTE_WIDTH_MAX)]);
    },
  };
}

/** @param {Row[]} rows */
export function csvOf(rows) {
  const heading = ["student", "file", "exercise", "language", "passed", "checks", "result", "note"];
  const lines = rows.map((row) => [
    ...[row.student, row.file, row.exercise?.id ?? "", row.language ?? ""].map(textCell),
    row.exercise ? passedIn(row) : "",
    row.exercise?.checks.length ?? "",
    resultOf(row),
    textCell(noteOf(row)),
  ]);
  // Without the byte order mark, Excel does not read UTF-8.
  return `\uFEFF${[heading, ...lines].map((cells) => `${cells.join(",")}\r\n`).join("")}`;
}

/**
 * An apostrophe keeps a spreadsheet from running a text as a formula. Some spreadsheets also begin a cell after each semicolon.
 * @param {string} text
 */
function textCell(text) {
  const safe = printable(text, NOTE_LENGTH_MAX).replaceAll(/(?<=^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "'");
  return safe && `"${safe.replaceAll('"', '""')}"`;
}

/**
 * Each check is worth one point. Of several works on an exercise, the one that passes the largest share counts.
 * @param {Row[]} rows those of one student
 * @param {Exercise[]} exercises all, in their order
 * @param {Exercise[]} wanted these count even if the student has no work on them
 */
export function gradescopeOf(rows, exercises, wanted) {
  const shareOf = (/** @type {Row} */ row) => (row.verdicts ? passedIn(row) / row.verdicts.length : -1);
  const tests = exercises.flatMap((exercise) => {
    const [best] = rows
      .filter((row) => row.exercise?.id === exercise.id)
      .sort((a, b) => shareOf(b) - shareOf(a));
    return best || wanted.includes(exercise) ? testsOf(best ?? rows[0], exercise) : [];
  });
  const summaryOf = (/** @type {Row} */ row) =>
    [row.file, row.exercise?.title, row.problem ?? `${passedIn(row)} of ${row.verdicts?.length} checks pass.`]
      .flatMap((part) => (part ? printable(part, NOTE_LENGTH_MAX) : []))
      .join(": ");
  const score = rounded(tests.reduce((sum, test) => sum + test.points, 0));
  const results = {
    score,
    output: rows.map(summaryOf).join("\n"),
    output_format: "text",
    test_output_format: "text",
    tests: tests.map(({ points: _, ...test }) => test),
  };
  return `${JSON.stringify(results, null, 2)}\n`;
}

/** @param {number} points */
const rounded = (points) => Math.round(points * 100) / 100;

/** A class may have other checks than the handlers. Together, they are worth as much. @param {Row} row @param {Exercise} exercise */
function testsOf(row, exercise) {
  const { checks } = row.exercise ?? exercise;
  const worth = exercise.checks.length / checks.length;
  return checks.map(({ name, demands }, place) => {
    const verdict = row.verdicts?.[place];
    const points = verdict?.passed ? worth : 0;
    const failure = printable(verdict?.failure?.text ?? row.problem ?? "", 4 * NOTE_LENGTH_MAX);
    return {
      name: `${exercise.title}: ${name}`,
      points,
      score: rounded(points),
      max_score: rounded(worth),
      status: verdict?.passed ? "passed" : "failed",
      output: `${demands}\n${failure}`.trim(),
    };
  });
}
