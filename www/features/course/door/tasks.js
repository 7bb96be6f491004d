// The format of the front door, www/content/course/door.json: tasks beside a running cluster, one at a time.

import { entriesOf, resolveNode } from "../../../run/press.js";
import { GoalWatch } from "../../../run/story/goal.js";

/**
 * @typedef {object} Goal
 * @property {string} [happens] the name of an event that must happen after the step began
 * @property {import("../../../run/story/goal.js").Count[]} [nodes] counts that must all hold at the same time
 * @property {number} [for_ms] how long the goal must stay true
 */

/**
 * One click in the solution of a step.
 * @typedef {object} Press
 * @property {string} press the label of a menu entry
 * @property {import("../../../run/press.js").NodeRef} node the node whose menu has the entry
 * @property {Goal} [until] the goal to wait for before the next click
 */

/**
 * @typedef {object} Step
 * @property {string} task what to do, in one short sentence
 * @property {string} text background to read first
 * @property {Goal} goal the condition that completes the step
 * @property {Press[]} [way] one solution; if it is absent, waiting is enough
 * @property {string} [then] the explanation after the step; without it the next step follows at once
 */

/**
 * @typedef {object} Door
 * @property {Scenario & { protocol: string }} run it continues through all steps
 * @property {number} open_ms the time at which the run opens
 * @property {string[]} menu each node's menu: names from `ENTRY_NAMES`
 * @property {Step[]} steps
 */

/** @returns {Promise<Door>} */
export async function readDoor() {
  const response = await fetch(new URL("learn/door.json", document.baseURI));
  if (!response.ok) throw new Error("The start page's tasks cannot be fetched.");
  return response.json();
}

/** Watches for a goal from a simulation's moment on. @param {Goal} goal @param {Pick<Simulation, "position" | "now_ms">} sim */
export function watchFor({ happens, nodes, for_ms }, { position, now_ms: now }) {
  const goal = { happens: happens === undefined ? [] : [{ name: happens }], nodes, stays_ms: for_ms };
  return new GoalWatch(goal, { position, now });
}

/** The action of a click, if a node's menu offers it now. @param {Door} door @param {Press} press @param {NodeSummary[]} nodes */
export function actionOf(door, { press, node }, nodes) {
  const found = resolveNode(node, nodes);
  return found && entriesOf(door, found).find(({ label }) => label === press)?.action;
}
