// `npx synod grade`: grades a folder of submissions. docs/guides/grade.md describes it.
import { accessSync, constants, existsSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { parseArgs } from "node:util";
import { Catalogue } from "./catalogue.js";
import { WORK_SECONDS, gradeAll } from "./pool.js";
import { csvOf, gradescopeOf, resultOf, tableOf } from "./reports.js";
import { readSubmissions } from "./submissions.js";

/** @typedef {import("./submissions.js").Row} Row */

const USAGE = `usage: synod grade FOLDER [options]
Each file or folder in FOLDER is one student's submission: an exported .json file, or .py and .js files.
  --exercise ID         grades only this exercise; can be given several times
  --exercises FOLDER    adds your own exercises
  --csv FILE            also writes the table as CSV
  --gradescope FILE     takes FOLDER as one student's, and writes Gradescope's results.json
  --jobs NUMBER         how many works are graded at once; by default, one for each core
  --timeout SECONDS     the time limit for one work; by default, ${WORK_SECONDS}`;

const OPTIONS = /** @type {const} */ ({
  exercise: { type: "string", multiple: true },
  exercises: { type: "string" },
  csv: { type: "string" },
  gradescope: { type: "string" },
  jobs: { type: "string" },
  timeout: { type: "string" },
  help: { type: "boolean", short: "h" },
});
/** The largest value of `--jobs` and `--timeout`. */
const NUMBER_MAX = 100_000;

/** Returns the exit status, or throws a sentence. @param {string[]} args */
export async function gradeCommand(args) {
  const { values, positionals } = parse(args);
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  if (positionals.length !== 1) throw new Error(USAGE);
  const limits = { jobs: numberOf("jobs", values.jobs), seconds: numberOf("timeout", values.timeout) };
  const course = await readCourse(values.exercises, values.exercise ?? []);
  const { csv, gradescope } = values;
  const outputs = [csv, gradescope].flatMap((file) => file ?? []);
  const rows = readSubmissions(positionals[0], course, gradescope !== undefined).filter(
    // An earlier run may have written its table among the submissions.
    ({ file }) => !file || !outputs.some((output) => resolve(output) === resolve(positionals[0], file)),
  );
  outputs.forEach(prepareOutput);
  // If the reader of the table has gone, the files are still written.
  process.stdout.on("error", () => {});
  await gradeAndPrint(rows, limits);
  if (csv !== undefined) writeFileSync(csv, csvOf(rows));
  if (gradescope !== undefined) {
    writeFileSync(gradescope, gradescopeOf(rows, course.exercises, course.wanted));
    return 0;
  }
  const results = rows.map(resultOf);
  return results.includes("not graded") ? 2 : results.includes("fails") ? 1 : 0;
}

/** @param {string[]} args */
function parse(args) {
  try {
    return parseArgs({ args, options: OPTIONS, allowPositionals: true });
  } catch (error) {
    throw new Error(`${/** @type {Error} */ (error).message.split(/\. |\n/)[0]}.\n${USAGE}`);
  }
}

/** @param {string} name @param {string | undefined} text */
function numberOf(name, text) {
  if (text === undefined) return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= NUMBER_MAX) return Number(text);
  throw new Error(`--${name} needs a whole number from 1 to ${NUMBER_MAX}, not “${text}”.`);
}

/** @param {string | undefined} folder @param {string[]} ids @returns {Promise<import("./submissions.js").Course>} */
async function readCourse(folder, ids) {
  const catalogue = new Catalogue(folder);
  for (const id of ids) catalogue.require(id);
  const exercises = await Promise.all(catalogue.ids.map((id) => catalogue.read(id)));
  return { exercises, wanted: exercises.filter(({ id }) => ids.includes(id)) };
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

/** Adds the verdicts to the rows. @param {Row[]} rows @param {Parameters<typeof gradeAll>[1]} limits */
async function gradeAndPrint(rows, limits) {
  const works = /** @type {(Row & import("./pool.js").Work)[]} */ (
    rows.filter(({ code }) => code !== undefined)
  );
  const pending = new Map(
    gradeAll(works, limits).map((verdicts, place) => [/** @type {Row} */ (works[place]), verdicts]),
  );
  const table = tableOf(rows);
  console.log(table.heading);
  for (const row of rows) {
    row.verdicts = await pending.get(row)?.catch((error) => void (row.problem = error.message));
    console.log(table.lineOf(row));
  }
}
