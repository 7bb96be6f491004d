// Runs the learner's code for the examiner (examiner.js), and records what the nodes do. That code may find a way to
// change this worker or process, so a record holds no verdict.

import { areFrozen, freezeBuiltIns } from "../runtime/built-ins.js";
import { programsOf } from "../code/options.js";
import { traceLife } from "./rules/line.js";
import { coveredBy, runnerOf } from "./runner.js";

/** @typedef {import("../runtime/program.js").Program} Program */
/** @typedef {import("../runtime/tree.js").Input} Input */
/** @typedef {import("../runtime/tree.js").State} State */

/**
 * A whole run, or the inputs of one node, which then runs traced.
 * @typedef {{ scenario: Scenario, play?: import("./runner.js").Play } | { inputs: Input[] }} Question
 */
/**
 * What a node did on one input. Only a traced step has `lines` and `memory`.
 * @typedef {{ now: number, error?: string } & Pick<State, "commands" | "notes" | "lines" | "memory">} RecordedStep
 */
/**
 * @typedef {object} RunRecord
 * @property {Record<string, RecordedStep[]>} lives the steps of each node from a start to the next crash, by `lifeName`
 * @property {Program["firstError"]} firstError
 * @property {import("./runner.js").Covered} [covered]
 */

const SAVE = /(^|\n)save [^\n]*/g;

/** @param {import("../runtime/commands.js").Start} start */
export const lifeName = ({ node, now_ms, seed }) => `${node} ${now_ms} ${seed}`;

/**
 * Returns a `RunRecord` as JSON, or null if this code needs a new worker or process.
 * @param {Question} question
 * @param {Program} program the untraced program of the simulator
 */
export function record(question, program) {
  if (!isolateNodes(question)) return null;
  if ("inputs" in question) return JSON.stringify(recordOf(traceLife(question.inputs, program.onBeat)));
  program.begin();
  try {
    runnerOf(program)(question.scenario, question.play);
  } catch (error) {
    // The examiner's simulator stops at the same point, and describes the error.
    if (!/BudgetError|ScenarioError/.test(/** @type {Error} */ (error).name)) throw error;
  }
  const { lives, firstError } = recordOf(program);
  Object.values(lives).forEach(dropEarlierSaves);
  return JSON.stringify({ lives, firstError, covered: coveredBy(program) });
}

/** Returns whether the code can run here. Pyodide is not made for frozen built-in objects. @param {Question} question */
function isolateNodes(question) {
  const programs = "inputs" in question ? [question.inputs[0]?.start] : programsOf(question.scenario);
  if (!programs[0]) return true;
  if (programs[0].language === "python") return !areFrozen();
  return freezeBuiltIns(programs.map((program) => program?.code).join("\n"));
}

/** Only a life's last `save` has an effect, and the others can be most of a record. @param {RecordedStep[]} steps */
function dropEarlierSaves(steps) {
  const saving = steps.filter(({ commands }) => commands.search(SAVE) >= 0);
  for (const step of saving.slice(0, -1)) step.commands = step.commands.replace(SAVE, "$1save null");
}

/** @param {Pick<Program, "states" | "firstError">} program @returns {RunRecord} */
function recordOf({ states, firstError }) {
  /** @type {RunRecord["lives"]} */
  const lives = {};
  /** The life that each state belongs to. @type {RecordedStep[][]} */
  const lifeAt = [];
  for (let place = 1; place < states.length; place++) {
    const { before, input } = states[place];
    lifeAt[place] = input.start ? (lives[lifeName(input.start)] = []) : lifeAt[before];
    lifeAt[place].push(stepOf(states[place]));
  }
  return { lives, firstError };
}

/** The last command of a dead node is its error. @param {State} state @returns {RecordedStep} */
function stepOf({ input: { now }, commands, dead, notes, lines, memory }) {
  if (!dead) return { now, commands, notes, lines, memory };
  const last = commands.lastIndexOf("\n") + 1;
  const error = JSON.parse(commands.slice(last + "failed ".length));
  return { now, commands: commands.slice(0, last).replace(/\n$/, ""), error, notes, lines, memory };
}
