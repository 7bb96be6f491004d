// Judges every step of a run by the rules of a protocol, and describes the first broken rule.

import { formatValue } from "../judge.js";
import { lineOf, lineSentence } from "./line.js";
import { BrokenRule } from "./monitor.js";
import { wrongOutput } from "./output.js";
import { stepsOf } from "./steps.js";

/** @typedef {import("./steps.js").Step} Step */
/**
 * @typedef {object} BrokenStep
 * @property {number} node
 * @property {string} action what the node did, and on which line, in sentences
 * @property {Pick<import("./steps.js").State["input"], "kind" | "who" | "text">} input
 * @property {import("./output.js").Output} [output] the message or reply that breaks the rule
 */

/**
 * The monitors that a check can name. The exercises' descriptors add them (../descriptor.js).
 * @type {Record<string, import("./monitor.js").Monitor>}
 */
export const MONITORS = {};

/** A broken rule, and the step that has shown it. @typedef {{ broken: BrokenRule, last: Step }} Breach */

/**
 * @param {string | undefined} monitor the name of a monitor
 * @param {Partial<import("./monitor.js").Setup> & { nodes: number }} setup
 * @returns {import("./monitor.js").Watcher}
 */
export function watcherOf(monitor, setup) {
  const made = monitor ? MONITORS[monitor]({ responds: false, reach: () => {}, ...setup }) : () => {};
  return typeof made === "function" ? { take: made } : made;
}

/**
 * Shows a run to the monitor of a check, up to the first broken rule.
 * @param {import("../format.js").Expect} expect
 * @param {import("../format.js").CodeScenario} scenario
 * @param {import("../runner.js").Report} report
 */
export function audit({ monitor, responds = false }, scenario, { states, end_ms, violations, played }) {
  /** @type {import("../search/live-run.js").Reached[]} */
  const reached = [];
  /** @type {Step | undefined} */
  let last;
  const watcher = watcherOf(monitor, {
    nodes: Number(scenario.nodes),
    responds,
    reach: (name, detail = "") => void reached.push([name, String(detail), last?.place ?? 0]),
  });
  /** @type {BrokenRule | null} */
  let broken = null;
  for (const step of monitor ? stepsOf(states, scenario) : []) {
    last = step;
    broken = judgeStep(() => watcher.take(step), step);
    if (broken) break;
  }
  const isWhole = violations.length === 0 && !played?.symptom;
  if (last && isWhole) broken ??= judgeStep(() => watcher.end?.(end_ms), { ...last, sent: [] });
  return { watcher, reached, broken: broken && last ? { broken, last } : null };
}

/**
 * @param {Breach} breach
 * @param {import("./steps.js").State[]} states
 * @param {string} [code] the learner's code; with it, the failure names a line
 * @returns {import("../judge.js").Failure}
 */
export function explainBroken({ broken, last }, states, code) {
  const step = broken.clue.step ?? last;
  const clue = { ...broken.clue, within: broken.clue.within ?? `handle_${step.message.type}` };
  const found = code === undefined ? null : lineOf(states, clue.place ?? step.place, clue, code);
  const where = { line: found?.line ?? null, ...(found && !found.isIssuer && { isNoticed: true }) };
  const [rule, detail] = [broken.message, describe(broken, step)];
  const action = found ? `${detail} ${lineSentence(where)}` : detail;
  const { node, at_ms } = step;
  const { kind, who, text } = states[step.place].input;
  const earlier =
    clue.earlier ?? (clue.since_ms === undefined ? undefined : [{ node, at_ms: clue.since_ms }]);
  return {
    kind: "rule",
    rule,
    detail,
    text: `Broken rule: ${rule} ${action}`,
    at_ms,
    ...where,
    ...(found && { line_ms: found.clock_ms }),
    node,
    ...(earlier && { earlier }),
    step: { node, action, input: { kind, who, text }, output: wrongOutput(step, broken) },
  };
}

/** @param {() => void} judge @param {Step} step */
function judgeStep(judge, step) {
  try {
    judge();
    return null;
  } catch (error) {
    if (error instanceof BrokenRule) return error;
    // A monitor reads the fields that the starter describes, so a message of another form makes it fail.
    const [first] = step.sent;
    if (!(error instanceof TypeError) || !first) throw error;
    const rule = "A message has the fields that the starter describes.";
    return new BrokenRule(rule, `sent ${formatValue(first.message)}`, { command: first.command });
  }
}

/**
 * @param {BrokenRule} broken
 * @param {Step} step
 */
function describe({ action, clue }, { node, started_ms }) {
  const hasRestarted = started_ms > (clue.since_ms ?? Infinity);
  return [
    `Node ${node} ${action}.`,
    ...(hasRestarted ? ["It had restarted in between, so it may have lost what it did not save."] : []),
  ].join(" ");
}
