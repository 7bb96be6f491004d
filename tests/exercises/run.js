// Runs exercises in Node: the simulator with a program for both languages.

import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { compiledLibrary } from "../../www/exercises/grader/python-library.js";
import { runCheck } from "../../www/exercises/judge/checks.js";
import { exerciseFor } from "../../www/exercises/judge/format.js";
import { readExercise } from "../../www/exercises/engine.js";
import { runnerOf } from "../../www/exercises/judge/runner.js";
import { withDepth } from "../../www/exercises/judge/stages.js";
import { LANGUAGES, Program } from "../../www/exercises/runtime/program.js";
import { loadPython } from "../../www/exercises/runtime/python.js";
import { launchInstalled } from "../../www/exercises/runtime/python-interpreter.js";
import { machine } from "../../www/exercises/runtime/time-limit.js";
import { initSync, run as runScenario, setProgram } from "../../www/wasm/nodes.js";

/** @typedef {import("../../www/exercises/judge/format.js").Exercise} Exercise */
/** @typedef {import("../../www/exercises/judge/format.js").Language} Language */

// The limits on learners' code read the real clock, so a busy machine could make a test fail.
// In these tests, the clock advances by a fixed step each time that it is read.
const clock = { now_ms: Date.now(), step_ms: 0.0025, speed: 1 };
Date.now = () => (clock.now_ms += clock.step_ms);
machine.speed = () => clock.speed;

/**
 * Runs `work` as if each handler took this many milliseconds, on a machine with this share of full speed.
 * @template T @param {number} ms @param {() => T} work
 */
export function withHandlerTime(ms, work, speed = 1) {
  const usual = { step_ms: clock.step_ms, speed: clock.speed };
  Object.assign(clock, { step_ms: ms, speed });
  try {
    return work();
  } finally {
    Object.assign(clock, usual);
  }
}

initSync({ module: readFileSync("www/pkg/custom_bg.wasm") });
export const program = new Program();
setProgram(program);

/** Runs a scenario as the checks do. */
export const run = runnerOf(program);

/** Runs a scenario as the stage does, with the lines that ran. @param {Scenario} scenario */
export function runTraced(scenario) {
  setProgram(new Program({ traced: true }));
  try {
    return runScenario(scenario);
  } finally {
    setProgram(program);
  }
}

/** Makes Python run too. */
export async function startPython() {
  // Pyodide finds its files through a stack trace, which Playwright's source maps change.
  const indexURL = resolve("node_modules/pyodide");
  LANGUAGES.python ??= await loadPython((options) =>
    launchInstalled({ ...options, indexURL, stdLibURL: compiledLibrary() }),
  );
}

/** Only the long tests give the deep checks their whole budgets. */
const DEPTH = Number(process.env.SYNOD_DEPTH || (process.env.SYNOD_LONG ? 1 : 0.02));

/** The long tests try about a hundred correct designs. With `SYNOD_DEPTH`, they all get that depth. */
const DESIGN_SHARE = process.env.SYNOD_LONG && !process.env.SYNOD_DEPTH ? 0.1 : 1;

/** A check for one of those designs. A random search gets fewer steps, but fixed scenes and large runs stay. @param {Check} check */
export const forDesign = (check) =>
  check.deep && check.steps ? { ...check, steps: DESIGN_SHARE * check.steps } : check;

/** @param {string} id */
export const exerciseOf = async (id, depth = DEPTH) =>
  withDepth(await readExercise(id, (path) => readFile(`www/content/exercises/${path}`, "utf8")), depth);

/** Runs the quick checks. @param {Exercise} exercise @param {Language} language @param {string} code */
export function checkAll(exercise, language, code) {
  const fitting = exerciseFor(exercise, language, code);
  return fitting.checks
    .filter(({ deep }) => !deep)
    .map((check) => runCheck(run, fitting, check, language, code));
}
