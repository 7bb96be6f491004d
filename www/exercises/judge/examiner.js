// Judges runs, in a worker or process that never runs the learner's code.
//
// That code could change whatever runs beside it, a monitor included, and so award itself a pass. So the work is split.
// The *recorder* (recorder.js) runs the code in one sandbox, and only writes down each node's commands. The examiner plays the
// same scenario in its own simulator. It runs the test nodes itself, and takes the commands of the learner's nodes from the record.
//
// A check is an ordinary function that runs scenarios, and cannot wait for another process. So `examine` is called several times,
// and starts from the beginning each time:
//
//     examine, no record      the check needs a run: returns { question: { scenario } }
//     the recorder            runs that scenario, and returns its record
//     examine, one record     replays it, and a monitor fails. To name a line, it asks again, for one node's inputs
//     examine, two records    returns { outcome }
//
// What must stay true:
//
// - A record is untrusted text. It holds no verdict, so a forged one passes only if the behaviour in it is correct.
// - A check asks the same questions in the same order each time, because the records are matched by their order.
// - No code runs here but the exercise's own test nodes.

import { startJavascript } from "../runtime/javascript.js";
import { programsOf } from "../code/options.js";
import { LANGUAGES } from "../runtime/program.js";
import { lifeName } from "./recorder.js";
import { runnerOf } from "./runner.js";
import { runTrial } from "./trial.js";

/** @typedef {import("../runtime/commands.js").Start} Start */
/** @typedef {import("../runtime/program.js").NodeCode} NodeCode */
/** @typedef {import("../runtime/program.js").Program} Program */
/** @typedef {import("./recorder.js").Question} Question */
/** @typedef {import("./recorder.js").RunRecord} RunRecord */

/** @typedef {import("./trial.js").Attempt} Attempt */
/** `records` answer the questions about the trial so far. @typedef {{ trial: import("./trial.js").Trial, records: string[] }} Evidence */
/** @typedef {{ outcome: import("./trial.js").Outcome } | { question: Question }} Finding */

const TAMPERED = "The code has changed the program that runs it. Does it change a built-in object?";
/** The simulator and the rules read such lines in the same way. */
const COMMAND = /^(?:send \d+|broadcast|timer [\d.]+|stop|reply c\d+#\d+|save|log) [^\r]*$/;

/** A record lists at most so many branches and lines. */
const COVERED_MAX = 50_000;

/** Interrupts a check that needs another record. */
class MissingRecord extends Error {}

/**
 * Returns the outcome of a trial, or the question for the next record. The caller then calls again with that record.
 * @param {Attempt & Evidence} given
 * @param {Program} program the untraced program of the simulator
 * @returns {Finding}
 */
export function examine({ trial, records, ...attempt }, program) {
  const playback = new Playback(records, Object.values(attempt.exercise.parts));
  for (const name of ["javascript", "python"])
    LANGUAGES[name] = (start, traced) => playback.startNode(start, traced);
  try {
    const outcome = runTrial((scenario, play) => playback.run(program, scenario, play), attempt, trial);
    if (!playback.question) return { outcome };
  } catch (error) {
    if (!playback.question) throw error;
  }
  return { question: playback.question };
}

/** Plays records in the order in which a check needs them. */
class Playback {
  /** The first question that has no record. @type {Question | null} */
  question = null;
  /** The record of the run in progress. @type {RunRecord} */
  record = { lives: {}, firstError: null };
  /** @type {(number | undefined)[]} */
  testNodes = [];

  /** @param {string[]} records @param {string[]} testCode the only code that may run here */
  constructor(records, testCode) {
    this.records = [...records];
    this.testCode = testCode;
  }

  /** @param {Question} question @returns {RunRecord | null} */
  answer(question) {
    const text = this.records.shift();
    if (text !== undefined) return parseRecord(text);
    this.question ??= question;
    return null;
  }

  /** @param {Program} program @param {Scenario} scenario @param {import("./runner.js").Play} [play] */
  run(program, scenario, play) {
    const record = this.answer({ scenario, play });
    if (!record) throw new MissingRecord();
    this.record = record;
    this.testNodes = programsOf(scenario).map(({ node }) => node);
    const report = runnerOf(program)(scenario, play);
    const error = program.firstError && record.firstError;
    return {
      ...report,
      ...(error && { line: error.line, isUnfinished: Reflect.get(error, "unfinished") === true }),
      // Forged coverage can only lead the search astray, and a share of its plans ignores all coverage.
      covered: record.covered ?? { branches: [], lines: [], runnable: [] },
    };
  }

  /** @param {Start} start @param {boolean} traced @returns {NodeCode} */
  startNode(start, traced) {
    if (this.testNodes.includes(start.node) && this.testCode.includes(start.code))
      return startJavascript(start, traced);
    if (!traced) return recordedNode(start, this.record);
    /** @type {import("./recorder.js").Input[]} */
    const inputs = [];
    const record = this.answer({ inputs });
    if (record) return recordedNode(start, record);
    // This node only collects the inputs for the question.
    const handle = (/** @type {typeof inputs[number]} */ input) => {
      inputs.push(input);
      return { commands: "", error: null };
    };
    return { ...recordedNode(start, this.record), handle };
  }
}

/** @param {Start} start @param {RunRecord} record @returns {NodeCode} */
function recordedNode(start, { lives, firstError }) {
  const steps = lives[lifeName(start)];
  let count = 0;
  /** @type {string | undefined} */
  let variables;
  return {
    handle: (input) => {
      const step = steps?.[count++];
      // The two runs also part if a limit on real time has stopped a test node in the recorded one.
      if (step?.now !== input.now || !areCommands(step.commands))
        return { commands: "", error: { text: firstError?.text ?? TAMPERED, line: null } };
      const { commands, error, notes, lines, memory } = step;
      variables = memory;
      return {
        commands,
        notes,
        lines,
        error: error === undefined ? null : { text: String(error), line: null },
      };
    },
    memory: () => JSON.parse(variables ?? "{}"),
    holdsMoreThan: () => false,
    reached: () => [],
  };
}

/** @param {unknown} text */
const areCommands = (text) =>
  text === "" || (typeof text === "string" && text.split("\n").every((line) => COMMAND.test(line)));

/** A text that is no record gives an empty one, with which each of the learner's nodes fails. @param {string} text @returns {RunRecord} */
function parseRecord(text) {
  try {
    const { lives, firstError, covered } = JSON.parse(text);
    const numbers = (/** @type {string} */ name) =>
      Array.isArray(covered?.[name]) ? covered[name].slice(0, COVERED_MAX).filter(Number.isSafeInteger) : [];
    const line = Number.isInteger(firstError?.line) ? firstError.line : null;
    return {
      lives: lives ?? {},
      firstError: firstError ? { ...firstError, text: String(firstError.text), line } : null,
      covered: { branches: numbers("branches"), lines: numbers("lines"), runnable: numbers("runnable") },
    };
  } catch {
    return { lives: {}, firstError: null };
  }
}
