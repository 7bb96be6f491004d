// Computes verdicts, in a worker or process that never runs the learner's code. Its own simulator runs the test nodes, and
// takes the commands of the learner's nodes from a record (recorder.js). So a forged record passes only if the behaviour
// in it is correct.

import { startJavascript } from "../../protocols/custom/javascript.js";
import { programsOf } from "../../protocols/custom/options.js";
import { LANGUAGES } from "../../protocols/custom/program.js";
import { runCheck, seedsOf } from "./checks.js";
import { lifeName } from "./recorder.js";

/** @typedef {import("../../protocols/custom/commands.js").Start} Start */
/** @typedef {import("../../protocols/custom/program.js").NodeCode} NodeCode */
/** @typedef {import("../../protocols/custom/program.js").Program} Program */
/** @typedef {import("./recorder.js").Question} Question */
/** @typedef {import("./recorder.js").RunRecord} RunRecord */

/** @typedef {{ exercise: Exercise, check: Check, language: Language, code: string }} Attempt */
/** The seeds before `seed` have passed. `records` answer the questions about `seed` so far. @typedef {{ seed: number, records: string[] }} Evidence */
/** @typedef {{ verdict: Verdict } | (Evidence & { question: Question })} Finding */

const TAMPERED = "The code has changed the program that runs it. Does it change a built-in object?";
/** The simulator and the rules read such lines in the same way. */
const COMMAND = /^(?:send \d+|broadcast|timer [\d.]+|stop|reply c\d+#\d+|save|log) [^\r]*$/;

/** Interrupts a check that needs another record. */
class MissingRecord extends Error {}

/**
 * Returns the verdict, or the question for the next record. The caller then calls again with that record.
 * @param {Attempt & Evidence} given
 * @param {Program} program the untraced program of the simulator
 * @param {(scenario: Scenario) => RunReport} simulate runs a scenario in that simulator
 * @returns {Finding}
 */
export function examine({ exercise, check, language, code, seed, records }, program, simulate) {
  for (; ; seed++, records = []) {
    const playback = new Playback(records, Object.values(exercise.parts));
    for (const name of ["javascript", "python"])
      LANGUAGES[name] = (start, traced) => playback.startNode(start, traced);
    const run = (/** @type {Scenario} */ scenario) => playback.run(scenario, program, simulate);
    try {
      const verdict = runCheck(run, exercise, check, language, code, [seed]);
      if (playback.question) throw new MissingRecord();
      if (!verdict.passed || seed === seedsOf(check).at(-1)) return { verdict };
    } catch (error) {
      if (!playback.question) throw error;
      return { seed, records, question: playback.question };
    }
  }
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

  /** @param {Scenario} scenario @param {Program} program @param {(scenario: Scenario) => RunReport} simulate */
  run(scenario, program, simulate) {
    const record = this.answer({ scenario });
    if (!record) throw new MissingRecord();
    this.record = record;
    this.testNodes = programsOf(scenario).map(({ node }) => node);
    const report = simulate(scenario);
    if (program.firstError && record.firstError) program.firstError = record.firstError;
    return program.withLine(report);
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
    const { lives, firstError } = JSON.parse(text);
    const line = Number.isInteger(firstError?.line) ? firstError.line : null;
    return {
      lives: lives ?? {},
      firstError: firstError ? { ...firstError, text: String(firstError.text), line } : null,
    };
  } catch {
    return { lives: {}, firstError: null };
  }
}
