// Reads what the learner's nodes have printed in a run. The page and the terminal show the same prints.

import { isSuppliedNotice } from "../code/classes.js";
import { programsOf } from "../code/options.js";

/**
 * @typedef {object} Print
 * @property {number} node
 * @property {number} at_ms
 * @property {string} text as the code has printed it, with any control characters
 * @property {number} [event] its event in the trace
 */
/** @typedef {Pick<TraceEvent, "kind" | "name" | "node" | "at_ms" | "fact"> & { id?: number }} LogEvent */

/**
 * Lists the prints in order. It leaves out those of test nodes, and the names that Synod supplies.
 * @param {Scenario} scenario
 * @param {Iterable<LogEvent>} events the run's trace, or `loggedIn` of its steps
 * @returns {Print[]}
 */
export function printsOf(scenario, events) {
  const testNodes = programsOf(scenario).map(({ node }) => node);
  return [...events].flatMap((event) => {
    const { kind, name, node, at_ms, fact, id } = event;
    if (kind !== "milestone" || name !== "log" || node === null) return [];
    if (testNodes.includes(node) || isSuppliedNotice(event)) return [];
    return { node, at_ms, text: String(fact.log), event: id };
  });
}

/**
 * The log's events in the commands of a step.
 * @param {{ node: number, at_ms: number, commands: string }} step
 * @returns {LogEvent[]}
 */
export const loggedIn = ({ node, at_ms, commands }) =>
  commands
    .split("\n")
    .filter((command) => command.startsWith("log "))
    .map((command) => ({
      kind: "milestone",
      name: "log",
      node,
      at_ms,
      fact: { log: JSON.parse(command.slice("log ".length)) },
    }));
