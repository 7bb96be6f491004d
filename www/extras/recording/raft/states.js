// The states of a Raft in a recording: what each node shows at a moment, and the words for a state and for a finding.

import { oneLine } from "../bodies.js";

/** @import { Excerpt } from "../excerpt.js" */
/** @import { FailureStep, RaftFinding, RaftLog, RaftState } from "../types" */

const ARRIVAL_MS = 1;

/**
 * A node's state after so many events.
 * @param {Excerpt} excerpt
 * @param {number} node
 * @param {number} position
 * @returns {RaftState | undefined}
 */
export function stateAt(excerpt, node, position) {
  const { raft } = excerpt.run;
  const event = excerpt.lastOf(excerpt.stated[node], position);
  return event ? raft?.states[event.about] : raft?.earlier[node];
}

/**
 * A state has only the entries that it adds. So its entry at an index is the last one that its node has added there.
 * @param {RaftLog} raft
 * @param {RaftState} state
 * @param {number} index
 */
export function entryOf({ entries }, { id, node, snapshot, last }, index) {
  if (index <= snapshot || index > last) return undefined;
  return entries[node].get(index)?.findLast((entry) => entry.state <= id);
}

/**
 * What has changed since the node's state before, such as "Node 2 adds entry 17, commits up to 16".
 * @param {Excerpt} excerpt
 * @param {RaftState} state
 */
export function stateWords({ nameOf, run }, state) {
  const { node, before, role, term, vote, commit, applied, snapshot, last, added, isRestart } = state;
  const name = `Node ${nameOf(node)}`;
  if (role === "down") return `${name} stops`;
  if (!before || isRestart) return `${name} ${isRestart ? "restarts" : "begins"} as ${role} in term ${term}`;
  const entries = (/** @type {number} */ from, /** @type {number} */ to) =>
    from === to ? `entry ${from}` : `entries ${from} to ${to}`;
  const kept = Math.min(last, (added[0]?.index ?? Infinity) - 1);
  const voted = run.actors.findIndex(({ name }) => name === vote);
  const changes = [
    (role !== before.role || term !== before.term) && `is ${role} in term ${term}`,
    vote !== null &&
      (vote !== before.vote || term !== before.term) &&
      `votes for ${nameOf(voted) ?? oneLine(vote, 24)}`,
    vote === null && before.vote !== null && term === before.term && "clears its vote",
    snapshot !== before.snapshot && `has a snapshot up to ${snapshot}`,
    kept < before.last && `removes ${entries(kept + 1, before.last)}`,
    added.length > 0 && `adds ${entries(added[0].index, last)}`,
    commit > before.commit && `commits up to ${commit}`,
    commit < before.commit && `lowers its commit index to ${commit}`,
    applied > before.applied && `applies up to ${applied}`,
    applied < before.applied && `lowers its applied index to ${applied}`,
  ];
  return `${name} ${changes.filter(Boolean).join(", ") || "prints its state again"}`;
}

/**
 * @param {Excerpt} excerpt
 * @returns {FailureStep[]}
 */
export function findingSteps(excerpt) {
  const { run, events, deliveries } = excerpt;
  if (run.isLog && run.raft?.findings.length === 0)
    return run.raft.stalls.map((it) => stallStep(excerpt, it));
  return (run.raft?.findings ?? []).map(({ state, rule, entry, headline, why, cause }) => {
    const node = excerpt.partOf(state.node);
    const event = excerpt.eventOf(state.node, state.id);
    // The messages of other nodes that have just arrived.
    const arrivals = deliveries[state.node].filter(
      (id) => id < event && events[event].at - events[id].at < ARRIVAL_MS,
    );
    const messages = arrivals
      .map((id) => ({ id: events[id].about }))
      .filter(({ id }) => !excerpt.isClient(run.messages[id].from));
    return {
      name: rule,
      event,
      source: event,
      cause,
      at: state.at,
      headline: oneLine(excerpt.withShortNames(headline), 400),
      why: `At ${oneLine(excerpt.withShortNames(state.place))}. ${why}`,
      mark: { outline: [], wrong: [entry ? `${node} entry ${entry}` : node], messages, focus: { entry } },
    };
  });
}

/**
 * A note on a stall compares the nodes' last states. So its step shows the end of the run, and not the line that it names.
 * It names no place in the code: a node that is stuck prints nothing, so its last line is from other code.
 * @param {Excerpt} excerpt
 * @param {RaftFinding} stall
 * @returns {FailureStep}
 */
function stallStep(excerpt, { state, rule, entry, headline, why, cause }) {
  const node = excerpt.partOf(state.node);
  return {
    name: rule,
    event: excerpt.events.findLastIndex(({ kind }) => kind === "state"),
    source: state.row < 0 ? undefined : excerpt.eventOf(state.node, state.id),
    headline: oneLine(excerpt.withShortNames(headline).replace(/\.$/, ""), 400),
    why,
    cause,
    mark: { outline: [entry ? `${node} entry ${entry}` : node], focus: { entry } },
  };
}
