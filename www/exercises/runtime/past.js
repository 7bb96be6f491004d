// Finds the state of a simulated node in the tree of states, and reads its past from there.

/** @import { State, Tree } from "./tree.js" */
/** @typedef {Pick<Simulation, "node">} Viewed */

/** @type {WeakMap<State, string[]>} */
const changes = new WeakMap();

/** The simulator names a node's state when it asks for the variables. @param {Tree} tree @param {Viewed} simulation @param {number} id */
function look(tree, simulation, id) {
  tree.viewed = 0;
  const detail = simulation.node(id);
  const isKnown = tree.viewed !== 0 && detail?.status !== "crashed";
  return { detail, state: isKnown ? tree.states[tree.viewed] : undefined };
}

/**
 * A node's detail, with the names of the variables that its latest step has changed.
 * @param {Tree} tree @param {Viewed} simulation @param {number} id
 * @returns {NodeDetail}
 */
export function nodeWithChanges(tree, simulation, id) {
  const { detail, state } = look(tree, simulation, id);
  if (!state || state.before === 0) return detail;
  const changed = changes.get(state) ?? changedNames(tree.states[state.before].memory, state.memory);
  changes.set(state, changed);
  return { ...detail, changed };
}

/** Both are JSON. */
function changedNames(before = "{}", after = "{}") {
  const [old, now] = [JSON.parse(before), JSON.parse(after)];
  return Object.keys(now).filter((name) => JSON.stringify(old[name]) !== JSON.stringify(now[name]));
}

/** Returns null for a node that is down. @param {Tree} tree @param {Viewed} simulation @param {number} id @returns {import("./walk/types").NodePast | null} */
export function pastOf(tree, simulation, id) {
  const { state } = look(tree, simulation, id);
  if (!state) return null;
  const inputs = [];
  for (let at = state; at !== tree.states[0]; at = tree.states[at.before]) inputs.push(at.input);
  return { inputs: inputs.reverse(), commands: state.commands };
}
