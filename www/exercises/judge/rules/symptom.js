// Turns what clients have seen into a failure that names a rule and a line.

import { floodError } from "../../runtime/limits.js";
import { programsOf } from "../../code/options.js";
import { lineOf, lineSentence } from "./line.js";
import { StepReader } from "./steps.js";
import { arrivalOf, isOf, whoWaits } from "./waiting.js";

/** @import { Failure } from "../judge.js" */
/** @typedef {import("../judge.js").Symptom} Symptom */
/** @typedef {import("./steps.js").Step} Step */
/** @typedef {{ report: import("../runner.js").Report, scenario: import("../format.js").CodeScenario }} JudgedRun */

/** The rule of a check that states none. */
const RULE = "Each request gets the expected answer.";

/**
 * @param {Symptom} symptom
 * @param {JudgedRun} run
 * @param {import("./monitor.js").Watcher} watcher has seen the whole run
 * @param {string} [code] the learner's code; with it, the failure names a line
 * @returns {Failure}
 */
export function explainSymptom(symptom, run, watcher, code) {
  const { kind, rule = RULE, text, at_ms, operation } = symptom;
  if (kind === "error") return explainError(symptom, run, code);
  const { report, scenario } = run;
  const steps = [...new StepReader(scenario).read(report.states)];
  const waiting = kind === "progress" ? explainWait(steps, Number(scenario.nodes), watcher, operation) : null;
  const clue = symptom.clue ?? waiting?.clue ?? answerClue(steps, symptom);
  const step = clue.step ?? steps.findLast(({ isTest }) => !isTest);
  // An empty handler runs no line, but the missing answer belongs there.
  const isSilent = step?.kind === "message" && step.sent.length + step.replies.length === 0;
  const sought = isSilent && waiting ? { within: `handle_${step.message.type}`, ...clue } : clue;
  const found = code !== undefined && step && lineOf(report.states, clue.place ?? step.place, sought, code);
  const line = found ? found.line : null;
  // A symptom shows that something has gone wrong, but not where.
  const where = { line, ...(found && { isNoticed: true, line_ms: found.clock_ms }) };
  const detail = waiting ? `${text} ${waiting.text}` : text;
  const whole = `${detail} Broken rule: ${rule}${line ? ` ${lineSentence(where)}` : ""}`;
  return { kind, rule, detail, text: whole, at_ms, ...where, ...(step && { node: step.node }) };
}

/** @param {Step[]} steps @param {number} nodes @param {import("./monitor.js").Watcher} watcher @param {Symptom["operation"]} operation */
function explainWait(steps, nodes, watcher, operation) {
  const plain = whoWaits(steps, nodes, operation);
  // A test node waits for the reply to its message, whatever state the protocol is in.
  if (plain && operation && arrivalOf(steps, operation)?.isTest) return plain;
  return watcher.waiting?.(operation) ?? plain;
}

/** The command that has given a request its answer, or else the last message. @param {Step[]} steps @param {Symptom} symptom @returns {import("./monitor.js").Clue} */
function answerClue(steps, { operation, at_ms }) {
  const repliesOf = (/** @type {Step} */ step) =>
    step.replies.filter(
      ({ client, result }) => operation && isOf(operation, client, step.at_ms) && result?.ask === undefined,
    );
  const replying = steps.find((step) => repliesOf(step).length > 0);
  if (replying && !replying.isTest) return { step: replying, command: repliesOf(replying)[0].command };
  // A test node passes on a message of the learner's node.
  const sendsOf = (/** @type {Step} */ { sent }) =>
    sent.filter(({ to }) => !replying || (to ?? replying.node) === replying.node);
  const isBefore = (/** @type {Step} */ step) =>
    replying ? step.place < replying.place : step.at_ms <= at_ms;
  const step = steps.findLast((it) => !it.isTest && isBefore(it) && sendsOf(it).length > 0);
  return { step, command: step && sendsOf(step).at(-1)?.command };
}

/** @param {Symptom} symptom @param {JudgedRun} run @param {string} [code] @returns {Failure} */
function explainError({ rule, text, at_ms }, { report, scenario }, code) {
  const [node] = report.violations[0].nodes;
  if (report.isUnfinished) return { kind: "limit", text, at_ms, line: null, unfinished: true };
  const failure = {
    kind: /** @type {const} */ ("error"),
    rule,
    text,
    at_ms,
    line: report.line ?? null,
    node,
  };
  if (programsOf(scenario).some((program) => program.node === node)) {
    const blame = `Node ${node} belongs to the exercise, and could not handle what it received.`;
    return { ...failure, text: `${blame} ${text}`, line: null };
  }
  if (code === undefined) return failure;
  // The code of a library follows the learner's, and is not in the editor.
  if (failure.line) return failure.line > code.split("\n").length ? { ...failure, line: null } : failure;
  // No line raises the error for too much traffic.
  const dead = report.states.find((state, place) => place > 0 && state.dead);
  if (!dead?.traffic || !floodError(dead.traffic)) return failure;
  const { line } = lineOf(report.states, dead.before, { command: 0 }, code);
  return { ...failure, line, text: `${text} ${lineSentence({ line })}` };
}
