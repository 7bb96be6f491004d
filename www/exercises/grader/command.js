// `npx synod grade`: grades a folder or an archive of submissions. docs/guides/grade.md describes it.
import { accessSync, constants, existsSync, lstatSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { summaryOf } from "../engine.js";
import { counted } from "../../lib/format.js";
import { version } from "../../system/files.js";
import { checkOutput } from "../../system/output.js";
import { AUTOGRADER_FORMAT, writeAutograder } from "./autograder.js";
import { Catalogue } from "./catalogue.js";
import { GRADESCOPE_FORMAT, gradeInTime, gradescopeOf } from "./gradescope.js";
import { LAYOUTS } from "./layouts.js";
import { gradeAll, searchDepth } from "./pool.js";
import { Progress } from "./progress.js";
import { CSV_FORMAT, csvOf, jsonOf, tableOf, totalsOf } from "./reports.js";
import { markOf, resultOf, takeVerdicts } from "./results.js";
import { readSubmissions } from "./submissions.js";

/** @typedef {import("./submissions.js").Row} Row */
/** @typedef {import("./gradescope.js").WorkRow} WorkRow */
/**
 * @typedef {Partial<Record<"exercises" | "layout" | "csv" | "gradescope" | "autograder", string>
 *   & Record<"jobs" | "timeout" | "deadline", number> & { exercise: string[], json: boolean }>} Options
 */

/** The table cuts its notes. */
const WHOLE_FAILURES =
  "\nTo see a student's failures whole, with links that play them, grade that file alone, without --csv. Unpack an archive first.";

/** Writing the CSV file takes longer in a larger class, so the pause before it grows too. */
const WRITE_PAUSE = { min_ms: 1000, per_row_ms: 1 };

/** Returns the exit status, or throws a sentence. @param {string | undefined} path @param {Options} values */
export async function gradeCommand(path, values) {
  const { csv, json, gradescope, autograder } = values;
  if ((path === undefined) === (autograder === undefined))
    throw new Error("Name a folder, an archive or a file to grade. Only --autograder takes none.");
  const limits = { jobs: values.jobs, seconds: values.timeout, deadline: values.deadline };
  if (limits.deadline && (gradescope ?? autograder) === undefined)
    throw new Error("--deadline needs --gradescope or --autograder. Use --timeout to limit each submission.");
  const layout = layoutOf(values);
  const depth = searchDepth();
  const course = await readCourse(values.exercises, values.exercise ?? []);
  if (path === undefined) return packAutograder(String(autograder), values);
  const outputs = await checkedOutputs(values, [path]);
  // An earlier run may have written its table among the submissions.
  const rows = await readSubmissions(path, course, {
    layout,
    onLayout(sentence) {
      if (gradescope === undefined)
        console.error(layout ? sentence : `${sentence} If that is wrong, use --layout.`);
    },
    ignored: outputs.map((it) => resolve(it)),
  });
  outputs.forEach(prepareOutput);
  // The files are written again as results come, so a run that is ended early leaves what it has found.
  const write = (isLast = false) => {
    if (csv !== undefined && (isLast || isPlainFile(csv))) writeFileSync(csv, csvOf(rows));
    if (gradescope !== undefined && (isLast || isPlainFile(gradescope)))
      writeFileSync(gradescope, gradescopeOf(rows, course.exercises));
  };
  write();
  // If the reader of the table has gone, the files are still written.
  process.stdout.on("error", () => {});
  const table = tableOf(rows);
  const print = (/** @type {Row} */ row) => json || console.log(table.lineOf(row));
  if (!json) console.log(`${table.heading}  (Synod ${version()})`);
  const works = /** @type {WorkRow[]} */ (rows.filter(({ code }) => code !== undefined));
  for (const work of works)
    if (depth < 1 && work.exercise.checks.some(({ deep }) => deep)) work.depth = depth;
  if (gradescope === undefined) await gradeClass(rows, works, limits, { print, write });
  else await gradeInTime(works, limits, write).then(() => rows.forEach(print));
  write(true);
  if (json) process.stdout.write(jsonOf(rows));
  // On Gradescope, missing work gets no points, and that is a mark.
  if (gradescope !== undefined)
    return rows.some((row) => !row.isMissing && resultOf(row) === "not graded") ? 2 : 0;
  if (!json) for (const line of totalsOf(rows)) console.log(line);
  const results = rows.map(resultOf);
  if (process.stderr.isTTY && !json && results.includes("fails")) console.error(WHOLE_FAILURES);
  return results.includes("not graded") ? 2 : results.includes("fails") ? 1 : 0;
}

/** @param {{ layout?: string, gradescope?: string }} values */
function layoutOf({ layout, gradescope }) {
  if (layout !== undefined && layout !== "class" && !Object.hasOwn(LAYOUTS, layout))
    throw new Error(`--layout needs ${Object.keys(LAYOUTS).join(", ")} or class, not “${layout}”.`);
  if (gradescope === undefined) return /** @type {import("./layouts.js").LayoutName | undefined} */ (layout);
  if (layout !== undefined && layout !== "student")
    throw new Error(`--gradescope takes one student's folder, so it does not go with --layout ${layout}.`);
  return "student";
}

/** @param {string | undefined} folder @param {string[]} ids @returns {Promise<import("./works.js").Course>} */
export async function readCourse(folder, ids) {
  const catalogue = new Catalogue(folder);
  for (const id of ids) catalogue.require(id);
  const exercises = await Promise.all(catalogue.ids.map((id) => catalogue.read(id)));
  return { exercises, wanted: exercises.filter(({ id }) => ids.includes(id)) };
}

/** @param {string} file @param {Options} values */
async function packAutograder(
  file,
  { autograder: _, exercises, exercise = [], deadline, timeout, ...others },
) {
  const [other] = Object.keys(others);
  if (other) throw new Error(`--autograder does not go with --${other}.`);
  if (exercise.length === 0) throw new Error("Name the exercises of the assignment with --exercise.");
  await checkOutput(file, AUTOGRADER_FORMAT);
  prepareOutput(file);
  const limits = Object.entries({ deadline, timeout }).flatMap(([name, value]) =>
    value ? `--${name}=${value}` : [],
  );
  await writeAutograder(file, [...exercise.map((id) => `--exercise=${id}`), ...limits], exercises);
  const { exercises: all } = await readCourse(exercises, []);
  const points = all
    .filter(({ id }) => exercise.includes(id))
    .reduce((sum, it) => sum + summaryOf(it, []).total, 0);
  console.log(
    `Upload ${file} on Gradescope's page "Configure Autograder". The assignment has ${counted(points, "point")}.`,
  );
  return 0;
}

/**
 * Returns the files to write, if that destroys nothing.
 * @param {{ csv?: string, gradescope?: string }} values
 * @param {string[]} inputs
 */
async function checkedOutputs({ csv, gradescope }, inputs) {
  if (csv !== undefined) await checkOutput(csv, CSV_FORMAT, inputs);
  if (gradescope !== undefined) await checkOutput(gradescope, GRADESCOPE_FORMAT, inputs);
  if (csv && gradescope && resolve(csv) === resolve(gradescope) && isPlainFile(csv))
    throw new Error("--csv and --gradescope name the same file.");
  return [csv, gradescope].flatMap((file) => file ?? []);
}

/** Refuses a file that cannot be written, before the grading takes minutes. @param {string} file */
function prepareOutput(file) {
  try {
    mkdirSync(dirname(resolve(file)), { recursive: true });
    accessSync(existsSync(file) ? file : dirname(resolve(file)), constants.W_OK);
    if (!statSync(resolve(file), { throwIfNoEntry: false })?.isDirectory()) return;
  } catch {
    // The error below says the same more clearly.
  }
  throw new Error(`“${file}” cannot be written as a file.`);
}

/** A pipe would get each version. @param {string} file */
const isPlainFile = (file) => lstatSync(file, { throwIfNoEntry: false })?.isFile() ?? true;

/**
 * Adds the verdicts to the rows, and prints the rows in their order.
 * @param {Row[]} rows
 * @param {WorkRow[]} works those with code
 * @param {{ jobs?: number, seconds?: number }} limits
 * @param {{ print: (row: Row) => unknown, write: () => void }} output
 */
async function gradeClass(rows, works, { jobs, seconds }, { print, write }) {
  // The members of a group hand in the same code, and the same code gets the same verdicts.
  const keyOf = (/** @type {WorkRow} */ { exercise, language, code }) => `${exercise.id} ${language} ${code}`;
  const distinct = [...new Map(works.map((work) => [keyOf(work), work])).values()];
  const progress = new Progress(distinct.length);
  const counts = distinct.map(() => 0);
  const onVerdict = (/** @type {number} */ place) =>
    progress.note(place, ++counts[place] / distinct[place].exercise.checks.length);
  const graded = new Map(
    gradeAll(distinct, { jobs, seconds, onVerdict }).map((it, place) => [keyOf(distinct[place]), it]),
  );
  const pause_ms = Math.max(WRITE_PAUSE.min_ms, rows.length * WRITE_PAUSE.per_row_ms);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const writeNow = () => {
    timer = undefined;
    try {
      write();
    } catch {
      // A spreadsheet may have locked the file for a while. The last write reports an error that stays.
    }
  };
  for (const row of [...rows]) {
    if (row.code !== undefined) {
      await graded.get(keyOf(/** @type {WorkRow} */ (row)))?.then(
        (verdicts) => takeVerdicts(row, verdicts),
        (error) => (row.problem = error.message),
      );
      timer ??= setTimeout(writeNow, pause_ms);
    }
    // An export has a row for each style of Python. Only the better one stays.
    const place = rows.indexOf(row);
    if (areStyles(row, rows[place + 1])) continue;
    const other = rows[place - 1];
    const best = areStyles(row, other) && rankOf(other) >= rankOf(row) ? other : row;
    if (areStyles(row, other)) rows.splice(place - 1, 2, best);
    progress.clear();
    print(best);
  }
  clearTimeout(timer);
}

/** @param {Row} a @param {Row | undefined} b */
const areStyles = (a, b) =>
  a.code !== undefined &&
  b?.code !== undefined &&
  a.student === b.student &&
  a.file === b.file &&
  a.exercise?.id === b.exercise?.id &&
  a.language === b.language;

/** A style without a mark may yet pass, so it ranks above one that fails. @param {Row} row */
function rankOf(row) {
  const mark = markOf(row);
  if (!mark) return 1;
  return mark.isDone ? 2 : mark.passed / mark.total;
}
