// Judges every step of a run by the rules of a protocol, and describes the first broken rule.

import { formatValue } from "../judge.js";
import { watchClocksClass } from "./clocks-class.js";
import { watchClocks } from "./clocks.js";
import { lineOf } from "./line.js";
import { watchLocks } from "./locks.js";
import { BrokenRule } from "./monitor.js";
import { watchPaxos } from "./paxos.js";
import { watchPaxosClass } from "./paxos-class.js";
import { watchPbft } from "./pbft.js";
import { watchRaft } from "./raft.js";
import { watchRaftClass } from "./raft-class.js";
import { stepsOf } from "./steps.js";
import { watchTextClass } from "./text-class.js";
import { watchText } from "./text.js";

/** @typedef {import("./steps.js").Step} Step */

/** The monitors that a check can name. @type {Record<string, import("./monitor.js").Monitor>} */
export const MONITORS = {
  paxos: watchPaxos,
  "paxos-class": watchPaxosClass,
  raft: watchRaft,
  "raft-class": watchRaftClass,
  pbft: watchPbft,
  clocks: watchClocks,
  "clocks-class": watchClocksClass,
  text: watchText,
  "text-class": watchTextClass,
  locks: watchLocks,
};

/**
 * @param {import("../format.js").Expect} expect
 * @param {CodeScenario} scenario
 * @param {import("./steps.js").State[] | undefined} states those of the scenario's run
 * @param {string} [code] the learner's code; with it, the failure names a line
 * @returns {Failure | null}
 */
export function findBrokenRule({ rules, responds = false }, scenario, states, code) {
  if (!rules) return null;
  if (!states) throw new Error("Rules need the states of the run.");
  const take = MONITORS[rules]({ nodes: Number(scenario.nodes), responds });
  for (const step of stepsOf(states, scenario)) {
    const broken = judgeStep(take, step);
    if (!broken) continue;
    const clue = { ...broken.clue, within: broken.clue.within ?? `handle_${step.message.type}` };
    const line = code === undefined ? null : lineOf(states, clue.place ?? step.place, clue, code);
    return { rule: broken.message, text: describe(broken, step, line), at_ms: step.at_ms, line };
  }
  return null;
}

/** @param {(step: Step) => void} take @param {Step} step */
function judgeStep(take, step) {
  try {
    take(step);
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

/** @param {BrokenRule} broken @param {Step} step @param {number | null} line */
function describe({ message, action, clue }, { node, started_ms }, line) {
  const hasRestarted = started_ms > (clue.since_ms ?? Infinity);
  return [
    `Broken rule: ${message}`,
    `Node ${node} ${action}.`,
    ...(hasRestarted ? ["It had restarted in between, so it may have lost what it did not save."] : []),
    ...(line ? [`See line ${line}.`] : []),
  ].join(" ");
}
