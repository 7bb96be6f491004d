// Finds each student's works in a folder of submissions. What cannot be graded becomes a row with a problem.
import { readdirSync, statSync } from "node:fs";
import { basename, dirname, extname, join, parse, resolve } from "node:path";
import { exerciseFor } from "../../www/features/exercises/format.js";
import { readWorks } from "../../www/features/exercises/work.js";
import { withUnixLines } from "../../www/lib/encoding.js";
import { languageOf, readLimited } from "./files.js";
import { recognise } from "./recognise.js";

/**
 * A row of the table. It has either code and an exercise, or a problem.
 * @typedef {object} Row
 * @property {string} student
 * @property {string} file its path below the folder of submissions
 * @property {Exercise} [exercise]
 * @property {Language} [language]
 * @property {string} [code]
 * @property {string} [problem]
 * @property {Verdict[]} [verdicts]
 */
/** `wanted` has the exercises that the teacher has named, if any. @typedef {{ exercises: Exercise[], wanted: Exercise[] }} Course */

const CODE_MB_MAX = 1;
const EXPORT_MB_MAX = 10;
const FILES_MAX = 100;
/** What archivers, editors and package managers leave in a folder. */
const CLUTTER = /^(\..*|__MACOSX|__pycache__|node_modules|venv|Thumbs\.db|desktop\.ini)$/;
const NO_WORK = "There is no .py, .js or exported .json file here. If this is an archive, unpack it.";

/**
 * Each file or folder in `path` is one student's. With `isOneStudent`, or if `path` is a file, `path` itself is.
 * @param {string} path
 * @param {Course} course
 * @param {boolean} isOneStudent
 * @returns {Row[]}
 */
export function readSubmissions(path, course, isOneStudent) {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new Error(`There is no folder “${path}”.`);
  const whole = resolve(path);
  if (isOneStudent || !stats.isDirectory()) return rowsOfStudent(dirname(whole), basename(whole), course);
  const names = entriesOf(path).map(({ name }) => name);
  if (names.length === 0) throw new Error(`The folder “${path}” is empty.`);
  return names.flatMap((name) => rowsOfStudent(path, name, course));
}

/** @param {string} folder */
const entriesOf = (folder) =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !CLUTTER.test(name))
    .sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));

/** @param {string} root @param {string} name of a file or folder in `root` @param {Course} course @returns {Row[]} */
function rowsOfStudent(root, name, course) {
  let student = name;
  try {
    const isFolder = statSync(join(root, name)).isDirectory();
    if (!isFolder) student = parse(name).name;
    const files = isFolder ? filesBelow(root, name) : [name].filter(canHoldWork);
    if (files.length > FILES_MAX) throw new Error(`The folder has more than ${FILES_MAX} files of code.`);
    const rows = files.flatMap((file) => rowsOfFile(root, { student, file }, course));
    if (rows.length === 0) throw new Error(NO_WORK);
    return withWantedOnly(rows, course.wanted).map(inItsStyle);
  } catch (error) {
    return [{ student, file: name, problem: problemOf(error) }];
  }
}

/** @param {string} name */
const canHoldWork = (name) => languageOf(name) !== undefined || extname(name).toLowerCase() === ".json";

/** It follows no link, because a link could lead to another student's work. @param {string} root @param {string} folder @returns {string[]} */
const filesBelow = (root, folder) =>
  entriesOf(join(root, folder)).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return filesBelow(root, path);
    return entry.isFile() && canHoldWork(path) ? [path] : [];
  });

/** @param {string} root @param {Row} row with the student and the file @param {Course} course @returns {Row[]} */
function rowsOfFile(root, row, { exercises }) {
  const [path, language] = [row.file, languageOf(row.file)];
  try {
    const text = readLimited(join(root, path), language ? CODE_MB_MAX : EXPORT_MB_MAX);
    if (text.includes("\0")) throw new Error("This is not a text file.");
    if (!text.trim()) throw new Error("The file is empty.");
    if (!language) return rowsOfExport(text, row, exercises);
    return [{ ...row, language, code: text, exercise: recognise(exercises, { path, language, code: text }) }];
  } catch (error) {
    return [{ ...row, problem: problemOf(error) }];
  }
}

/** @param {string} text @param {Row} row @param {Exercise[]} exercises @returns {Row[]} */
function rowsOfExport(text, row, exercises) {
  const ids = exercises.map(({ id }) => id);
  const { works, left } = readWorks(text, ids);
  const rows = exercises.flatMap((exercise) =>
    Object.entries(works[exercise.id] ?? {}).map(([language, { code }]) => ({
      ...row,
      exercise,
      language: /** @type {Language} */ (language),
      ...(code.length > CODE_MB_MAX * 1e6
        ? { problem: `The code is larger than ${CODE_MB_MAX} MB.` }
        : { code: withUnixLines(code) }),
    })),
  );
  return left.length > 0 ? [...rows, { ...row, problem: left.slice(0, 3).join(" ") }] : rows;
}

/**
 * Leaves out the work on other exercises, and adds a row for missing work. If one exercise is wanted and no file is
 * recognised as that one, the student's loose files are graded as that exercise.
 * @param {Row[]} rows those of one student
 * @param {Exercise[]} wanted
 * @returns {Row[]}
 */
function withWantedOnly(rows, wanted) {
  if (wanted.length === 0) return rows;
  const unreadable = rows.filter(({ exercise, problem }) => problem && !exercise);
  const loose = rows.filter(({ file, code }) => code !== undefined && languageOf(file));
  const unknown = loose.filter(({ exercise }) => !exercise);
  const found = wanted.flatMap((exercise) => {
    const own = rows.filter((row) => row.exercise === exercise);
    if (own.length > 0) return own;
    if (wanted.length === 1 && loose.length > 0)
      return (unknown.length > 0 ? unknown : loose).map((row) => ({ ...row, exercise }));
    return [{ student: rows[0].student, file: "", exercise, problem: "There is no work on this exercise." }];
  });
  return [...found, ...(wanted.length > 1 ? unknown : []), ...unreadable];
}

/** Chooses the checks for the code's style. @param {Row} row @returns {Row} */
function inItsStyle(row) {
  const { exercise, language, code } = row;
  if (!language || code === undefined) return row;
  if (exercise) return { ...row, exercise: exerciseFor(exercise, language, code) };
  const problem = "The exercise is not recognised. Name the file after it, or use --exercise.";
  return { ...row, code: undefined, problem };
}

/** @param {unknown} error */
function problemOf(error) {
  const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
  return code ? `This cannot be read (${code}).` : message;
}
