// What a solution costs: the messages between nodes, and the time that clients wait.

import { fieldsOf } from "../../lib/unchecked.js";
import { stepsOf } from "./rules/steps.js";

/** @import { Verdict } from "./checks.js" */
/** @import { Check } from "./format.js" */

/**
 * @typedef {object} Cost
 * @property {number} messages per request
 * @property {number} latency_ms the mean time from a request to its answer
 */
/**
 * The runs in which solutions are measured, and the figures to beat.
 * @typedef {object} Target
 * @property {string} why without `below`, why there is nothing to beat
 * @property {string} [what]
 * @property {string[]} [hints]
 * @property {Cost} [below] a solution beats the target if both of its figures are below these
 * @property {number} [seeds]
 * @property {import("./format.js").CheckScenario} scenario
 * @property {import("./format.js").Expect} expect
 */

/** @param {number[]} values */
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** The target's runs as a check. A run counts only if it meets the expectations, and answers every request. @param {Target} target @returns {Check} */
export const checkOfTarget = ({ scenario, seeds, expect }) => ({
  name: "Measured run",
  demands: "Every request is answered correctly.",
  scenario,
  seeds,
  expect: { ...expect, answered: true, figures: "cost" },
});

/** @param {import("./runner.js").Report} report @param {Scenario} scenario @returns {Cost} */
export function costOf({ states, history }, scenario) {
  // A broadcast counts once for each other node. A node's messages to itself are free.
  let messages = 0;
  for (const { node, sent } of stepsOf(states, scenario))
    for (const { to } of sent) messages += to === null ? Number(scenario.nodes) - 1 : Number(to !== node);
  // The request that starts an election in a Raft class only sets the run up.
  const requests = history.filter(({ op }) => fieldsOf(op).timeout !== true);
  return {
    messages: messages / requests.length,
    latency_ms: mean(requests.map(({ call_ms, return_ms }) => Number(return_ms) - call_ms)),
  };
}

/**
 * The mean cost of the target's runs, with the one decimal that the page shows. There is none if a run fails or is given up.
 * @param {Target} target
 * @param {(check: Check, seed: number) => Promise<Verdict | null>} verdictOf runs a check's seeds from that one on
 * @returns {Promise<Pick<Verdict, "cost" | "failure">>}
 */
export async function measure(target, verdictOf) {
  /** @type {Cost[]} */
  const costs = [];
  for (let seed = 1; seed <= (target.seeds ?? 1); seed++) {
    const verdict = await verdictOf({ ...checkOfTarget(target), seeds: seed }, seed);
    if (!verdict?.cost) return verdict ?? {};
    costs.push(verdict.cost);
  }
  const rounded = (/** @type {keyof Cost} */ figure) =>
    Number(mean(costs.map((it) => it[figure])).toFixed(1));
  return { cost: { messages: rounded("messages"), latency_ms: rounded("latency_ms") } };
}

/** @param {Cost} cost @param {Target} target */
export const beats = ({ messages, latency_ms }, { below }) =>
  below !== undefined && messages < below.messages && latency_ms < below.latency_ms;
