// Grades what a learner has exported: `node tools/grade.js FILE`, or `node tools/grade.js CODE.py EXERCISE` for the code of one
// exercise. The code runs in a process of its own, tools/grade-worker.js.
import { fork } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { exerciseFor, readExercise } from "../www/features/exercises/format.js";
import { inLanguage } from "../www/features/exercises/values.js";
import { readWorks } from "../www/features/exercises/work.js";
import { escapeControls } from "../www/lib/text.js";
import { exerciseFile, listExercises } from "./exercises.js";

/** @typedef {import("../www/features/exercises/format.js").Language} Language */
/** @typedef {import("../www/features/exercises/checks.js").Verdict} Verdict */
/** @typedef {{ id: string, language: Language, code: string, name: string }} Task one check of some code */

const root = fileURLToPath(new URL("..", import.meta.url));
/** After so long without a sign of life the code is stopped. */
const SILENT_MS = 2000;
/** Starting takes longer than any code may. */
const START_MS = 60_000;

/** Keeps code from writing files and starting programs. Before Node 23 it has a longer name. */
const PERMISSION = ["--permission", "--experimental-permission"].find((flag) =>
  process.allowedNodeEnvironmentFlags.has(flag),
);

/**
 * The works in a file, and a sentence for each thing in it that cannot be graded.
 * @param {string} path
 * @param {string | undefined} exercise the one behind a file of code
 * @param {string[]} exercises those that there are
 * @returns {{ tasks: [string, Language, string][], left: string[] }}
 */
function worksIn(path, exercise, exercises) {
  const text = textIn(path);
  /** @type {Record<string, Language>} */
  const languages = { ".py": "python", ".js": "javascript" };
  const language = languages[extname(path)];
  if (language && !exercise)
    throw new Error("Name the exercise after the file: node tools/grade.js raft.py raft");
  if (exercise && !exercises.includes(exercise))
    throw new Error(`There is no exercise “${exercise}”. There are: ${exercises.join(", ")}.`);
  if (language && exercise) return { tasks: [[exercise, language, text]], left: [] };
  const { works, left } = readWorks(text, exercises);
  if (exercise && !works[exercise]) throw new Error(`This file has no work on “${exercise}”.`);
  const tasks = Object.entries(works)
    .filter(([id]) => !exercise || id === exercise)
    .flatMap(([id, byLanguage]) =>
      Object.entries(byLanguage).map(
        ([of, { code }]) =>
          /** @type {[string, Language, string]} */ ([id, /** @type {Language} */ (of), code]),
      ),
    );
  return { tasks, left };
}

/** @param {string} path */
function textIn(path) {
  try {
    return readFileSync(path, "utf8").replace(/^\uFEFF/, "");
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    throw new Error(
      code === "ENOENT" ? `There is no file “${path}”.` : `“${path}” cannot be read as a file.`,
    );
  }
}

/** Runs checks. If one must be stopped, a new worker continues with the next. */
class Examiner {
  constructor() {
    /** @type {import("node:child_process").ChildProcess | null} */
    this.child = null;
    /** Whether that process can run Python. */
    this.hasPython = false;
  }

  /** @param {Task} task @returns {Promise<Verdict>} */
  check(task) {
    if (task.language === "python" && !this.hasPython) this.end();
    const started = this.child !== null;
    if (!started) this.hasPython = task.language === "python";
    const child = (this.child ??= fork(join(root, "tools/grade-worker.js"), [task.language], {
      cwd: root,
      execArgv: [`${PERMISSION}`, "--allow-fs-read=*", "--no-warnings"],
    }));
    return new Promise((done) => {
      const fail = (/** @type {string} */ text) => {
        this.end();
        done({ name: task.name, passed: false, failure: { text, at_ms: 0, line: null } });
      };
      /** @type {ReturnType<typeof setTimeout>} */
      let timer;
      const watch = (/** @type {number} */ ms) => {
        clearTimeout(timer);
        timer = setTimeout(
          () =>
            fail(
              "The code ran for two seconds without finishing, and was stopped. Look for an endless loop.",
            ),
          ms,
        );
      };
      child.removeAllListeners();
      child.on("exit", () => {
        clearTimeout(timer);
        if (this.child === child) fail("The code has ended the process that ran it.");
      });
      child.on("message", (/** @type {{ verdict?: Verdict }} */ message) => {
        watch(SILENT_MS);
        if (!message.verdict) return;
        clearTimeout(timer);
        done(inLanguage(message.verdict, task.language));
      });
      watch(started ? SILENT_MS : START_MS);
      child.send(task);
    });
  }

  end() {
    const { child } = this;
    this.child = null;
    child?.kill("SIGKILL");
  }
}

async function grade() {
  const [path, only] = process.argv.slice(2);
  if (!path) throw new Error("usage: node tools/grade.js FILE [EXERCISE]");
  if (!existsSync(join(root, "www/pkg/custom_bg.wasm"))) throw new Error("Run ./build.sh build first.");
  const known = listExercises(root).map(({ id }) => id);
  const { tasks, left } = worksIn(path, only, known);
  const examiner = new Examiner();
  let failed = 0;
  try {
    for (const task of tasks) failed += await gradeWork(examiner, ...task);
  } finally {
    examiner.end();
  }
  for (const sentence of left) console.error(escapeControls(sentence));
  if (left.length > 0) return 2;
  return failed === 0 ? 0 : 1;
}

/** Grades one work, and gives how many checks fail. @param {Examiner} examiner @param {string} id @param {Language} language @param {string} code */
async function gradeWork(examiner, id, language, code) {
  const whole = await readExercise(id, async (file) => textIn(exerciseFile(root, file)));
  const exercise = exerciseFor(whole, language, code);
  /** @type {Verdict[]} */
  const verdicts = [];
  for (const { name } of exercise.checks) verdicts.push(await examiner.check({ id, language, code, name }));
  const passed = verdicts.filter((verdict) => verdict.passed).length;
  console.log(`${exercise.title}, ${language}: ${passed} of ${verdicts.length} checks pass`);
  for (const { name, failure } of verdicts)
    console.log(
      `  ${failure ? "fails " : "passes"}  ${name}${failure ? `: ${escapeControls(failure.text)}` : ""}`,
    );
  return verdicts.length - passed;
}

try {
  process.exitCode = await grade();
} catch (error) {
  console.error(escapeControls(/** @type {Error} */ (error).message));
  process.exitCode = 2;
}
