// Finds the steps of nodes in the trace of a run. A step is a node's start, or a message or timer that it takes.

/** How far a search for a step reads, in events. */
const NEAR = 64;
const FAR = 5000;

/** @param {TraceEvent} event */
export const isStep = ({ kind, node }) => node !== null && ["boot", "deliver", "fire"].includes(kind);

/** The node that has acted last before the current moment. @param {Simulation} simulation */
export function actingNode(simulation) {
  const { position } = simulation;
  const events = simulation.trace(Math.max(0, position - NEAR), position);
  return events.findLast((event) => isStep(event) || event.kind === "milestone")?.node ?? null;
}

/** If a client has just got an answer: the event in which a node has sent it. @param {Simulation} simulation */
export function answeringStep(simulation) {
  const { position } = simulation;
  const events = simulation.trace(Math.max(0, position - NEAR), position);
  const { node, message } = events.findLast((event) => isStep(event) || event.kind === "deliver") ?? {};
  return node === null && message != null ? simulation.message(message).sent_by : null;
}

/**
 * The event of a node's next or previous step. It passes over timers after which the node only waits again.
 * @param {Simulation} simulation
 * @param {number} node
 * @param {1 | -1} way
 */
export function neighbourStep(simulation, node, way) {
  const { position, length } = simulation;
  const events = simulation.trace(Math.max(0, position - FAR), Math.min(length, position + FAR));
  const causes = new Set(events.filter(({ kind }) => kind !== "fire").map(({ cause }) => cause));
  const own = events.filter((event) => event.node === node && isStep(event));
  const current = own.findLast(({ id }) => id < position)?.id ?? -1;
  const steps = own.filter(({ id, kind }) => kind !== "fire" || causes.has(id));
  return (
    (way > 0 ? steps.find(({ id }) => id > current) : steps.findLast(({ id }) => id < current))?.id ?? null
  );
}
